// @ts-check
// Saves the shown run as files, with diagrams in the page's theme.

import { t } from './i18n.js';
import { exported, sentences } from './run-files.js';
import { save } from './save.js';

/** Pixels for each unit of the drawing: sharp also when it is printed. */
const SHARP = 2;

/** Pixels of a side, and of all, that browsers draw. */
const SIDE = 16_384;
const ALL = 2 ** 26;

/** What makes a drawing dark where its reader has that. No text of a user has the end of a line. */
const DARK = '\n@media (prefers-color-scheme: dark) {\n';

/** Fixes a drawing's theme. An image cannot see the colors of the page around it. */
const themed = (/** @type {string} */ svg, /** @type {string} */ theme) =>
  svg.replace(DARK, `\n@media ${theme === 'dark' ? 'all' : 'not all'} {\n`);

/** A drawing as a PNG. A large one is less sharp. */
async function picture(/** @type {string} */ svg) {
  const address = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
  try {
    const image = new Image();
    image.src = address;
    await image.decode();
    const canvas = document.createElement('canvas');
    const { naturalWidth: width, naturalHeight: height } = image;
    const sharp = Math.min(SHARP, SIDE / width, SIDE / height, Math.sqrt(ALL / (width * height)));
    canvas.width = width * sharp;
    canvas.height = height * sharp;
    const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    const blob = await new Promise(done => canvas.toBlob(done, 'image/png'));
    if (!blob) throw new Error(t('the diagram is too large for a PNG: choose the SVG'));
    return blob;
  } finally {
    URL.revokeObjectURL(address);
  }
}

/**
 * Saves the run in a format. Returns the first file's name, and a report for the user.
 * @param {string} format
 * @param {string} [view]
 */
export async function take(format, view) {
  const files = await exported(format === 'png' ? 'svg' : format, view);
  const names = [];
  const notes = [];
  const picked = document.documentElement.dataset.theme;
  const isFixed = picked === 'light' || picked === 'dark';
  const theme = isFixed ? picked : matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
  const isDiagram = format === 'png' || format === 'svg';
  const hasTheme = isDiagram && (isFixed || format === 'png');
  if (isDiagram) {
    const fixed = theme === 'dark' ? t('It is dark.') : t('It is light.');
    notes.push(hasTheme ? fixed : t('It follows the reader’s system theme.'));
    notes.push(t('To match your post, set Theme in the ⋯ menu first.'));
  }
  for (const { name, mediaType, text, note } of files) {
    const png = format === 'png';
    const shown = png ? name.replace(/\.svg$/, '.png') : name;
    const content = hasTheme ? themed(text, theme) : text;
    save(shown, png ? await picture(content) : new Blob([content], { type: mediaType }));
    names.push(shown);
    if (note) notes.push(t('Note: {note}.', { note }));
  }
  const saved = names.reduce((list, last) => t('{list} and {last}', { list, last }));
  return { name: names[0], says: sentences(t('Saved {files}.', { files: saved }), ...notes) };
}
