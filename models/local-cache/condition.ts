/**
 * What clients rely on, without clocks. A read returns a value that was written for its key. It
 * reflects the earlier writes through its own process, unless they were not durable and the process
 * has restarted. After an invalidation in that process, it also reflects every write that was
 * durable by then.
 */
import { type Condition, type RecordedOperation, setupOf } from 'lockstep/model';
import { processOf } from '../../impl/local-cache/client.ts';
import type { Operation, Output, Value } from '../../impl/local-cache/message.ts';
import type { Layout } from '../../impl/local-cache/options.ts';
import type { Setup } from './scopes.ts';

interface Call extends Partial<Output> {
  readonly process: string;
  readonly operation: Operation;
  readonly invoke: number;
  /** Infinite unless the call has succeeded. */
  readonly end: number;
}

interface Write extends Omit<Call, 'operation'> {
  readonly written: Value;
  /** The time from which its client knew it to be durable. */
  readonly durableAt: number;
}

const initial: Write = { process: '', invoke: -2, end: -1, written: null, durableAt: -1 };

function callOf(layout: Layout, one: RecordedOperation): Call {
  const { outcome, invoke } = one;
  const call = {
    process: processOf(layout, one.process),
    operation: one.operation as Operation,
    invoke,
  };
  if (outcome?.type !== 'ok') return { ...call, end: Infinity };
  return { ...call, ...(outcome.output as Output), end: one.return as number };
}

function writeOf({ operation, ...call }: Call, flushes: readonly Call[]): Write {
  const covering = flushes.filter(
    ({ process, epoch, invoke }) =>
      process === call.process && epoch === call.epoch && invoke > call.end,
  );
  const durableAt = call.durable ? call.end : Math.min(...covering.map(({ end }) => end));
  return { ...call, written: operation.type === 'put' ? operation.value : null, durableAt };
}

const precedes = (first: Write, second: Write): boolean =>
  (first.process === second.process ? first.end : first.durableAt) < second.invoke;

function problemOf(
  read: Call,
  writes: readonly Write[],
  invalidations: readonly Call[],
): string | undefined {
  const sources = writes.filter(
    ({ written, invoke }) => written === read.value && invoke < read.end,
  );
  if (sources.length === 0) return 'NoInventedValue';
  const misses = (known: readonly Write[]) =>
    sources.every((source) => known.some((write) => precedes(source, write)));
  const own = writes.filter(
    ({ process, epoch, end, durableAt }) =>
      process === read.process && (epoch === read.epoch ? end : durableAt) < read.invoke,
  );
  if (misses(own)) return 'ReadYourWrites';
  const last = invalidations.findLast(
    ({ process, end }) => process === read.process && end < read.invoke,
  );
  const announced = writes.filter(({ durableAt }) => last !== undefined && durableAt < last.invoke);
  return misses(announced) ? 'NoResurrect' : undefined;
}

export const freshReads: Condition = {
  name: 'read-your-writes within a process',
  judge({ world }) {
    const { settings } = setupOf<Setup>(world);
    const calls = world.history
      .filter(({ outcome }) => outcome?.type !== 'fail')
      .map((one) => callOf(settings, one));
    const flushes = calls.filter(({ operation }) => operation.type === 'flush');
    const keyOf = ({ operation }: Call) => (operation.type === 'flush' ? undefined : operation.key);
    for (const key of new Set(calls.map(keyOf))) {
      const of = (...types: string[]) =>
        calls.filter((call) => keyOf(call) === key && types.includes(call.operation.type));
      const writes = [initial, ...of('put', 'delete').map((call) => writeOf(call, flushes))];
      const invalidations = of('invalidate');
      for (const read of of('get').filter(({ end }) => end < Infinity)) {
        const broken = problemOf(read, writes, invalidations);
        const words = `a read of ${JSON.stringify(key)} at ${read.process} returned ${read.value}`;
        if (broken !== undefined) return { verdict: 'violation', broken, words };
      }
    }
    return { verdict: 'ok' };
  },
};
