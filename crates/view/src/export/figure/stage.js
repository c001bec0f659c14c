// @ts-check
// Draws a figure's picture at any time. Only the pieces that are visible then are in the DOM.
// `Figure::controller` joins the lines of this folder's scripts, so every statement needs its semicolon, and every
// comment a line of its own.

/**
 * SVG markup, and the times at which it appears and disappears in turn. A message also has a time, x and y for each
 * waypoint, and then the time at which it fades out, if it does. Each time counts from the one before, in hundredths
 * of a second.
 * @typedef {[markup: string, switches: number[], trip?: number[]]} Piece
 */
/** @typedef {{ pieces: Piece[], table?: Piece[], tableHeight?: number }} Layout */

const FADE = 20;

/**
 * @param {Element} parent
 * @param {string} tag
 */
const addShape = (parent, tag) => parent.appendChild(document.createElementNS('http://www.w3.org/2000/svg', tag));

/**
 * Splits numbers into rows, each of which starts with its absolute time.
 * @param {number[]} numbers
 * @param {number} length
 */
function rowsOf(numbers, length) {
  const rows = [];
  for (let index = 0, time = 0; index < numbers.length; index += length) {
    time += numbers[index];
    rows.push([time, ...numbers.slice(index + 1, index + length)]);
  }
  return rows;
}

/**
 * Adds a piece, and returns the function that shows it at a time.
 * @param {Element} parent
 * @param {Piece} piece
 */
function addPiece(parent, [markup, switches, trip = []]) {
  const group = addShape(parent, 'g');
  const times = rowsOf(switches, 1).flat();
  const waypoints = rowsOf(trip, 3);
  const end = trip.length % 3 ? Number(waypoints.pop()?.[0]) : Infinity;
  const start = waypoints[0]?.[0];
  let wasShown = false;
  let previous = '';
  return (/** @type {number} */ at) => {
    const fade = (/** @type {number} */ since) => Math.min(1, Math.max(0, (at - since) / FADE));
    const opacity = (start ? fade(start) : 1) - fade(end);
    const isShown = opacity > 0 && times.filter(time => time <= at).length % 2 === 1;
    if (isShown !== wasShown) group.innerHTML = isShown ? markup : '';
    wasShown = isShown;
    if (!isShown || !trip.length) return;
    const passed = waypoints.filter(([time]) => time <= at).length;
    const [from, to] = [waypoints[Math.max(0, passed - 1)], waypoints[Math.min(passed, waypoints.length - 1)]];
    const share = to[0] > from[0] ? (at - from[0]) / (to[0] - from[0]) : 0;
    const place = [1, 2].map(axis => from[axis] + (to[axis] - from[axis]) * share);
    // A message at rest must not cause a repaint.
    if (previous === `${opacity} ${place}`) return;
    previous = `${opacity} ${place}`;
    group.setAttribute('opacity', `${opacity}`);
    group.setAttribute('transform', `translate(${place})`);
  };
}

/**
 * Fills an `<svg>` with a layout, and returns the function that shows it at a time in milliseconds.
 * @param {Element} svg
 * @param {Layout} layout
 */
export function drawStage(svg, { pieces, table = [], tableHeight = 0 }) {
  svg.replaceChildren();
  const shows = pieces.map(piece => addPiece(svg, piece));
  const cover = addShape(svg, 'g');
  cover.setAttribute('class', 'table');
  cover.innerHTML = `<path class='paper' d='M-9 0H999V${tableHeight}H-9z'/>`;
  shows.push(...table.map(piece => addPiece(cover, piece)));
  return (/** @type {number} */ at) => shows.forEach(show => show(at / 10));
}
