// @ts-check
// Obeys the <paxos-playground> element around an embed, by the protocol in crates/ui/src/app/embed/post.rs.

import { find, entryOf } from './library.js';

/** Removes the indentation that a listing has inside a page's HTML. */
function dedent(/** @type {string} */ text) {
  const lines = text.replace(/^\s*\n/, '').trimEnd().split('\n');
  const indent = lines.filter(line => line.trim()).reduce((least, line) => Math.min(least, line.search(/\S/)), Infinity);
  return `${lines.map(line => line.slice(indent)).join('\n')}\n`;
}

export function setTheme(/** @type {unknown} */ theme) {
  if (theme !== 'auto' && theme !== 'light' && theme !== 'dark') throw new Error('theme must be auto, light or dark');
  document.documentElement.dataset.theme = theme;
}

export function setSpeed(/** @type {import('./player.js').Player} */ player, /** @type {unknown} */ speed) {
  if (!(Number(speed) >= 0.1 && Number(speed) <= 100)) throw new Error('speed must be a number from 0.1 to 100');
  player.speed = Number(speed);
}

/**
 * @param {import('./studio.js').Studio} studio
 * @param {Promise<string | undefined> | undefined} opening resolves to an error, if any; absent if the element sends the program
 * @param {boolean} autoplays
 */
export function connect(studio, opening, autoplays) {
  const { player } = studio;
  let origin = '', isVisible = false, resumes = autoplays, isIntroduced = false;
  let queue = Promise.resolve();
  const send = (/** @type {object} */ message) => origin && parent.postMessage({ paxos: 1, ...message }, origin === 'null' ? '*' : origin);
  const tell = (/** @type {string} */ name, /** @type {object} */ detail) => send({ tell: [[name, detail]] });

  const state = () => ({
    now: player.cursor,
    playing: player.isPlaying || resumes,
    over: player.cursor === player.steps.length,
    scenario: { id: player.doc.id, title: player.doc.title },
    source: player.doc.source,
    processes: player.cards().map(({ isUp, learned, variables }, index) => ({
      name: player.processes[index].id, up: isUp, learned, variables: Object.fromEntries(variables.map(it => [it.name, it.text])),
    })),
  });
  const resume = () => {
    if (!resumes || !isVisible || !player.played) return;
    resumes = false;
    studio.showTab('Stage');
    player.play();
  };
  const introduce = (/** @type {string | undefined} */ error) => {
    if (!isIntroduced) tell(error ? 'error' : 'ready', error ? { message: error } : state());
    isIntroduced = true;
    resume();
  };
  const seek = (/** @type {number} */ step) => {
    if (!(step >= 0)) throw new Error('seek: the step must be a number that is not negative');
    resumes = false;
    player.seek(Math.floor(step));
  };

  /** @type {Record<string, (message: Record<string, any>) => unknown>} */
  const commands = {
    state() {},
    play: () => [resumes = true, resume()],
    pause: () => seek(player.cursor),
    step: () => seek(player.cursor + 1),
    stepBack: () => seek(Math.max(0, player.cursor - 1)),
    seek: ({ time }) => seek(time),
    speed: ({ speed }) => setSpeed(player, speed),
    theme: ({ theme }) => setTheme(theme),
    async load({ scenario }) {
      const text = String(scenario), doc = entryOf(text) && find(text);
      if (!doc && /^[\w-]+$/.test(text)) throw new Error(`load: there is no program “${text.slice(0, 60)}”`);
      await studio.open(doc ?? await studio.read('Program', dedent(text)));
      introduce(undefined);
    },
    async command({ name, needs }) {
      const [before, wasPlaying, { cursor }] = [structuredClone({ runs: player.doc.runs, branch: player.doc.branch }), player.isPlaying, player];
      if (!await player.act({ ...JSON.parse(needs), do: String(name) })) throw new Error('do: the code has an error, or is still running after an edit');
      const { step } = player;
      if (step?.isSkipped) await (Object.assign(player.doc, before), player.replay(cursor));
      if (wasPlaying) player.play();
      if (step?.isSkipped) throw new Error(`do: ${step.title.replace('Skipped: ', '')}`);
    },
  };

  studio.onStep = isNext => {
    const { step, cursor: at } = player;
    if (!isNext || !step || step.isSkipped) return;
    const process = player.processes[step.process ?? -1]?.id ?? null;
    tell('event', { at, event: step.action.do, text: step.title, process });
    if (step.learned !== null) tell('learned', { at, process, value: step.learned });
    for (const invariant of step.violated) tell('violation', { at, invariant, meaning: step.violation });
  };

  addEventListener('message', ({ source, origin: sender, data }) => {
    if (source !== parent || data?.paxos !== 1) return;
    if (data.do === 'hello' && !origin) {
      origin = sender;
      if (opening) queue = opening.then(introduce);
    }
    if (sender !== origin) return;
    if (data.do === 'hello' || data.do === 'visible') {
      isVisible = Boolean(data.visible);
      resumes ||= !isVisible && player.isPlaying;
      return isVisible ? resume() : player.pause();
    }
    queue = queue.then(async () => {
      try {
        if (!Object.hasOwn(commands, data.do)) throw new Error(`${data.do} is not a command`);
        await commands[data.do](data);
        if (data.id !== undefined) send({ reply: data.id, value: state() });
      } catch (error) {
        const { message } = /** @type {Error} */ (error);
        if (!isIntroduced) studio.notify(message);
        introduce(message);
        if (data.id !== undefined) send({ reply: data.id, error: message });
      }
    });
  });
  parent.postMessage({ paxos: 1, here: true }, '*');
  // A plain frame is never greeted.
  opening?.then(() => setTimeout(() => origin || [isVisible = true, resume()], 500));
}
