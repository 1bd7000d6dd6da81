/**
 * Model-based testing: plays the behaviours of a specification on an object, shortest first, and
 * compares their states. It finds steps that the code fails to take, which no check of the code's
 * own steps can find.
 */

import { printableLines } from '../harness/printable.ts';
import { type ReasonCode, reasonLine } from '../harness/reasons.ts';
import type { State } from '../harness/tla/spec.ts';
import { atLeast, checkOptions, choice } from './check-options.ts';
import { type Control, noCall, withControl } from './control/control.ts';
import { requireNode } from './control/runtime.ts';
import { watchTurns } from './control/watchdog.ts';
import { copy } from './data.ts';
import { type Finding, uncaught, unknown, violation } from './finding.ts';
import { loadTla } from './oracles/load-tla.ts';
import type { Behaviours, Move } from './oracles/tla.ts';
import { redacted } from './redaction.ts';
import { defaultTimeoutMillis } from './run/run.ts';

/** Connects one instance of the code to a specification. */
export interface Driver {
  /**
   * A function for each action of `Next`. Its promise is not awaited, because a later action may be
   * what resolves it.
   */
  // biome-ignore lint/suspicious/noExplicitAny: the arguments come from the specification, which has no types.
  readonly actions: Readonly<Record<string, (...args: any[]) => unknown>>;
  /**
   * The values of some or all variables of the specification. If an action has several results, any
   * one of them passes.
   */
  state(): Readonly<Record<string, unknown>>;
}

/** The options of `driveBySpec`. */
export interface DriveOptions {
  /** The most actions in a behaviour. Default: 6. */
  readonly depth?: number;
  /**
   * `paths` (default) plays every behaviour. `edges` plays each transition once, which misses state
   * that only the code has.
   */
  readonly cover?: 'paths' | 'edges';
  /** The limit on runs, beyond which the verdict is `unknown`. Default: 100,000. */
  readonly runs?: number;
}

/** The result of `driveBySpec`. */
export interface DriveOutcome {
  readonly verdict: 'ok' | 'violation' | 'vacuous' | 'unknown';
  /** For `vacuous` and `unknown`: the code of the reason, from docs/reference/reasons.md. */
  readonly reasonCode?: ReasonCode;
  readonly runs: number;
  /** The report, unless the verdict is `ok`. */
  readonly story?: string;
}

/**
 * `pass` advances virtual time. The action ends when the timers in that time have fired. Await it
 * if the action goes on afterwards.
 */
type CreateDriver = (pass: (millis: number) => Promise<void>) => Driver | PromiseLike<Driver>;

/** A behaviour that the code has followed, and the states that the code may be in after it. */
interface Path {
  readonly moves: readonly Move[];
  readonly states: readonly State[];
}

/** The limit on timers within one action. */
const timersMax = 100_000;

/**
 * Plays the behaviours of a TLA+ specification on new instances of the code, with virtual time. It
 * returns a verdict, and does not throw for a violation.
 *
 * @param file A module with a .cfg of the same name.
 * @throws TypeError if the driver lacks an action or names an unknown variable.
 * @example
 * const { verdict, story } = await driveBySpec('Lamp.tla', (pass) => {
 *   const lamp = new Lamp({ offAfterMs: 100 });
 *   return {
 *     actions: { Press: () => lamp.press(), Expire: () => pass(100) },
 *     state: () => ({ on: lamp.isOn }),
 *   };
 * });
 */
export async function driveBySpec(
  file: string,
  create: CreateDriver,
  options: DriveOptions = {},
): Promise<DriveOutcome> {
  requireNode();
  checkOptions(options, { depth: atLeast(1), cover: choice('paths', 'edges'), runs: atLeast(1) });
  const { depth = 6, cover = 'paths', runs: runsMax = 100_000 } = options;
  const spec = await (await loadTla()).openBehaviours(file);
  return withControl((control) => playAll(control, spec, { create, depth, cover, runsMax }));
}

interface Exploration {
  readonly create: CreateDriver;
  readonly depth: number;
  readonly cover: 'paths' | 'edges';
  readonly runsMax: number;
}

/**
 * A breadth-first search, in which `paths` is the queue. Live objects cannot be copied, so each
 * path is played from the beginning, on a new instance of the code.
 */
async function playAll(
  control: Control,
  spec: Behaviours,
  { create, depth, cover, runsMax }: Exploration,
): Promise<DriveOutcome> {
  const expandedStates = new Set<string>();
  const driverActions = new Set<string>();
  const paths: Path[] = [{ moves: [], states: spec.initial }];
  for (let runs = 1; runs <= paths.length; runs++) {
    if (runs > runsMax) return tooManyRuns(runsMax);
    const path = paths[runs - 1]!;
    const statesOrFinding = await new DriveRun(control, spec, driverActions).play(create, path);
    if ('verdict' in statesOrFinding) return failedOutcome(statesOrFinding, path, runs);
    if (path.moves.length === depth || paths.length > runsMax) continue;
    if (cover === 'edges') {
      const key = spec.key(statesOrFinding);
      if (expandedStates.has(key)) continue;
      expandedStates.add(key);
    }
    for (const move of spec.moves(statesOrFinding))
      paths.push({ moves: [...path.moves, move], states: move.states });
  }
  return okOrVacuous(spec, paths, driverActions);
}

function tooManyRuns(runsMax: number): DriveOutcome {
  const text = `There are more than ${runsMax} behaviours. Raise runs, or lower depth.`;
  return { verdict: 'unknown', runs: runsMax, ...withReason('search-limit', text) };
}

function failedOutcome(finding: Finding, path: Path, runs: number): DriveOutcome {
  const text = printableLines(redacted(`${describe(path)}\n\n${finding.explain()}`));
  return finding.verdict === 'violation'
    ? { verdict: 'violation', runs, story: text }
    : { verdict: 'unknown', runs, ...withReason(finding.reasonCode, text) };
}

/** All paths have passed. That is `ok` only if they have played every action of the driver. */
function okOrVacuous(
  spec: Behaviours,
  paths: readonly Path[],
  driverActions: ReadonlySet<string>,
): DriveOutcome {
  const runs = paths.length;
  // Every prefix of a path is a path too, so the last moves include all actions that were played.
  const playedActions = new Set(paths.map(({ moves }) => moves.at(-1)?.action));
  const unplayedActions = [...driverActions].filter((action) => !playedActions.has(action));
  if (runs > 1 && unplayedActions.length === 0) return { verdict: 'ok', runs };
  const text =
    runs === 1
      ? `No action of ${spec.module} is enabled in the initial state.`
      : `Never played: ${unplayedActions.join(', ')}. Raise depth, or remove from the driver what ${spec.module} cannot do.`;
  return { verdict: 'vacuous', runs, ...withReason('never-reached', text) };
}

function withReason(
  reasonCode: ReasonCode,
  text: string,
): Pick<DriveOutcome, 'reasonCode' | 'story'> {
  return { reasonCode, story: `${text}\n\n${reasonLine(reasonCode)}` };
}

function describe({ moves }: Path): string {
  return moves.length === 0
    ? 'In the initial state:'
    : `After ${moves.map(({ text }) => text).join(', ')}:`;
}

/** Plays one path on a new instance of the code. */
class DriveRun {
  readonly #control: Control;
  readonly #spec: Behaviours;
  /** The calls of `pass` that have not finished, with the times at which they do. */
  readonly #passes: { readonly until: number; resolve(): void }[] = [];
  /** Collects the names of the driver's actions. */
  readonly #actions: Set<string>;
  #finding: Finding | undefined;

  constructor(control: Control, spec: Behaviours, actions: Set<string>) {
    this.#actions = actions;
    this.#control = control;
    this.#spec = spec;
  }

  /** Returns the states at the end of the path that match the code. */
  async play(create: CreateDriver, path: Path): Promise<readonly State[] | Finding> {
    const control = this.#control;
    control.beginRun(1, {
      onEscape: ({ text, reasonCode }) => {
        if (this.#finding?.verdict !== 'unknown')
          this.#finding = unknown('escape', reasonCode, text);
      },
      onUncaught: (kind, error) => {
        this.#finding ??= uncaught(kind, error);
      },
    });
    const stop = watchTurns(control, defaultTimeoutMillis, () => redacted(describe(path)));
    try {
      const driver = await this.#create(create);
      if (driver === undefined)
        return this.#finding ?? unknown('create', 'create-hangs', 'The driver was never created.');
      for (const action of Object.keys(driver.actions)) this.#actions.add(action);
      for (const { action, args } of path.moves) {
        if (typeof driver.actions[action] !== 'function')
          throw new TypeError(`the driver has no action ${action}`);
        // If the action throws, this is an unhandled rejection.
        control.enter(noCall, async () => driver.actions[action]!(...(copy(args) as unknown[])));
        await this.#settle();
      }
      const values = control.enter(noCall, () => driver.state());
      return this.#finding ?? this.#matching(path.states, values);
    } finally {
      stop();
    }
  }

  async #create(create: CreateDriver): Promise<Driver | undefined> {
    const created = this.#control.enter(noCall, async () => create((millis) => this.#pass(millis)));
    created.catch(() => {});
    await this.#settle();
    // The race gives the driver if `create` has finished by now, and `undefined` otherwise.
    return Promise.race([created, undefined]);
  }

  #pass(millis: number): Promise<void> {
    const { time } = this.#control;
    if (!(millis >= 0)) throw new TypeError(`pass takes milliseconds, not ${millis}`);
    const until = (this.#passes.at(-1)?.until ?? time.elapsed) + Math.floor(millis);
    return new Promise((resolve) => this.#passes.push({ until, resolve }));
  }

  /** Ends the turn, and fires the timers that are due, each in its own turn. */
  async #settle(): Promise<void> {
    const control = this.#control;
    const { time } = control;
    for (let timers = 0; timers < timersMax; timers++) {
      await control.endOfTurn();
      const [pass] = this.#passes;
      const millisLeft = pass === undefined ? 0 : pass.until - time.elapsed;
      if (time.untilNext <= millisLeft) control.fireTimer();
      else if (pass === undefined) return;
      else {
        time.jump(millisLeft);
        this.#passes.shift()?.resolve();
      }
    }
    this.#finding ??= unknown(
      'limit',
      'still-busy',
      `One action fired more than ${timersMax} timers.`,
    );
  }

  /** If no state has the code's values, the violation shows the differences from the nearest. */
  #matching(
    states: readonly State[],
    values: Readonly<Record<string, unknown>>,
  ): readonly State[] | Finding {
    if (Object.keys(values ?? {}).length === 0)
      throw new TypeError('state() must return at least one variable, synchronously');
    const differences = states.map((state) => this.#spec.differences(state, values));
    const matching = states.filter((_, at) => differences[at]!.length === 0);
    if (matching.length > 0) return matching;
    const [nearest = ['There is no initial state.']] = differences.sort(
      (a, b) => a.length - b.length,
    );
    return violation('state', nearest.join('\n'));
  }
}
