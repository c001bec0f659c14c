// Programs in the installed package. The native tests run the same cases.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import test from "node:test";

import { checkProgram, exportProgram, runProgram } from "paxos-playground/program";

const read = (path) => readFileSync(join(process.env.PAXOS_REPOSITORY, path), "utf8");
const PAXOS = read("examples/programs/paxos.js");

for (const file of ["verdicts", "state", "errors"]) {
  test(`the ${file} of programs are the native ones`, async () => {
    for (const { name, source, edits = [], bounds = { proposals: 2 }, report, error } of JSON.parse(read(`tests/programs/${file}.json`))) {
      const text = source?.join("\n") ?? edits.reduce((edited, [old, replacement]) => edited.replaceAll(old, replacement), PAXOS);
      const result = await checkProgram(text, bounds).catch((thrown) => thrown);
      if (error) assert.ok(result.line === error[0] && result.message.includes(error[1]), `${name}: ${result.message ?? result.verdict}`);
      else for (const [field, value] of Object.entries(report)) assert.equal(result[field], value, `${name}: ${field} ${result.message ?? ""}`);
    }
  });
}

test("a run has the native events", async () => {
  const { events } = await runProgram(PAXOS, { seed: 3 });
  assert.deepEqual(events, read("tests/programs/paxos-seed-3.jsonl").trim().split("\n").slice(0, -1).map((line) => JSON.parse(line)));
});

test("a counterexample can be run and drawn", async () => {
  const { counterexample } = await checkProgram(PAXOS.replace("highest ? highest.value : ", ""));
  const { end } = await runProgram(counterexample);
  assert.deepEqual([end.met, end.violations[0].invariant], [true, "agreement"]);
  assert.match((await exportProgram(counterexample, "svg")).text, /Prepare 3/);
});

test("a check reports its progress and can be stopped", async () => {
  const stopper = new AbortController();
  const result = await checkProgram(PAXOS, { signal: stopper.signal }, ({ distinct }) => distinct > 10_000 && stopper.abort());
  assert.deepEqual([result.verdict, result.limit], ["incomplete", "stopped"]);
  await assert.rejects(runProgram(PAXOS, { signal: stopper.signal }), { name: "AbortError" });
});

test("wrong options are named", async () => {
  await assert.rejects(checkProgram(PAXOS, { ballots: 3 }), /unknown field `ballots`/);
  await assert.rejects(checkProgram(PAXOS, { crashes: 9 }), /crashes is 9/);
  await assert.rejects(runProgram(PAXOS, { seed: -1 }), /seed is -1/);
  await assert.rejects(checkProgram(PAXOS, { crashes: NaN }), /crashes is NaN/);
  await assert.rejects(runProgram(7), TypeError);
});
