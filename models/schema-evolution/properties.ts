/** What the specification omits: replies, deduplication, batch sizes, how servers learn the schema, and durations. */
import {
  type NodeStep,
  notBefore,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import { pieceOf } from '../../impl/lib/collections/large-map.ts';
import type { Message } from '../../impl/schema-evolution/message.ts';
import type { Server } from '../../impl/schema-evolution/server.ts';
import { type Batch, rowOf, rowsOf, type Table } from '../../impl/schema-evolution/table.ts';
import { exactTimeout } from '../lib/exact-timeout.ts';
import { isTimer, messageReaders, persistsFirst } from '../lib/step-io.ts';

const { sent, received } = messageReaders<Message>();

const requestIn = (step: NodeStep) =>
  received(step, 'Read') ?? received(step, 'Find') ?? received(step, 'Change');
const replyIn = (step: NodeStep) =>
  received(step, 'Row') ??
  received(step, 'Found') ??
  received(step, 'Done') ??
  received(step, 'Refused');

/** The reply that a request must get, without its header. */
function expectedReply(table: Table, request: NonNullable<ReturnType<typeof requestIn>>): object {
  const { version, newest, older } = table.schema;
  if (request.version < version - Number(older !== newest)) return { type: 'Refused' };
  if (request.type === 'Find') {
    const rows = rowsOf(table).filter(([, value]) => value === request.value);
    return { type: 'Found', keys: rows.map(([key]) => key).sort() };
  }
  const value = rowOf(table, request.key);
  if (request.type === 'Read') return { type: 'Row', value };
  const isDuplicate = request.number <= (table.done.get(request.source) ?? 0);
  return isDuplicate || request.was === value ? { type: 'Done' } : { type: 'Row', value };
}

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Table>(
    'the store refuses exactly the retired versions, and every reply carries the newest schema',
    (step) => requestIn(step) !== undefined,
    (step) => {
      const request = requestIn(step);
      if (request === undefined) return false;
      const { version, newest: stage } = step.before.schema;
      const header = {
        source: 'store',
        dest: request.source,
        number: request.number,
        version,
        stage,
      };
      const replies = sent(step, 'Row', 'Found', 'Done', 'Refused');
      return sameData(replies, [{ ...header, ...expectedReply(step.before, request) }]);
    },
  ),
  stepProperty<Table>(
    'a change is executed once, and is durable with its request number before it is acknowledged',
    (step) => received(step, 'Change') !== undefined,
    (step) => {
      const { source = '', number = 0, key = '', value } = received(step, 'Change') ?? {};
      const isNew = sent(step, 'Done').length > 0 && number > (step.before.done.get(source) ?? 0);
      if (!isNew) return sameData(step.before, step.after);
      return (
        persistsFirst(step) &&
        step.after.done.get(source) === number &&
        rowOf(step.after, key) === value
      );
    },
  ),
  stepProperty<Table>(
    'the index keeps no empty sets, and a version or a backfill cursor never goes back',
    ({ node, before, after }) => node === 'store' && before !== after,
    ({ before: { schema: old }, after: { index, schema } }) =>
      [...index.values()].every((piece) => [...piece.values()].every(({ size }) => size > 0)) &&
      (schema.newest === old.newest
        ? schema.version === old.version && schema.filled >= old.filled
        : schema.version === old.version + 1),
  ),
  stepProperty<Table>(
    'a step of the backfill or the cleanup handles one piece, and makes progress',
    (step) => received(step, 'Next') !== undefined && step.effects.length > 0,
    (step) => {
      const [scan] = sent(step, 'Rows');
      const { drop = [] } = (step.effects.find((effect) => effect.kind === 'persist')?.record ??
        {}) as Batch;
      const hashed = scan?.rows.map(([key]) => key) ?? drop.map(([, value]) => value);
      return new Set(hashed.map(pieceOf)).size <= 1 && (scan === undefined || scan.to > scan.from);
    },
  ),
  stepProperty<Server>(
    "a server adopts the schema of its request's reply, and ignores other replies",
    (step) => replyIn(step) !== undefined,
    (step) => {
      const [{ before, after }, reply] = [step, replyIn(step)];
      if (before.open === undefined || reply?.number !== before.number)
        return sameData(before, after) && step.effects.length === 0;
      return (
        after.version === reply.version && after.stage === reply.stage && step.effects.length > 0
      );
    },
  ),
  stepProperty<Server>(
    'a request names the version of its server, and reads the index exactly if that is public',
    (step) => sent(step, 'Read', 'Find', 'Change').length > 0,
    (step) =>
      sent(step, 'Read', 'Find', 'Change').every(
        (request) =>
          request.version === step.after.version &&
          (request.type !== 'Find' || (request.by === 'index') === (step.after.stage === 'public')),
      ),
  ),
];

export const [leaseTicks, nextTicks] = [20, 5];

const lease = {
  appliesTo: (_: Table, node: string) => node === 'store',
  pending: ({ schema }: Table) => schema.older !== schema.newest,
  ticks: leaseTicks,
};

const asksForStep = (step: TimedStep): boolean => sent(step, 'Next').length > 0;

export function timedOf(retryTicks: number): readonly TimedProperty[] {
  return [
    notBefore<Table>('the older version is accepted for a whole lease', lease),
    within<Table>('the older version is refused after its lease', lease),
    ...exactTimeout('the runner asks for the next step after its period', {
      opens: asksForStep,
      ends: asksForStep,
      ticks: nextTicks,
    }),
    ...exactTimeout<Server>('a server retransmits its request after its timeout', {
      opens: (step) => sent(step, 'Read', 'Find', 'Change').length > 0,
      ends: (step) => isTimer(step, 'retry'),
      cancels: ({ after }) => after?.open === undefined,
      ticks: retryTicks,
    }),
  ];
}
