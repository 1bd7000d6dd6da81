/**
 * Everything that one check asks of the unmutated code, with the answers. A check is deterministic and sees the code only
 * through its protocols. So a mutant that gives the same answers has the same result, and the check need not run for it.
 */
import type { NodeId, Protocol } from '../../../../impl/protocol.ts';
import { keyOf } from '../../../simulation/key.ts';
import type { Protocols } from './baseline.ts';

export interface Transcript {
  /** The protocols to run the check with. */
  readonly recording: Protocols;
  /** Whether these protocols give every recorded answer. False if the check made too many calls to keep. */
  matches(protocols: Protocols): boolean;
}

/** A call of a function of a node's program, or of the protocol itself. */
interface Call {
  readonly node: NodeId | undefined;
  readonly name: string;
  readonly args: readonly unknown[];
  readonly result: unknown;
}

/** The calls of one protocol. */
interface Section {
  readonly select: (protocols: Protocols) => Protocol | undefined;
  readonly protocol: Protocol | undefined;
  readonly nodes: Set<NodeId>;
  readonly calls: Call[];
}

type Members = Readonly<Record<string, unknown>>;

/** Each call keeps a state alive, so this bounds the memory. */
const usualCallsMax = 1_000_000;

export function createTranscript(unmutated: Protocols, callsMax = usualCallsMax): Transcript {
  const sections = new Map<string, Section>();
  let count = 0;
  let isComplete = true;
  const abandon = (): void => {
    isComplete = false;
    for (const { calls } of sections.values()) calls.length = 0;
  };
  const recorded = <T extends object>(target: T, { calls }: Section, node?: NodeId): T =>
    withFunctions(target, (name, original) => (...args) => {
      try {
        const call = { node, name, args, result: original(...args) };
        if (isComplete && !repeats(calls.at(-1), call)) {
          calls.push(call);
          if (++count > callsMax) abandon();
        }
        return call.result;
      } catch (error) {
        abandon();
        throw error;
      }
    });
  const recording = (key: string, select: Section['select']): Protocol | undefined => {
    const protocol = select(unmutated);
    const section = sections.get(key) ?? { select, protocol, nodes: new Set(), calls: [] };
    sections.set(key, section);
    if (protocol === undefined) return undefined;
    const programs = new Map<NodeId, ReturnType<Protocol['program']>>();
    const program: Protocol['program'] = (node) => {
      section.nodes.add(node);
      const own = programs.get(node) ?? recorded(protocol.program(node), section, node);
      programs.set(node, own);
      return own;
    };
    return { ...recorded(protocol, section), program };
  };
  return {
    recording: {
      refine: unmutated.refine,
      replay: recording('replay', ({ replay }) => replay) as Protocol,
      inSetting: (setting) =>
        recording(`setting ${keyOf(setting)}`, ({ inSetting }) => inSetting?.(setting)),
    },
    matches: (protocols) =>
      isComplete && [...sections.values()].every((section) => agrees(section, protocols)),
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
function repeats(last: Call | undefined, { node, name, args }: Call): boolean {
  if (last === undefined || last.node !== node || last.name !== name) return false;
  return last.args.length === args.length && last.args.every((arg, index) => arg === args[index]);
}

function agrees({ select, protocol, nodes, calls }: Section, protocols: Protocols): boolean {
  try {
    const other = select(protocols);
    if (protocol === undefined || other === undefined) return protocol === other;
    if (!looksAlike(protocol, other)) return false;
    if (![...nodes].every((node) => looksAlike(protocol.program(node), other.program(node))))
      return false;
    return calls.every(({ node, name, args, result }) => {
      const target = (node === undefined ? other : other.program(node)) as unknown as Members;
      return sameInOrder(result, (target[name] as AnyFunction)(...args));
    });
  } catch {
    // The unmutated code did not throw.
    return false;
  }
}

/** Whether two objects have the same data, and functions of the same names. */
function looksAlike(a: object, b: object): boolean {
  const outline = (of: object) =>
    Object.entries(of).map(([name, item]) => [name, typeof item === 'function' || item]);
  return sameInOrder(outline(a), outline(b));
}

/** Unlike in `sameData`, the order of keys counts: a later step may iterate over them, and is replayed with the recorded state. */
function sameInOrder(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  const [left, right] = [partsOf(a), partsOf(b)];
  if (left === undefined || right === undefined || a?.constructor !== b?.constructor) return false;
  return left.length === right.length && left.every((part, at) => sameInOrder(part, right[at]));
}

/** Undefined for anything but a collection or a plain object. */
function partsOf(value: unknown): readonly unknown[] | undefined {
  if (Array.isArray(value)) return value;
  if (value instanceof Map || value instanceof Set) return [...value];
  return value?.constructor === Object ? Object.entries(value as object) : undefined;
}
