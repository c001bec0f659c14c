// @ts-check
// Edits Paxos in the code editor in Chromium. Prints how long a verdict takes, and the script time per frame.

import { address, ask, close, inWindow, run } from './bench-browser.mjs';

/** Runs before the page's scripts, and adds up the time of their timers, frames and messages from workers. */
const INSTRUMENT = `{
  const [wait, frame] = [setTimeout, requestAnimationFrame].map(it => it.bind(window));
  window.meter = { wait, frame, spent: 0 };
  const timed = callback => async (...args) => {
    const start = performance.now();
    callback(...args);
    for (let i = 0; i < 20; i += 1) await null;
    meter.spent += performance.now() - start;
  };
  window.setTimeout = (callback, ms) => wait(timed(callback), ms);
  window.requestAnimationFrame = callback => frame(timed(callback));
  const { addEventListener } = Worker.prototype;
  Worker.prototype.addEventListener = function (name, callback) { addEventListener.call(this, name, timed(callback)); };
}`;

const MEASURE = `
  const done = arguments[0], { wait, frame } = meter;
  const pause = ms => new Promise(resolve => wait(resolve, ms));
  const until = async test => { while (!test()) await pause(4); };
  const find = selector => document.querySelector(selector);
  const edit = text => {
    find('.cm-content').focus();
    document.execCommand('insertText', false, text);
  };
  (async () => {
    await until(() => find('[data-verdict=holds]'));
    const verdicts = [];
    for (let i = 0; i < 9; i += 1) {
      const start = performance.now();
      edit(' ');
      await until(() => !find('.stages .passed'));
      await until(() => find('.stages .passed'));
      verdicts.push(performance.now() - start);
      await pause(500);
    }
    const { view } = find('.cm-content').cmTile.root, code = String(view.state.doc), reds = [];
    const setCode = insert => view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } });
    for (let i = 0; i < 9; i += 1) {
      const start = performance.now();
      setCode(code.replace('promised = n;\\n    accepted', 'accepted') + ' '.repeat(i));
      await until(() => !find('[data-verdict=violated]'));
      await until(() => find('[data-verdict=violated]'));
      reds.push(performance.now() - start);
      await until(() => find('.result .primary'));
      await pause(500);
    }
    setCode(code);
    await until(() => find('.stages .passed'));
    find('.result input').click();
    find('.bar > .primary').click();
    const frames = [];
    meter.spent = 0;
    for (const end = performance.now() + 8000; performance.now() < end; meter.spent = 0) {
      await new Promise(frame);
      frames.push(meter.spent);
    }
    done({ verdicts, reds, frames });
  })();`;

function print(/** @type {string} */ what, /** @type {number[]} */ times) {
  times.sort((a, b) => a - b);
  const [median, p95, longest] = [0.5, 0.95, 1].map(share => times[Math.round(share * (times.length - 1))].toFixed(1));
  console.log(`${what}: median ${median}, p95 ${p95}, longest ${longest} ms`);
}

try {
  await inWindow(async (/** @type {string} */ window) => {
    await ask('POST', `${window}/timeouts`, { script: 120_000 });
    await ask('POST', `${window}/goog/cdp/execute`, { cmd: 'Page.addScriptToEvaluateOnNewDocument', params: { source: INSTRUMENT } });
    await ask('POST', `${window}/url`, { url: `${address}?code=paxos` });
    const { verdicts, reds, frames } = await run(window, MEASURE);
    print('from the last keystroke to the first verdict', verdicts);
    print('from deleting a vote’s `promised = n` to red', reds);
    print('script time per frame, playing during a check', frames);
  });
} finally {
  close();
}
