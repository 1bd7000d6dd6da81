/**
 * A plain sequential class as a sequential object. A state is the list of the calls so far, which
 * are repeated on a new instance. Nothing is cloned, so private fields work. A method that reads
 * the clock is tried at each virtual time at which its call may have taken effect.
 */
import type { Answer, SequentialObject } from '../../harness/consistency/history.ts';
import { contentKey } from '../../harness/consistency/plain.ts';
import { copy, errorText, isThenable, show, showCall, toData, wordingOf } from '../data.ts';
import type { Input, RecordedCall, Recording } from '../run/recording.ts';

/**
 * A method of a sequential class returns this if the real call has to wait. The method must then
 * change nothing.
 *
 * @example
 * class Lock { held = false; acquire() { if (this.held) return blocked; this.held = true; } }
 */
export const blocked: unique symbol = Symbol.for('lockstep.concurrent.blocked');

/** The output of a refused call that the class must refuse too. */
export const refused = Object.freeze({ refused: true });

/**
 * The limits on the times that are tried for one call, and on the sequences that look for a
 * refusal.
 */
const timesMax = 32;
const sequencesMax = 80;
/** The highest limit of a class, such as a capacity, that is found although no run reaches it. */
const limitMax = 128;
/** The pause between the calls of a sequence that looks for an error of expiry. */
const dayMillis = 86_400_000;
/** The message of an error that is created from one literal, which may be a template. */
const thrownLiteral = /\bthrow new [\w$.]+\(\s*(['"`])((?:(?!\1).)+)\1\s*[,)]/g;

/** What a placeholder may stand for. Other words may tell one error from another. */
const numberWord = '[\\w.-]*\\d[\\w-]*';
const comments = /\/\/.*|\/\*[\s\S]*?\*\//g;

interface Timed {
  readonly input: Input;
  readonly millis: number;
}

interface State {
  readonly calls: readonly Timed[];
  /** The time of the last call that read the clock. */
  readonly millis: number;
  readonly key: string;
}

interface Reply {
  readonly output?: unknown;
  readonly thrown?: { readonly error: unknown } | undefined;
  readonly readsClock: boolean;
}

type Model = new () => object;

/** The runs in which the class has read the clock. */
const timed = new WeakSet<Recording>();

function repliesTo(Class: Model, recording: Recording, calls: readonly Timed[]): readonly Reply[] {
  const { argumentsOf, atTime, startMillis } = recording;
  const reply = (model: object, { input, millis }: Timed): Reply => {
    const { value, readsClock } = atTime!(millis, (): Omit<Reply, 'readsClock'> => {
      try {
        const args = copy(argumentsOf.get(input) ?? []);
        return { output: Reflect.get(model, input.type).apply(model, args) };
      } catch (error) {
        return { thrown: { error } };
      }
    });
    if (readsClock) timed.add(recording);
    return { output: value.output, thrown: value.thrown, readsClock };
  };
  return atTime!(startMillis, () => {
    const model = new Class();
    return calls.map((call) => reply(model, call));
  }).value;
}

/** The times from `earliest` on at which a call was open, and at which the code read the clock. */
function timesOf(
  { times, readings, lastMillis }: Recording,
  input: Input,
  earliest: number,
): number[] {
  const { start = 0, end = Math.max(lastMillis, ...readings) } = times.get(input) ?? {};
  const from = Math.max(start, earliest);
  const within = [...readings].filter((millis) => millis >= from && millis <= end);
  const ends = [within.slice(0, timesMax / 2), within.slice(-timesMax / 2)].flat();
  return from > end ? [] : [...new Set([from, ...ends, end])];
}

export function classObject(Class: Model, recording: Recording): SequentialObject<State, Input> {
  const { argumentsOf, times, history } = recording;
  // A report omits the result of a method only if none of its calls has returned a value.
  const hasResults = (input: Input): boolean =>
    history.some((call) => call.input.type === input.type && call.output !== undefined);
  return {
    name: Class.name || 'the class',
    initial: { calls: [], millis: 0, key: '' },
    apply(state, input, observed) {
      const at = (millis: number): Reply =>
        repliesTo(Class, recording, [...state.calls, { input, millis }]).at(-1)!;
      const answer = (millis: number, reply: Reply): Answer<State, unknown>[] => {
        const { output, thrown, readsClock } = reply;
        if (output === blocked) return [];
        if (isThenable(output))
          throw new TypeError(`${Class.name}.${input.type} must be synchronous`);
        const next = {
          calls: [...state.calls, { input, millis }],
          millis: readsClock ? millis : state.millis,
          key: state.key + contentKey(input) + (readsClock ? `@${millis}` : ''),
        };
        if (thrown === undefined) return [{ state: next, output: toData(output) }];
        // No real output equals the text, so a call that succeeded here is a violation.
        const text = `throws ${errorText(thrown.error)}`;
        return [{ state: next, output: observed?.output === refused ? refused : text }];
      };
      const first = Math.max(times.get(input)?.start ?? 0, state.millis);
      const reply = at(first);
      if (!reply.readsClock) return answer(first, reply);
      return timesOf(recording, input, state.millis).flatMap((millis) =>
        answer(millis, millis === first ? reply : at(millis)),
      );
    },
    key: ({ key }) => key,
    describe(input, output, outcome) {
      const result =
        outcome !== 'ok'
          ? ` (${outcome === 'fail' ? 'failed' : 'unknown'})`
          : output === refused
            ? ' (refused)'
            : output === undefined && !hasResults(input)
              ? ''
              : ` -> ${show(output)}`;
      return showCall(input.type, argumentsOf.get(input) ?? []) + result;
    },
  };
}

/**
 * The checker takes calls with equal inputs for interchangeable, which they are not once the class
 * has read the clock.
 */
export function atOwnTimes<T>(recording: Recording, check: () => T): T {
  const result = check();
  if (!timed.delete(recording)) return result;
  for (const { input, id } of [...recording.history, ...recording.open])
    Object.assign(input, { '#call': `#${id}` });
  return check();
}

/** Whether the source of the call's method throws its error, in a state that may be far off. */
function isThrownInSource(model: object, { input, failure }: RecordedCall): boolean {
  const source = String(Reflect.get(model, input.type)).replace(comments, '');
  const message = (failure?.text ?? '').replace(/^\w*: |\n.*/gs, '');
  return [...source.matchAll(thrownLiteral)].some(([, , literal]) => {
    const parts = literal!.split(/\$\{.*?\}/);
    const pattern = parts
      .map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'))
      .join(numberWord);
    return /\w/.test(parts.join('')) && new RegExp(`^${pattern}$`).test(message);
  });
}

/**
 * The errors that the class can give, as `method wording`. It throws them in some sequence of the
 * run's calls, or its source has them.
 */
export function errorsOf(Class: Model, recording: Recording): ReadonlySet<string> {
  const { history, argumentsOf, startMillis: millis } = recording;
  const own = history.map(({ input }) => ({ input, millis }));
  const keyOf = ({ input }: Timed): string =>
    contentKey([input.type, toData(argumentsOf.get(input))]);
  const distinct = [...new Map(own.map((call) => [keyOf(call), call])).values()];
  const short: Timed[][] = [[]];
  for (const calls of short)
    if (short.length < sequencesMax && calls.length < 3)
      short.push(...distinct.map((call) => [...calls, call]));
  // A limit may need many calls of one kind.
  const refusals = history.filter(({ outcome }) => outcome === 'fail');
  const repeated = distinct
    .filter(({ input }) => refusals.some((call) => call.input.type === input.type))
    .map((call) => Array<Timed>(Math.max(own.length, limitMax) + 1).fill(call));
  const slow = [own, ...short.filter(({ length }) => length === 2)].map((calls) =>
    calls.map(({ input }, at) => ({ input, millis: millis + (at + 1) * dayMillis })),
  );
  const model = recording.atTime!(millis, () => new Class()).value;
  const found = new Set(
    refusals
      .filter((call) => isThrownInSource(model, call))
      .map(({ input, failure }) => `${input.type} ${failure!.wording}`),
  );
  for (const calls of [own, ...repeated, ...short.slice(-sequencesMax), ...slow])
    for (const [at, { thrown }] of repliesTo(Class, recording, calls).entries())
      if (thrown) found.add(`${calls[at]!.input.type} ${wordingOf(thrown.error)}`);
  return found;
}
