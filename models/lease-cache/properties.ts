/** Node invariants and step properties. They cover every key, and what LeaseCache.tla leaves out: eviction, tokens, clients. */
import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { Cache } from '../../impl/lease-cache/cache.ts';
import type { Client } from '../../impl/lease-cache/client.ts';
import type { Database } from '../../impl/lease-cache/database.ts';
import type { Message } from '../../impl/lease-cache/message.ts';
import { messageReaders, outcomeIn, persistsFirst } from '../lib/step-io.ts';
import { cache, database, isClient } from './nodes.ts';

export const { received, sent } = messageReaders<Message>();

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Cache>(
    'the cache keeps to its capacity, and queues each of its keys once',
    (_, node) => node === cache,
    ({ entries, queue, setting }) =>
      entries.size <= setting.capacity &&
      sameData([...queue.values()].sort(), [...entries.keys()].sort()),
  ),
];

const orderOf = ({ queue }: Cache): readonly string[] => [...queue.values()];

/** The keys that the step removes from the cache. */
export function removedKeys(before: Cache, after: Cache): readonly string[] {
  return orderOf(before).filter((key) => !after.entries.has(key));
}

/** The oldest key, unless it was read and the next one was not. */
function victimOf(state: Cache): readonly string[] {
  const [queue, { entries }] = [orderOf(state), state];
  const [isFirstUsed, isSecondUsed] = queue.slice(0, 2).map((key) => !!entries.get(key)?.used);
  return isFirstUsed && isSecondUsed === false ? queue.slice(1, 2) : queue.slice(0, 1);
}

function keysToRemove(step: NodeStep<Cache>): readonly string[] {
  const { event, before } = step;
  const invalidated = received(step, 'Invalidate')?.key;
  if (invalidated !== undefined) return before.entries.has(invalidated) ? [invalidated] : [];
  if (event.type === 'timer') return [event.timer.slice('lease '.length)];
  const isFull = before.entries.size >= before.setting.capacity;
  const mustEvict = event.type === 'input' || (isFull && sent(step, 'Lease').length > 0);
  return mustEvict ? victimOf(before) : [];
}

/** Tokens of other leases that a sloppy comparison could take for this one: as a prefix, a suffix, a part or a number. */
function similarTokens(token: string): readonly string[] {
  const [starts, lease] = token.split('.').map(Number) as [number, number];
  const near = (count: number) => [
    count - 1,
    count + 1,
    count * 10,
    Math.floor(count / 10),
    Number(`1${count}`),
  ];
  return [
    ...near(lease).map((other) => `${starts}.${other}`),
    ...near(starts).map((other) => `${other}.${lease}`),
    `${lease}.${starts}`,
  ].filter((other) => other !== token);
}

const ofCache: readonly StepProperty[] = [
  // A run would need ten leases during one delayed fill to bring such tokens together, so the cache is probed with them.
  stepProperty<Cache>(
    'a new lease refuses a fill with any other token, however similar',
    (step) => sent(step, 'Lease').length > 0,
    (step) => {
      const { key = '', token: own = '', dest: source = '' } = sent(step, 'Lease')[0] ?? {};
      const program = step.world.protocol.program(cache);
      const accepted = similarTokens(own).find((token) => {
        const fill: Message = { type: 'Fill', source, dest: cache, key, token, value: 'stale' };
        const next = program.receive(step.after, fill)?.state as Cache | undefined;
        return next?.entries.get(key)?.value !== undefined;
      });
      return accepted === undefined || `the lease ${own} accepts the token ${accepted}`;
    },
  ),
  stepProperty<Cache>(
    'a Get is a hit, gets a new lease, or waits for the lease of another',
    (step) => received(step, 'Get') !== undefined,
    (step) => {
      const { key = '', number, source: dest } = received(step, 'Get') ?? {};
      const [entry, next] = [step.before.entries.get(key), step.after.entries.get(key)];
      const [replies, reply] = [sent(step, 'Hit', 'Lease'), { source: cache, dest, key, number }];
      if (entry?.value !== undefined)
        return (
          next?.used === true && sameData(replies, [{ type: 'Hit', ...reply, value: entry.value }])
        );
      if (entry !== undefined || step.before.leases >= step.before.setting.leasesMax)
        return replies.length === 0;
      return sameData(replies, [{ type: 'Lease', ...reply, token: next?.token }]);
    },
  ),
  stepProperty<Cache>(
    'a token names the start of the cache and a number that only grows',
    ({ node }) => node === cache,
    (step) => {
      const { before, after } = step;
      if (after.starts !== before.starts || after.leases < before.leases) return false;
      return sent(step, 'Lease').every(
        ({ token }) =>
          after.leases > before.leases &&
          sameData(token.split(/\D+/).map(Number), [after.starts, after.leases]),
      );
    },
  ),
  stepProperty<Cache>(
    'a value enters the cache exactly when a Fill has the token of the open lease',
    ({ node }) => node === cache,
    (step) => {
      const fill = received(step, 'Fill');
      const wrong = [...step.after.entries].find(([key, { value }]) => {
        const old = step.before.entries.get(key);
        const isFilled = fill?.key === key && fill.token === old?.token && old.value === undefined;
        return value !== (isFilled ? fill.value : old?.value);
      });
      return wrong === undefined || `"${wrong[0]}" has the value ${wrong[1].value}`;
    },
  ),
  stepProperty<Cache>(
    'a key leaves the cache only by its invalidation, its expiry, or second-chance eviction',
    ({ node }) => node === cache,
    (step) => {
      const [removed, wanted] = [removedKeys(step.before, step.after), keysToRemove(step)];
      return sameData(removed, wanted) || `[${removed}] left the cache, instead of [${wanted}]`;
    },
  ),
  stepProperty<Cache>(
    'new keys and spared keys go to the end of the eviction queue, unmarked',
    ({ node, before, after }) => node === cache && before.queue !== after.queue,
    (step) => {
      const { before, after, event } = step;
      const isEviction = event.type === 'input' || received(step, 'Get') !== undefined;
      const removed = removedKeys(before, after);
      const spared = isEviction && removed.length > 0 ? orderOf(before).slice(0, 1) : [];
      const last = [...spared, ...sent(step, 'Lease').map(({ key }) => key)];
      const order = [...orderOf(before).slice(spared.length), ...last];
      const kept = order.filter((key) => !removed.includes(key));
      return sameData(orderOf(after), kept) && !last.some((key) => after.entries.get(key)?.used);
    },
  ),
  stepProperty<Cache>(
    'a lease that ends has its timer cancelled',
    ({ node, event }) => node === cache && event.type !== 'timer',
    ({ before, after, effects }) =>
      [...before.entries].every(
        ([key, { value }]) =>
          value !== undefined ||
          (after.entries.has(key) && after.entries.get(key)?.value === undefined) ||
          effects.some((effect) => effect.kind === 'cancelTimer' && effect.timer.endsWith(key)),
      ),
  ),
];

const ofDatabase: readonly StepProperty[] = [
  stepProperty<Database>(
    'a Load returns the current row, under the token that asked for it',
    (step) => received(step, 'Load') !== undefined,
    (step) => {
      const load = received(step, 'Load');
      const value = step.before.rows.get(load?.key ?? '') ?? null;
      const row = { ...load, type: 'Row', source: database, dest: load?.source, value };
      return sameData(sent(step, 'Row'), [row]);
    },
  ),
  stepProperty<Database>(
    'a write is executed once, durably, and is confirmed unless a later one has overtaken it',
    (step) => received(step, 'Write') !== undefined,
    (step) => {
      const { key = '', source = '', number = 0, value } = received(step, 'Write') ?? {};
      const { before, after } = step;
      const last = before.written.get(source) ?? 0;
      if (sent(step, 'Written').length !== (number < last ? 0 : 1)) return false;
      if (number <= last) return after === before;
      return (
        persistsFirst(step) && after.rows.get(key) === value && after.written.get(source) === number
      );
    },
  ),
];

/** The output that this message gives the client's open operation, if it is the awaited reply. */
function awaitedOutput(step: NodeStep<Client>): unknown {
  const { open, number } = step.before;
  const reply =
    open?.type === 'put'
      ? received(step, 'Invalidated')
      : (received(step, 'Hit') ?? received(step, 'Row'));
  if (open === undefined || reply?.number !== number || reply.key !== open.key) return undefined;
  return 'value' in reply ? reply.value : null;
}

const ofClient: readonly StepProperty[] = [
  stepProperty<Client>(
    'a get completes with its own Hit or Row, and a put with its own invalidation',
    ({ node, event }) => isClient(node) && event.type === 'deliver',
    (step) => {
      const output = awaitedOutput(step);
      return sameData(outcomeIn(step), output === undefined ? undefined : { type: 'ok', output });
    },
  ),
  stepProperty<Client>(
    'a client follows up on every Lease, Row and Written, also after its operation has ended',
    ({ node, event }) => isClient(node) && event.type === 'deliver',
    (step) => {
      const given = received(step, 'Lease') ?? received(step, 'Row') ?? received(step, 'Written');
      const [next, ...more] = sent(step, 'Load', 'Fill', 'Invalidate');
      if (given === undefined || next === undefined) return given === next;
      const type = { Lease: 'Load', Row: 'Fill', Written: 'Invalidate' }[given.type];
      const fields: Record<string, unknown> = {
        ...given,
        type,
        source: step.node,
        dest: next.dest,
        writer: step.node,
      };
      return (
        more.length === 0 && Object.entries(next).every(([name, value]) => fields[name] === value)
      );
    },
  ),
];

export const stepProperties: readonly StepProperty[] = [...ofCache, ...ofDatabase, ...ofClient];
