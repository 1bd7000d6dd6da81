/**
 * What a client of the resolver relies on: the answer was published, and was right until a short time ago. That time is told by
 * the answer's own time to live. In a generated run timers fire at any time, so the judge asks whether steady clocks could have
 * let it take that long. Of a cluster that runs for real nobody knows the steps: there an answer must have been published.
 */
import {
  type Applied,
  type Clocks,
  type Condition,
  type ConditionVerdict,
  couldBeSteady,
  keyOf,
  type RecordedOperation,
} from 'lockstep/model';
import {
  type Content,
  type DnsRecord,
  isWithin,
  type Operation,
  type Setting,
} from '../../impl/dns-resolution/message.ts';
import { liarsZone } from './attacker.ts';

export type Limits = Pick<Setting, 'ttl' | 'negativeTtl' | 'staleMax' | 'secondTicks'>;

/** The resolver's clock may be a tenth slow; nothing else counts on time. */
const clocks: Clocks = {
  slowness: 1.1,
  tells: (_node, timer) => (timer === 'clock' ? 'most' : 'nothing'),
};

export function boundedStaleness(limits: Limits): Condition {
  return {
    name: 'published, with bounded staleness',
    judge({ world: { history }, steps }) {
      for (const read of history) {
        const records = read.outcome?.type === 'ok' ? (read.outcome.output as DnsRecord[]) : [];
        const { name } = read.operation as Operation;
        if (records[0] !== undefined && records[0].name !== name)
          return violation(read, records[0], `the question was ${name}`);
        for (const record of records) {
          // What the liar says of its own zone is its own business.
          if (isWithin(record.name, liarsZone)) continue;
          const words = wrongWith(record, { read, history, steps, limits });
          if (words !== undefined) return violation(read, record, words);
        }
      }
      return { verdict: 'ok' };
    },
  };
}

function violation(read: RecordedOperation, record: DnsRecord, words: string): ConditionVerdict {
  const told = `${read.process} was told ${keyOf(record.content)} for ${record.name}`;
  return { verdict: 'violation', broken: 'bounded staleness', words: `${told}: ${words}` };
}

interface Context {
  readonly read: RecordedOperation;
  readonly history: readonly RecordedOperation[];
  readonly steps: readonly Applied[];
  readonly limits: Limits;
}

function wrongWith(record: DnsRecord, { read, history, steps, limits }: Context) {
  const replaced = replacedAt(record, read, history);
  if (replaced === undefined) return 'that was not published';
  if (steps.length === 0 || replaced >= read.invoke) return undefined;
  const { ttl, negativeTtl, staleMax, secondTicks } = limits;
  const life = record.content.type === 'none' ? negativeTtl : ttl;
  const since = steps.slice(replaced, read.invoke + 1);
  const couldTake = (seconds: number): boolean => {
    // A clock that ticks once a second tells time to the second.
    const ticks = (seconds + 1) * secondTicks * clocks.slowness + 1;
    return couldBeSteady(since, clocks, [{ from: 0, to: since.length - 1, ticks, least: true }]);
  };
  if (couldTake(life + staleMax)) return 'no limit allows an answer that old';
  // The time that is left counts as if it were over: the caller may keep the answer for so long.
  if (!couldTake(life - record.ttl)) return undefined;
  return wasSilent(read, steps) ? undefined : 'it was stale, though nobody had failed to answer';
}

/** Until when it was right, at best; infinite: it still is. Undefined: it never was, as far as the caller can know. */
function replacedAt(
  { name, content }: DnsRecord,
  read: RecordedOperation,
  history: readonly RecordedOperation[],
): number | undefined {
  const published = history.filter(({ operation }) => {
    const { type, name: other } = operation as Operation;
    return type === 'publish' && other === name;
  });
  const isSame = (other: Content) => keyOf(other) === keyOf(content);
  // One that was cut off by a crash may have happened.
  let until = isSame({ type: 'none' }) ? Number.POSITIVE_INFINITY : undefined;
  for (const { invoke, operation, outcome } of published) {
    if (invoke > (read.return ?? Number.POSITIVE_INFINITY)) break;
    if (isSame((operation as Extract<Operation, { type: 'publish' }>).content))
      until = Number.POSITIVE_INFINITY;
    else if (until === Number.POSITIVE_INFINITY && outcome?.type === 'ok') until = invoke;
  }
  return until;
}

/** In the time of the call the resolver has waited in vain, and then told the caller what it had. */
function wasSilent(
  { process, invoke, return: end = 0 }: RecordedOperation,
  steps: Context['steps'],
) {
  return steps
    .slice(invoke, end)
    .some(
      ({ event, effects }) =>
        event.type === 'timer' &&
        effects.some((effect) => effect.kind === 'send' && effect.message.dest === process),
    );
}
