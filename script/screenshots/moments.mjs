// @ts-check
// The moments that script/gallery shows.

/** @typedef {import('./visit.mjs').Visit} Visit */
/** @typedef {keyof typeof import('./visit.mjs').SCREENS} Screen */

/** @type {(names: string, ...roles: string[]) => object[]} */
const processes = (names, ...roles) => names.split(' ').map(id => ({ id, roles }));

/** @type {(first: string, second: string) => object[]} */
const proposals = (first, second) => [
  { at: 0, do: 'propose', process: first, value: 'pizza' },
  { at: 20, do: 'propose', process: second, value: 'sushi' },
];

const FIVE_ACCEPTORS = {
  version: 1,
  title: 'Five acceptors',
  processes: [...processes('P Q', 'proposer'), ...processes('A B C D E', 'acceptor'), ...processes('L', 'learner')],
  script: proposals('P', 'Q'),
};

/** @type {(names: string) => { title: string }} */
const withAcceptors = names => ({
  ...FIVE_ACCEPTORS,
  title: 'Many acceptors',
  processes: [...FIVE_ACCEPTORS.processes, ...processes(names, 'acceptor')],
});

const MANUAL = { ...FIVE_ACCEPTORS, network: { hand: true } };

const FIVE_SERVERS = {
  version: 1,
  title: 'Five servers',
  processes: processes('S1 S2 S3 S4 S5', 'proposer', 'acceptor', 'learner'),
  script: proposals('S1', 'S5'),
};

const LOG = {
  ...FIVE_SERVERS,
  protocol: 'multi-paxos',
  script: FIVE_SERVERS.script.map((proposal, index) => ({ ...proposal, value: `set x ${index + 1}` })),
};

/** @type {(id: string, steps: number) => (visit: Visit) => Promise<void>} */
const lesson = (id, steps) => async visit => {
  await visit.enter('Play lesson');
  await visit.click('Scenarios: Lessons');
  await visit.page.locator(`dialog[open] [data-scenario=${id}]`).first().click();
  for (let step = 1; step <= steps; step += 1) {
    await visit.click('Next');
    // Stop during the last step, while its messages are in flight.
    await visit.wait(step < steps ? 6_000 : 600);
  }
};

/** @type {(scenario: { title: string }) => (visit: Visit) => Promise<void>} */
const inSandbox = scenario => async visit => {
  await visit.paste(scenario);
  await visit.play(3_000);
};

/** Plays to the same moment of the run on every site, however long each pauses for its captions. */
const midDuel = async (/** @type {Visit} */ visit) => {
  await visit.paste(FIVE_ACCEPTORS);
  await visit.play(0);
  const slider = visit.page.getByRole('slider', { name: 'Position' });
  for (let round = 0; round < 300 && Number(await slider.inputValue()) < 120; round += 1) await visit.wait(100);
  // The caption follows the picture within a fifth of a second.
  await visit.wait(200);
};

/** @param {Visit} visit */
async function liveCluster(visit) {
  await visit.open('?scenario=live-cluster&autoplay=false&speed=4');
  await visit.play(6_000);
}

/** @param {Visit} visit */
async function counterexample(visit) {
  await visit.open('?scenario=quorums-that-do-not-meet');
  if ((await visit.page.locator('.builds').count()) === 0) {
    if ((await visit.page.getByRole('button', { name: 'Open in sandbox' }).count()) === 0) await visit.click('More');
    await visit.click('Open in sandbox');
  }
  await visit.panel('Check every schedule');
  await visit.click('Check');
  await visit.click('Play it');
  await visit.wait(8_000);
}

/** @param {Visit} visit */
async function editorVerdict(visit) {
  await visit.open('?code=one-acceptor');
  await visit.until(visit.page.getByRole('button', { name: 'Play it' }), 100);
}

/** @param {Visit} visit */
async function editor(visit) {
  await editorVerdict(visit);
  await visit.click('Play it');
  await visit.until(visit.page.locator('.story').getByText('Counterexample'));
}

/** @param {Visit} visit */
async function editorRun(visit) {
  await visit.open('?code=paxos');
  await visit.until(visit.page.locator('.process.detailed').first(), 100);
}

/** @param {Visit} visit */
async function diagram(visit) {
  const source = `data:image/svg+xml,${encodeURIComponent(await visit.exported(FIVE_ACCEPTORS, 'svg'))}`;
  await visit.post(`<img style="max-width: 100%" src="${source}">`);
}

/** @type {(scenario: object, view: string) => (visit: Visit) => Promise<void>} */
const chart = (scenario, view) => async visit => {
  await visit.post(await visit.exported({ ...scenario, view }, 'html'));
  await visit.until(visit.page.locator('paxos-figure .box svg').first(), 50);
  await visit.wait(500);
};

async function chartInPage(/** @type {Visit} */ visit) {
  await asText(visit);
  await visit.panel('Diagram');
  await visit.until(visit.page.locator('paxos-diagram svg').last(), 50);
}

async function byBroadcast(/** @type {Visit} */ visit) {
  await visit.enter('five servers');
  if ((await visit.page.locator('.acts').count()) === 0) await visit.panel('Manual delivery');
  for (const name of [/^S1 proposes/, /^Deliver.* to all/, /Accept to S3/, /^S5 proposes/, /Prepare to S3/])
    await visit.click(name);
  await visit.wait(1_000);
}

async function asText(/** @type {Visit} */ visit) {
  await visit.enter('Put a run in your post');
  await visit.play(4_400);
}

/** @type {(visit: Visit, name: string) => any} */
const card = (visit, name) => visit.page.locator(`[data-process=${name}]`);

/** @type {(visit: Visit, across: number, down: number) => Promise<{ x: number, y: number }>} */
async function onStage(visit, across, down) {
  const { x, y, width, height } = await visit.page.locator('svg.stage').boundingBox();
  return { x: x + across * width, y: y + down * height };
}

async function placing(/** @type {Visit} */ visit) {
  await visit.enter('Let me build');
  const button = visit.page.getByRole('button', { name: 'Add acceptor' });
  await visit.hold(await visit.center(button), await onStage(visit, 0.35, 0.33));
}

async function moving(/** @type {Visit} */ visit) {
  await visit.enter('Let me build');
  await visit.hold(await visit.center(card(visit, 'B')), await onStage(visit, 0.38, 0.38));
}

async function duel(/** @type {Visit} */ visit) {
  await midDuel(visit);
  await visit.click('Pause');
}

async function selected(/** @type {Visit} */ visit) {
  await duel(visit);
  await visit.hold(await visit.center(card(visit, 'B')));
  await visit.lift();
}

/** Picks a tool for faults. A site without that tool shows the selection, which has the same action. */
const aiming = (/** @type {string} */ tool) => async (/** @type {Visit} */ visit) => {
  await midDuel(visit);
  const hasTool = (await visit.page.getByRole('button', { name: tool, exact: true }).count()) > 0;
  return hasTool ? visit.click(tool) : selected(visit);
};

async function cutting(/** @type {Visit} */ visit) {
  await duel(visit);
  await visit.click('Partition');
  const isUpright = visit.page.viewportSize().width < 500;
  const ends = isUpright ? [0.45, 0.03, 0.38, 0.8] : [0.02, 0.48, 0.8, 0.4];
  await visit.hold(await onStage(visit, ends[0], ends[1]), await onStage(visit, ends[2], ends[3]));
}

async function partitioned(/** @type {Visit} */ visit) {
  await cutting(visit);
  await visit.lift();
  await visit.play(2_000);
}

/** @type {(open: (visit: Visit) => Promise<void>) => (visit: Visit) => Promise<void>} */
const overDuel = open => async visit => {
  await duel(visit);
  await open(visit);
  await visit.wait(500);
};

async function twoValues(/** @type {Visit} */ visit) {
  const script = [FIVE_ACCEPTORS.script[0], { ...FIVE_ACCEPTORS.script[1], at: 400 }];
  const scenario = { ...FIVE_ACCEPTORS, script, rules: { break: ['own-value-always'] } };
  await visit.paste(scenario);
  await visit.play(60_000);
}

/** @type {(scenario: object) => (visit: any) => Promise<void>} */
const figure = scenario => async visit => {
  await visit.post(await visit.exported(scenario, 'html'));
  await visit.page.getByRole('button', { name: 'Pause' }).waitFor();
  await visit.wait(1_500);
};

/** @type {(answers: number) => (visit: Visit) => Promise<void>} */
const testMe = answers => async visit => {
  await visit.open('?test=1');
  const dialog = visit.page.locator('dialog[open]');
  for (let given = 0; given < answers; given += 1) {
    if (given > 0) await visit.click('Next', dialog);
    await visit.until(dialog.locator('.unanswered'), 100);
    await dialog.locator('.answers button').first().click({ force: true });
    // A phone ignores a Next that follows the last one as fast as a double tap.
    await visit.wait(500);
  }
};

/** @type {[name: string, screens: (Screen | `${Screen}-dark`)[], reach: (visit: Visit) => Promise<void>][]} */
const TABLE = [
  ['front', ['desktop', 'phone-dark'], visit => visit.open()],
  ['lesson-first-vote', ['desktop-dark'], lesson('first-vote-wins', 1)],
  ['lesson-late-proposer', ['desktop', 'column', 'phone', 'landscape'], lesson('late-proposer', 3)],
  ['lesson-possible', ['desktop', 'phone-dark'], lesson('still-possible', 3)],
  ['test-question', ['desktop-dark', 'phone'], testMe(0)],
  ['test-answer', ['desktop', 'phone-dark'], testMe(10)],
  ['lesson-leader', ['desktop-dark', 'phone'], lesson('log-one-leader', 5)],
  ['lesson-gap', ['desktop', 'column-dark', 'phone', 'landscape'], lesson('log-gap', 4)],
  ['lesson-replace', ['desktop', 'phone-dark'], lesson('log-replace', 2)],
  ['lesson-lease', ['desktop'], lesson('log-lease', 3)],
  ['sandbox', ['desktop'], visit => visit.enter('Let me build')],
  ['placing', ['desktop', 'phone'], placing],
  ['moving', ['desktop-dark', 'phone'], moving],
  ['selected', ['desktop', 'phone-dark'], selected],
  ['aiming-crash', ['desktop', 'phone'], aiming('Crash')],
  ['aiming-drop', ['desktop-dark', 'phone'], aiming('Drop')],
  ['cutting', ['desktop', 'phone'], cutting],
  ['partitioned', ['desktop', 'phone-dark'], partitioned],
  ['two-values', ['desktop', 'phone'], twoValues],
  ['rules', ['desktop', 'phone'], overDuel(visit => visit.panel('Rules'))],
  ['menu', ['desktop'], overDuel(visit => visit.click('More'))],
  ['share', ['desktop', 'phone-dark'], overDuel(visit => visit.click('Share'))],
  ['five-acceptors', ['desktop', 'column-dark', 'phone', 'landscape'], midDuel],
  ['five-servers', ['desktop-dark', 'phone'], inSandbox(FIVE_SERVERS)],
  ['manual-delivery', ['desktop', 'phone-dark'], inSandbox(MANUAL)],
  ['by-broadcast', ['desktop', 'phone'], byBroadcast],
  ['text', ['desktop', 'column-dark', 'phone'], asText],
  ['counterexample', ['desktop', 'phone'], counterexample],
  ['live-cluster', ['desktop', 'phone-dark'], liveCluster],
  ['editor', ['desktop-dark', 'phone'], editor],
  ['editor-code', ['phone'], editorVerdict],
  ['figure', ['column', 'phone-dark'], figure(FIVE_ACCEPTORS)],
  ['embed', ['column', 'phone'], async visit => visit.play(3_000, await visit.embed(FIVE_ACCEPTORS))],
  ['embed-seven', ['column', 'phone'], async visit => visit.play(3_000, await visit.embed(withAcceptors('F G')))],
  ['embed-nine', ['phone'], async visit => visit.play(3_000, await visit.embed(withAcceptors('F G H I')))],
  ['figure-servers', ['column-dark'], figure(FIVE_SERVERS)],
  ['diagram', ['column'], diagram],
  ['lanes', ['column', 'phone-dark'], chart(FIVE_ACCEPTORS, 'lanes')],
  ['sequence', ['column-dark', 'phone'], chart(FIVE_ACCEPTORS, 'sequence')],
  ['log', ['column', 'phone'], chart(LOG, 'log')],
  ['diagram-panel', ['desktop', 'phone'], chartInPage],
  ['editor-paxos', ['desktop'], editorRun],
  ['embed-full', ['column-dark'], async visit => visit.play(3_000, await visit.embed(FIVE_SERVERS, 'controls="full"'))],
];

export const MOMENTS = TABLE.flatMap(([name, screens, reach]) =>
  screens.map(variant => {
    const [screen, colorScheme = 'light'] = variant.split('-');
    return { name: `${name}-${variant}`, screen: /** @type {Screen} */ (screen), colorScheme, reach };
  }),
);
