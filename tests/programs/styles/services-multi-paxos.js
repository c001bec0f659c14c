// Multi-Paxos as services with private fields, wired together by an event bus.
class Bus {
  #listeners = {};
  on(topic, listener) { (this.#listeners[topic] ??= []).push(listener); }
  emit(topic, ...args) { this.#listeners[topic]?.forEach(listener => listener(...args)); }
}
const pause = ms => new Promise(resolve => setTimeout(resolve, ms));

/** Resolves with a majority's positive answers, or with null after 250 ms. */
const majority = (method, args) => new Promise(resolve => {
  const good = [], timer = setTimeout(() => resolve(null), 250);
  for (const server of servers) call(server, method, args).then(answer => {
    if (!answer.ok) return bus.emit("ballot", answer.ballot);
    if (good.push(answer) * 2 > servers.length) { clearTimeout(timer); resolve([...good]); }
  });
});

class Acceptor {
  #promised = disk.header?.[0] ?? 0;
  #voted = disk.header?.[1] ?? 0;
  get promised() { return this.#promised; }
  #flush() {
    const header = [0, 0];
    header[0] = this.#promised;
    header[1] = this.#voted;
    disk.header = header;
  }
  #admit(ballot) {
    if (ballot < this.#promised) return false;
    this.#promised = ballot;
    bus.emit("ballot", ballot);
    return true;
  }
  prepare({ ballot, from }) {
    if (!this.#admit(ballot)) return { ok: false, ballot: this.#promised };
    this.#flush();
    return { ok: true, votes: Object.values(disk.votes ?? {}).filter(vote => vote.slot >= from) };
  }
  accept(vote) {
    if (!this.#admit(vote.ballot)) return { ok: false, ballot: this.#promised };
    this.#voted = vote.ballot;
    (disk.votes ??= {})[vote.slot] = vote;
    this.#flush();
    return { ok: true };
  }
}

class Replica {
  #chosen = new Map(); #next = 1; #store = {}; #results = new Map(); #clients = new Set();
  get firstOpen() { return this.#next; }
  expect(command) { this.#clients.add(command.id); }
  since(slot) { return [...this.#chosen].filter(([s]) => s >= slot); }
  learn(slot, command) {
    commit(slot, command);
    this.#chosen.set(slot, command);
    while (this.#chosen.has(this.#next)) {
      const next = this.#chosen.get(this.#next++);
      if (next === null) continue;
      if (!this.#results.has(next.id)) this.#results.set(next.id, apply(this.#store, next));
      if (this.#clients.delete(next.id)) reply(next, this.#results.get(next.id));
    }
  }
}

class Leader {
  #ballot = 0; #highest = 0; #active = false; #nextSlot = 1; #watchdog;
  constructor() {
    bus.on("ballot", ballot => {
      this.#highest = Math.max(this.#highest, ballot);
      if (ballot <= this.#ballot || ballot < this.#highest) return;
      this.#active = false;
      this.#watch();
    });
    this.#watch();
  }
  #watch() {
    clearTimeout(this.#watchdog);
    this.#watchdog = setTimeout(() => this.#campaign(), 600 + Math.random() * 600);
  }
  #holds(ballot) { return this.#active && this.#ballot === ballot; }
  async #campaign() {
    disk.round = Math.max(disk.round ?? 0, Math.floor(Math.max(this.#highest, acceptor.promised) / 10)) + 1;
    const ballot = this.#ballot = disk.round * 10 + servers.indexOf(me), from = replica.firstOpen;
    this.#watch();
    const promises = await majority("Prepare", { ballot, from });
    if (!promises || this.#ballot !== ballot || this.#highest > ballot) return;
    clearTimeout(this.#watchdog);
    this.#active = true;
    const votes = promises.flatMap(promise => promise.votes).sort((a, b) => b.ballot - a.ballot);
    this.#nextSlot = Math.max(from, ...votes.map(vote => vote.slot + 1));
    for (let slot = from; slot < this.#nextSlot; slot++) {
      const vote = votes.find(candidate => candidate.slot === slot);
      this.#drive(ballot, slot, vote?.command ?? null);
    }
    for (; this.#holds(ballot); await pause(200)) send(servers.filter(s => s !== me), "Beat", ballot, replica.firstOpen);
  }
  async #drive(ballot, slot, command) {
    while (this.#holds(ballot)) {
      if (await majority("Accept", { ballot, slot, command })) return send(servers, "Chosen", [[slot, command]]), replica.learn(slot, command);
    }
  }
  submit(command) {
    if (!this.#active) return;
    replica.expect(command);
    this.#drive(this.#ballot, this.#nextSlot++, command);
  }
}

const bus = new Bus(), acceptor = new Acceptor(), replica = new Replica(), leader = new Leader();
const request = command => leader.submit(command);
const receivePrepare = args => acceptor.prepare(args);
const receiveAccept = args => acceptor.accept(args);
const receiveChosen = pairs => pairs.forEach(([slot, command]) => replica.learn(slot, command));
const receiveMissing = slot => send(sender, "Chosen", replica.since(slot));
function receiveBeat(ballot, firstOpen) {
  bus.emit("ballot", ballot);
  if (firstOpen > replica.firstOpen) send(sender, "Missing", replica.firstOpen);
}
