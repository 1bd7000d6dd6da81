/**
 * Generates small histories quickly for the fuzzer. A few clients call an object, each operation
 * takes effect at some point in its interval, and inserted values are unique. Some histories are
 * then corrupted: a response is replaced or swapped, or an operation is moved in time. Times are
 * small integers, so that ties occur. A seed gives the same histories everywhere.
 */
import type { History, Operation } from '../../../harness/consistency/history.ts';
import type { AnyObject } from '../../../harness/consistency/linearizability/steps.ts';
import { bank } from '../../../harness/consistency/objects/bank.ts';
import { casRegister } from '../../../harness/consistency/objects/cas-register.ts';
import { counter } from '../../../harness/consistency/objects/counter.ts';
import { fencingLock } from '../../../harness/consistency/objects/fencing-lock.ts';
import { keyValueStore } from '../../../harness/consistency/objects/kv.ts';
import { lock } from '../../../harness/consistency/objects/lock.ts';
import { log } from '../../../harness/consistency/objects/log.ts';
import { mutex } from '../../../harness/consistency/objects/mutex.ts';
import { priorityQueue } from '../../../harness/consistency/objects/priority-queue.ts';
import { queue } from '../../../harness/consistency/objects/queue.ts';
import { register } from '../../../harness/consistency/objects/register.ts';
import { set, snapshotSet } from '../../../harness/consistency/objects/set.ts';
import { stack } from '../../../harness/consistency/objects/stack.ts';

export interface Kind {
  readonly name: string;
  readonly object: AnyObject;
  /** `value` is given to at most one operation. */
  input(random: Random, value: number): unknown;
  /** A wrong response, used to corrupt a history. */
  answer(random: Random, size: number): unknown;
}

/** Deterministic random integers below `n` (xorshift32, Marsaglia 2003). */
export type Random = (n: number) => number;

export function randomFrom(seed: number): Random {
  let x = Math.imul(seed + 1, 0x9e3779b1) | 1;
  return (n) => {
    x ^= x << 13;
    x ^= x >>> 17;
    x ^= x << 5;
    return (x >>> 0) % n;
  };
}

const someValue = (random: Random, size: number) => (random(3) === 0 ? null : 1 + random(size));

export const kinds: readonly Kind[] = [
  {
    name: 'register',
    object: register(0),
    input: (random, value) => (random(5) < 2 ? { type: 'write', value } : { type: 'read' }),
    answer: (random, size) => random(size + 1),
  },
  {
    name: 'queue',
    object: queue,
    input: (random, value) => (random(2) === 0 ? { type: 'enqueue', value } : { type: 'dequeue' }),
    answer: someValue,
  },
  {
    name: 'stack',
    object: stack,
    input: (random, value) => (random(2) === 0 ? { type: 'push', value } : { type: 'pop' }),
    answer: someValue,
  },
  {
    name: 'priority-queue',
    object: priorityQueue,
    input: (random, value) =>
      random(2) === 0 ? { type: 'insert', priority: value } : { type: 'removeMin' },
    answer: someValue,
  },
  {
    name: 'set',
    object: set,
    input: (random) => ({
      type: ['add', 'remove', 'contains', 'contains'][random(4)],
      value: 'a',
    }),
    answer: (random) => random(2) === 0,
  },
  {
    name: 'snapshot-set',
    object: snapshotSet,
    input: (random, value) => (random(2) === 0 ? { type: 'add', value } : { type: 'members' }),
    answer: (random, size) =>
      Array.from({ length: size }, (_, at) => at + 1).filter(() => random(2) === 0),
  },
];

/**
 * Objects and histories for the general search, and for the checks that need only a single
 * operation.
 */
export const searchedKinds: readonly Kind[] = [
  {
    name: 'search-counter',
    object: counter,
    input: (random) => (random(5) < 3 ? { type: 'add', amount: 1 + random(2) } : { type: 'read' }),
    answer: (random, size) => random(size + 1),
  },
  {
    name: 'search-cas-register',
    object: casRegister(0),
    input(random) {
      const from = random(3);
      const to = random(3);
      return [{ type: 'read' }, { type: 'write', value: to }, { type: 'cas', from, to }][random(3)];
    },
    answer: (random) => [true, false, 0, 1, 2][random(5)],
  },
  {
    name: 'search-kv',
    object: keyValueStore(1),
    input(random) {
      const from = random(3);
      const to = random(3);
      const key = 'x';
      const put = { type: 'put', key, value: to };
      return [{ type: 'get', key }, put, { type: 'cas', key, from, to }][random(3)];
    },
    answer: (random) => [true, false, null, 0, 1, 2][random(6)],
  },
  {
    name: 'search-kv-texts',
    object: keyValueStore('a'),
    input: (random) =>
      random(2) === 0
        ? { type: 'get', key: 'x' }
        : { type: random(5) === 0 ? 'put' : 'append', key: 'x', value: ['a', 'b', 1][random(3)] },
    answer: (random) => ['a', 'b', 'ab', 'aab', 'a1', 1, '1', null][random(8)],
  },
  {
    name: 'search-queue',
    object: { ...queue, initial: [1] },
    input: (random) =>
      random(2) === 0 ? { type: 'enqueue', value: 1 + random(2) } : { type: 'dequeue' },
    answer: someValue,
  },
  {
    name: 'search-set',
    object: snapshotSet,
    input: (random) => {
      const type = ['add', 'add', 'remove', 'contains', 'members'][random(5)]!;
      return type === 'members' ? { type } : { type, value: 1 + random(2) };
    },
    answer: (random) => [true, false, null, [], [1], [2], [1, 2]][random(7)],
  },
  {
    name: 'search-lock',
    object: lock,
    input: (random) => ({ type: ['acquire', 'release'][random(2)], owner: 'ab'[random(2)] }),
    answer: (random) => random(2) === 0,
  },
  {
    name: 'search-mutex',
    object: mutex,
    input: (random) => ({ type: ['acquire', 'release'][random(2)] }),
    answer: (random) => random(2) === 0,
  },
  {
    name: 'search-log',
    object: log(),
    input: (random, value) =>
      [{ type: 'append', value }, { type: 'read', position: random(3) }, { type: 'length' }][
        random(3)
      ],
    answer: (random, size) => [null, 0, 1, 2, 1 + random(size)][random(5)],
  },
  {
    name: 'search-fencing-lock',
    object: fencingLock(),
    input(random) {
      const owner = 'ab'[random(2)];
      const token = 1 + random(3);
      const value = random(3);
      const acquire = { type: 'acquire', owner };
      const release = { type: 'release', owner, token };
      return [acquire, release, { type: 'write', token, value }, { type: 'read' }][random(4)];
    },
    answer: (random) => [null, true, false, 0, 1, 2, 3][random(7)],
  },
  {
    name: 'search-bank',
    object: bank({ a: -1, b: 3 }),
    input(random) {
      const from = 'ab'[random(2)];
      const to = 'ab'[random(2)];
      const amount = random(4);
      return random(2) === 0 ? { type: 'balances' } : { type: 'transfer', from, to, amount };
    },
    answer(random) {
      const a = random(5) - 2;
      return [true, false, { a, b: 2 - a }, { a, b: 2 }][random(4)];
    },
  },
];

interface Plan {
  readonly operation: { -readonly [name in keyof Operation]: Operation[name] };
  readonly at: number;
  readonly happens: boolean;
}

export function smallHistory({ object, input, answer }: Kind, random: Random): History {
  const size = 2 + random(6);
  const values = shuffled(size, random);
  const clock = [0, 0, 0, 0];
  const clients = 2 + random(3);
  const plans = values.map((value, place): Plan => {
    const client = random(clients);
    const invoke = clock[client]! + random(3) + 1;
    const end = invoke + 1 + random(random(3) === 0 ? 14 : 5);
    clock[client] = end;
    const outcome = chance(random);
    // After an indeterminate outcome, a client continues as a new process.
    const process = `c${client}.${outcome === 'info' ? place : 'x'}`;
    const returned = outcome === 'info' ? Number.POSITIVE_INFINITY : end;
    const at =
      invoke + ((end - invoke) * random(1000)) / 1000 + (outcome === 'info' ? random(9) : 0);
    const happens = outcome === 'ok' || (outcome === 'info' && random(2) === 0);
    const operation = { process, input: input(random, value), invoke, outcome, return: returned };
    return { operation, at, happens };
  });
  perform(object, plans, random);
  const history = plans.map(({ operation }) => operation);
  for (let times = random(4); times > 0; times--)
    damage(history, () => answer(random, size), random);
  return history;
}

function chance(random: Random): Operation['outcome'] {
  const roll = random(20);
  return roll === 0 ? 'fail' : roll < 4 ? 'info' : 'ok';
}

function perform(object: AnyObject, plans: readonly Plan[], random: Random): void {
  let state = object.initial;
  for (const { operation, happens } of plans.toSorted((a, b) => a.at - b.at)) {
    if (!happens) continue;
    const answers = object.apply(state, operation.input);
    const { state: next, output } = answers[random(8) === 0 ? answers.length - 1 : 0]!;
    state = next;
    if (operation.outcome === 'ok') operation.output = output;
  }
}

function damage(history: Plan['operation'][], answer: () => unknown, random: Random): void {
  const told = history.filter(({ outcome, input }) => outcome === 'ok' && isAsking(input));
  if (told.length === 0) return;
  const one = told[random(told.length)]!;
  const other = told[random(told.length)]!;
  const way = random(3);
  if (way === 0) one.output = answer();
  else if (way === 1) [one.output, other.output] = [other.output, one.output];
  else {
    const by = random(7) - 3;
    one.invoke += by;
    one.return += by;
    one.process = `moved ${one.process} ${by}`;
  }
}

const isAsking = (input: unknown) =>
  !['write', 'enqueue', 'push', 'insert'].includes((input as { type: string }).type);

function shuffled(size: number, random: Random): number[] {
  const values = Array.from({ length: size }, (_, index) => index + 1);
  for (let at = size - 1; at > 0; at--) {
    const other = random(at + 1);
    [values[at], values[other]] = [values[other]!, values[at]!];
  }
  return values;
}
