/**
 * Exercises, made from the runs of a protocol's bugs. Every answer is decided by such a run. Each exercise has a bug of
 * its own, so that none gives away another.
 */
import type { Event } from '../../harness/simulation/event.ts';
import { keyOf } from '../../harness/simulation/key.ts';
import type { World } from '../../harness/simulation/world.ts';
import type { Bug, PropertyText } from './data.ts';
import { stateOf } from './frames.ts';
import { eventsOf, falseInvariants, harmsIn, type Located, observe } from './observe.ts';
import { optionsIn } from './options.ts';
import type { Play } from './player.ts';

/** A bug with a run that reaches its harm. */
export interface PlayedBug {
  readonly bug: Bug;
  readonly play: Play;
  readonly harm: Located;
}

/** A property, and its violation in the run. Without one, it holds in every state of the run. */
export interface Choice extends PropertyText {
  readonly violation?: Located | undefined;
}

export interface Exercise extends PlayedBug {
  readonly id: string;
  /** Say which property a run violates, choose events that violate one, or edit the code until all checks pass. */
  readonly kind: 'predict' | 'break' | 'repair';
}

export function exercisesOf(bugs: readonly PlayedBug[]): readonly Exercise[] {
  const all = (kind: Exercise['kind'], fits: (each: PlayedBug) => unknown): readonly Exercise[] =>
    bugs.filter(fits).map((each) => ({ ...each, kind, id: `${kind}-${each.bug.slug}` }));
  return mostOf([
    all('predict', ({ bug, play }) => bug.shortRun && choicesOf(play).length > 0),
    all('break', ({ bug, play }) => bug.shortRun && puzzleOf(play)),
    all('repair', ({ bug }) => bug.code?.functions.length === 1),
  ]);
}

/** One exercise from as many of the lists as possible, each with another bug. */
function mostOf([first, ...rest]: readonly (readonly Exercise[])[]): readonly Exercise[] {
  if (first === undefined) return [];
  const ways = first.map((chosen) => [
    chosen,
    ...mostOf(rest.map((list) => list.filter(({ bug }) => bug !== chosen.bug))),
  ]);
  return [...ways, mostOf(rest)].reduce((best, way) => (way.length > best.length ? way : best));
}

/** One property that the run violates, among up to two that it does not. Empty if either kind is missing. */
export function choicesOf({ data, session, run, findings }: Play): readonly Choice[] {
  const states = run.steps.map(({ after }) => stateOf(session, after));
  if (session.infers || states.includes(undefined)) return [];
  const broken = states.flatMap((state) => falseInvariants(session.spec, state));
  const harms = harmsIn(findings);
  const all = data.properties.map((property) => ({
    ...property,
    violation: harms.find(({ found }) => property.names.includes(found.name)),
  }));
  const holds = (name: string) =>
    session.spec.invariants.includes(name) && !broken.includes(name) && !name.endsWith('TypeOK');
  const wrong = all.filter(({ names, violation }) => !violation && names.every(holds)).slice(0, 2);
  const right = all.find(({ violation }) => violation?.kind === 'invariant');
  if (right === undefined || wrong.length === 0) return [];
  return wrong.toSpliced(run.steps.length % (wrong.length + 1), 0, right);
}

/** A run up to its first harm. The reader is given its first events, and has a button for each of the others. */
export interface Puzzle {
  readonly events: readonly Event[];
  readonly given: number;
}

const eventsLeftMax = 4;

export function puzzleOf(play: Play): Puzzle | undefined {
  // These two harms are defined only for the demonstration's own events.
  const harms = harmsIn(play.findings).filter(({ found }) => !/settled|scenario/.test(found.kind));
  if (harms.length === 0) return undefined;
  const steps = play.run.steps.slice(0, Math.min(...harms.map(({ index }) => index)) + 1);
  const hidden = steps.findLastIndex(({ before, event }) => buttonFor(play, before, event) < 0);
  const given = Math.max(1, hidden + 1, steps.length - eventsLeftMax);
  const events = eventsOf({ steps });
  if (steps.length - given < 2) return undefined;
  // Clients are checked at the end of a run, so the given events may have harmed one already.
  const { findings } = observe(play, { events: events.slice(0, given) });
  return harmsIn(findings).length === 0 ? { events, given } : undefined;
}

function buttonFor({ session }: Play, world: World, event: Event): number {
  return optionsIn(session.scope, world).findIndex((each) => keyOf(each.event) === keyOf(event));
}

/** The index of the option that continues the solution. Undefined if the reader's run has left it. */
export function hintFor({ events }: Puzzle, own: Play): number | undefined {
  const taken = eventsOf(own.run);
  const next = events[taken.length];
  const isOnTrack = keyOf(taken) === keyOf(events.slice(0, taken.length));
  return next && isOnTrack ? buttonFor(own, own.run.world, next) : undefined;
}
