/**
 * What travellers and companies rely on. A trip that was booked is booked at every company, once; one that was not is booked
 * at none. What was seen as sold stays sold, and who was told that something is sold out was told the truth.
 */
import {
  type Condition,
  type FinishedRun,
  idleTimer,
  openOperations,
  type RecordedOperation,
  type World,
} from 'lockstep/model';
import type { Company } from '../../impl/saga/company.ts';
import type { Availability, Ending, Operation } from '../../impl/saga/message.ts';
import { companiesOf, sagasIn, takenIn } from './mapping.ts';
import { amountOf, boundsOf } from './scopes.ts';

type Wrong = readonly [broken: string, words: string] | undefined;

/** What somebody was told of an item, and when: between these two events. */
interface Sight {
  readonly item: string;
  readonly from: number;
  readonly until: number;
  readonly seen: Availability;
}

/** At any time; that nothing stays held is for `settled` to say. */
export const wholeTrips: Condition = {
  name: 'atomic, with each step applied once',
  judge({ world }) {
    const { history } = world;
    const sights = [...history.flatMap(sightIn), ...books(world)];
    const wrong =
      first(sights, (sight) => miscounted(world, sight)) ??
      first(sights, (sight) => untrue(history, sight)) ??
      first(sights, (sight) => takenBack(sights, sight)) ??
      first(history, (entry) => refusedTooSoon(world, entry));
    if (wrong === undefined) return { verdict: 'ok' };
    const [broken, words] = wrong;
    return { verdict: 'violation', broken, words };
  },
};

function first<T>(all: readonly T[], wrongWith: (one: T) => Wrong): Wrong {
  for (const one of all) {
    const wrong = wrongWith(one);
    if (wrong !== undefined) return wrong;
  }
  return undefined;
}

function sightIn(entry: RecordedOperation): readonly Sight[] {
  const { invoke: from, return: until, outcome } = entry;
  const operation = entry.operation as Operation;
  if (operation.type !== 'look' || outcome?.type !== 'ok' || until === undefined) return [];
  return [{ item: operation.item, from, until, seen: outcome.output as Availability }];
}

/** What the companies' books say when the run is over. */
function books(world: World): readonly Sight[] {
  return boundsOf(world).items.map((item) => {
    const taken = takenIn(world, item);
    const [held, sold] = [taken.held * amountOf(item), taken.sold * amountOf(item)];
    const seen = { free: stockOf(world, item) - held - sold, held, sold };
    return { item, from: world.time, until: world.time, seen };
  });
}

const stockOf = (world: World, item: string) => boundsOf(world).stock * amountOf(item);

function miscounted(world: World, { item, seen }: Sight): Wrong {
  const { free, held, sold } = seen;
  const isRight = free + held + sold === stockOf(world, item) && Math.min(free, held, sold) >= 0;
  return isRight
    ? undefined
    : [
        'nothing lost, nothing sold twice',
        `of ${item} there are ${free} free, ${held} held, ${sold} sold`,
      ];
}

/** As many are sold as trips are booked: those that were confirmed before, and perhaps those that nobody knows of. */
function untrue(history: readonly RecordedOperation[], { item, from, until, seen }: Sight): Wrong {
  let [least, most] = [0, 0];
  for (const { operation, invoke, return: ended = Infinity, outcome } of history) {
    const result = outcome?.type === 'ok' ? (outcome.output as Ending).result : outcome?.type;
    if (invoke > until || (result !== 'booked' && result !== 'info' && result !== undefined))
      continue;
    const amount = wantedIn(operation as Operation, item);
    most += amount;
    if (result === 'booked' && ended < from) least += amount;
  }
  if (seen.sold >= least && seen.sold <= most) return undefined;
  return ['all or nothing', `${seen.sold} of ${item} are sold, and trips need ${least} to ${most}`];
}

/** Describes how an item's count at the end of a run contradicts the trips that were booked. */
export function soldWrongly(world: World, item: string, seen: Availability): string | undefined {
  return untrue(world.history, { item, from: Infinity, until: Infinity, seen })?.[1];
}

function wantedIn(operation: Operation, item: string): number {
  if (operation.type !== 'book') return 0;
  return operation.trip
    .filter((wanted) => wanted.item === item)
    .reduce((sum, { amount }) => sum + amount, 0);
}

function takenBack(sights: readonly Sight[], { item, from, seen }: Sight): Wrong {
  const before = sights.find(
    (one) => one.item === item && one.until < from && one.seen.sold > seen.sold,
  );
  return (
    before && ['no dirty reads', `${before.seen.sold} of ${item} were sold, and then ${seen.sold}`]
  );
}

/** What is sold stays sold. So at the end there must still be too little for the steps that a refused trip had asked for. */
function refusedTooSoon(world: World, { operation, outcome }: RecordedOperation): Wrong {
  const asked = operation as Operation;
  if (asked.type !== 'book' || outcome?.type !== 'ok') return undefined;
  const { result, steps } = outcome.output as Ending;
  const wanted = asked.trip[steps - 1];
  if (result !== 'refused' || wanted === undefined) return undefined;
  const { item } = wanted;
  const amount = wantedIn({ ...asked, trip: asked.trip.slice(0, steps) }, item);
  const left = stockOf(world, item) - takenIn(world, item).sold * amountOf(item);
  if (left < amount) return undefined;
  return ['no dirty refusals', `somebody was told that there is no ${item}, and there is`];
}

/** What has ended is forgotten when the next command comes. */
function remembersTooMuch(world: World): boolean {
  return companiesOf(world).some((company) => {
    const state = world.nodes.get(company)?.state as Company | undefined;
    return state?.steps.some(({ saga }) => saga < state.oldest);
  });
}

/** When the faults have stopped: everybody has an answer, and companies hold nothing. */
export function settled(world: World, run: FinishedRun): string | undefined {
  const [open] = openOperations(world);
  if (open !== undefined) return `${open.process} waits for an answer: EverySagaEndsProp`;
  if (sagasIn(world).some(({ phase }) => !['new', 'booked', 'cancelled'].includes(phase)))
    return 'a saga does not end: EverySagaEndsProp';
  const held = boundsOf(world).items.find((item) => takenIn(world, item).held > 0);
  if (held !== undefined) return `the ${held} is held for nobody: AllOrNothingInv`;
  if (remembersTooMuch(world)) return 'a company remembers trips that have ended: BoundedMemory';
  return idleTimer(run);
}
