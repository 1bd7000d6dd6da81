/**
 * Random walks over the spec's state graph, performed by the code. In each state one outgoing edge
 * is chosen, preferring rarely requested actions, and the code must have an event that takes it.
 * Steps that random events rarely reach are thus requested as often as any other. The graph is that
 * of the replay scope, which is far too large to enumerate.
 */
import fc from 'fast-check';
import type { Event } from '../../simulation/event.ts';
import type { World } from '../../simulation/world.ts';
import type { Session } from '../mapping/session.ts';
import { edgeKey } from '../mapping/state-table.ts';
import { type Edge, edgesFrom } from '../refine/edges.ts';
import { eventsIn } from '../refine/worlds.ts';
import type { WalksResult } from '../result/result.ts';
import { type Checks, type OpenRun, type Run, startRun } from '../run/run.ts';
import { type Option, optionFor, type StutterWorld, stutterWorlds, takes } from './code-steps.ts';
import { type Asked, untaken } from './why-not.ts';

export interface WalkOptions {
  readonly seed: number;
  readonly walks: number;
  /** The number of edges that one walk requests. */
  readonly stepsMax: number;
  readonly onRun?: (run: Run) => void;
  readonly onProgress?: ((walks: number, total: number) => void) | undefined;
}

/**
 * Limits for one step of a walk: the actions tried before any enabled event is taken instead; the
 * edges tried for each action (a workload has fewer values than the spec); and the worlds searched
 * through stuttering steps.
 */
const triesMax = 3;
const edgesMax = 12;
const stutterWorldsMax = 12;
/** An action that was requested this often and never taken is no longer preferred. */
const missesMax = 60;

export interface Walked {
  readonly result: WalksResult;
  /** The first run that failed a check. */
  readonly failing: Run | undefined;
}

export function walk(session: Session, checks: Checks, options: WalkOptions): Walked {
  const walker = new Walker(session, checks);
  const { seed, walks, stepsMax } = options;
  const choice = fc.integer({ min: 0, max: (1 << 24) - 1 });
  const lists = fc.noBias(
    fc.array(choice, { minLength: stepsMax, maxLength: stepsMax, size: 'max' }),
  );
  let failing: Run | undefined;
  let done = 0;
  for (const choices of fc.sample(lists, { seed, numRuns: walks })) {
    const run = walker.walk(choices);
    options.onRun?.(run);
    done += 1;
    options.onProgress?.(done, walks);
    if (run.found === undefined) continue;
    failing = run;
    break;
  }
  return { result: { seed, walks: done, ...walker.total() }, failing };
}

interface Tally {
  asked: number;
  taken: number;
}

class Walker {
  readonly #session: Session;
  readonly #checks: Checks;
  readonly #actions = new Map<string, Tally>();
  readonly #edges = new Set<string>();
  readonly #refused = new Map<
    string,
    { readonly edge: Edge; readonly asked: Omit<Asked, 'named'> }
  >();
  readonly #named = new Set<string>();
  #operations = 0;

  constructor(session: Session, checks: Checks) {
    this.#session = session;
    this.#checks = checks;
  }

  walk(choices: readonly number[]): Run {
    const run = startRun(this.#session, this.#checks);
    const events: Event[] = [];
    for (const choice of choices) {
      if (run.found !== undefined || !this.#step(run, choice, events)) break;
    }
    const ended = run.finish(true);
    if (this.#checks.object !== undefined && ended.unjudged === undefined) {
      this.#operations += ended.world.history.length;
    }
    return ended;
  }

  total(): Omit<WalksResult, 'seed' | 'walks'> {
    const tallies = [...this.#actions].sort(([a], [b]) => (a < b ? -1 : 1));
    const sum = (of: (tally: Tally) => number) =>
      tallies.reduce((total, [, tally]) => total + of(tally), 0);
    return {
      asked: sum(({ asked }) => asked),
      taken: sum(({ taken }) => taken),
      edges: this.#edges.size,
      operations: this.#operations,
      actions: Object.fromEntries(tallies),
      never: tallies.flatMap(([action, { taken }]) => {
        const refused = this.#refused.get(action);
        if (taken > 0 || refused === undefined) return [];
        return [untaken(this.#session, refused.edge, { ...refused.asked, named: this.#named })];
      }),
    };
  }

  /** Takes one step of the walk. Returns false at a dead end. */
  #step(run: OpenRun, choice: number, events: Event[]): boolean {
    // Occasionally take a stuttering step, such as a duplicated or lost message or a client's
    // retry.
    if (((choice >> 20) & 3) === 0) this.#stutter(run, choice, events);
    if (run.found !== undefined) return false;
    const state = this.#session.stateOf(run.world);
    const worlds = cached(stutterWorlds(this.#session, run.world, stutterWorldsMax));
    let edges = [...edgesFrom(this.#session.spec, this.#session.states, state).values()];
    for (let attempt = 0; attempt < triesMax && edges.length > 0; attempt++) {
      const wanted = this.#choose(edges, choice >> (4 * attempt));
      for (const edge of wanted.slice(0, edgesMax)) {
        const path = this.#ask(run.world, edge, worlds, events);
        if (path !== undefined) return this.#go(run, path, events);
      }
      edges = edges.filter(({ action }) => action !== wanted[0]?.action);
    }
    return this.#goAnywhere(run, choice, { worlds, events });
  }

  /**
   * Chooses an action, preferring rarely requested ones, and returns its edges from a random
   * offset.
   */
  #choose(edges: readonly Edge[], choice: number): readonly Edge[] {
    const all = [...new Set(edges.map(({ action }) => action))];
    const preferred = all.filter((action) => !hasTooManyMisses(this.#tally(action)));
    const actions = preferred.length > 0 ? preferred : all;
    const rare = actions.sort((a, b) => this.#tally(a).asked - this.#tally(b).asked);
    // Take the rarest action only half of the time, because it may be a dead end.
    const action = (choice & 1) === 0 ? rare[0] : rare[(choice >> 1) % rare.length];
    const own = edges.filter((edge) => edge.action === action);
    const first = (choice >> 3) % own.length;
    return [...own.slice(first), ...own.slice(0, first)];
  }

  /** Returns a list of events whose last one takes the edge. Records the miss if there is none. */
  #ask(
    world: World,
    edge: Edge,
    worlds: Iterable<StutterWorld>,
    events: readonly Event[],
  ): readonly Event[] | undefined {
    const tally = this.#tally(edge.action);
    tally.asked += 1;
    for (const { path, options, thrown } of worlds) {
      for (const { answer } of options) this.#note(answer);
      // A forbidden step is taken on purpose, so that the run reports it.
      const forbidden = options.find(({ answer }) => answer.kind === 'forbidden');
      const wrong = thrown ?? forbidden?.event;
      if (wrong !== undefined) return [...path, wrong];
      const option = options.find((each) => takes(each, edge));
      if (option === undefined) continue;
      tally.taken += 1;
      this.#edges.add(this.#keyOf(edge));
      return [...path, option.event];
    }
    if (tally.taken === 0 && !this.#refused.has(edge.action)) {
      const asked = { worlds: [world], events: [...events] };
      this.#refused.set(edge.action, { edge, asked });
    }
    return undefined;
  }

  #note(answer: Option['answer']): void {
    if (answer.kind === 'stutter') return;
    for (const { name } of answer.actions) this.#named.add(name);
  }

  #go(run: OpenRun, path: readonly Event[], events: Event[]): boolean {
    for (const event of path) {
      if (run.found !== undefined) return false;
      if (run.take(event)) events.push(event);
    }
    return true;
  }

  #stutter(run: OpenRun, choice: number, events: Event[]): void {
    const all = eventsIn(this.#session.scope, run.world);
    for (let attempt = 0; attempt < triesMax && all.length > 0; attempt++) {
      const event = all[((choice >> 4) + attempt * 7) % all.length] as Event;
      const option = optionFor(this.#session, run.world, event);
      if (option === undefined || (option !== 'thrown' && option.answer.kind === 'actions'))
        continue;
      this.#go(run, [event], events);
      return;
    }
  }

  /** Continues the walk with any enabled event when none of the requested edges can be taken. */
  #goAnywhere(
    run: OpenRun,
    choice: number,
    { worlds, events }: { readonly worlds: Iterable<StutterWorld>; readonly events: Event[] },
  ): boolean {
    for (const { path, options } of worlds) {
      const moving = options.filter(({ answer }) => answer.kind !== 'stutter');
      const option = moving[(choice >> 6) % Math.max(1, moving.length)];
      if (option !== undefined) return this.#go(run, [...path, option.event], events);
    }
    // The next visible step may be further away: for example, after a client call and two replies.
    const paths = [...worlds].flatMap(({ path }) => (path.length > 0 ? [path] : []));
    const path = paths[(choice >> 6) % Math.max(1, paths.length)];
    return path !== undefined && this.#go(run, path, events);
  }

  #keyOf({ source, action, target }: Edge): string {
    const { states } = this.#session;
    return `${states.idOf(source)}:${edgeKey(states, action, target)}`;
  }

  #tally(action: string): Tally {
    const known = this.#actions.get(action);
    if (known !== undefined) return known;
    const tally = { asked: 0, taken: 0 };
    this.#actions.set(action, tally);
    return tally;
  }
}

function hasTooManyMisses({ asked, taken }: Tally): boolean {
  return taken === 0 && asked >= missesMax;
}

/** Caches an iterator, so that the worlds computed for one edge are reused for the next. */
function cached<T>(source: Iterator<T>): Iterable<T> {
  const known: T[] = [];
  return {
    *[Symbol.iterator]() {
      for (let at = 0; ; at++) {
        if (at === known.length) {
          const next = source.next();
          if (next.done === true) return;
          known.push(next.value);
        }
        yield known[at] as T;
      }
    },
  };
}
