// @ts-check
// Shows an exported figure in the playground, whose content security policy forbids inline styles and scripts.

/**
 * Puts the figure's own markup into `place`, adopts its styles, and runs its controller from a file.
 * @param {HTMLElement} place
 * @param {string} html
 */
export async function showPreview(place, html) {
  if (!('adoptedStyleSheets' in document))
    throw new Error('this browser cannot show a preview; download the figure and open it');
  /** @type {CSSStyleSheet[]} */
  const sheets = [];
  // The figure escapes every `<` in a user's text, so these are its own tags.
  const markup = html
    .slice(html.indexOf('<div'))
    .replace(' shadowrootmode="open"', '')
    .replace(/<script>.*<\/script>/, '')
    .replace(/<style[^>]*>(.*?)<\/style>/g, (_, rules) => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(rules);
      sheets.push(sheet);
      return '';
    });
  place.innerHTML = markup.replace(/(<(?:details|pre|mark)\b[^>]*) style="[^"]*"/g, '$1');
  /** @type {HTMLElement} */ (place.firstElementChild).attachShadow({ mode: 'open' }).adoptedStyleSheets = sheets;
  const src = new URL('./controller.js', import.meta.url).href;
  await new Promise(done =>
    place.append(Object.assign(document.createElement('script'), { src, onload: done, onerror: done })),
  );
}
