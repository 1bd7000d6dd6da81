/**
 * Everything that a check asks of the unmutated code, in segments such as one for each history. A
 * check is deterministic and sees the code only through its protocols. So a mutant that gives the
 * same answers in a segment has the same result there, and that segment need not run for it. The
 * answers are computed again for each comparison, because the states of some hundred histories can
 * take gigabytes.
 */
import type { Effect, NodeId, Protocol, Step } from '../../../../impl/protocol.ts';
import { keyOf } from '../../../simulation/key.ts';
import { deepFreeze } from '../../../simulation/strict.ts';
import type { Protocols } from './baseline.ts';

export interface Transcript {
  /** The protocols to run the check with. */
  readonly recording: Protocols;
  /** Begins the next segment. The first, number 0, needs no call. */
  nextSegment(): void;
  /**
   * Returns a test of whether these protocols give every answer of a segment. It fails if the
   * segment was not kept.
   */
  matcher(protocols: Protocols, options?: MatchOptions): (segment: number) => boolean;
}

export interface MatchOptions {
  /** The position of a timer among the effects of a step does not count. Its duration does. */
  readonly ignoresTimerPositions?: boolean;
}

/** The protocol of the fixed scope, or of one setting. */
interface Source {
  readonly select: (protocols: Protocols) => Protocol | undefined;
  readonly protocol: Protocol | undefined;
  readonly nodes: Set<NodeId>;
}

/** A call of a function of a node's program, or of the protocol itself. */
interface Call {
  readonly source: Source;
  readonly node: NodeId | undefined;
  readonly name: string;
  readonly args: readonly unknown[];
}

/**
 * Stands for an argument that an earlier call of the segment returned. The outputs of a segment are
 * numbered in order.
 */
class Output {
  readonly index: number;

  constructor(index: number) {
    this.index = index;
  }
}

/**
 * The parts of a result that later calls may get as arguments: the state and the messages of a
 * step.
 */
function outputsOf(result: unknown): readonly object[] {
  const { state, effects } = (result ?? {}) as Partial<Step<unknown>>;
  const sent = Array.isArray(effects) ? effects.map((effect) => effect?.message) : [];
  return [state, ...sent].filter((part) => typeof part === 'object' && part !== null);
}

interface Segment {
  readonly sources: Set<Source>;
  /** Undefined if a call threw, or if there were too many. */
  calls: Call[] | undefined;
}

type Members = Readonly<Record<string, unknown>>;

/** Bounds the memory. The histories after this many calls run for every mutant. */
const usualCallsMax = 3_000_000;

export function createTranscript(unmutated: Protocols, callsMax = usualCallsMax): Transcript {
  const sources = new Map<string, Source>();
  let current: Segment = { sources: new Set(), calls: [] };
  const segments = [current];
  let count = 0;
  let last: { readonly call: Call; readonly first: number } | undefined;
  let outputs = new WeakMap<object, Output>();
  let outputCount = 0;
  const keep = (call: Call, result: unknown): void => {
    if (current.calls === undefined) return;
    if (last === undefined || !repeats(last.call, call)) {
      const args = call.args.map((arg) => outputs.get(arg as object) ?? arg);
      current.calls.push({ ...call, args });
      if (++count > callsMax) current.calls = undefined;
      last = { call, first: outputCount };
    }
    outputCount = last.first;
    for (const output of outputsOf(result)) outputs.set(output, new Output(outputCount++));
  };
  const recorded = <T extends object>(target: T, source: Source, node?: NodeId): T =>
    withFunctions(target, (name, original) => (...args) => {
      try {
        const result = original(...args);
        current.sources.add(source);
        keep({ source, node, name, args }, result);
        return result;
      } catch (error) {
        current.calls = undefined;
        throw error;
      }
    });
  const recording = (key: string, select: Source['select']): Protocol | undefined => {
    const protocol = select(unmutated);
    const source = sources.get(key) ?? { select, protocol, nodes: new Set() };
    sources.set(key, source);
    current.sources.add(source);
    if (protocol === undefined) return undefined;
    const programs = new Map<NodeId, ReturnType<Protocol['program']>>();
    const program: Protocol['program'] = (node) => {
      source.nodes.add(node);
      const own = programs.get(node) ?? recorded(protocol.program(node), source, node);
      programs.set(node, own);
      return own;
    };
    return { ...recorded(protocol, source), program };
  };
  return {
    recording: {
      refine: unmutated.refine,
      replay: recording('replay', ({ replay }) => replay) as Protocol,
      inSetting: (setting) =>
        recording(`setting ${keyOf(setting)}`, ({ inSetting }) => inSetting?.(setting)),
    },
    nextSegment() {
      current = { sources: new Set(), calls: [] };
      segments.push(current);
      [last, outputs, outputCount] = [undefined, new WeakMap(), 0];
    },
    matcher(protocols, { ignoresTimerPositions = false } = {}) {
      const isSame = ignoresTimerPositions ? sameButForTimerPositions : sameInOrder;
      return (index) => agrees(segments[index], protocols, isSame);
    },
  };
}

type AnyFunction = (...args: readonly unknown[]) => unknown;

/** A view in which every function is replaced. */
function withFunctions<T extends object>(
  target: T,
  replace: (name: string, original: AnyFunction) => AnyFunction,
): T {
  return new Proxy(target, {
    get(_, name) {
      const member: unknown = Reflect.get(target, name);
      return typeof member === 'function' ? replace(String(name), member.bind(target)) : member;
    },
  });
}

/** Replay calls each handler twice, to detect nondeterminism. */
function repeats(last: Call, { source, node, name, args }: Call): boolean {
  if (last.source !== source || last.node !== node || last.name !== name) return false;
  return last.args.length === args.length && last.args.every((arg, index) => arg === args[index]);
}

function agrees(
  segment: Segment | undefined,
  protocols: Protocols,
  isSame: typeof sameInOrder,
): boolean {
  if (segment?.calls === undefined) return false;
  try {
    const others = new Map(
      [...segment.sources].map((source) => [source, source.select(protocols)]),
    );
    if (![...others].every(([source, other]) => hasOutlineOf(source, other))) return false;
    const outputs: object[] = [];
    // Frozen as in a replay, so that a mutant which modifies its argument throws.
    const frozen = new Set<object>();
    const resolve = (arg: unknown): unknown =>
      arg instanceof Output ? deepFreeze(outputs[arg.index], frozen) : arg;
    return segment.calls.every((call) => {
      const args = call.args.map(resolve);
      const result = resultOf(call.source.protocol as Protocol, call, args);
      outputs.push(...outputsOf(result));
      return isSame(result, resultOf(others.get(call.source) as Protocol, call, args));
    });
  } catch {
    // The unmutated code did not throw.
    return false;
  }
}

function resultOf(protocol: Protocol, { node, name }: Call, args: readonly unknown[]): unknown {
  const target = (node === undefined ? protocol : protocol.program(node)) as unknown as Members;
  return (target[name] as AnyFunction)(...args);
}

function hasOutlineOf({ protocol, nodes }: Source, other: Protocol | undefined): boolean {
  if (protocol === undefined || other === undefined) return protocol === other;
  return (
    looksAlike(protocol, other) &&
    [...nodes].every((node) => looksAlike(protocol.program(node), other.program(node)))
  );
}

function sameButForTimerPositions(a: unknown, b: unknown): boolean {
  return sameInOrder(a, b) || sameInOrder(withTimersLast(a), withTimersLast(b));
}

/**
 * The effects on one timer keep their order. A step that halts is unchanged, because its later
 * effects are not executed.
 */
function withTimersLast(result: unknown): unknown {
  const effects = (result as { readonly effects?: readonly Effect[] } | undefined)?.effects;
  if (!Array.isArray(effects) || effects.some(({ kind }) => kind === 'halt')) return result;
  const rank = (effect: Effect): string => ('timer' in effect ? `timer ${effect.timer}` : '');
  const compare = (a: Effect, b: Effect): number =>
    Number(rank(a) > rank(b)) - Number(rank(a) < rank(b));
  return { ...(result as object), effects: effects.toSorted(compare) };
}

/** Whether two objects have the same data, and functions of the same names. */
function looksAlike(a: object, b: object): boolean {
  const outline = (of: object) =>
    Object.entries(of).map(([name, item]) => [name, typeof item === 'function' || item]);
  return sameInOrder(outline(a), outline(b));
}

/**
 * Unlike in `sameData`, the order of keys counts: a later step may iterate over them, and is
 * replayed with the recorded state.
 */
function sameInOrder(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || a === null || a.constructor !== b?.constructor) return false;
  if (Array.isArray(a)) return sameItems(a, b as readonly unknown[]);
  if (a instanceof Map || a instanceof Set) return sameItems([...a], [...(b as typeof a)]);
  return a.constructor === Object && sameMembers(a as Members, b as Members);
}

function sameItems(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false;
  for (let at = 0; at < a.length; at++) if (!sameInOrder(a[at], b[at])) return false;
  return true;
}

function sameMembers(a: Members, b: Members): boolean {
  return sameItems(Object.keys(a), Object.keys(b)) && sameItems(Object.values(a), Object.values(b));
}
