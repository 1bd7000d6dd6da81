/** Equivalent automatic mutants, each with the reason why it has no observable effect. */
const oldest = 'only the minimum is used, and the oldest write of each queue is still among them';
const past = 'the past is a set, with the highest version of each key';
const sends = 'the messages are independent, and the network may reorder them';
const records = 'the records restore different fields of the store';
const noVersionOne = 'there are at least two shards, so the lowest version of a write is 2';

export const equivalents: Readonly<Record<string, string>> = {
  'checkpoint.ts stableVersion: 1 => 0': oldest,
  'checkpoint.ts stableVersion: 1 => 2': oldest,
  'context.ts afterPut: ...context.past, written => written, ...context.past': past,
  'context.ts afterRead: ...read, ...inherited.flatMap(({ past }) => past) => ...inherited.flatMap(({ past }) => past), ...read':
    past,
  'context.ts afterRead: ...context.past, ...read => ...read, ...context.past': past,
  "replication.ts apply: send({ type: 'Replicated', source: shard.self, dest: origin, version }), ...(shard.blocked...f503e57d => ...(shard.blocked.get(version) ?? []).map(satisfied), send({ type: 'Replicated', source: s...ab23ef4f":
    sends,
  'shard.ts put: reply(version), ...copies => ...copies, reply(version)': sends,
  'shard.ts nextVersion: 0 => 1': noVersionOne,
  'store.ts collected: 0 => 1': noVersionOne,
  'shard.ts nextVersion: Math.floor(store.clock / count), Math.floor(heard / count) => Math.floor(heard / count), Math.floor(store.clock / count)':
    'timeAfter takes the maximum of its arguments',
  'shard.ts nextVersion: indexOf => lastIndexOf': 'the names of the shards are distinct',
  'store.ts collected: 1 => 0': 'it also removes the write itself, which the next lines put back',
  "store.ts compacted: { type: 'clock', clock }, { type: 'checkpoint', checkpoint } => { type: 'checkpoint', checkpoint }, { type: 'clock', clock }":
    records,
};
