// A register without a leader (Attiya, Bar-Noy and Dolev, 1995). It answers only `get` and `set`.

const isNewer = (a, b) => a.round > b.round || (a.round === b.round && a.writer > b.writer);
disk.stored ??= { round: 0, writer: 0, value: null };
disk.started ??= {};

function fromMajority(...message) {
  return new Promise(resolve => {
    const replies = [];
    for (const server of servers) {
      call(server, ...message).then(it => replies.push(it) > servers.length / 2 && resolve([...replies]));
    }
  });
}

async function request(command) {
  const { id, op, value } = command;
  // A write that ran twice could undo a later one, so each command has one server and one attempt.
  if ((op !== "get" && op !== "set") || me !== servers[id % servers.length] || disk.started[id]) return;
  disk.started[id] = true;
  const newest = (await fromMajority("Read")).reduce((a, b) => isNewer(b, a) ? b : a);
  const next = op === "set" ? { round: newest.round + 1, writer: id, value } : newest;
  await fromMajority("Write", next);
  reply(command, next.value);
}

const receiveRead = () => disk.stored;

function receiveWrite(next) {
  if (isNewer(next, disk.stored)) disk.stored = next;
}
