/**
 * The guarantees to clients, checked on their history. Strong operations are linearizable, even
 * with weak ones in between. A weak put counts as one that was not answered: it may take effect at
 * any time after it began, or never. A weak read is that of a regular register. A query counts as a
 * read of every item in the range that it covers, also of those that it does not list.
 */
import {
  type Condition,
  checkLinearizable,
  explainViolation,
  findIrregular,
  type History,
  type KvInput,
  type KvOutput,
  kv,
  type RecordedOperation,
  toHistory,
} from 'lockstep/model';
import type { Found } from '../../impl/dynamo-store/entry.ts';
import type { ItemOperation, Listing, Operation, Query } from '../../impl/dynamo-store/message.ts';

export const strongAndRegular: Condition = {
  name: 'linearizable for strong operations, and regular for the others',
  judge({ world }) {
    const malformed = world.history.map(problemOf).find((words) => words !== undefined);
    if (malformed !== undefined)
      return { verdict: 'violation', broken: 'ordered listing', words: malformed };
    const strong = checkedOf(world.history.filter((one) => isPut(one) || isStrong(one)));
    const verdict = checkLinearizable(strong, kv);
    if (verdict.verdict === 'unknown') return verdict;
    if (verdict.verdict === 'violation') {
      const words = explainViolation(strong, kv, verdict);
      return { verdict: 'violation', broken: 'linearizable', words };
    }
    const irregular = findIrregular(checkedOf(world.history));
    return irregular === undefined ? { verdict: 'ok' } : { verdict: 'violation', ...irregular };
  },
};

/** The history as that of a store with one value for each key: the newest sibling. */
function checkedOf(recorded: readonly RecordedOperation[]): History<KvInput, KvOutput> {
  const known = byItem(recorded).map((one): RecordedOperation => {
    const { process, operation, invoke, outcome } = one;
    if (isPut(one) && !isStrong(one) && outcome?.type === 'ok')
      return { process, operation, invoke, outcome: { type: 'info', reason: 'it was weak' } };
    if (isPut(one) || outcome?.type !== 'ok') return one;
    const { values } = outcome.output as Found;
    return { ...one, outcome: { type: 'ok', output: values[0] ?? null } };
  });
  return toHistory(known) as History<KvInput, KvOutput>;
}

/** A listing is in ascending order within its range, and the next query would make progress. */
function problemOf({ process, operation, outcome }: RecordedOperation): string | undefined {
  const query = operation as Operation;
  if (query.type !== 'query' || outcome?.type !== 'ok') return undefined;
  const listing = outcome.output as Listing;
  const sorts = listing.items.map(({ sort }) => sort);
  const isOrdered =
    sorts.every((sort, index) => index === 0 || (sorts[index - 1] as string) < sort) &&
    sorts.every((sort) => covers(query, listing, sort)) &&
    (listing.next === null || listing.next > (query.from ?? ''));
  return isOrdered ? undefined : `${process} got ${JSON.stringify({ query, sorts })}`;
}

function covers({ from = '', to }: Query, { next }: Listing, sort: string): boolean {
  return from <= sort && (to === undefined || sort < to) && (next === null || sort < next);
}

/** Gives each item a key of its own, and replaces each query by concurrent gets. */
function byItem(recorded: readonly RecordedOperation[]): readonly RecordedOperation[] {
  const nameOf = (key: string, sort?: string) =>
    sort === undefined ? key : JSON.stringify([key, sort]);
  const puts = recorded.filter(isPut).map(({ operation }) => operation as ItemOperation);
  return recorded.flatMap((one): readonly RecordedOperation[] => {
    const operation = one.operation as Operation;
    const { key, strong } = operation;
    if (operation.type !== 'query')
      return [{ ...one, operation: { ...operation, key: nameOf(key, operation.sort) } }];
    if (one.outcome?.type !== 'ok') return [];
    const listing = one.outcome.output as Listing;
    const listed = new Map(listing.items.map((item) => [item.sort, item]));
    const written = puts.flatMap((put) => (put.key === key ? (put.sort ?? []) : []));
    return [...new Set([...listed.keys(), ...written])]
      .filter((sort) => covers(operation, listing, sort))
      .map((sort) => ({
        ...one,
        process: `${one.process} at ${sort}`,
        operation: { type: 'get', key: nameOf(key, sort), strong },
        outcome: { type: 'ok', output: listed.get(sort) ?? { values: [] } },
      }));
  });
}

function isPut({ operation }: RecordedOperation): boolean {
  return (operation as Operation).type === 'put';
}

function isStrong({ operation }: RecordedOperation): boolean {
  return (operation as Operation).strong === true;
}
