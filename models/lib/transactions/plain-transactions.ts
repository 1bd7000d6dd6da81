/** The workload, the check of the clients and the moves that the textbook stores share. */
import {
  call,
  type Envelope,
  type Event,
  type FinishedRun,
  freeClients,
  isolationLevel,
  type MappingContext,
  type Move,
  type SpecAction,
  type World,
  type WorldOptions,
} from 'lockstep/model';
import type {
  Access,
  Request,
  Transaction,
  Value,
} from '../../../impl/lib/transactions/plain-client.ts';
import { valueText } from '../picture.ts';

/** The clients do not repeat their requests. */
export const reliableLinks: WorldOptions = {
  link: () => ({ order: 'any', lossy: false, duplicating: false }),
};

/** The call of a transaction such as `read x, write y`. */
export function run(tx: string, text: string): Event {
  const accesses = text.split(', ').map((access) => {
    const [type, key] = access.split(' ');
    return { type, key } as Access;
  });
  return call(tx, { tx, accesses });
}

/** Each client runs one of these transactions, once. */
export function oneOf(...texts: readonly string[]): (world: World) => readonly Event[] {
  return (world) => freeClients(world, 1).flatMap((tx) => texts.map((text) => run(tx, text)));
}

/**
 * The store gets the transaction's next requests, and the client gets each answer. A request that
 * was never sent is skipped, because a correct store may abort a transaction earlier than ours.
 */
export function steps(tx: string, ...types: readonly string[]): readonly Move[] {
  const deliver =
    (isNext: (message: Envelope) => boolean): Move =>
    ({ network }) =>
      network.inFlight.filter(isNext).map((message) => ({ type: 'deliver', message }));
  return types.flatMap((type) => [
    deliver((message) => message.source === tx && message.type === type),
    deliver((message) => message.dest === tx),
  ]);
}

/** The store's state before and after a step, and the request that it received, if any. */
export function storeStep<Store>({ event, before, after }: MappingContext) {
  const storeIn = ({ nodes }: World): Store => nodes.get('store')?.state as Store;
  const isRequest = event.type === 'deliver' && event.message.dest === 'store';
  const request = isRequest ? (event.message as Request) : undefined;
  return { old: storeIn(before), now: storeIn(after), request };
}

type Statuses = ReadonlyMap<string, string>;

/** `Commit` or `Abort` for each transaction that has ended in a step. */
export function endings(old: Statuses, now: Statuses): readonly SpecAction[] {
  return [...now]
    .filter(([tx, status]) => status !== old.get(tx) && status !== 'active')
    .map(([tx, status]) => [status === 'committed' ? 'Commit' : 'Abort', tx]);
}

/** The condition that what the clients saw has this isolation level. */
export function isolation(level: Parameters<typeof isolationLevel>[0]) {
  return isolationLevel<Transaction & { readonly tx: string }, readonly Value[]>(
    level,
    ({ tx, accesses }, values) =>
      accesses
        .map(({ type, key }, index) =>
          type === 'write'
            ? { type, key, value: tx }
            : { type, key, value: values?.[index] ?? null },
        )
        // The checker needs each value to be written only once, and a repetition changes nothing.
        .filter(
          ({ type, key }, index) =>
            type === 'read' ||
            index === accesses.findIndex((first) => first.type === type && first.key === key),
        ),
  );
}

/** What each transaction read if it has committed, as in `t1 read t2 t2; t3 aborted`. */
export function outcomes({ world }: FinishedRun): string {
  const texts = world.history.map(({ process, operation, outcome }) => {
    if (outcome?.type !== 'ok') return `${process} ${outcome === undefined ? 'open' : 'aborted'}`;
    const { accesses } = operation as Transaction;
    const read = (outcome.output as Value[]).filter((_, index) => accesses[index]?.type === 'read');
    return [process, read.length > 0 ? 'read' : 'committed', ...read.map(valueText)].join(' ');
  });
  return texts.join('; ');
}

export function operationText({ accesses }: Transaction): string {
  return accesses.map(({ type, key }) => `${type} ${key}`).join(', ');
}
