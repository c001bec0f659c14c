// @ts-check
// Edits Paxos in the code editor in Chromium. Prints how long a verdict takes, the script time per frame and per seek,
// and the longest frame with programs that misbehave. Then does the same for Raft, with its memory in a long run.

import { address, ask, close, inWindow, memory, run } from './browser.mjs';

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

/** Its run has more than 10,000 events. */
const LONG = `let last = 0;
  function propose() { send(acceptors, "Ping", 0); }
  function receivePing(n) { last = n; send(sender, "Pong", n); }
  function receivePong(n) { last = n; if (n < 280) send(sender, "Ping", n + 1); }`;

const HOSTILE = [
  'for (;;);',
  '/(a+)+b/.test("a".repeat(99));',
  'send(acceptors, "Go");',
  'for (let i = 0; i < 300; i++) send(acceptors, "Go");',
  'state.push("x".repeat(2000)); send(sender, "Go", state);',
  'send(acceptors, "Go", "x".repeat(300000));',
].map(body => `let state = []; function propose() { send(acceptors, "Go"); } function receiveGo() { ${body} }`);

const HELPERS = `
  const done = arguments[0], { wait, frame } = meter;
  const pause = ms => new Promise(resolve => wait(resolve, ms));
  const until = async test => { while (!test()) await pause(4); };
  const find = selector => document.querySelector(selector);
  const setCode = insert => {
    const { view } = find('.cm-content').cmTile.root;
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } });
  };
  const play = () => find('.result footer button:last-child').click();`;

const MEASURE = `${HELPERS}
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
    find('.result input').click();
    play();
    const frames = [];
    meter.spent = 0;
    for (const end = performance.now() + 8000; performance.now() < end; meter.spent = 0) {
      await new Promise(frame);
      // Only frames with messages in flight during a check count. Both end soon, so start them again.
      if (find('svg.stage [data-flight]') && find('[data-verdict=checking]')) frames.push(meter.spent);
      else if (!find('[data-verdict=checking]')) find('.result input').click();
      else if (find('.controls .primary[aria-label=Play]')) play();
    }
    done({ verdicts, frames });
  })();`;

const STRAIN = `${HELPERS}
  const slider = () => find('.controls input[type=range]');
  const seek = async share => {
    const start = performance.now();
    slider().value = slider().max * share;
    slider().dispatchEvent(new Event('input', { bubbles: true }));
    for (let i = 0; i < 20; i += 1) await null;
    return performance.now() - start;
  };
  (async () => {
    await until(() => find('[data-ready]'));
    setCode(${JSON.stringify(LONG)});
    await until(() => find('svg.stage').textContent.includes('last'));
    while (find('svg.stage').textContent.split('last 280').length <= 3) {
      // The slider of an unfinished run ends near what has been played.
      slider().max = Number(slider().max) + 1000;
      await seek(1);
      await pause(300);
    }
    const seeks = [], stalls = [];
    for (let i = 1; i <= 100; i += 1) {
      seeks.push(await seek(i * 0.618 % 1));
      await new Promise(frame);
    }
    for (const code of ${JSON.stringify(HOSTILE)}) {
      setCode(code);
      play();
      let longest = 0;
      for (let last = performance.now(), end = last + 6000, i = 0; last < end; last = performance.now()) {
        if (++i % 30 === 0) seek(1);
        await pause(16);
        longest = Math.max(longest, performance.now() - last - 16);
      }
      stalls.push(longest);
    }
    done({ seeks, stalls });
  })();`;

/** Edits of Raft that the search finds within a few thousand steps. */
const BUGS = [
  ['isFree && isUpToDate', 'isFree'],
  [' && isFree', ''],
  ['if (!results.has(command.id)) ', ''],
];

const [RED, PLAYABLE] = ['[data-verdict=violated]', '.result .primary'];

/** @type {(times: number, old: string, wrong: string) => string[][]} */
const repeated = (times, old, wrong) => Array.from({ length: times }, () => [old, wrong]);

/** @type {[what: string, example: string, edits: string[][], awaited: string][]} */
const MISTAKES = [
  ['deleting a vote’s `promised = n` to red', 'paxos', repeated(9, 'promised = n;\n    accepted', 'accepted'), RED],
  ['planting a bug in Raft to red', 'raft', [...BUGS, ...BUGS], RED],
  [
    'a typo that stalls Paxos to its run without faults',
    'paxos',
    repeated(5, 'n >= promised', 'n > promised'),
    PLAYABLE,
  ],
  [
    'a typo that stalls Raft to its run without faults',
    'raft',
    repeated(5, '[server] >= index', '[server] > index'),
    PLAYABLE,
  ],
];

/** Makes each edit to the correct code, and measures how long it takes until an element matches a selector. */
const plant = (/** @type {string[][]} */ edits, /** @type {string} */ awaited) => `${HELPERS}
  (async () => {
    await until(() => find('[data-verdict=holds], [data-verdict=tested]'));
    const code = String(find('.cm-content').cmTile.root.view.state.doc), times = [];
    for (const [old, wrong] of ${JSON.stringify(edits)}) {
      const start = performance.now();
      setCode(code.replace(old, wrong) + ' '.repeat(times.length));
      await until(() => !find('${awaited}'));
      await until(() => find('${awaited}'));
      times.push(performance.now() - start);
      await until(() => find('${PLAYABLE}'));
      await pause(500);
    }
    done(times);
  })();`;

/** Virtual milliseconds in a minute at normal speed. */
const MINUTE = 2_400;

/** Plays quickly with chaos up to a minute of normal speed, and then measures 15 seconds at that speed. */
const chaos = (/** @type {number} */ minute) => `${HELPERS}
  // Three presses lead from normal speed to the highest.
  const changeSpeed = async key => {
    for (let i = 0; i < 3; i += 1) {
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
      await pause(50);
    }
  };
  (async () => {
    await until(() => find('[data-verdict=tested]') && !find('.stages .soft'));
    [...document.querySelectorAll('button[aria-pressed=false]')].find(it => it.textContent === 'Chaos')?.click();
    await changeSpeed('>');
    await until(() => document.documentElement.dataset.time >= ${minute * MINUTE});
    await changeSpeed('<');
    const frames = [];
    meter.spent = 0;
    for (const end = performance.now() + 15000; performance.now() < end; meter.spent = 0) {
      await new Promise(frame);
      frames.push(meter.spent);
    }
    done({ frames, slots: [...document.querySelectorAll('.ledger th[data-slot]')].at(-1).dataset.slot });
  })();`;

function print(/** @type {string} */ what, /** @type {number[]} */ times) {
  if (times.length === 0) throw new Error(`nothing was measured for: ${what}`);
  times.sort((a, b) => a - b);
  const [median, p95, longest] = [0.5, 0.95, 1].map(share => times[Math.round(share * (times.length - 1))].toFixed(1));
  console.log(`${what}: median ${median}, p95 ${p95}, longest ${longest} ms`);
}

try {
  await inWindow(async (/** @type {string} */ window) => {
    // A narrow window shows the code in place of the stage.
    await ask('POST', `${window}/window/rect`, { width: 1280, height: 800 });
    await ask('POST', `${window}/timeouts`, { script: 240_000 });
    await ask('POST', `${window}/goog/cdp/execute`, {
      cmd: 'Page.addScriptToEvaluateOnNewDocument',
      params: { source: INSTRUMENT },
    });
    await ask('POST', `${window}/url`, { url: `${address}?code=paxos` });
    const { verdicts, frames } = await run(window, MEASURE);
    print('from the last keystroke to the first verdict', verdicts);
    print('script time per frame, playing during a check', frames);
    await ask('POST', `${window}/url`, { url: `${address}?code=promises` });
    const { seeks, stalls } = await run(window, STRAIN);
    print('seeking in a run of 10,000 events', seeks);
    print('longest stall of the page, for each of six programs that misbehave', stalls);
    for (const [what, example, edits, awaited] of MISTAKES) {
      await run(window, 'localStorage.clear(); sessionStorage.clear(); arguments[0](null)');
      await ask('POST', `${window}/url`, { url: `${address}?code=${example}` });
      print(`from ${what}`, await run(window, plant(edits, awaited)));
    }
  });
  await inWindow(async (/** @type {string} */ window) => {
    await ask('POST', `${window}/window/rect`, { width: 1280, height: 800 });
    await ask('POST', `${window}/timeouts`, { script: 600_000 });
    await ask('POST', `${window}/goog/cdp/execute`, {
      cmd: 'Page.addScriptToEvaluateOnNewDocument',
      params: { source: INSTRUMENT },
    });
    await ask('POST', `${window}/url`, { url: `${address}?code=raft` });
    for (const minute of [2, 10, 20]) {
      const { frames, slots } = await run(window, chaos(minute));
      await ask('POST', `${window}/goog/cdp/execute`, { cmd: 'HeapProfiler.collectGarbage', params: {} });
      print(
        `script time per frame, Raft with chaos in minute ${minute} (${slots} slots, ${Math.round(memory('--type=renderer') / 1e6)} MB)`,
        frames,
      );
    }
  });
} finally {
  close();
}
