// A tiny actor runtime: the process is a generator, and `yield deadline` waits for mail or for that time.
let actor, alarm, alarmAt;
function resume(mail) {
  const deadline = actor.next(mail).value;
  if (deadline === alarmAt) return;
  clearTimeout(alarm);
  alarmAt = deadline;
  alarm = setTimeout(() => { alarmAt = undefined; resume({ tag: "after" }); }, Math.max(1, deadline - Date.now()));
}
function receiveMail(mail) { resume({ ...mail, pid: sender }); }
function request(command) { resume({ tag: "client", command }); }
const tell = (pid, tag, fields) => send(pid, "Mail", { tag, ...fields });
const inMs = ms => Date.now() + Math.round(ms);
const rest = servers.filter(pid => pid !== me);
const enough = n => 2 * n > servers.length;
// Raft, one generator per role. Positions count from 0, and -1 is "none".
disk.term ??= 0;
disk.choice ??= null;
disk.wal ??= new Map(); // position -> { term, command }
disk.image ??= { pos: -1, term: 0, data: {}, seen: [] };
let data = { ...disk.image.data }, seen = new Map(disk.image.seen), done = disk.image.pos;
const copied = new Map(rest.map(pid => [pid, -1])), callers = new Set();

const end = () => Math.max(disk.image.pos, ...disk.wal.keys());
const termOf = pos => disk.wal.get(pos)?.term ?? (pos === disk.image.pos ? disk.image.term : null);
const patience = () => inMs(400 + 400 * Math.random());
const forget = test => { for (const pos of [...disk.wal.keys()]) if (test(pos)) disk.wal.delete(pos); };

function runTo(limit) {
  for (; done < limit; done++) {
    const { command } = disk.wal.get(done + 1);
    commit(done + 2, command);
    if (!seen.has(command.id)) seen.set(command.id, apply(data, command));
    if (callers.delete(command.id)) reply(command, seen.get(command.id));
  }
  if (done - disk.image.pos < 6) return;
  disk.image = { pos: done, term: termOf(done), data: { ...data }, seen: [...seen] };
  forget(pos => pos <= done);
}

// Returns true if the mail has moved us to a newer term.
function newer(mail) {
  if (mail.trial || !(mail.term > disk.term)) return false;
  disk.term = mail.term;
  disk.choice = null;
  return true;
}

function consider(mail) {
  const myTerm = termOf(end());
  const worthy = mail.endTerm > myTerm || (mail.endTerm === myTerm && mail.end >= end());
  const free = mail.trial ? mail.term > disk.term : mail.term === disk.term && [null, mail.pid].includes(disk.choice);
  if (!worthy || !free) { tell(mail.pid, "nay", { term: disk.term }); return false; }
  if (!mail.trial) disk.choice = mail.pid;
  tell(mail.pid, "aye", { term: mail.term, trial: mail.trial });
  return !mail.trial;
}

function store({ pid, after, afterTerm, items, stable }) {
  const ok = pos => tell(pid, "ok", { term: disk.term, pos });
  if (after < disk.image.pos) return ok(disk.image.pos);
  if (after >= 0 && termOf(after) !== afterTerm) return tell(pid, "back", { term: disk.term, pos: Math.min(after, end() + 1) });
  let n = 0;
  while (n < items.length && disk.wal.get(after + 1 + n)?.term === items[n].term) n++;
  if (n < items.length && disk.wal.has(after + 1 + n)) forget(pos => pos > after + n);
  for (const item of items.slice(n)) disk.wal.set(end() + 1, item);
  runTo(Math.min(stable, after + items.length));
  ok(after + items.length);
}

function install({ pid, image }) {
  if (image.pos > done) {
    if (termOf(image.pos) !== image.term) forget(() => true);
    forget(pos => pos <= image.pos);
    disk.image = image;
    [data, seen, done] = [{ ...image.data }, new Map(image.seen), image.pos];
  }
  tell(pid, "ok", { term: disk.term, pos: image.pos });
}

const fromLeader = mail => mail.tag === "items" || mail.tag === "image";

function* follower(mail) {
  let deadline = patience();
  for (mail ??= yield deadline; mail.tag !== "after"; mail = yield deadline) {
    newer(mail);
    if (mail.tag === "elect" && consider(mail)) deadline = patience();
    if (!fromLeader(mail)) continue;
    if (mail.term < disk.term) { tell(mail.pid, "nay", { term: disk.term }); continue; }
    deadline = patience();
    if (mail.tag === "items") store(mail); else install(mail);
  }
  return candidate(true);
}

function* candidate(trial) {
  const term = disk.term + 1, ayes = new Set([me]), deadline = patience();
  if (!trial) [disk.term, disk.choice] = [term, me];
  tell(rest, "elect", { term, trial, end: end(), endTerm: termOf(end()) });
  while (!enough(ayes.size)) {
    const mail = yield deadline;
    if (mail.tag === "after") return candidate(true);
    if (newer(mail) || (fromLeader(mail) && mail.term === disk.term)) return follower(mail);
    if (fromLeader(mail)) tell(mail.pid, "nay", { term: disk.term });
    if (mail.tag === "elect") consider(mail);
    if (mail.tag === "aye" && mail.term === term && mail.trial === trial) ayes.add(mail.pid);
  }
  return trial ? candidate(false) : leader();
}

function* leader() {
  const cursor = new Map(rest.map(pid => [pid, end() + 1]));
  for (const pid of rest) copied.set(pid, -1);
  const ship = pid => {
    const after = cursor.get(pid) - 1, items = [];
    if (after < disk.image.pos) return tell(pid, "image", { term: disk.term, image: disk.image });
    for (let pos = after + 1; pos <= end(); pos++) items.push(disk.wal.get(pos));
    tell(pid, "items", { term: disk.term, after, afterTerm: termOf(after), items, stable: done });
  };
  const tally = () => {
    for (let pos = end(); pos > done && termOf(pos) === disk.term; pos--) {
      if (enough(1 + rest.filter(pid => copied.get(pid) >= pos).length)) return runTo(pos);
    }
  };
  for (;;) {
    rest.forEach(ship);
    const deadline = inMs(100);
    for (let mail = yield deadline; mail.tag !== "after"; mail = yield deadline) {
      if (newer(mail)) return follower(mail);
      if (mail.tag === "client") {
        callers.add(mail.command.id);
        disk.wal.set(end() + 1, { term: disk.term, command: mail.command });
        tally();
        break;
      }
      if (mail.term !== disk.term) continue;
      if (mail.tag === "back") cursor.set(mail.pid, Math.max(0, mail.pos));
      if (mail.tag !== "ok") continue;
      copied.set(mail.pid, Math.max(copied.get(mail.pid), mail.pos));
      cursor.set(mail.pid, Math.max(cursor.get(mail.pid), mail.pos + 1));
      tally();
    }
  }
}

actor = (function* () { for (let role = follower(); ; ) role = yield* role; })();
resume();
