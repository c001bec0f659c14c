// @ts-check
// Detects the theme of the page around an element. Figures and embed.js share this file.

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
  return red * 0.3 + green * 0.6 + blue * 0.1 > 160;
}

/** Returns whether the page's canvas is dark: the page allows that, and the reader wants it or has no choice. */
function isCanvasDark() {
  const { colorScheme } = getComputedStyle(document.documentElement);
  const declared = document.querySelector('meta[name=color-scheme]')?.getAttribute('content') ?? '';
  const schemes = colorScheme === 'normal' ? declared : colorScheme;
  return schemes.includes('dark') && (!schemes.includes('light') || matchMedia('(prefers-color-scheme: dark)').matches);
}

/**
 * Light text gives away a dark image, gradient or layer, which is not the background color of any ancestor. `paper` is
 * the color behind the element. A dark page that colors only its paragraphs leaves the element with dark text, so that
 * it needs an `ink` of its own.
 * @param {Element} element
 */
export function themeOf(element) {
  const hasLightText = isLight(getComputedStyle(element).color);
  /** @type {any} */
  let around = element;
  while (around && channels(getComputedStyle(around).backgroundColor)[3] < 128) {
    around = around.assignedSlot ?? around.parentElement ?? around.getRootNode().host;
  }
  const paper = around ? getComputedStyle(around).backgroundColor : 'Canvas';
  const isDark = hasLightText || (around ? !isLight(paper) : isCanvasDark());
  return { isDark, paper, ink: isDark && !hasLightText ? '#e8e6df' : '' };
}
