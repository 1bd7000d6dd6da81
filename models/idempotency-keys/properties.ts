/**
 * What the specification leaves out: all keys but one, the quota, the client's outcomes, leases and
 * backoff.
 */
import {
  durableBeforeSent,
  type NodeChecks,
  type NodeStep,
  nodeInvariant,
  notBefore,
  sameData,
  stepProperty,
  type TimedProperty,
  timerBounds,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/idempotency-keys/client.ts';
import type { NextDay } from '../../impl/idempotency-keys/database.ts';
import { type Database, isRejected } from '../../impl/idempotency-keys/ledger.ts';
import type { Charge, ChargeRequest, Message } from '../../impl/idempotency-keys/message.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { nameOf } from './mapping.ts';
import { type Cluster, clients, priceAt } from './scopes.ts';

const { received, sent } = messageReaders<Message>();
const isDatabase = (_: unknown, node: string): boolean => node === 'database';

function requestIn(step: NodeStep): (ChargeRequest & { readonly type: string }) | undefined {
  return received(step, 'Begin') ?? received(step, 'Apply') ?? received(step, 'Reject');
}

export function keysOf({ rows }: Database, account: string): number {
  return [...rows.values()].filter((row) => row.account === account).length;
}

/** The README's table of responses. */
function responseTo(
  { type, key, fingerprint }: ChargeRequest & { readonly type: string },
  database: Database,
  { daysMax, keysMax }: Cluster,
): string {
  const row = database.rows.get(nameOf(key));
  if (key.until < database.today || key.until > database.today + daysMax) return 'expired';
  if (isRejected(database, { key, fingerprint })) return 'invalid';
  if (row !== undefined && row.fingerprint !== fingerprint) return 'refused';
  if (row?.receipt !== undefined || type === 'Apply') return 'receipt';
  if (row === undefined && keysOf(database, key.account) >= keysMax) return 'full';
  if (type === 'Reject') return 'invalid';
  return database.leased.has(nameOf(key)) ? 'busy' : 'Work';
}

const outcomes: Readonly<Record<string, string>> = {
  receipt: 'ok',
  balance: 'ok',
  refused: 'fail',
  invalid: 'fail',
  expired: 'info',
};

function invariantsOf({ daysMax, keysMax }: Cluster) {
  return [
    nodeInvariant<Database>('only valid keys are stored, within the quota', isDatabase, (state) =>
      [...state.rows.values()].every(
        ({ until, account }) =>
          until >= state.today &&
          until <= state.today + daysMax &&
          keysOf(state, account) <= keysMax,
      ),
    ),
    nodeInvariant<Database>('a key with a receipt has no lease', isDatabase, ({ rows, leased }) =>
      [...leased].every((id) => rows.get(id)?.receipt === undefined),
    ),
  ];
}

function stepPropertiesOf(cluster: Cluster) {
  return [
    durableBeforeSent(),
    timerBounds({ retry: cluster.waitTicksMax }),
    stepProperty<Database>(
      'a request with any key gets the documented response, and a refused one changes no key',
      (step) => requestIn(step) !== undefined,
      (step) => {
        const request = requestIn(step);
        const wanted = request && responseTo(request, step.before, cluster);
        const given = sent(step, 'Work', 'Answer').map((one) =>
          'answer' in one ? one.answer.type : 'Work',
        );
        const mayWrite = wanted === 'Work' || wanted === 'receipt' || wanted === 'invalid';
        const isAllowed = mayWrite || sameData(step.before.rows, step.after.rows);
        return (sameData(given, [wanted]) && isAllowed) || `expected ${wanted}, but got ${given}`;
      },
    ),
    stepProperty<Database>(
      'a valid key keeps its fingerprint and its receipt, and only the daily job ends a day',
      ({ node }) => node === 'database',
      ({ before, after, event }) =>
        after.today ===
          (event.type === 'input'
            ? Math.max(before.today, (event.input as NextDay).today ?? before.today + 1)
            : before.today) &&
        [...before.rows].every(([id, { until, fingerprint, receipt }]) => {
          const row = after.rows.get(id);
          if (until < after.today) return true;
          return row?.fingerprint === fingerprint && (!receipt || sameData(row.receipt, receipt));
        }),
    ),
    stepProperty(
      'a server rejects exactly the invalid bodies, and leaves the answer to the database',
      (step) => received(step, 'Call')?.operation.type === 'charge',
      (step) => {
        const { body } = (received(step, 'Call') as { operation: Charge }).operation;
        const types = sent(step, 'Begin', 'Reject', 'Answer').map(({ type }) => type);
        return sameData(types, [priceAt(step.node, body, cluster) ? 'Begin' : 'Reject']);
      },
    ),
    stepProperty<Client>(
      'only a final response to the open call completes it, and only a rejection as a failure',
      (step) => clients.includes(step.node) && received(step, 'Answer') !== undefined,
      (step) => {
        const { number, answer } = received(step, 'Answer') ?? {};
        const isAwaited = step.before.open !== undefined && number === step.before.number;
        return outcomeIn(step)?.type === (isAwaited ? outcomes[answer?.type ?? ''] : undefined);
      },
    ),
  ];
}

function timedOf({ leaseTicks }: Cluster): readonly TimedProperty[] {
  const lease = {
    appliesTo: isDatabase,
    pending: ({ leased }: Database) => leased,
    ticks: leaseTicks,
  };
  return [
    within<Database>('a lease ends, however often its client retries', lease),
    notBefore<Database>('a lease lasts its time, unless the work is done', {
      ...lease,
      cancels: ({ after }) =>
        [...(after?.rows ?? [])].flatMap(([id, { receipt }]) => (receipt ? [id] : [])),
    }),
  ];
}

export function checks(cluster: Cluster): NodeChecks {
  return {
    invariants: invariantsOf(cluster),
    stepProperties: stepPropertiesOf(cluster),
    timed: timedOf(cluster),
  };
}
