/** Scenarios of the placement library: the planner, and decisions that its specification cannot express. */
import { type Scenario, scenario } from 'lockstep/model';
import {
  emptyPlacement,
  type Placement,
  place,
  planShard,
  planTakeOver,
  type Shard,
  takeOver,
  zoneFail,
  zoneReturn,
} from '../../impl/primary-backup/placement.ts';

const source = 'the README: availability zones';

const empty = (replicationFactor: number): Placement =>
  emptyPlacement({ zones: ['a', 'b', 'c'], replicationFactor, capacity: 2 });

const shardOf = (primary: string, copies: Readonly<Record<string, number>>): Shard => ({
  primary,
  copies: new Map(Object.entries(copies)),
});
const even = { a: 1, b: 1, c: 1 };

function planned(count: number, replicationFactor: number): Placement {
  let placement = empty(replicationFactor);
  for (let index = 1; index <= count; index++)
    placement = place(placement, `s${index}`, planShard(placement)) ?? placement;
  return placement;
}

/** Such as `s1 a 2-2-1`: each shard, its primary, and its copies in the three zones. */
function textOf(placement: Placement | undefined): string {
  if (placement === undefined) return 'refused';
  const shards = [...placement.shards].map(
    ([name, { primary, copies }]) =>
      `${name} ${primary} ${placement.zones.map((zone) => copies.get(zone)).join('-')}`,
  );
  return `${shards.join(', ')}; ${placement.failed ?? 'none'} failed`;
}

const withoutA = (): Placement => zoneFail(planned(2, 3), 'a') as Placement;

export const placementScenarios: readonly Scenario[] = [
  scenario('the least loaded zones get the primary and the surplus copies of a new shard')
    .from(source)
    .expect(() => textOf(planned(3, 5)), 's1 a 2-2-1, s2 b 1-2-2, s3 c 2-1-2', 'none failed'),
  scenario('a primary moves to the least loaded zone that is up, and the failed zone returns')
    .from(source)
    .expect(
      () => textOf(takeOver(withoutA(), 's1', planTakeOver(withoutA()))),
      's1 c 1-1-1, s2 b 1-1-1',
      'a failed',
    )
    .expect(() => textOf(zoneReturn(withoutA(), 'a')), 's1 a 1-1-1, s2 b 1-1-1', 'none failed'),
  scenario('a shard is refused with half of its copies in one zone, or with too few copies')
    .from(source)
    .expect(() => textOf(place(empty(4), 's', shardOf('a', { ...even, a: 2 }))), 'refused')
    .expect(() => textOf(place(empty(3), 's', shardOf('a', { a: 1, b: 1 }))), 'refused'),
  scenario('a decision is refused if it names an unknown zone or needs the failed one')
    .from(source)
    .expect(() => textOf(place(empty(3), 's', shardOf('d', even))), 'refused')
    .expect(() => textOf(zoneFail(empty(3), 'd')), 'refused')
    .expect(() => textOf(place(withoutA(), 's', shardOf('c', even))), 'refused')
    .expect(() => textOf(takeOver(withoutA(), 's1', 'a')), 'refused'),
];
