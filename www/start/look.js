// @ts-check
// Applies the theme and loads the font, before anything is painted.

import { parameters, root, stored } from './dom.js';

/** The time for which CSS lets text wait for an optional font, in milliseconds. */
const FONT_WAIT = 100;

/** @type {FontFace | undefined} */
let appFont;

/** Applies the theme that the app will apply. An embed takes it only from its URL. */
export function applyTheme() {
  const saved = parameters.has('embed') ? undefined : stored(storage => storage.getItem('paxos-theme'));
  const theme = parameters.get('theme') ?? saved;
  if (theme === 'light' || theme === 'dark') root.dataset.theme = theme;
}

/** Text is drawn in the font only if that has arrived by then, so it never shifts. */
export function loadFont() {
  [, appFont] = ['Front Inter', 'App Inter'].map(family => {
    const font = new FontFace(family, 'url(./inter.woff2)', { weight: '100 900', display: 'optional' });
    document.fonts.add(font);
    font.load().catch(() => {});
    return font;
  });
}

/** Decides now whether the app gets the font, so that it looks like its opening. */
export async function settleFont() {
  if (!appFont) return;
  await Promise.race([appFont.loaded.catch(() => {}), new Promise(done => setTimeout(done, FONT_WAIT))]);
  if (appFont.status !== 'loaded') document.fonts.delete(appFont);
}
