/**
 * The graph of worlds that the unmutated code reaches in the refine scope. Each step has its
 * handler call, its target and the spec edges that it covers. A mutant's graph differs only where
 * its handlers do, so explore.ts computes only that difference.
 */
import { applyDetailed } from '../../../simulation/apply.ts';
import type { Event } from '../../../simulation/event.ts';
import { numberedWorldKeys } from '../../../simulation/key.ts';
import type { World } from '../../../simulation/world.ts';
import type { State } from '../../../tla/spec.ts';
import type { Explained } from '../../mapping/explained.ts';
import type { Session } from '../../mapping/session.ts';
import { eventsOf } from '../../refine/worlds.ts';
import { createHandlerCalls, type HandlerCalls } from './handler-calls.ts';

export interface BaselineStep {
  readonly event: Event;
  /** The ID of its handler call, or -1 if no handler runs. */
  readonly call: number;
  /** The ID of the resulting world, or -1 if the program refuses the event. */
  readonly to: number;
  readonly edges: readonly number[];
}

export interface BaselineGraph {
  readonly calls: HandlerCalls;
  readonly worlds: readonly World[];
  readonly states: readonly State[];
  /** By world; undefined where it was not expanded. */
  readonly steps: readonly (readonly BaselineStep[] | undefined)[];
  /** Whether every world of the scope was expanded. */
  readonly complete: boolean;
  /** The ID of a world; undefined if the baseline does not reach it. */
  idOf(world: World): number | undefined;
  readonly edges: EdgeNumbers;
}

/** IDs for the non-stuttering edges of the spec. */
export interface EdgeNumbers {
  /** The ID of an edge, assigned on first use. */
  numberOf(source: State, action: string, target: State): number;
  /** The ID of an edge, or undefined if it has none. */
  find(source: State, action: string, target: State): number | undefined;
  /** The edges out of a state that the baseline covers. */
  from(source: State): readonly number[];
  actionOf(edge: number): string;
}

export function recordGraph(session: Session, worldsMax: number): BaselineGraph {
  const { scope } = session;
  const keyOf = numberedWorldKeys();
  const ids = new Map<string, number>();
  const worlds: World[] = [];
  const states: State[] = [];
  const steps: (readonly BaselineStep[] | undefined)[] = [];
  const calls = createHandlerCalls();
  const edges = createEdgeNumbers(session);
  const enter = (world: World): number => {
    const key = keyOf(world);
    let id = ids.get(key);
    if (id === undefined) {
      id = worlds.length;
      ids.set(key, id);
      worlds.push(world);
      states.push(session.stateOf(world));
    }
    return id;
  };
  const expand = (at: number): readonly BaselineStep[] => {
    const world = worlds[at] as World;
    return eventsOf(scope, world).map((event) => {
      const call = calls.numberOf(world, event);
      const step = applyDetailed(world, event);
      if (step === undefined) return { event, call, to: -1, edges: [] };
      const to = enter(step.after);
      const answer = session.explainsBetween(step, states[at] as State, states[to] as State);
      return { event, call, to, edges: coveredBy(answer, edges.numberOf) };
    });
  };
  enter(session.initial);
  for (let at = 0; at < worlds.length && at < worldsMax; at++)
    steps[at] = session.spec.withinConstraints(states[at] as State) ? expand(at) : undefined;
  return {
    calls,
    worlds,
    states,
    steps,
    complete: worlds.length <= worldsMax,
    idOf: (world) => ids.get(keyOf(world)),
    edges,
  };
}

/** The IDs of the edges that an allowed step covers. */
export function coveredBy(
  answer: Explained,
  numberOf: (source: State, action: string, target: State) => number | undefined,
): readonly number[] {
  if (answer.kind !== 'actions') return [];
  const { actions, path } = answer;
  return actions.flatMap(({ name }, index) => {
    const source = path[index] as State;
    const target = path[index + 1] as State;
    const number = source === target ? undefined : numberOf(source, name, target);
    return number === undefined ? [] : [number];
  });
}

function createEdgeNumbers({ states }: Session): EdgeNumbers {
  const numbers = new Map<string, number>();
  const actions: string[] = [];
  const bySource = new Map<State, number[]>();
  const keyOf = (source: State, action: string, target: State): string =>
    `${states.idOf(source)}>${action}>${states.idOf(target)}`;
  return {
    find: (source, action, target) => numbers.get(keyOf(source, action, target)),
    numberOf(source, action, target) {
      const key = keyOf(source, action, target);
      let number = numbers.get(key);
      if (number === undefined) {
        number = actions.length;
        numbers.set(key, number);
        actions.push(action);
        const known = bySource.get(source);
        if (known === undefined) bySource.set(source, [number]);
        else known.push(number);
      }
      return number;
    },
    from: (source) => bySource.get(source) ?? [],
    actionOf: (edge) => actions[edge] as string,
  };
}
