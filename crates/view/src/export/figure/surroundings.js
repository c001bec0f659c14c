// @ts-check
// Reads what a figure needs to know about the page around it.

/**
 * Returns the red, green, blue and alpha of a CSS color in any notation.
 * @param {string} color
 */
function channels(color) {
  // A canvas costs several megabytes.
  const [red, green, blue, alpha = 1] = color.match(/[\d.]+/g)?.map(Number) ?? [];
  if (color.startsWith('rgb')) return [red, green, blue, alpha * 255];
  const canvas = Object.assign(document.createElement('canvas'), { width: 1, height: 1 });
  const probe = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d', { willReadFrequently: true }));
  probe.fillStyle = color;
  probe.fillRect(0, 0, 1, 1);
  return probe.getImageData(0, 0, 1, 1).data;
}

/** @param {string} color */
function isLight(color) {
  const [red, green, blue] = channels(color);
  return red * 0.3 + green * 0.6 + blue * 0.1 > 135;
}

/**
 * A page with light text is dark, whatever the system prefers. `paper` is the color behind the element. A dark page
 * that colors only its paragraphs leaves the element with dark text, so that it needs an `ink` of its own.
 * @param {Element} element
 */
export function themeOf(element) {
  const hasLightText = isLight(getComputedStyle(element).color);
  /** @type {any} */
  let around = element;
  for (; around; around = around.assignedSlot ?? around.parentElement ?? around.getRootNode().host) {
    const paper = getComputedStyle(around).backgroundColor;
    const isDark = hasLightText || !isLight(paper);
    if (channels(paper)[3] > 250) return { isDark, paper, ink: isDark && !hasLightText ? '#e8e6df' : '' };
  }
  return { isDark: hasLightText, paper: 'Canvas', ink: '' };
}

/**
 * Returns the height that an element may take: its `max-height`, or what its slide in reveal.js or Marp has left.
 * @param {HTMLElement} element
 */
export function roomFor(element) {
  const length = (/** @type {Element} */ of, /** @type {string} */ name) =>
    parseFloat(getComputedStyle(of).getPropertyValue(name));
  if (getComputedStyle(element).getPropertyValue('max-height').endsWith('px')) return length(element, 'max-height');
  const slide = element.closest('.reveal .slides section, foreignObject > section');
  if (!slide) return undefined;
  const parts = /** @type {HTMLElement[]} */ ([...slide.children]).filter(
    part => part.offsetHeight && getComputedStyle(part).position !== 'absolute',
  );
  const used =
    Math.max(...parts.map(part => part.offsetTop + part.offsetHeight)) - Math.min(...parts.map(part => part.offsetTop));
  const padding = length(slide, 'padding-top') + length(slide, 'padding-bottom');
  return (slide.closest('.slides') ?? slide).clientHeight - padding - used + element.offsetHeight;
}

/**
 * Lets a figure that is the whole page fill its window or frame, and returns whether it is.
 * @param {Element} wrapper
 */
export function fillPage(wrapper) {
  const { body, documentElement } = document;
  if (wrapper.parentNode !== body || body.children.length > 1 || document.styleSheets.length) return false;
  body.style.margin = '0';
  documentElement.style.colorScheme = 'light dark';
  return true;
}

/**
 * Scrolls a program's listing, if the figure has one, to the line that a caption names. It starts at the first edit.
 * @param {Element | null} wrapper
 * @param {string} caption
 */
export function followListing(wrapper, caption) {
  const listing = wrapper?.nextElementSibling?.querySelector('.paxos-code:scope > pre');
  if (!listing) return;
  const rows = [...listing.querySelectorAll('span')];
  const named = rows[Number(/\b[Ll]ine (\d+)/.exec(caption)?.[1]) - 1];
  for (const row of rows) row.style.background = row === named ? '#58f4' : '';
  const target = named ?? (listing.scrollTop ? null : listing.querySelector('mark'));
  if (target) listing.scrollTop += target.getBoundingClientRect().top - listing.getBoundingClientRect().top - 48;
}
