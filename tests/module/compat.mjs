// Replays the module calls of each release against the installed package. See docs/upgrading.md.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'node:test';

import * as paxos from 'paxos-playground';
import { check } from 'paxos-playground/check';
import { checkProgram, runProgram } from 'paxos-playground/program';

const fixtures = join(process.env.PAXOS_REPOSITORY, 'tests/compat');

/** Added fields pass; removed fields and changed values fail. tests/compat/matching.rs explains the notation. */
function assertCompatible(recorded, actual, path) {
  if (recorded === '<string>' || recorded === '<number>') {
    assert.equal(`<${typeof actual}>`, recorded, `${path} was a ${recorded} and is now ${actual}`);
  } else if (recorded === null || typeof recorded !== 'object') {
    assert.equal(actual, recorded, `${path} was ${recorded} and is now ${actual}`);
  } else {
    assert.ok(actual !== null && typeof actual === 'object', `${path} is now ${actual}`);
    const length = Array.isArray(recorded) ? recorded.length : recorded['<length>'];
    assertCompatible(length, Array.isArray(actual) ? actual.length : undefined, `${path}.length`);
    for (const [key, value] of Object.entries(recorded)) {
      if (key !== '<length>') assertCompatible(value, actual[key], `${path}.${key}`);
    }
  }
}

/** Returns whether the text of a recorded file is a scenario with a program. */
const isProgram = text => text.startsWith('{') && 'program' in JSON.parse(text);

/** Loads the element's class with just enough of a DOM to define it. */
async function loadElement() {
  const registry = new Map();
  const dom = {
    customElements: { get: name => registry.get(name), define: (name, type) => registry.set(name, type) },
    document: { scripts: [] },
    HTMLElement: class {},
  };
  Object.assign(globalThis, dom);
  await import('paxos-playground/embed');
  for (const name of Object.keys(dom)) delete globalThis[name];
  return registry.get('paxos-playground');
}

const Element = await loadElement();

test('only additions and rewording are compatible', () => {
  const recorded = { at: null, text: '<string>', by: { '<length>': 2, 1: 'B' } };
  const actual = { at: null, text: 'reworded', by: ['A', 'B'], added: 1 };
  assertCompatible(recorded, actual, '');
  for (const change of [{ at: undefined }, { text: 1 }, { by: ['A', 'C'] }, { by: ['A', 'B', 'C'] }]) {
    assert.throws(() => assertCompatible(recorded, { ...actual, ...change }, ''), assert.AssertionError);
  }
});

test('check keeps its own entry point', () => {
  assert.equal(check, paxos.check);
});

for (const release of ['1fe3534', '3deb79d', '1187049']) {
  const read = file => readFileSync(join(fixtures, release, file), 'utf8');

  test(`module calls of ${release} return the same results`, async () => {
    let cluster;
    const invoke = (call, args) => {
      if (call === 'check' || call === 'conform') return paxos[call](...args);
      if (call !== 'new') return cluster[call](...args);
      cluster = new paxos.Cluster(...args);
      return cluster.state();
    };
    for (const [index, line] of read('module.jsonl').trim().split('\n').entries()) {
      const { call, args, expect } = JSON.parse(line);
      const inputs = args.map(arg => (arg?.file ? read(arg.file) : arg));
      const path = `module.jsonl:${index + 1}: ${call}()`;
      if (expect.throws) {
        await assert.rejects(async () => invoke(call, inputs), { name: expect.throws }, path);
      } else {
        const result = invoke(call, inputs);
        assert.equal(result instanceof Promise, 'resolves' in expect, `${path} changed between sync and async`);
        assertCompatible(expect, { returns: result, resolves: await result }, path);
      }
    }
  });
}

for (const release of ['1fe3534', '3deb79d', '1187049', '03d36b2c', '971cde02', '0fe6cea6', 'af1019e0']) {
  test(`the element keeps the attributes and methods of ${release}`, () => {
    const { attributes, methods } = JSON.parse(readFileSync(join(fixtures, release, 'element.json'), 'utf8'));
    for (const name of attributes) assert.ok(Element.observedAttributes.includes(name), name);
    for (const name of methods) assert.equal(typeof Element.prototype[name], 'function', name);
  });
}

for (const [release, count] of [
  ['03d36b2c', 1],
  ['971cde02', 3],
  ['0fe6cea6', 1],
]) {
  test(`the program files of ${release} give the same runs and verdicts`, async () => {
    const read = file => readFileSync(join(fixtures, release, 'files', file), 'utf8');
    const withoutExitStatus = ({ status: _status, ...fields }) => fields;
    const cases = JSON.parse(read('expected.json')).filter(({ file }) => isProgram(read(file)));
    assert.equal(cases.length, count);
    for (const { file, run, check: verdict } of cases) {
      assertCompatible(withoutExitStatus(run), (await runProgram(read(file))).end, `runProgram(${file})`);
      if (verdict)
        assertCompatible(withoutExitStatus(verdict), await checkProgram(read(file)), `checkProgram(${file})`);
    }
  });
}

for (const [release, count] of [
  ['0fe6cea6', 9],
  ['af1019e0', 14],
]) {
  test(`the text scripts and scenario files of ${release} give the same runs, fields and errors`, () => {
    const read = file => readFileSync(join(fixtures, release, 'files', file), 'utf8');
    const cases = JSON.parse(read('expected.json')).filter(({ file }) => !isProgram(read(file)));
    assert.equal(cases.length, count);
    for (const { file, run, line, fields } of cases) {
      if (!run.met) {
        // The module also refuses a false expectation, for which no line is recorded.
        const message = new RegExp(`line ${line ?? '\\d+'}:`, 'i');
        assert.throws(() => new paxos.Cluster(read(file)), { message }, file);
      } else {
        const cluster = new paxos.Cluster(read(file));
        cluster.run();
        const { time, chosen, violations, log } = cluster.state();
        const actual = { at: time, events: cluster.events().length, chosen: chosen?.value ?? null, violations, log };
        const { status: _status, met: _met, ...expected } = run;
        assertCompatible(expected, actual, file);
        const { table, view, lang, processes } = JSON.parse(cluster.export('scenario')[0].text);
        const rounds = Object.fromEntries(processes.filter(it => it.rounds).map(it => [it.id, it.rounds]));
        assert.deepEqual({ table, rounds }, { table: fields.table, rounds: fields.rounds ?? {} }, file);
        const labels = Object.fromEntries(processes.map(({ id, labels: own }) => [id, own]));
        for (const [name, value] of Object.entries({ view, lang, labels })) {
          if (name in fields) assertCompatible(fields[name], value, `${file}: ${name}`);
        }
      }
    }
  });
}
