// @ts-check
// Encodes an animation as a GIF. The build bundles gifenc into this file, which is loaded on first use.

// @ts-expect-error The package has no types, and only the build installs it.
import { applyPalette, GIFEncoder, quantize } from 'gifenc';
import { paint } from './run-files.js';

const WIDTH = 960, HEIGHT = 540;
/** From one frame to the next, in milliseconds. */
const FRAME = 80;
/** The palette is taken from this many moments. */
const SAMPLES = 6;
/** The palette entry for a pixel that has not changed. */
const UNCHANGED = 255;

/**
 * @param {import('./run-files.js').Film} film
 * @param {AbortSignal} signal
 * @param {(share: number) => void} tell gets how much is done, from 0 to 1
 */
export async function encodeGif(film, signal, tell) {
  const canvas = Object.assign(document.createElement('canvas'), { width: WIDTH, height: HEIGHT });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d', { willReadFrequently: true }));
  const pixels = async (/** @type {string} */ svg) => {
    signal.throwIfAborted();
    await paint(context, svg, WIDTH, HEIGHT);
    return context.getImageData(0, 0, WIDTH, HEIGHT).data;
  };
  const samples = new Uint8Array(SAMPLES * WIDTH * HEIGHT * 4);
  for (let index = 0; index < SAMPLES; index += 1) {
    samples.set(await pixels(film.still(Math.round(film.duration * (index + 1) / SAMPLES))), index * WIDTH * HEIGHT * 4);
  }
  const colors = quantize(samples, UNCHANGED);
  const palette = Array.from({ length: 256 }, (_, index) => colors[index] ?? [0, 0, 0]);

  const gif = GIFEncoder();
  /** @type {Uint8Array | undefined} */
  let before;
  let svg = film.still(0), since = 0;
  for (let at = FRAME; at < film.duration + FRAME; at += FRAME) {
    const next = at < film.duration ? film.still(at) : '';
    // A picture that stands still is written once.
    if (next === svg) continue;
    /** @type {Uint8Array} */
    const frame = applyPalette(await pixels(svg), colors);
    const last = before;
    const changes = last ? frame.map((color, index) => color === last[index] ? UNCHANGED : color) : frame;
    gif.writeFrame(changes, WIDTH, HEIGHT, {
      palette: last ? undefined : palette, delay: at - since, transparent: Boolean(last), transparentIndex: UNCHANGED, dispose: 1,
    });
    [before, svg, since] = [frame, next, at];
    tell(at / film.duration);
  }
  gif.finish();
  return new Blob([gif.bytes()], { type: 'image/gif' });
}
