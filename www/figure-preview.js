// @ts-check
// Shows an exported figure in the playground, whose content security policy forbids inline styles and scripts.

import { t } from './i18n.js';

/**
 * Puts the figure's own markup into `place`, and loads its controller from a file.
 * @param {HTMLElement} place
 * @param {string} html
 */
export async function showPreview(place, html) {
  if (!('adoptedStyleSheets' in document))
    throw new Error(t('this browser cannot show a preview; download the figure and open it'));
  // @ts-expect-error The build generates this module.
  await import('./figure.js');
  // The figure escapes every `<` and `>` in a user's text and in attributes, so these are its own tags.
  place.innerHTML = html
    .slice(html.indexOf('<div'))
    .replace(/<img [^>]*>/, '')
    .replace(/(<(?:details|pre|mark)\b[^>]*) style="[^"]*"/g, '$1');
}
