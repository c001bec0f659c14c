"""Writes the ITF trace of a log as a module for TLC, which says whether each of its steps is one of the log's module.

python3 script/checks/itf-to-tla.py TRACE MODULE FOLDER: the folder has the module, and gets Trace.tla and Trace.cfg.
"""

import json
import re
import sys

path, module, folder = sys.argv[1:]
with open(path, encoding="utf-8") as file:
    trace = json.load(file)


def text(name):
    """A string that TLC's parser reads, and another one for each name."""
    return '"' + re.sub(r"[^A-Za-z0-9 ()-]", lambda sign: f"_{ord(sign[0]):x}_", name) + '"'


def tla(value):
    """A value of the trace, as TLA+ writes it."""
    if isinstance(value, str):
        return text(value)
    if "#bigint" in value:
        return value["#bigint"]
    if "#set" in value:
        return "{" + ", ".join(map(tla, value["#set"])) + "}"
    if "#map" in value:
        pairs = " @@ ".join(f"{tla(key)} :> {tla(its)}" for key, its in value["#map"])
        return f"({pairs or '<<>>'})"
    return "[" + ", ".join(f"{name} |-> {tla(its)}" for name, its in value.items()) + "]"


names = trace["vars"]
states = [{name: state[name] for name in names} for state in trace["states"]]
votes = states[-1]["vote"]["#map"]
values = {message["val"] for message in states[-1]["msgs"]["#set"] if "val" in message}
constants = {
    "Acceptors": ", ".join(tla(acceptor) for acceptor, _ in votes),
    "Slots": ", ".join(tla(slot) for slot, _ in votes[0][1]["#map"]),
    "Ballots": ", ".join(tla(ballot) for ballot, _ in states[-1]["view"]["#map"]),
    "Commands": ", ".join(map(text, sorted(values - {"no-op"}))),
}
# Not every style, and not every broken rule, has a leader go one slot after the other.
with open(f"{folder}/{module}.tla", encoding="utf-8") as file:
    leaves_out = "IsDone(b, s)" in file.read()
module_text = [
    "---- MODULE Trace ----",
    f"EXTENDS {module}, TLC",
    "VARIABLE at",
    "States == <<" + ",\n".join(map(tla, states)) + ">>",
    "Is(state) == " + " /\\ ".join(f"{name} = state.{name}" for name in names),
    "Becomes(state) == " + " /\\ ".join(f"{name}' = state.{name}" for name in names),
    "TraceInit == at = 1 /\\ Is(States[1])",
    "TraceNext == at < Len(States) /\\ at' = at + 1 /\\ Becomes(States[at + 1])",
    "TraceSpec == TraceInit /\\ [][TraceNext]_<<at, vars>>",
    "\\* A simulated leader skips slots that it knows are chosen.",
    "IsSentOrChosen(b, s) == IsSent(b, s) \\/ Chosen(s) # {}",
    *(f"Trace{name} == {{{items}}}" for name, items in constants.items()),
    "====",
]
configuration = [
    "SPECIFICATION TraceSpec",
    "PROPERTY Spec",
    "INVARIANT TypeOK",
    "CONSTANTS",
    *(f" {name} <- Trace{name}" for name in constants),
    *([" IsDone <- IsSentOrChosen"] if leaves_out else []),
]
for ending, lines in (("tla", module_text), ("cfg", configuration)):
    with open(f"{folder}/Trace.{ending}", "w", encoding="utf-8") as file:
        file.write("\n".join(lines) + "\n")
