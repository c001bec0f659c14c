// @ts-check
// Chooses which pictures of an animation become the frames of a GIF.

/** The shortest time from one frame to the next, in milliseconds. */
export const FRAME = 80;

/**
 * Lowers the frame rate of moving passages until at most `limit` frames are left. A picture that stands for a whole
 * interval always stays, so captions keep their reading time.
 * @param {number[]} changes the times at which the picture changes, in milliseconds, starting with 0
 * @param {number} duration
 * @param {number} limit at least 1
 */
export function selectFrames(changes, duration, limit) {
  for (let interval = FRAME; ; interval += FRAME) {
    const times = [0];
    for (const [index, at] of changes.entries()) {
      const stands = (changes[index + 1] ?? duration) - at;
      if (index > 0 && Math.max(at - times[times.length - 1], stands) >= interval) times.push(at);
    }
    if (times.length <= limit) return { times, interval };
  }
}
