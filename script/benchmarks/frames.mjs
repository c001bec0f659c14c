// Plays crowded clusters in Chromium, and prints how much script a frame of the page takes: from
// the start of its callback until all that this has set off is done.

import { address, ask, close, inWindow, memory, run } from './browser.mjs';

/** A cluster in which about so many messages fly at any time. */
function scenario(proposers, acceptors, delay, retry, duplicate) {
  const processes = [];
  for (let i = 0; i < proposers; i += 1) processes.push({ id: `P${i}`, roles: ['proposer'] });
  for (let i = 0; i < acceptors; i += 1) processes.push({ id: `A${i}`, roles: ['acceptor'] });
  processes.push({ id: 'L', roles: ['learner'] });
  const script = [];
  for (let i = 0; i < proposers; i += 1) script.push({ at: i * 7, do: 'propose', process: `P${i}`, value: `value ${i}` });
  return JSON.stringify({
    version: 1, id: 'crowd', title: 'Crowd', seed: 3, processes, script, until: 1e6,
    network: { delay, duplicate }, retry: { timeout: retry, backoff: 'fixed' },
  });
}

/** When the log below has a thousand slots, and its messages become slow. */
const LONG = 3_000;

/** Nine servers with a log of a thousand slots, and three clients: some 300 messages fly at any time. */
function log() {
  const server = ['proposer', 'acceptor', 'learner'];
  const processes = [...'ABCDEFGHI'].map(id => ({ id, roles: server }));
  for (const id of ['Ann', 'Ben', 'Cleo']) processes.push({ id, roles: ['client'] });
  const asks = (at, process, value) => ({ at, do: 'propose', process, value });
  const script = [];
  for (let i = 0; i < 1_000; i += 1) script.push(asks(i, 'A', `add x ${i}`));
  script.push({ at: LONG, do: 'network', delay: [300, 600] });
  for (let i = 0; i < 120; i += 1) script.push(asks(LONG + 140 * i, 'A', `set y ${i}`));
  for (let i = 0; i < 30; i += 1) script.push(asks(LONG + 400 * i, ['Ann', 'Ben', 'Cleo'][i % 3], 'add z 1'));
  return JSON.stringify({
    version: 1, id: 'log', title: 'Log', protocol: 'multi-paxos', processes, script, until: 1e6,
    network: { delay: [5, 10] },
  });
}

/** The scenario as a session that the page has kept. */
const session = scenario => JSON.stringify({
  version: 1, current: 0,
  runs: [{ scenario, branches: [{ id: 0, places: [0, 0, 0, 0, 0, 0] }], shown: 0, cursor: [0, 0] }],
});

const keep = text => `const done = arguments[0]; localStorage.setItem('paxos-session', ${JSON.stringify(text)}); done();`;

/** The lowest speed at which playback does not slow down for captions, which would lighten the load. */
const SPEED = 5;

/** Begins to play, maybe two runs beside each other, and takes the time of each frame. */
const watch = compares => `
  const done = arguments[0];
  const pause = ms => new Promise(resolve => setTimeout(resolve, ms));
  (async () => {
    while (!document.querySelector('[data-ready=true]')) await pause(5);
    // A first visit stores the site for offline use, which competes for the processor.
    await navigator.serviceWorker.ready;
    await pause(500);
    const speed = document.querySelector('select[aria-label=Speed]');
    speed.value = '${SPEED}';
    speed.dispatchEvent(new Event('change', { bubbles: true }));
    await pause(100);
    const real = window.requestAnimationFrame.bind(window);
    const took = [];
    window.requestAnimationFrame = callback => real(async now => {
      const start = performance.now();
      callback(now);
      // What a rendering sets off is done in microtasks: these come after it.
      for (let i = 0; i < 20; i += 1) await null;
      took.push(performance.now() - start);
    });
    const press = name => [...document.querySelectorAll('button')]
      .find(one => (one.ariaLabel ?? one.textContent).trim().split(':')[0] === name).click();
    if (${compares}) press('Compare');
    await pause(${compares} ? 500 : 0);
    press('Play');
    const counts = [];
    for (let i = 0; i < 8; i += 1) {
      await pause(1000);
      // A moving crowd's markers are subpaths, not nodes.
      const markers = [...document.querySelectorAll('.swarm path[d]')].map(path => path.getAttribute('d').split('M').length - 1);
      counts.push(markers.reduce((sum, count) => sum + count, document.querySelectorAll('[data-flight]').length));
    }
    const frames = took.length / 8;
    took.sort((a, b) => a - b);
    const at = share => took[Math.floor(share * (took.length - 1))];
    done({ frames, median: at(0.5), p95: at(0.95), longest: at(1), counts, processes: document.querySelectorAll('[data-process]').length });
  })();`;

/** Waits until quick playback reaches a virtual time, and leaves it paused. */
const reach = time => `
  const done = arguments[0];
  const pause = ms => new Promise(resolve => setTimeout(resolve, ms));
  (async () => {
    while (!(Number(document.documentElement.dataset.time) >= ${time})) {
      // A long run pauses every 200,000 events.
      document.querySelector('button[aria-label=Play]')?.click();
      await pause(50);
    }
    document.querySelector('button[aria-label=Pause]')?.click();
    done();
  })();`;

/** Virtual milliseconds in a minute at normal speed. */
const MINUTE = 2_400;

/** Plays for eight seconds and prints the result. */
async function report(window, compares, what) {
  const { frames, median, p95, longest, counts, processes } = await run(window, watch(compares));
  await ask('POST', `${window}/goog/cdp/execute`, { cmd: 'HeapProfiler.collectGarbage', params: {} });
  const megabytes = (memory('--type=renderer') / 1e6).toFixed(0);
  console.log(`${what ?? `${processes} processes`}, ${counts.join(' ')} messages in flight: ${frames.toFixed(0)} frames/s, script a frame: median ${median.toFixed(1)} ms, p95 ${p95.toFixed(1)} ms, longest ${longest.toFixed(1)} ms, ${megabytes} MB`);
}

try {
  const crowd = scenario(10, 14, [300, 600], 500, 1);
  for (const [shown, compares, at] of [[crowd, false], [scenario(10, 90, [300, 600], 700, 0.1), false], [crowd, true], [log(), false, LONG + 800]]) {
    await inWindow(async window => {
      await ask('POST', `${window}/timeouts`, { script: 600_000 });
      await ask('POST', `${window}/url`, { url: address });
      await run(window, keep(session(shown)));
      await ask('POST', `${window}/url`, { url: `${address}?bench${at ? '&speed=100' : ''}` });
      if (at) await run(window, reach(at));
      await report(window, compares);
    });
  }
  for (const [proposers, acceptors] of [[2, 5], [2, 9], [3, 5]]) {
    await inWindow(async window => {
      await ask('POST', `${window}/url`, { url: address });
      await run(window, keep(session(scenario(proposers, acceptors, [40, 80], 100, 0))));
      await ask('POST', `${window}/url`, { url: `${address}?bench` });
      await report(window, false, `a duel of ${proposers} with ${acceptors} acceptors`);
    });
  }
  for (const minutes of [1, 30]) {
    await inWindow(async window => {
      await ask('POST', `${window}/timeouts`, { script: 600_000 });
      await ask('POST', `${window}/url`, { url: `${address}?scenario=live-cluster&speed=50` });
      await run(window, reach(minutes * MINUTE));
      await report(window, false, `the live cluster in minute ${minutes}`);
    });
  }
} finally {
  close();
}
