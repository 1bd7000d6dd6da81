/** What the specification omits: version numbers, how servers learn the schema, and the lease. */
import {
  durableBeforeSent,
  type NodeStep,
  notBefore,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  within,
} from 'lockstep/model';
import type { Message } from '../../impl/schema-evolution/message.ts';
import { ticks } from '../../impl/schema-evolution/message.ts';
import type { Server } from '../../impl/schema-evolution/server.ts';
import type { Table } from '../../impl/schema-evolution/table.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';

const { sent, received } = messageReaders<Message>();

const requestIn = (step: NodeStep) =>
  received(step, 'Read') ?? received(step, 'Find') ?? received(step, 'Change');
const replyIn = (step: NodeStep) =>
  received(step, 'Row') ??
  received(step, 'Found') ??
  received(step, 'Done') ??
  received(step, 'Refused');

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Table>(
    'the store refuses exactly the retired versions, and every reply carries the newest schema',
    (step) => requestIn(step) !== undefined,
    (step) => {
      const { version, newest, older } = step.before.schema;
      const isRetired = (requestIn(step)?.version ?? 0) < version - Number(older !== newest);
      return sent(step, 'Row', 'Found', 'Done', 'Refused').every(
        (reply) =>
          (reply.type === 'Refused') === isRetired &&
          reply.version === version &&
          reply.stage === newest,
      );
    },
  ),
  durableBeforeSent(),
  stepProperty<Table>(
    'a change is executed at most once: its number is recorded, and a duplicate is only acknowledged',
    (step) => received(step, 'Change') !== undefined && sent(step, 'Refused').length === 0,
    (step) => {
      const { source = '', number = 0 } = received(step, 'Change') ?? {};
      const isDone = ({ done }: Table): boolean => number <= (done.get(source) ?? 0);
      if (isDone(step.before) && !sameData(step.before, step.after)) return 'it is executed again';
      return isDone(step.after) === sent(step, 'Done').length > 0;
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
  stepProperty<Server>(
    "a server learns the version from its request's reply, and no other reply completes a call",
    (step) => replyIn(step) !== undefined,
    (step) => {
      const { before, after } = step;
      const reply = replyIn(step);
      if (before.open === undefined || reply?.number !== before.number)
        return outcomeIn(step) === undefined;
      return after.version >= reply.version;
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

const lease = {
  appliesTo: (_: Table, node: string) => node === 'store',
  pending: ({ schema }: Table) => schema.older !== schema.newest,
  ticks: ticks.lease,
};

export const timed: readonly TimedProperty[] = [
  notBefore<Table>('the older version is accepted for a whole lease', lease),
  within<Table>('the older version is refused after its lease', lease),
];
