/** Bugs with a history: the ways in which a cache beside a database is got wrong, in the code and in the spec. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const cache = 'impl/lease-cache/cache.ts';
const client = 'impl/lease-cache/client.ts';
const database = 'impl/lease-cache/database.ts';
const paper = 'Nishtala et al. 2013, section';
const staleSet = 'the stale set: Alice writes back what she read before Bob wrote, and is refused';

export const mutants: readonly Mutant[] = [
  {
    name: 'the cache takes a value without a lease',
    source: `${paper} 3.2.1: stale sets`,
    code: [
      patch(cache, 'fill', 'if (entry?.token !== token) return undefined;', ''),
      patch(cache, 'fill', 'if (entry.value !== undefined) return undefined;', ''),
    ],
    shownBy: staleSet,
    spec: brokenSpec('MCLeaseCacheBrokenNoLease.cfg', 'BoundedStaleInv'),
  },
  {
    name: 'an invalidation deletes the value and leaves the lease',
    source: `${paper} 3.2.1: a delete makes the token invalid`,
    code: [
      patch(
        cache,
        'invalidate',
        'state: forget(state, key), effects: [cancelLease(key), confirmed]',
        'state: state.entries.get(key)?.value === undefined ? state : forget(state, key), effects: [confirmed]',
      ),
    ],
    shownBy: staleSet,
    spec: brokenSpec('MCLeaseCacheBrokenValueOnly.cfg', 'BoundedStaleInv'),
  },
  {
    name: 'after a restart of the cache an old token fits a new lease',
    source: 'tokens counted in memory: a restart begins with the first one again',
    code: [patch(cache, 'start', 'starts: startsIn(records)', 'starts: 0')],
    shownBy: 'a cache that has lost its memory takes nothing for a lease from before',
    spec: brokenSpec('MCLeaseCacheBrokenOldToken.cfg', 'BoundedStaleInv'),
  },
  {
    name: 'everybody who finds nothing gets a lease',
    source: `${paper} 3.2.1: thundering herds`,
    code: [
      patch(cache, 'grant', 'if (state.entries.get(key) !== undefined) return undefined;', ''),
    ],
    shownBy: 'the stampede: a hot key is deleted, and one of three readers goes to the database',
    spec: brokenSpec('MCLeaseCacheBrokenHerd.cfg', 'OneLoaderPerKeyProp'),
  },
  {
    name: 'the writer invalidates first, and writes then',
    source: 'the order of the two lines that every application has to get right',
    code: [
      patch(
        client,
        'requestOf',
        `{ type: 'Write', source, dest: setting.database, key, number, value: open.value }`,
        `{ type: 'Invalidate', source, dest: setting.cache, key, writer: source, number }`,
      ),
      patch(
        client,
        'receive',
        'const step = client.receive(state, message) ?? { state, effects: [] };',
        `const { self: source, open, number } = state;
         if (message.type === 'Written') return client.receive(state, { ...message, type: 'Invalidated', writer: source });
         if (message.type === 'Invalidated') {
           if (open?.type !== 'put') return undefined;
           const { key, value } = open;
           const dest = setting.database;
           return { state, effects: [send({ type: 'Write', source, dest, key, number, value })] };
         }
         const step = client.receive(state, message) ?? { state, effects: [] };`,
      ),
    ],
    shownBy: 'refine',
    spec: brokenSpec('MCLeaseCacheBrokenFirst.cfg', 'NoStaleForeverProp'),
  },
  {
    name: 'the new value is set, in the place of deleting the old one',
    source: `${paper} 2: deletes are idempotent, and two sets can change places`,
    code: [
      patch(
        cache,
        'invalidate',
        'state: forget(state, key)',
        `state: { ...state, entries: withEntry(state.entries, key, { token: '', value: \`\${writer} \${number}\` }) }`,
      ),
    ],
    shownBy: 'refine',
    spec: brokenSpec('MCLeaseCacheBrokenSetting.cfg', 'BoundedStaleInv'),
  },
  {
    name: 'a write that is asked for twice is done twice',
    source: 'a retry without an idempotency key: the old value comes back after a later write',
    code: [
      patch(
        database,
        'write',
        'if (!isNewRequest(state.written, writer, number)) return undefined;',
        '',
      ),
    ],
    shownBy: 'a write that is asked for twice is done once',
  },
  {
    name: 'an invalidation dies with its writer',
    source: `${paper} 4.1: why the daemon reads the commit log`,
    code: [patch(database, 'write', ', ...timer]', ']')],
    shownBy: 'Bob dies when he has written, and the daemon invalidates in his place',
    spec: brokenSpec('MCLeaseCacheBrokenByWriter.cfg', 'InvalidationDeliveredProp'),
  },
  {
    name: 'the database confirms a write that a later one has overtaken',
    source:
      'a server that keeps only the last number of each client: an earlier request may never have been done',
    code: [
      patch(
        database,
        'answerWrite',
        "if (requestStatus(state.written, dest, number) === 'stale') return undefined;",
        '',
      ),
    ],
    shownBy: 'a write that a later one has overtaken is not confirmed',
  },
  {
    name: 'every write restarts the timer of the daemon',
    source:
      'a debounce in place of a period: under steady writes, the key of a dead writer stays stale',
    code: [patch(database, 'write', 'state.due.size === 0', 'true')],
    shownBy: 'soak',
  },
  {
    name: 'the confirmation of an earlier write counts for the last one',
    source: `${paper} 4.1: the last write of a dead writer is never invalidated`,
    code: [
      patch(
        database,
        'noteInvalidated',
        'due?.writer !== writer || due.number !== number',
        'due === undefined',
      ),
    ],
    shownBy: 'that one write is invalidated says nothing of the next',
    spec: brokenSpec('MCInvalidationDaemonBrokenAnyWrite.cfg', 'NoWriteForgottenInv'),
  },
  {
    name: 'a snapshot leaves out the keys that are due',
    source: 'compaction keeps the rows and drops the unsent part of the log: a stale value stays',
    code: [patch(database, 'compacted', 'due: [...due]', 'due: []')],
    shownBy: 1,
  },
];
