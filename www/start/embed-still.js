// @ts-check
/// <reference types="../build.d.ts" />
// Shows a still picture in an embed until the app has started.

import { appShown, domReady, parameters, root } from './dom.js';

export async function showStill(/** @type {string} */ language) {
  const id = parameters.get('scenario') ?? 'hello';
  const isInline = parameters.get('embed') === 'inline';
  const isKnown = !isInline && language === 'en' && !location.hash && SCENARIOS.includes(id);
  const still = Object.assign(new Image(), { className: 'still', alt: '' });
  still.src = isKnown ? `./scenario/${id}-still.svg` : './preview.svg';
  // A picture of another run would pass for the author's own.
  if (isInline) still.style.visibility = 'hidden';
  root.dataset.still = '';
  await domReady();
  // Firefox also gets here for a document that it has stopped parsing halfway.
  document.querySelector('#front main')?.append(still);
  await appShown();
  still.remove();
}
