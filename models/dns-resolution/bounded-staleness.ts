/**
 * What a stub relies on: it gets the CNAME chain and the record of the type that it asked for, each
 * of which was published and is stale by at most its TTL. Timers fire at any time in a generated
 * run, so the check asks whether steady clocks could have let it take that long. The steps of a
 * real cluster are unknown: there an answer must only have been published.
 */
import {
  type Applied,
  type Clocks,
  type Condition,
  couldBeSteady,
  keyOf,
  type RecordedOperation,
  sameData,
} from 'lockstep/model';
import type {
  Content,
  DnsRecord,
  Message,
  Operation,
  Question,
  RecordType,
} from '../../impl/dns-resolution/message.ts';
import type { Setting } from '../../impl/dns-resolution/options.ts';
import { elapsedIn } from '../lib/clocks.ts';
import { messageReaders } from '../lib/step-io.ts';
import { resolverOf } from './setup.ts';

export type Limits = Pick<Setting, 'ttl' | 'negativeTtl' | 'staleMax' | 'secondTicks'> &
  Partial<Pick<Setting, 'hostnames' | 'timeout'>>;

const { received, sent } = messageReaders<Message>();

/** The resolver's clock may be a tenth slow. No other timer measures time. */
const clocks: Clocks = {
  slowness: 1.1,
  tells: (_node, timer) => (timer === 'clock' ? 'most' : 'nothing'),
};

interface Context {
  readonly read: RecordedOperation;
  readonly history: readonly RecordedOperation[];
  readonly steps: readonly Applied[];
  readonly limits: Limits;
}

export function boundedStaleness(limits: Limits): Condition {
  return {
    name: 'published, with bounded staleness',
    judge({ world: { history }, steps }) {
      for (const read of history) {
        const records = read.outcome?.type === 'ok' ? (read.outcome.output as DnsRecord[]) : [];
        let { name } = read.operation as Operation;
        for (const [index, record] of records.entries()) {
          const { content } = record;
          const isChain = (content.type === 'alias') === index < records.length - 1;
          const problem =
            record.name === name && isChain
              ? wrongWith(record, { read, history, steps, limits })
              : `the chain should continue with ${name}, and end without a CNAME`;
          const words = `${read.process} got ${keyOf(content)} for ${record.name}: ${problem}`;
          if (problem) return { verdict: 'violation', broken: 'bounded staleness', words };
          if (content.type === 'alias') name = content.value;
        }
      }
      return { verdict: 'ok' };
    },
  };
}

function wrongWith(record: DnsRecord, context: Context): string | undefined {
  const { read, steps, limits } = context;
  const { recordType = 'A' } = read.operation as Question;
  // The attacker may say what it likes about its own zone. All its records are addresses.
  if (record.name.endsWith('.evil') && record.content.type === 'address')
    return recordType === 'A' ? undefined : `the question was for ${recordType}`;
  const replaced = replacedAt(record, recordType, context);
  if (replaced === undefined) return 'that was not published';
  if (steps.length === 0 || replaced >= read.invoke) return undefined;
  // The lag of a secondary has a bound of its own, in timed.ts.
  const copied = steps.slice(0, read.return).findLastIndex((step) => isCopyOf(record, step));
  if (copied >= read.invoke) return undefined;
  const since = steps.slice(Math.max(replaced, copied), read.invoke + 1);
  const { ttl, negativeTtl, staleMax, secondTicks, timeout = 0 } = limits;
  const fullTtl = ['none', 'nodata'].includes(record.content.type) ? negativeTtl : ttl;
  const couldTake = (seconds: number): boolean => {
    // The resolver counts whole seconds.
    const ticks = (seconds + 1) * secondTicks * clocks.slowness + 1;
    if (elapsedIn(since) >= ticks) return true;
    return couldBeSteady(since, clocks, [{ from: 0, to: since.length - 1, ticks, least: true }]);
  };
  if (couldTake(fullTtl + staleMax)) return 'no limit allows an answer that old';
  // The remaining TTL counts as used, since the caller may cache the answer for so long.
  if (!couldTake(fullTtl - record.ttl)) return undefined;
  // The stub may have joined a lookup whose response took longer than its TTL, but less than the
  // timeout.
  if (timeout > fullTtl && hasExpiredInTransit(record, context) && !couldTake(timeout - 1))
    return undefined;
  if (hasTimedOut(read, steps) || hasSpentBudget(read, steps)) return undefined;
  return 'it was stale, though no query had timed out';
}

/**
 * Whether the record reached the resolver during the call, and the stub was told not to cache it.
 */
function hasExpiredInTransit(record: DnsRecord, { read, steps }: Context): boolean {
  return steps
    .slice(read.invoke, read.return)
    .some((step) =>
      received(step, 'Answer')?.records.some((one) => sameData({ ...one, ttl: 0 }, record)),
    );
}

/** Whether a secondary sends the record in this step. Their names end in a digit. */
function isCopyOf({ name, content }: DnsRecord, step: Applied): boolean {
  return sent(step, 'Answer').some(
    ({ source, records }) =>
      /\d$/.test(source) &&
      records.some((one) => one.name === name && sameData(one.content, content)),
  );
}

/** The data of a name by content type: a plain definition, independent of the server's. */
type Data = Partial<Record<Content['type'], Content>>;
const slotOf = (type: RecordType) => (type === 'A' ? 'address' : type);

function changed(data: Data, content: Content): Data {
  if (content.type === 'none') return {};
  if (content.type === 'alias') return { alias: content };
  const gone = content.type === 'nodata' ? slotOf(content.value) : 'alias';
  const rest = Object.fromEntries(Object.entries(data).filter(([type]) => type !== gone));
  return content.type === 'nodata' ? rest : { ...rest, [content.type]: content };
}

function answerFrom(data: Data, type: RecordType): Content {
  const isEmpty = Object.keys(data).length === 0;
  const negative: Content = isEmpty ? { type: 'none' } : { type: 'nodata', value: type };
  return data.alias ?? data[slotOf(type)] ?? negative;
}

/**
 * The latest moment until which it may have been current: infinite if it still is, and undefined if
 * it never was.
 */
function replacedAt({ name, content }: DnsRecord, type: RecordType, context: Context) {
  const { read, history, limits } = context;
  const [host] = [...(limits.hostnames ?? [])].find(([, hostname]) => hostname === name) ?? [];
  let possible: readonly Data[] = [host ? { address: { type: 'address', value: host } } : {}];
  // A name without records may be an empty non-terminal (RFC 8020).
  const published = history.flatMap(({ operation }) => {
    const change = operation as Operation;
    return change.type === 'publish' ? [change.name] : [];
  });
  const mayBeInner = [...published, ...(limits.hostnames?.values() ?? [])].some((other) =>
    other.endsWith(`.${name}`),
  );
  const fits = (answer: Content) =>
    sameData(answer, content) ||
    (mayBeInner && answer.type === 'none' && sameData({ type: 'nodata', value: type }, content));
  const isPossible = () => possible.some((data) => fits(answerFrom(data, type)));
  let until = isPossible() ? Number.POSITIVE_INFINITY : undefined;
  for (const { invoke, operation, outcome } of history) {
    const change = operation as Operation;
    if (invoke > (read.return ?? Number.POSITIVE_INFINITY)) break;
    if (change.type !== 'publish' || change.name !== name || outcome?.type === 'fail') continue;
    // A change that a crash interrupted may or may not have happened.
    const next = possible.map((data) => changed(data, change.content));
    const all = outcome?.type === 'ok' ? next : [...possible, ...next];
    possible = [...new Map(all.map((data) => [keyOf(data), data])).values()];
    if (isPossible()) until = Number.POSITIVE_INFINITY;
    else if (until === Number.POSITIVE_INFINITY) until = invoke;
  }
  return until;
}

/** Whether a query of the resolver timed out during the call. */
function hasTimedOut({ invoke, return: end }: RecordedOperation, steps: Context['steps']): boolean {
  return steps
    .slice(invoke, end)
    .some(
      (step) =>
        step.event.type === 'timer' &&
        step.event.timer === 'clock' &&
        sent(step, 'Resolved', 'Question').length > 0,
    );
}

/**
 * Whether a lookup of this stub ended during the call with its budget of queries spent. The last
 * query may be a nested lookup's.
 */
function hasSpentBudget(read: RecordedOperation, steps: Context['steps']): boolean {
  return steps.slice(read.invoke, read.return).some(({ before, after }) => {
    const was = resolverOf(before);
    const is = resolverOf(after);
    const ended = [...(was?.lookups ?? [])].flatMap(([key, one]) =>
      is?.lookups.has(key) === false ? one : [],
    );
    return (
      ended.some(({ waiters }) => waiters.has(read.process)) &&
      ended.some(({ queries }) => queries === was?.setting.queriesMax)
    );
  });
}
