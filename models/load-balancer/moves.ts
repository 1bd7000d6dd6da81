/** Moves for scenarios, and summaries of their results. The choice of a backend is random. */
import {
  type Event,
  type FinishedRun,
  type Move,
  type NodeId,
  timer,
  type World,
} from 'lockstep/model';
import { backendOf, backendsIn, balancerOf, balancersIn, isGone, settingOf } from './scopes.ts';

/** The backends that have something to do, ... */
const busyIn = (world: World) =>
  backendsIn(world).filter((b) => (backendOf(world, b)?.queue.length ?? 0) > 0);
/** ... and what happens to each of them. */
export const toBusy =
  (...happens: readonly ((backend: NodeId) => Event)[]): Move =>
  (world) =>
    busyIn(world).flatMap((backend) => happens.map((event) => event(backend)));
export const works = toBusy((backend) => timer(backend, 'work'));

/** What happens to every backend. */
export const toAll =
  (happens: (backend: NodeId) => Event): Move =>
  (world) =>
    backendsIn(world).map(happens);

/** `alice: done; gone: 1; ejected by l1: 1`: the result of each call, and what became of the backends. */
export function summary({ world }: FinishedRun): string {
  const outcomes = world.history.map(({ process, outcome }) => {
    if (outcome === undefined) return `${process} waits`;
    return `${process}: ${outcome.type === 'ok' ? 'done' : outcome.reason}`;
  });
  const gone = backendsIn(world).filter((b) => isGone(world, b)).length;
  const seen = balancersIn(world).flatMap((l) => {
    const views = [...(balancerOf(world, l)?.views.values() ?? [])];
    const ejected = views.filter((view) => view.ejected).length;
    const failing = views.filter((view) => view.misses > settingOf(world).missesMax).length;
    return [
      ...(ejected > 0 ? [`ejected by ${l}: ${ejected}`] : []),
      ...(failing > 0 ? [`failing for ${l}: ${failing}`] : []),
    ];
  });
  return [...outcomes, ...(gone > 0 ? [`gone: ${gone}`] : []), ...seen].join('; ');
}

/** The backends that requests were sent to, in this order. */
export function routesIn({ steps }: FinishedRun): readonly NodeId[] {
  return steps.flatMap(({ effects }) =>
    effects.flatMap((effect) =>
      effect.kind === 'send' && effect.message.type === 'Request' ? [effect.message.dest] : [],
    ),
  );
}
