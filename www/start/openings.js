// @ts-check
/// <reference types="../build.d.ts" />
// Finds and downloads the opening for a URL. script/site/openings.mjs renders them, and www/opening.js shows one.

import { domReady, parameters, root, stored } from './dom.js';
import { settleFont } from './look.js';

/** @typedef {ReturnType<typeof import('../opening.js').show>} Shown */

/** The parameters that make the app start on another screen, or with an error. */
const OTHER_SCREENS = ['embed', 'goal', 'compare', 'lesson', 'present', 'predict', 'test', 'view'];
/** The app does not wait for its opening longer than this, in milliseconds. */
const PATIENCE = 4_000;

/** Returns the name of the opening that looks like the app's first screen, if there is one. */
function openingForUrl() {
  if (parent !== window || OTHER_SCREENS.some(name => parameters.has(name))) return undefined;
  const id = parameters.getAll('scenario').at(-1) ?? '';
  // After a reload, the app returns to where the reader was.
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  const tabSession = stored(storage => storage.getItem('paxos-tab-session'), 'sessionStorage');
  const isFresh = !location.hash && (visit?.type === 'navigate' || !tabSession);
  return isFresh && LESSONS.includes(id) ? id : 'sandbox';
}

/** Returns whether the URL makes the app play at once. */
const autoplays = () => ['', 'true', '1'].includes(parameters.getAll('autoplay').at(-1) ?? 'false');

/**
 * Downloads an opening, and returns the function that shows it. Without an opening, the page just waits for the app.
 * @param {string} name
 * @param {string} language
 */
export async function loadOpening(name, language) {
  const kind = Object.keys(WINDOWS).find(it => matchMedia(`(max-width: ${WINDOWS[it]}px)`).matches);
  const signal = AbortSignal.timeout(PATIENCE);
  const data = fetch(`./openings/${language}/${name}.${kind}.json`, { signal }).then(response => response.json());
  const late = new Promise((_, fail) => signal.addEventListener('abort', fail));
  try {
    const [{ show }, opening] = await Promise.all([Promise.race([import('../opening.js'), late]), data]);
    return async (options = { isPlaying: autoplays() }) => {
      await Promise.all([domReady(), settleFont()]);
      return show({ ...opening, language }, options.isPlaying);
    };
  } catch {
    return undefined;
  }
}

/**
 * Shows the opening that the URL has, if any.
 * @param {string} language
 * @param {Promise<unknown> | undefined} legacy resolves once an older browser can apply the styles
 */
export async function showOpening(language, legacy) {
  const name = openingForUrl();
  if (!name) return undefined;
  root.dataset.opening = 'coming';
  const [show] = await Promise.all([loadOpening(name, language), legacy]);
  if (!show) delete root.dataset.opening;
  return show?.();
}
