// Writes the clusters of tests/exports/nasty.json as scenarios into a folder, as
// tests/exports/nasty.rs has them: names and values made of what means something to one of the tools.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const SIZE = 5;
const folder = process.argv[2];
const { names, values } = JSON.parse(readFileSync("tests/exports/nasty.json", "utf8"));

const roles = (place) => [["proposer"], ["acceptor", "learner"]][place] ?? ["acceptor"];

for (let index = 0; index * SIZE < names.length; index += 1) {
  const some = names.slice(index * SIZE, (index + 1) * SIZE);
  const value = `x${values[index % values.length]}`;
  const propose = (at, value) => ({ at, do: "propose", process: some[0], value });
  const scenario = {
    version: 1,
    id: some[0],
    title: value,
    processes: some.map((id, place) => ({ id, roles: roles(place) })),
    script: [propose(0, value), propose(500, some.join(""))],
  };
  writeFileSync(join(folder, `nasty-${index}.json`), JSON.stringify(scenario));
}
