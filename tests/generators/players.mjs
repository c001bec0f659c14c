// Checks of the players that markdown.js adds to a page.

import assert from 'node:assert/strict';

/** Waits until the page has exactly `count` players, and returns them. */
export async function players(page, count) {
  await page.waitForFunction(count => document.querySelectorAll('paxos-playground').length === count, count);
  return page.locator('paxos-playground').all();
}

/** Asserts that a player has taken the place of its block, and plays a run of runs.mjs. */
export async function plays(player, run) {
  await player.evaluate(element => element.scrollIntoView({ block: 'nearest' }));
  // A reader calls no method, so the picture must come by itself.
  const frame = player.frameLocator('iframe');
  await frame.locator('svg.stage').waitFor();
  const { scenario, chosen } = await player.evaluate(element => element.seek(10_000));
  if (run.id) assert.equal(scenario.id, run.id);
  else assert.deepEqual([scenario.title, chosen?.value], [run.title, run.chosen]);
  const { width, height } = await player.boundingBox();
  assert.ok(width > 300 && height > 300, `the player is ${width} by ${height} pixels`);
  const text = run.id ?? run.script.split('\n').at(-1);
  assert.equal(await player.page().locator('pre:visible', { hasText: text }).count(), 0, 'the block is hidden');
}

/** Waits until a player has the theme `light` or `dark`. */
export const hasTheme = (player, theme) =>
  player.frameLocator('iframe').locator(`html[data-theme=${theme}]`).waitFor({ state: 'attached' });

/** Asserts that a player shows an error with this text instead of a run. */
export async function refuses(player, text) {
  await player.getByRole('alert').filter({ hasText: text }).waitFor();
  await assert.rejects(
    player.evaluate(element => element.state()),
    error => error.message.includes(text),
  );
}
