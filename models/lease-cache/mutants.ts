/** Known bugs of look-aside caches, planted in the code and in the specifications. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const cache = 'impl/lease-cache/cache.ts';
const client = 'impl/lease-cache/client.ts';
const database = 'impl/lease-cache/database.ts';
const paper = 'Nishtala et al. 2013, section';
const staleSet = 'an invalidation revokes the lease, and the stale set is refused';
const staysStale = 'Readers get an old value until the key is written again.';

export const mutants: readonly Mutant[] = [
  {
    name: 'the cache accepts a fill without a valid lease',
    source: `${paper} 3.2.1: stale sets`,
    harm: staysStale,
    code: [
      patch(
        cache,
        'fill',
        'if (entry?.token !== token) return undefined;',
        'if (entry === undefined) return { state: enqueue(state, key, { token, value }), effects: [] };\n  if (entry.token !== token) return undefined;',
      ),
    ],
    shownBy: staleSet,
    spec: brokenSpec('MCLeaseCacheBrokenNoLease.cfg', 'BoundedStaleInv'),
  },
  {
    name: 'an invalidation deletes the value but does not revoke the lease',
    source: `${paper} 3.2.1`,
    harm: staysStale,
    code: [
      patch(
        cache,
        'invalidate',
        'state: remove(state, key), effects: [cancelLease(key), confirmed]',
        'state: state.entries.get(key)?.value === undefined ? state : remove(state, key), effects: [confirmed]',
      ),
    ],
    shownBy: staleSet,
    spec: brokenSpec('MCLeaseCacheBrokenValueOnly.cfg', 'BoundedStaleInv'),
  },
  {
    name: 'a restarted cache reuses its tokens',
    source: 'a counter that is not durable',
    harm: 'A fill from before the crash caches an old value, and readers get it.',
    code: [patch(cache, 'start', 'starts: startsIn(records)', 'starts: 0')],
    shownBy: 'a restarted cache refuses a token from before its crash',
    spec: brokenSpec('MCLeaseCacheBrokenOldToken.cfg', 'BoundedStaleInv'),
  },
  {
    name: 'every miss gets a lease',
    source: `${paper} 3.2.1: thundering herds`,
    harm: 'All readers of a hot key reach the database at once, and overload it.',
    code: [
      patch(cache, 'grant', 'if (state.entries.get(key) !== undefined) return undefined;', ''),
    ],
    shownBy: 'of three concurrent misses, only one reads the database',
    spec: brokenSpec('MCLeaseCacheBrokenHerd.cfg', 'OneLoaderPerKeyProp'),
  },
  {
    name: 'the writer invalidates before it writes',
    source: 'two steps in the wrong order',
    harm: 'A reader caches the old value between the two steps, and reads after the write return it.',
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
    name: 'the writer sets the value instead of deleting the key',
    source: `${paper} 2`,
    harm: 'Two sets are reordered, and the cache keeps the value of the earlier write.',
    code: [
      patch(
        cache,
        'invalidate',
        'state: remove(state, key)',
        `state: enqueue(remove(state, key), key, { token: '', value: \`\${writer} \${number}\` })`,
      ),
    ],
    shownBy: 'refine',
    spec: brokenSpec('MCLeaseCacheBrokenSetting.cfg', 'BoundedStaleInv'),
  },
  {
    name: 'a duplicated write is executed twice',
    source: 'a retry without an idempotency key',
    harm: 'An old value overwrites a later write.',
    code: [
      patch(
        database,
        'write',
        'if (!isNewRequest(state.written, writer, number)) return undefined;',
        '',
      ),
    ],
    shownBy: 'a duplicated write is executed once',
  },
  {
    name: 'only the writer invalidates',
    source: `${paper} 4.1: why the daemon reads the commit log`,
    harm: 'If a writer crashes after its commit, readers get the old value indefinitely.',
    code: [patch(database, 'write', ', ...timer]', ']')],
    shownBy: 'soak',
    spec: brokenSpec('MCLeaseCacheBrokenByWriter.cfg', 'InvalidationDeliveredProp'),
  },
  {
    name: 'the database confirms a write that a later one has overtaken',
    source: 'a server that keeps only the last request number of each client',
    harm: 'A write that never happened revokes a lease, and costs a reader another database read.',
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
    source: 'a debounce in place of a period',
    harm: 'Under steady writes, the key of a crashed writer stays stale.',
    code: [patch(database, 'write', 'state.due.size === 0', 'true')],
    shownBy: 'soak',
    spec: brokenSpec('MCDaemonTimerBrokenRestart.cfg', 'SentEveryPeriodInv'),
  },
  {
    name: 'the confirmation of an earlier write counts for the last one',
    source: 'a stale acknowledgement',
    harm: 'The last write of a crashed writer is never invalidated, so readers get the old value.',
    code: [
      patch(
        database,
        'noteInvalidated',
        'due?.writer !== writer || due.number !== number',
        'due === undefined',
      ),
    ],
    shownBy: 'the confirmation of an earlier write does not count for the next',
    spec: brokenSpec('MCInvalidationDaemonBrokenAnyWrite.cfg', 'NoWriteForgottenInv'),
  },
  {
    name: 'a snapshot leaves out the keys that are due',
    source: 'compaction that drops the unsent part of a log',
    harm: 'After a restart of the database, the key of a crashed writer stays stale.',
    code: [patch(database, 'compacted', 'due: [...due]', 'due: []')],
    shownBy: 'the database crashes between a write and its reply, and loses nothing',
  },
  {
    name: 'a lease token is compared by prefix',
    source: 'a wrong comparison of identifiers',
    harm: 'A delayed fill with the token 0.1 passes for the lease 0.10, and caches an old value.',
    code: [patch(cache, 'fill', 'entry?.token !== token', '!entry?.token.startsWith(token)')],
    shownBy: 'soak',
  },
];
