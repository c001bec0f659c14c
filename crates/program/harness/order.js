// @ts-check
// Finds out whether a step of the exhaustive search depends on the order within a Set, a Map or an object.
//
// Stored state is sorted, so that processes which have heard the same things in another order are one state. That is
// exact if a step has the same result for every order of the containers that it iterates. If one does not, the search
// starts again and keeps the order of that kind of container in the state.

import { MAP, OBJECT, SET } from './codec.js';
import { defineProperty, keys, parse, stringify } from './realm.js';

/** With more orders than this to try, it is cheaper to keep the order. */
const ORDERS = 48;

/**
 * @typedef {{ result: import('./step.js').Reply, sends: string, iterated: Set<unknown>, containers: any[][] }} Attempt
 * @typedef {{ index: number, tag: number, size: number }} Seen a container, by its place among those of the state
 */

const tagOf = (/** @type {unknown} */ container) =>
  container instanceof Set ? SET : container instanceof Map ? MAP : OBJECT;
/** @type {(n: number) => number} */
const factorial = n => (n > ORDERS ? Infinity : n > 1 ? n * factorial(n - 1) : 1);

/** The entries whose order can vary. The keys of an object that are array indices always come first, in ascending order. */
const entriesOf = (/** @type {any} */ container) =>
  Array.isArray(container)
    ? []
    : tagOf(container) === OBJECT
      ? keys(container)
          .filter(key => !/^(0|[1-9]\d{0,8})$/.test(key))
          .map(key => [key, container[key]])
      : [...container.entries()];

/** Refills a container in the order with this number. */
function permute(/** @type {any} */ container, /** @type {number} */ number) {
  const tag = tagOf(container),
    left = entriesOf(container);
  for (let rest = number; left.length; rest = Math.floor(rest / (left.length + 1))) {
    const [[key, value]] = left.splice(rest % left.length, 1);
    if (tag === OBJECT) {
      delete container[key];
      defineProperty(container, key, { value, writable: true, enumerable: true, configurable: true });
    } else {
      container.delete(key);
      if (tag === SET) container.add(key);
      else container.set(key, value);
    }
  }
}

/** The result of a step. The network has no order, so neither do the messages. */
function summary(/** @type {Attempt} */ { result: { state, learns, failure }, sends }) {
  /** @type {[to: number[], handler: number, args: unknown][]} */
  const broadcasts = parse(`[${sends}]`);
  const messages = broadcasts.flatMap(([to, handler, args]) => to.map(it => stringify([it, handler, args])));
  return stringify([state, learns?.map(([json]) => json), failure?.property, messages.sort()]);
}

/**
 * The kinds of sorted container that the top-level code has iterated after a restart, as a bit for each tag.
 * @param {unknown[]} recovered the containers on the disk
 * @param {Set<unknown>} iterated
 * @param {number} ordered the kinds that are not sorted
 */
export const iteratedKinds = (recovered, iterated, ordered) =>
  recovered
    .filter(it => iterated.has(it) && !Array.isArray(it))
    .map(tagOf)
    .reduce((bits, tag) => bits | (1 << tag), 0) & ~ordered;

/**
 * The kinds of sorted container whose order matters to a step, as a bit for each tag.
 * @param {Attempt} first the step on sorted state
 * @param {number} ordered the kinds that are not sorted
 * @param {() => any[][]} restore restores the state, and returns its containers
 * @param {(containers: any[][]) => Attempt} run takes the step from there
 */
export function orderDependence(first, ordered, restore, run) {
  const indices = (/** @type {Attempt} */ { containers, iterated }) =>
    containers
      .flat()
      .flatMap((container, index) =>
        iterated.has(container) && ((ordered >> tagOf(container)) & 1) === 0 ? [index] : [],
      );
  const iterated = first.iterated.size ? indices(first) : [];
  if (iterated.length === 0) return 0;
  const before = restore().flat();
  /** @type {(index: number) => Seen} */
  const describe = index => ({ index, tag: tagOf(before[index]), size: entriesOf(before[index]).length });
  const varied = iterated.map(describe).filter(({ size }) => size > 1);
  const kinds = varied.reduce((bits, { tag }) => bits | (1 << tag), 0);
  const orders = varied.reduce((product, { size }) => product * factorial(size), 1);
  if (orders > ORDERS || varied.some(({ index }) => !Object.isExtensible(before[index]))) return kinds;
  const expected = orders > 1 && summary(first);
  for (let number = 1; number < orders; number++) {
    const containers = restore();
    let rest = number;
    for (const { index, size } of varied) {
      permute(containers.flat()[index], rest % factorial(size));
      rest = Math.floor(rest / factorial(size));
    }
    const other = run(containers);
    // Another order may lead the step to further containers, whose own orders are not tried.
    if (
      summary(other) !== expected ||
      indices(other).some(index => !iterated.includes(index) && describe(index).size > 1)
    )
      return kinds;
  }
  return 0;
}
