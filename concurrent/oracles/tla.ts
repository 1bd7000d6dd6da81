/** The oracles that need the TLA+ engine. */
import { basename, dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type TlaInput, tlaObject } from '../../harness/conformance/model/tla-object.ts';
import type { AnyObject } from '../../harness/consistency/linearizability/steps.ts';
import { locateModule, readSource } from '../../harness/files.ts';
import { loadFor } from '../../harness/project-paths.ts';
import { isRandom } from '../../harness/tla/compile/purity.ts';
import { type LoadedSpec, loadSpec } from '../../harness/tla/engine.ts';
import type { Spec, State } from '../../harness/tla/spec.ts';
import { toPlain } from '../../harness/tla/values/convert.ts';
import { show } from '../../harness/tla/values/print.ts';
import { falseAssumption } from '../../harness/tla/variants.ts';
import { readTrace } from '../../harness/validation/trace/trace.ts';
import { validate } from '../../harness/validation/trace/validate.ts';
import { type Finding, unknown, violation } from '../finding.ts';
import type { Test } from '../options.ts';
import type { Recording } from '../run/recording.ts';
import { ObservationChecker } from './observations.ts';
import { inThisRealm } from './realm.ts';

/**
 * `file` is a module with a .cfg of the same name, or a .cfg. It may be a path or a `file:` URL.
 */
function openSpec(file: string): Promise<Spec> {
  const path = file.startsWith('file:') ? fileURLToPath(file) : resolve(file);
  readSource(locateModule(path));
  return loadFor({ specs: dirname(path) }, basename(path).replace(/\.tla$/, '.cfg'));
}

export async function openObject(file: string): Promise<AnyObject> {
  const object = tlaObject(await openSpec(file));
  return {
    ...object,
    apply: (state, input) => object.apply(state, inThisRealm(input) as TlaInput),
  };
}

/** The limit on accepted traces that are remembered. Many schedules give the same trace. */
const acceptedMax = 10_000;

/** The time for the validation of one run is `millisMax`, within these bounds. */
const secondsMin = 2;
const defaultSeconds = 60;

/** Without `infers`, observed states are checked only against invariants that need no steps. */
type TraceChecker = (recording: Recording, infers?: boolean) => Finding | undefined;

/** Returns a function that validates the observed states of a run, or else its recorded actions. */
export async function openTraceChecker(
  { file, observe, actions: _, ...limits }: NonNullable<Test['spec']>,
  test: Test,
): Promise<TraceChecker> {
  const seconds = Math.max(secondsMin, (test.millisMax ?? 1000 * defaultSeconds) / 1000);
  const given = (await openSpec(file)) as LoadedSpec;
  const spec =
    given.undecided.length === 0 ? given : loadSpec({ ...given.files, entersForAll: true });
  const problem = falseAssumption(spec);
  if (problem !== undefined) throw new TypeError(`spec: ${problem}`);
  const { init, next } = spec.specification;
  const isSampled = [init, next].some((expr) => expr !== undefined && isRandom(expr));
  const header = { trace: 'lockstep', version: 1, ...limits } as const;
  const observations = observe && new ObservationChecker(spec, header, test, seconds);
  const checkActions = actionChecker(spec, JSON.stringify(header), seconds);
  return (recording, infers = true) => {
    if (spec.undecided.length > 0)
      recording.remarks.push(
        `Not checked: ${spec.undecided.join(', ')} of ${spec.module}. A checked PROPERTY has the form []P or [][A]_v, alone or under \\A.`,
      );
    const found = observations ? observations.check(recording, infers) : checkActions(recording);
    if (!isSampled || found?.verdict !== 'violation') return found;
    const doubt = `${spec.module} makes a random choice, and another outcome may explain this run.`;
    const explain = (): string => `${doubt}\n\n${found.explain()}`;
    return { ...found, verdict: 'unknown', reasonCode: 'random-spec', explain };
  };
}

function actionChecker(spec: Spec, header: string, seconds: number): TraceChecker {
  const accepted = new Set<string>();
  return ({ trace: lines }) => {
    const text = [header, ...lines].join('\n');
    if (accepted.has(text)) return undefined;
    const { failure, error, reasonCode } = validate(spec, readTrace(text, spec, 'steps'), {
      seconds,
    });
    if (error !== undefined) return unknown('spec', reasonCode ?? 'spec-error', error);
    if (failure?.kind === 'evaluation') return unknown('spec', 'spec-error', failure.story);
    if (failure !== undefined) return { ...violation('spec', failure.story), line: failure.line };
    if (accepted.size < acceptedMax) accepted.add(text);
    return undefined;
  };
}

/** An action with its arguments, and all states that it may lead to. */
export interface Move {
  readonly action: string;
  readonly args: readonly unknown[];
  readonly text: string;
  readonly states: readonly State[];
}

/**
 * A specification as `driveBySpec` needs it. The code is in one of several states if it hides a
 * variable.
 */
export interface Behaviours {
  readonly module: string;
  readonly initial: readonly State[];
  key(states: readonly State[]): string;
  /** The moves that are enabled in all of these states. */
  moves(states: readonly State[]): readonly Move[];
  /** How the values of the code differ from a state: one line for each variable. */
  differences(state: State, values: Readonly<Record<string, unknown>>): readonly string[];
}

export async function openBehaviours(file: string): Promise<Behaviours> {
  const spec = await openSpec(file);
  const keyOf = (state: State) => state.map(show).join(' ');
  const movesOf = (state: State) => {
    const moves = new Map<string, Move>();
    for (const { action, args, state: next } of spec.successors(state)) {
      const text = args.length === 0 ? action : `${action}(${args.map(show).join(', ')})`;
      moves.set(text, {
        action,
        args: args.map(toPlain),
        text,
        states: [...(moves.get(text)?.states ?? []), next],
      });
    }
    return moves;
  };
  return {
    module: spec.module,
    initial: spec.initialStates(),
    key: (states) => states.map(keyOf).sort().join('\n'),
    moves(states) {
      if (!states.every((state) => spec.withinConstraints(state))) return [];
      const all = states.map(movesOf);
      const common = [...(all[0]?.values() ?? [])].filter(({ text }) =>
        all.every((moves) => moves.has(text)),
      );
      return common.map((move) => {
        const next = all.flatMap((moves) => moves.get(move.text)!.states);
        return {
          ...move,
          states: [...new Map(next.map((state) => [keyOf(state), state])).values()],
        };
      });
    },
    differences: (state, values) =>
      Object.entries(values).flatMap(([name, plain]) => {
        const wanted = state[spec.variables.indexOf(name)];
        if (wanted === undefined)
          throw new TypeError(
            `${spec.module} has no variable ${name}; it has ${spec.variables.join(', ')}`,
          );
        const actual = spec.toValue(inThisRealm(plain));
        return actual === wanted
          ? []
          : [`${name}: ${show(wanted)} in ${spec.module}, ${show(actual)} in the code`];
      }),
  };
}
