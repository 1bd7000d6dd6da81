/**
 * Checks the steps of walks against the specification. Walks branch from each other, so the part of
 * a trail that has passed before is only executed. Like a walk, it reports no failure itself: a
 * whole checked run must confirm it.
 */
import { run } from '../../simulation/apply.ts';
import { sameData } from '../../simulation/same.ts';
import type { World } from '../../simulation/world.ts';
import { activate } from '../../tla/variants.ts';
import type { Explained } from '../mapping/explained.ts';
import { furtherSessions } from '../mapping/further-mappings.ts';
import { type Feature, mix, word } from '../replay/features.ts';
import { startRun } from '../run/run.ts';
import type { Stage } from '../run/stage.ts';
import { eventsOf, type Trail } from './trail.ts';

interface CheckedTrail {
  readonly isSuspect: boolean;
  /** The number of steps that were compared with the specification. */
  readonly steps: number;
  /** Whether two actions followed each other for the first time. */
  readonly isNew: boolean;
}

export class TrailChecker {
  /** For each part, a trail through it that has passed. */
  readonly #passed = new WeakMap<Trail, Trail | undefined>();
  readonly #pairs = new Set<Feature>();

  /** `initial` is the world from which the walks start. */
  check({ session, checks }: Stage, initial: World, trail: Trail | undefined): CheckedTrail {
    const parts: Trail[] = [];
    let known = trail;
    for (; known !== undefined && !this.#passed.has(known); known = known.before) parts.push(known);
    const events = eventsOf(trail);
    // A later move can put a duplicate among the events of a known part, which changes the worlds
    // after it.
    const passed = eventsOf(known && this.#passed.get(known));
    const firstNew = events.findIndex((event, index) => !sameData(event, passed[index]));
    if (firstNew < 0) return { isSuspect: false, steps: 0, isNew: false };
    // The values of hidden variables follow only from the whole run.
    const infers = [session, ...furtherSessions(session, checks.model)].some((one) => one.infers);
    activate(session.spec);
    const first = infers ? 0 : firstNew;
    const ofSteps = { ...checks, nodes: false, object: undefined, condition: undefined };
    const open = startRun(session, ofSteps, run(initial, events.slice(0, first)));
    for (const event of events.slice(first))
      if (open.found === undefined) open.take(event, 'scripted');
    const { found, unjudged, explained } = open.finish(false);
    const isSuspect = (found ?? unjudged) !== undefined;
    if (!isSuspect) for (const part of parts) this.#passed.set(part, trail);
    return { isSuspect, steps: events.length - first, isNew: this.#hasNewPair(explained) };
  }

  #hasNewPair(explained: readonly Explained[]): boolean {
    const known = this.#pairs.size;
    const actions = explained.flatMap((step) =>
      step.kind === 'actions' ? step.actions.map(({ name }) => word(name)) : [],
    );
    for (const [index, action] of actions.entries())
      this.#pairs.add(mix(actions[index - 1] ?? 0, action));
    return this.#pairs.size > known;
  }
}
