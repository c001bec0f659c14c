// The frames that a GIF keeps of an animation.

import assert from 'node:assert/strict';
import test from 'node:test';
import { pathToFileURL } from 'node:url';

const { FRAME, selectFrames } = await import(pathToFileURL(`${process.env.PAXOS_REPOSITORY}/www/gif-frames.js`));

/** An animation in which each passage moves for `moving` frames, and then stands for three seconds. */
function animation(passages, moving) {
  const length = moving * FRAME + 3040;
  const starts = Array.from({ length: passages }, (_, index) => index * length);
  const changes = starts.flatMap(start => Array.from({ length: moving + 1 }, (_, index) => start + index * FRAME));
  return { changes, duration: passages * length, stills: starts.map(start => start + moving * FRAME) };
}

test('a GIF within the limit keeps every frame', () => {
  const { changes, duration } = animation(10, 49);
  assert.deepEqual(selectFrames(changes, duration, 500), { times: changes, interval: FRAME });
});

test('a longer GIF loses motion, but no picture that stands', () => {
  for (const [passages, moving] of [
    [1, 500],
    [13, 78],
    [24, 400],
  ]) {
    const { changes, duration, stills } = animation(passages, moving);
    const { times } = selectFrames(changes, duration, 500);
    assert.ok(times.length <= 500 && times.length >= 250, `${times.length} frames`);
    assert.deepEqual(
      stills.filter(at => !times.includes(at)),
      [],
    );
  }
});

test('any limit can be met', () => {
  const { changes, duration } = animation(600, 1);
  for (const limit of [1, 2, 500]) assert.ok(selectFrames(changes, duration, limit).times.length <= limit);
});
