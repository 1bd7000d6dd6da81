/** Leaks: what the nodes still hold at rest, after loads of three lengths. */
import { isWaiver, type Plan, resolved } from '../soak/plan.ts';
import { sizesOf } from '../soak/sizes.ts';
import { Experiment } from './experiment.ts';

/** A cluster at rest. Sizes are the soak's estimates, summed over all nodes. */
export interface Rest {
  readonly successes: number;
  readonly stateBytes: number;
  readonly diskBytes: number;
  readonly timers: number;
  readonly openCalls: number;
  readonly messagesPerTick: number;
}

/** A field of the nodes' states, a type of record, or a file. */
export interface GrowingPart {
  readonly place: 'state' | 'disk';
  readonly name: string;
  /** Its size at each rest. */
  readonly bytes: readonly number[];
  /** Why the model lets it grow, if it does. */
  readonly reason?: string;
}

export interface Leaks {
  readonly rests: readonly Rest[];
  /**
   * The parts that grow in proportion to the load. A table that has not reached its limit looks the
   * same.
   */
  readonly growing: readonly GrowingPart[];
}

/** In phases. Each doubles the one before, and so does the increase of a part that leaks. */
const lengths = [2, 4, 8];
/** A smaller first increase is taken for noise, such as longer numbers in names. */
const increaseBytesMin = 100;

type Parts = Readonly<Record<GrowingPart['place'], ReadonlyMap<string, number>>>;

export function analyzeLeaks(plan: Plan): Leaks {
  const samples = lengths.map((length) => restAfter(plan, length));
  const growing = (['state', 'disk'] as const).flatMap((place) =>
    [...(samples.at(-1)?.parts[place].keys() ?? [])].flatMap((name): GrowingPart[] => {
      const bytes = samples.map(({ parts }) => parts[place].get(name) ?? 0);
      const reason = reasonFor(plan, place, name);
      return growsSteadily(bytes) ? [{ place, name, bytes, ...(reason && { reason }) }] : [];
    }),
  );
  return { rests: samples.map(({ rest }) => rest), growing };
}

function growsSteadily([short = 0, middle = 0, long = 0]: readonly number[]): boolean {
  return middle - short >= increaseBytesMin && long - middle >= 1.25 * (middle - short);
}

function restAfter(plan: Plan, length: number): { readonly rest: Rest; readonly parts: Parts } {
  const experiment = new Experiment(plan);
  const { session, phaseTicks } = experiment;
  const { meter, driver } = session;
  const loaded = meter.begin('calm');
  experiment.advance(length * plan.ticks);
  session.load.isActive = false;
  meter.begin('settling');
  experiment.advance(resolved(plan.model.soak.settleTicks, plan.setting) ?? phaseTicks);
  const idle = meter.begin('rest');
  experiment.advance(plan.ticks);
  const machines = [...driver.machines.values()];
  const state = sizesOf('stateGrowth', machines);
  const disk = sizesOf('diskGrowth', machines);
  const rest = {
    successes: loaded.successes,
    stateBytes: state.bytes,
    diskBytes: disk.bytes,
    timers: machines.reduce((sum, { timers }) => sum + timers.size, 0),
    openCalls: experiment.openCalls().length,
    messagesPerTick: idle.messages / plan.ticks,
  };
  return { rest, parts: { state: overAllNodes(state.parts), disk: overAllNodes(disk.parts) } };
}

/** The keys of `parts` begin with the node's name. */
function overAllNodes(parts: ReadonlyMap<string, number>): ReadonlyMap<string, number> {
  const sums = new Map<string, number>();
  for (const [key, bytes] of parts) {
    const name = key.slice(key.indexOf(' ') + 1);
    sums.set(name, (sums.get(name) ?? 0) + bytes);
  }
  return sums;
}

function reasonFor(plan: Plan, place: GrowingPart['place'], name: string): string | undefined {
  const bound = plan.bounds.get(`${place}Growth`);
  if (typeof bound !== 'object') return undefined;
  if (isWaiver(bound)) return bound.waived;
  const exceptions = Object.entries(bound.except ?? {});
  return exceptions.find(([prefix]) => `${name}.`.startsWith(`${prefix}.`))?.[1];
}
