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

/** @param {Visit} visit */
async function liveCluster(visit) {
  await visit.open('?scenario=live-cluster&autoplay=false&speed=4');
  await visit.play(6_000);
}

/** @param {Visit} visit */
async function counterexample(visit) {
  await visit.open('?scenario=quorums-that-do-not-meet');
  await visit.page
    .getByRole('button', { name: 'Check every schedule', includeHidden: true })
    .first()
    .dispatchEvent('click');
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
  await visit.wait(500);
};

async function chartInPage(/** @type {Visit} */ visit) {
  await asText(visit);
  const isInMenu = (await visit.page.getByRole('button', { name: 'Diagram' }).count()) === 0;
  if (isInMenu) await visit.click('More');
  await visit.click('Diagram');
  await visit.until(visit.page.locator('paxos-diagram svg').last(), 50);
}

async function byBroadcast(/** @type {Visit} */ visit) {
  await visit.enter('five servers');
  for (const name of [/^S1 proposes/, /Prepare to all/, /Accept to S3/, /^S5 proposes/, /Prepare to S3/])
    await visit.click(name);
  await visit.wait(1_000);
}

async function asText(/** @type {Visit} */ visit) {
  await visit.enter('Put a run in your post');
  await visit.play(4_400);
}

/** @type {(scenario: object) => (visit: any) => Promise<void>} */
const figure = scenario => async visit => {
  await visit.post(await visit.exported(scenario, 'html'));
  await visit.page.getByRole('button', { name: 'Pause' }).waitFor();
  await visit.wait(1_500);
};

/** @type {[name: string, screens: (Screen | `${Screen}-dark`)[], reach: (visit: Visit) => Promise<void>][]} */
const TABLE = [
  ['front', ['desktop', 'phone-dark'], visit => visit.open()],
  ['lesson-first-vote', ['desktop-dark'], lesson('first-vote-wins', 1)],
  ['lesson-late-proposer', ['desktop', 'column', 'phone'], lesson('late-proposer', 3)],
  ['lesson-leader', ['desktop-dark', 'phone'], lesson('log-one-leader', 5)],
  ['lesson-gap', ['desktop', 'column-dark', 'phone'], lesson('log-gap', 4)],
  ['lesson-replace', ['desktop', 'phone-dark'], lesson('log-replace', 2)],
  ['lesson-lease', ['desktop'], lesson('log-lease', 3)],
  ['sandbox', ['desktop'], visit => visit.enter('Let me build')],
  ['five-acceptors', ['desktop', 'column-dark', 'phone'], inSandbox(FIVE_ACCEPTORS)],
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
