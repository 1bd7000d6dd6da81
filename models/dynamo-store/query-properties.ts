/**
 * Requirements on range queries that RangeQuery.tla leaves out: the limit of a listing, and read
 * repair.
 */
import { type NodeId, type NodeStep, stepProperty } from 'lockstep/model';
import type { Client, Phase } from '../../impl/dynamo-store/client.ts';
import { join, type Known, nothing, seenIn } from '../../impl/dynamo-store/entry.ts';
import { itemKey } from '../../impl/dynamo-store/items.ts';
import type { Listing, MessageOf, Page, Query } from '../../impl/dynamo-store/message.ts';
import { knownAt } from '../../impl/dynamo-store/replica.ts';
import { isWithin } from '../../impl/lib/version-vector.ts';
import { type NodeState, ownersOf, replicaIn } from './layout.ts';
import { messageOf, sentBy } from './operations.ts';

type Step = NodeStep<Client>;

const isMerge = (step: Step): boolean =>
  messageOf(step)?.type === 'Page' &&
  step.before.open?.phase === 'scan' &&
  step.after.open?.phase !== 'scan';

function returnedBy({ effects }: Step): Listing | undefined {
  const outcome = effects.find((effect) => effect.kind === 'complete')?.outcome;
  return outcome?.type === 'ok' ? (outcome.output as Listing) : undefined;
}

interface Merge {
  readonly query: Query;
  readonly pages: ReadonlyMap<NodeId, Page>;
  readonly listing: Listing;
  /** The items before `next`, in order, each merged from all pages. */
  readonly items: readonly (readonly [sort: string, known: Known])[];
}

function mergeOf(step: Step): Merge {
  const { operation: query, pages: earlier } = step.before.open as Phase<'scan'>;
  const { source, page } = messageOf(step) as MessageOf<'Page'>;
  const pages = new Map(earlier).set(source, page);
  const listing = returnedBy(step) ?? (step.after.open as Phase<'repair'>).listing;
  const all = [...pages.values()];
  const sorts = [...new Set(all.flatMap(({ rows }) => rows.map(([sort]) => sort)))].sort();
  const items = sorts
    .filter((sort) => listing.next === null || sort < listing.next)
    .map((sort) => [sort, all.map((one) => answerIn(one, sort)).reduce(join)] as const);
  return { query, pages, listing, items };
}

function answerIn({ rows, floor }: Page, sort: string): Known {
  return { ...(new Map(rows).get(sort) ?? nothing), floor };
}

export const queryProperties = [
  stepProperty<Client>(
    'a listing rests on a read quorum, and keeps to its limit',
    isMerge,
    (step) => {
      const { query, pages, listing } = mergeOf(step);
      const { readQuorum, pageMax } = step.before.setting;
      return (
        pages.size >= readQuorum &&
        listing.items.length <= Math.min(query.limit ?? pageMax, pageMax)
      );
    },
  ),
  stepProperty<Client>('a query repairs the replicas whose pages are stale', isMerge, (step) => {
    const { query, pages, items } = mergeOf(step);
    const stores = sentBy(step.effects).filter((message) => message.type === 'Store');
    return items.every(([sort, { context }]) =>
      [...pages].every(
        ([replica, page]) =>
          isWithin(context, seenIn(answerIn(page, sort))) ||
          stores.some(({ dest, key }) => dest === replica && key === itemKey(query.key, sort)),
      ),
    );
  }),
  stepProperty<Client>(
    'a strong query waits for each item that it covers until a write quorum has it',
    (step) => {
      const { open } = step.before;
      const isRepair = open?.phase === 'repair' && messageOf(step)?.type === 'Stored';
      return open?.operation.strong === true && (isRepair || isMerge(step));
    },
    (step) => {
      const { open, setting } = step.before;
      const partition = open?.operation.key as string;
      const owners = ownersOf(setting, partition);
      const covered: readonly (readonly [string, Known])[] =
        open?.phase === 'repair'
          ? [...open.repairs].map(([key, { known }]) => [key, known])
          : mergeOf(step).items.map(([sort, known]) => [itemKey(partition, sort), known]);
      const awaited = (step.after.open as Phase<'repair'> | undefined)?.repairs;
      return covered.every(([key, { context }]) => {
        if (awaited?.has(key)) return true;
        // A node that is down may have it on its disk.
        const holders = owners.filter((owner) => {
          const state = step.world.nodes.get(owner)?.state as NodeState | undefined;
          const replica = replicaIn(state, owners);
          return replica ? isWithin(context, seenIn(knownAt(replica, key))) : state === undefined;
        });
        return holders.length >= setting.writeQuorum;
      });
    },
  ),
];
