/**
 * Step properties of the exchange between a transactional store and its clients, which the
 * specifications leave out.
 */
import {
  type NodeStep,
  type StepProperty,
  sameData,
  stepProperty,
  type World,
} from 'lockstep/model';
import type { Client } from '../../../impl/lib/transactions/client.ts';
import type { Access, Message, Reply } from '../../../impl/lib/transactions/message.ts';
import { storeName } from '../../../impl/lib/transactions/message.ts';
import { probedMax } from '../idle-timeout.ts';
import { messageReaders, outcomeIn } from '../step-io.ts';

export const { received, sent } = messageReaders<Message>();

interface Store {
  readonly incarnation?: number;
  readonly transactions: ReadonlyMap<string, { readonly steps: number }>;
  readonly sessions: ReadonlyMap<string, { readonly number: number; readonly end: string }>;
}

/**
 * The accesses of the transaction that a reply belongs to, if its client still waits for that
 * transaction.
 */
export function awaited(world: World, { dest, number }: Reply): readonly Access[] | undefined {
  const client = world.nodes.get(dest)?.state as Client | undefined;
  return client?.number === number ? client.open?.accesses : undefined;
}

type CommitRecord = { readonly tx?: string; readonly sessions?: readonly [string, number][] };

/** Whether a commit record or a checkpoint names the transaction. */
function isLogged(world: World, { dest, number }: Reply): boolean {
  const records = world.nodes.get(storeName)?.records as readonly CommitRecord[];
  const tx = `${dest}${number}`;
  return records.some((one) => one.tx === tx || one.sessions?.some((last) => last.join('') === tx));
}

const outcomesIn = (step: NodeStep): readonly Reply[] =>
  sent(step, 'Reply').filter(({ result }) => result.type !== 'begun' && result.type !== 'done');

const requestIn = ({ node, event }: NodeStep): Message | undefined =>
  node === storeName && event.type === 'deliver' ? (event.message as Message) : undefined;

const writes = ({ type }: Access): boolean => type === 'write' || type === 'append';

/**
 * Requests of the previous transaction, and of this one before a restart. The network rarely delays
 * one for so long.
 */
function lateRequests({ dest: source, number, incarnation }: Reply): readonly Message[] {
  const previous = { source, dest: storeName, number: number - 1 };
  const beforeRestart = incarnation ? [{ ...previous, number, incarnation: incarnation - 1 }] : [];
  const late = [previous, ...beforeRestart].flatMap((envelope): readonly Message[] => [
    { type: 'Begin', ...envelope, readOnly: false },
    { type: 'Access', ...envelope, step: 0, access: { type: 'write', key: 'x', value: 'late' } },
    { type: 'Commit', ...envelope },
    { type: 'Abort', ...envelope },
  ]);
  // After a restart the open transaction may itself be a late copy.
  return [...late, { type: 'Commit', ...previous, number: number + 1 }];
}

export const sessionProperties: readonly StepProperty[] = [
  stepProperty<Store>(
    'a transaction that began before a restart of the store takes no step after it',
    ({ node, event, before }) => {
      if (node !== storeName || event.type !== 'deliver') return false;
      const { incarnation } = event.message as Message;
      return incarnation !== undefined && incarnation !== before.incarnation;
    },
    ({ before, after }) => sameData(before.transactions, after.transactions),
  ),
  stepProperty<Store>(
    'a request of another transaction or incarnation would change nothing',
    (step) =>
      !!received(step, 'Begin') &&
      sent(step, 'Reply').some(
        ({ result, number }) => result.type === 'begun' && number <= probedMax,
      ),
    (step) =>
      lateRequests(sent(step, 'Reply')[0] as Reply).every((request) => {
        const next = step.world.protocol.program(storeName).receive?.(step.after, request);
        return (
          next === undefined ||
          sameData((next.state as Store).transactions, step.after.transactions)
        );
      }),
  ),
  stepProperty(
    'the store reports a commit of writes if and only if the log has it',
    (step) => outcomesIn(step).length > 0,
    (step) =>
      outcomesIn(step).every(
        (reply) =>
          awaited(step.world, reply)?.some(writes) !== true ||
          (reply.result.type === 'committed') === isLogged(step.world, reply),
      ),
  ),
  stepProperty<Store>(
    'a late or repeated request does not change any transaction',
    (step) => {
      const request = requestIn(step);
      if (request === undefined) return false;
      const running = step.before.transactions.get(`${request.source}${request.number}`);
      if (request.type === 'Access' && request.step < (running?.steps ?? 0)) return true;
      const last = step.before.sessions.get(request.source)?.number ?? 0;
      return request.number < last || (request.type === 'Begin' && request.number === last);
    },
    ({ before, after }) => sameData(before.transactions, after.transactions),
  ),
  stepProperty<Store>(
    'a request for a running transaction is not answered with gone, unless it outlived a restart',
    (step) => requestIn(step) !== undefined && outcomesIn(step).length > 0,
    (step) =>
      requestIn(step)?.incarnation !== step.after.incarnation ||
      outcomesIn(step).every(({ dest, number }) => !step.after.transactions.has(dest + number)),
  ),
  stepProperty<Store>(
    "an abort ends its session's transaction, unless that is a later one",
    (step) => received(step, 'Abort') !== undefined,
    (step) => {
      const { source, number } = requestIn(step) as Message;
      const last = step.before.sessions.get(source)?.number ?? 0;
      return last > number || !step.after.transactions.has(source + last);
    },
  ),
  stepProperty<Client>(
    'a result has one output for each access, and a scan returns only keys of its range',
    (step) => outcomeIn(step)?.type === 'ok',
    (step) => {
      const { output } = outcomeIn(step) as { readonly output: readonly object[] };
      const accesses = step.before.open?.accesses ?? [];
      const isInRange = (access: Access, index: number) =>
        access.type !== 'scan' ||
        Object.keys(output[index] ?? {}).every((key) => access.from <= key && key < access.to);
      return output.length === accesses.length && accesses.every(isInRange);
    },
  ),
];
