// @ts-check
// Starts the code editor, which index.html loads in place of the playground if the URL has `code`.

import { h } from './dom.js';
import { mountStylesIn } from './editor.js';
import { fromFragment } from './formats.js';
import { connect, setSpeed, setTheme } from './host.js';
import * as library from './library.js';
import { Studio } from './studio.js';

/**
 * The document that the URL names.
 * @param {Studio} studio
 */
async function requested(studio) {
  const id = new URLSearchParams(location.search).get('code') || library.examples[0].id;
  if (history.state?.doc?.id === id) return /** @type {import('./types.js').Doc} */ (structuredClone(history.state.doc));
  const read = async (/** @type {string} */ name, /** @type {() => string} */ text) => {
    try {
      return { ...await studio.read(name, text()), id };
    } catch (error) {
      throw new Error(`Cannot open ${id === 'link' ? 'the link' : name}: ${/** @type {Error} */ (error).message}`, { cause: error });
    }
  };
  if (id === 'link') return read('Link', () => fromFragment(location.hash.slice(1)));
  const file = id === 'file' && library.handedOver();
  if (file) return read(file.name, () => file.text);
  const doc = library.find(id);
  if (doc) return doc;
  if (id === 'multi-paxos') throw new Error('A program chooses one value, so Multi-Paxos has no editable version');
  if (id.startsWith('my-')) throw new Error('That program is not saved in this browser. To send a program, use Share');
  throw new Error(`There is no program “${id.slice(0, 60)}”`);
}

/** Opens what the URL names, or else Paxos. Resolves to the error, if there is one. */
async function follow(/** @type {Studio} */ studio) {
  try {
    const doc = await requested(studio);
    await (doc.id === 'file' ? studio.openOwn(doc, 'replaceState') : studio.open(doc));
    return undefined;
  } catch (error) {
    const { message } = /** @type {Error} */ (error), { id, title } = library.examples[0];
    await studio.open(/** @type {import('./types.js').Doc} */ (library.find(id)));
    studio.notify(`${message.replace(/\.$/, '')}. This is the example “${title}”.`);
    return message;
  }
}

function listenToBrowser(/** @type {Studio} */ studio) {
  addEventListener('popstate', () => follow(studio));
  addEventListener('pagehide', () => studio.keepUndo());
  addEventListener('beforeunload', event => {
    if (library.unsaved().length === 0) return;
    event.preventDefault();
    // Older versions of Chrome ask only if this is set.
    event.returnValue = 'unsaved';
  });
  addEventListener('storage', ({ key }) => {
    if (library.isKeyOf(key, studio.doc.id)) studio.refresh();
    else if (library.isEditorKey(key)) studio.header.show(studio.doc);
  });
  // A page in the back/forward cache gets no storage events.
  addEventListener('pageshow', ({ persisted }) => persisted && studio.refresh());
  addEventListener('dragover', event => event.dataTransfer?.types.includes('Files') && event.preventDefault());
  addEventListener('drop', async event => {
    const files = [...event.dataTransfer?.files ?? []];
    if (files.length > 0) event.preventDefault();
    for (const file of files) await studio.openFile(file);
  });
}

/** Asks the service worker to cache the editor's files, which other visitors never download. */
async function cacheForOffline() {
  try {
    const { active, waiting } = await navigator.serviceWorker.ready;
    for (const worker of [active, waiting]) worker?.postMessage('editor');
  } catch { /* Without a service worker, the page needs the network. */ }
}

export default async function start() {
  const root = document.documentElement, query = new URLSearchParams(location.search), isEmbedded = query.has('embed');
  const link = h('link', { rel: 'stylesheet', href: './code.css' });
  await new Promise((resolve, reject) => {
    link.addEventListener('load', resolve);
    link.addEventListener('error', () => reject(new Error('its style sheet is missing')));
    document.head.append(link);
  });
  mountStylesIn(/** @type {CSSStyleSheet} */ (link.sheet));
  const studio = new Studio(isEmbedded), autoplays = query.has('autoplay');
  document.getElementById('front')?.remove();
  document.getElementById('playground')?.replaceChildren(studio.element);

  const isInline = query.get('embed') === 'inline';
  if (isInline) studio.open(library.shared({ title: 'Program', source: library.BLANK, run: library.firstRun({}) }));
  const opening = isInline ? undefined : follow(studio);
  let complaint;
  try {
    setTheme(query.get('theme') || library.savedTheme() || 'auto');
    setSpeed(studio.player, query.get('speed') ?? 1);
  } catch (error) {
    complaint = /** @type {Error} */ (error).message;
  }
  if (isEmbedded) connect(studio, opening, autoplays);
  else listenToBrowser(studio);
  await opening;
  if (complaint) studio.notify(complaint);
  root.dataset.ready = 'true';
  if (autoplays && !isEmbedded) studio.player.play();
  if (parent === window) cacheForOffline();
}
