/**
 * Executes one step of one node: its effects in order, optionally interrupted by a crash after any
 * prefix. This is the only file that calls programs.
 */
import type {
  Effect,
  Envelope,
  NodeId,
  Program,
  Step,
  StorageEffect,
  Time,
} from '../../impl/protocol.ts';
import { handlerTime, resetClock, timeOf, trueTime, withDueTimes } from './clock.ts';
import { decodedCopy } from './decoded-copy.ts';
import {
  beginSync,
  crashDisk,
  type Disk,
  emptyDisk,
  type Kept,
  remove,
  rename,
  truncate,
  write,
} from './disk.ts';
import { clientCrashed, close, interrupt, lastOperation } from './history.ts';
import { keyOf } from './key.ts';
import { frozen, withItem } from './long-lists.ts';
import { memoized } from './memoize.ts';
import { loseConnections, send } from './network.ts';
import { callProgram, NondeterminismError, ProgramError } from './program-error.ts';
import { checkEffects } from './runtime-limits.ts';
import { sameData } from './same.ts';
import { freezeStep, isJson } from './strict.ts';
import {
  changed,
  changedNode,
  type Network,
  type NodeWorld,
  type RecordedOperation,
  type World,
} from './world.ts';

/** The result of a handler; `undefined` if it ignores its input. */
export type Answer = Step<unknown> | undefined;

type Handler = (program: Program<unknown>, now: Time) => Answer;

/** What a step did to a world. */
export interface Performed {
  readonly world: World;
  /** The effects that were executed, in order. */
  readonly effects: readonly Effect[];
  /** The effects that were skipped because the node crashed. */
  readonly skipped: readonly Effect[];
  /**
   * Messages that were lost with a connection: sent to a node that is down, or on their way to one
   * that crashed.
   */
  readonly lost: readonly Envelope[];
}

/**
 * Runs one handler. Throws ProgramError if it throws or, with `strict`, if two calls give different
 * results.
 */
export function ask(world: World, self: NodeId, handler: Handler): Answer {
  const { restarted } = world.options;
  const isRestarted = restarted !== undefined && nodeOf(world, self).crashes > 0;
  const program = (isRestarted ? restarted : world.protocol).program(self);
  const now = handlerTime(world, self);
  const answer = run(self, program, now, handler);
  if (world.options.strict !== true) return answer;
  const again = run(self, program, now, handler);
  if (!plain(self, () => sameData(answer, again))) {
    const message = 'the same input led to two different steps: not deterministic';
    throw new NondeterminismError(self, message);
  }
  if (answer !== undefined && !isStep(answer))
    throw new ProgramError(
      self,
      `returns ${keyOf(answer)}, and not { state, effects } or undefined`,
    );
  for (const effect of answer?.effects ?? []) {
    if (!Object.hasOwn(effectKinds, effect?.kind))
      throw new ProgramError(self, `returns an effect of an unknown kind: ${keyOf(effect)}`);
    if (effect.kind === 'send' && !isJson(effect.message)) {
      throw new ProgramError(
        self,
        `sends a message that JSON cannot carry: ${keyOf(effect.message)}`,
      );
    }
  }
  return answer && plain(self, () => freezeStep(answer));
}

/** Runs the handler of the message's receiver, in this state. Throws as `ask` does. */
export function receive(world: World, state: unknown, message: Envelope): Answer {
  const copy = decodedCopy(message);
  return ask(world, message.dest, (program, now) => program.receive(state, copy, now));
}

/** The compiler keeps this table complete. */
const effectKinds: Record<Effect['kind'], true> = {
  persist: true,
  send: true,
  setTimer: true,
  cancelTimer: true,
  complete: true,
  write: true,
  truncate: true,
  rename: true,
  remove: true,
  sync: true,
  halt: true,
};

/** A step without effects may leave them out, but then has no other field in their place. */
function isStep(answer: Step<unknown>): boolean {
  if (typeof answer !== 'object' || answer === null) return false;
  if (Array.isArray(answer.effects)) return true;
  return Object.entries(answer).every(([name, value]) => name === 'state' || value == null);
}

function run(self: NodeId, program: Program<unknown>, now: Time, handler: Handler): Answer {
  return callProgram(self, () => handler(program, now));
}

/**
 * Comparing and freezing both throw for a result that is not plain data. This turns that into a
 * ProgramError.
 */
function plain<T>(self: NodeId, look: () => T): T {
  try {
    return look();
  } catch (cause) {
    throw new ProgramError(
      self,
      `returns something that is not plain data: ${String(cause)}`,
      cause,
    );
  }
}

/**
 * Mutable drafts to which the effects of one step are applied: one for the node, and one for the
 * shared state. They are not visible until the step is over.
 */
interface OwnDraft {
  readonly world: World;
  readonly self: NodeId;
  records: readonly unknown[];
  disk: Disk;
  halted: boolean;
  timers: ReadonlyMap<string, number>;
}

interface SharedDraft {
  readonly world: World;
  readonly self: NodeId;
  network: Network;
  history: readonly RecordedOperation[];
  readonly lost: Envelope[];
}

/**
 * Executes a step. With `crashAfter`, the node crashes after that many effects (or after all, if
 * there are fewer), and the writes in `kept` survive. An ignored input changes nothing, but the
 * crash still happens.
 */
export function perform(
  world: World,
  self: NodeId,
  step: {
    readonly answer: Answer;
    readonly crashAfter?: number | undefined;
    readonly kept?: Kept | undefined;
  },
): Performed {
  const { answer, crashAfter, kept } = step;
  const all = uptoHalt(answer?.effects ?? []);
  const effects = crashAfter === undefined ? all : all.slice(0, crashAfter);
  checkEffects(world, self, effects);
  const done = answer === undefined ? { world, lost: [] } : carryOut(world, self, answer, effects);
  if (crashAfter === undefined) return { world: done.world, effects, skipped: [], lost: done.lost };
  // Even if the node's last effect was a halt, the machine still crashes.
  const skipped = all.slice(crashAfter);
  const crashed = crash(withUnsent(done.world, self, effects, skipped), self, kept);
  const lost = [...done.lost, ...crashed.lost];
  return { world: crashed.world, effects, skipped, lost };
}

/**
 * See `WorldOptions.countsUnsent`. Only the messages before the next write count, so the result is
 * that of a slightly later crash whose messages are lost.
 */
function withUnsent(
  world: World,
  self: NodeId,
  done: readonly Effect[],
  skipped: readonly Effect[],
): World {
  if (world.options.countsUnsent !== true) return world;
  if (!done.some(({ kind }) => kind === 'persist' || kind === 'send')) return world;
  let { network } = world;
  for (const effect of skipped) {
    if (effect.kind === 'send') {
      const { everSent } = send(world, network, effect.message) ?? network;
      network = { ...network, everSent };
    } else if (!['setTimer', 'cancelTimer', 'complete'].includes(effect.kind)) break;
  }
  if (world.options.network !== 'set') return changed(world, { network });
  // A `set` network would deliver whatever `everSent` holds.
  const added = network.everSent.slice(world.network.everSent.length);
  if (added.length === 0) return world;
  const node = nodeOf(world, self);
  return withNode(world, self, { ...node, unsent: [...(node.unsent ?? []), ...added] });
}

/** Always a copy, because many checks read the effects, and V8 reads a frozen array slowly. */
export function uptoHalt(effects: readonly Effect[]): readonly Effect[] {
  const copy: Effect[] = [];
  for (let at = 0; at < effects.length; at++) {
    const effect = effects[at] as Effect;
    copy.push(effect);
    if (effect.kind === 'halt') break;
  }
  return copy;
}

function carryOut(
  world: World,
  self: NodeId,
  answer: Step<unknown>,
  effects: readonly Effect[],
): { readonly world: World; readonly lost: readonly Envelope[] } {
  const node = nodeOf(world, self);
  // An interrupted step has fewer effects, so results are cached by their number.
  const ends = world.options.remembers
    ? memoized(world, node, answer, (): OwnEnd[] => [])
    : undefined;
  const end = ends?.[effects.length] ?? changeOwn(world, self, answer, effects);
  if (ends !== undefined) ends[effects.length] = end;
  const { next, halted } = end;
  const { network, history } = world;
  const draft: SharedDraft = { world, self, network, history, lost: [] };
  for (const effect of effects) changeShared(draft, effect);
  const nodes = withEntry(world.nodes, self, next);
  const after = changed(world, { nodes, network: draft.network, history: draft.history });
  if (!halted) return { world: after, lost: draft.lost };
  const stopped = crash(after, self, { writes: 'cache' });
  return { world: stopped.world, lost: [...draft.lost, ...stopped.lost] };
}

function changeShared(draft: SharedDraft, effect: Effect): void {
  if (effect.kind === 'complete') draft.history = complete(draft, effect);
  if (effect.kind !== 'send') return;
  if (!draft.world.nodes.has(effect.message.dest)) {
    throw new ProgramError(draft.self, `sends to an unknown node: ${keyOf(effect.message)}`);
  }
  const network = send(draft.world, draft.network, effect.message);
  if (network === undefined) draft.lost.push(effect.message);
  else draft.network = network;
}

interface OwnEnd {
  readonly next: NodeWorld;
  readonly halted: boolean;
}

function changeOwn(
  world: World,
  self: NodeId,
  { state }: Step<unknown>,
  effects: readonly Effect[],
): OwnEnd {
  const node = nodeOf(world, self);
  const { records, disk, timers } = node;
  const draft: OwnDraft = { world, self, records, disk, timers, halted: false };
  for (const effect of effects) changeOwnBy(draft, effect);
  const clock = node.clock && withDueTimes(node.clock, timeOf(world, self).monotonic, effects);
  return { next: changedNode(node, state, draft, clock), halted: draft.halted };
}

function changeOwnBy(draft: OwnDraft, effect: Effect): void {
  switch (effect.kind) {
    case 'send':
    case 'complete':
      return;
    case 'persist':
      draft.records = frozen(withItem(draft.records, draft.records.length, effect.record));
      return;
    case 'setTimer':
      draft.timers = withEntry(draft.timers, effect.timer, effect.ticks);
      return;
    case 'cancelTimer': {
      if (!draft.timers.has(effect.timer)) return;
      const timers = new Map(draft.timers);
      timers.delete(effect.timer);
      draft.timers = timers;
      return;
    }
    case 'halt':
      draft.halted = true;
      return;
    default:
      draft.disk = store(draft, effect);
  }
}

/** Files are strings in memory. A larger offset or size is taken to be a bug in the program. */
const fileBytesMax = 1 << 24;

function store(
  { world, self, disk }: OwnDraft,
  effect: Exclude<StorageEffect, { kind: 'halt' }>,
): Disk {
  const { sectorBytes = 512, strict } = world.options;
  const orThrow = (next: Disk | undefined, file: string): Disk => {
    if (next === undefined)
      throw new ProgramError(self, `${effect.kind}: there is no file ${file}`);
    return next;
  };
  const natural = (number: number, what: string): void => {
    if (Number.isInteger(number) && number >= 0 && number <= fileBytesMax) return;
    throw new ProgramError(self, `${effect.kind}: ${number} is not a valid ${what}`);
  };
  switch (effect.kind) {
    case 'write':
      natural(effect.offset, 'offset');
      // biome-ignore lint/suspicious/noControlCharactersInRegex: bytes are all characters from 0 to 255.
      if (strict === true && !/^[\u0000-\u00ff]*$/.test(effect.bytes)) {
        throw new ProgramError(
          self,
          `writes characters above U+00FF to ${effect.file}; only bytes can be written`,
        );
      }
      return write(disk, effect, sectorBytes);
    case 'truncate':
      natural(effect.size, 'size');
      return truncate(disk, effect.file, effect.size);
    case 'rename':
      return orThrow(rename(disk, effect.from, effect.to), effect.from);
    case 'remove':
      return remove(disk, effect.file);
    case 'sync':
      return orThrow(beginSync(disk, effect.file, effect.tag), effect.file);
  }
}

function complete(
  { world, self, history }: SharedDraft,
  { outcome }: Extract<Effect, { kind: 'complete' }>,
): readonly RecordedOperation[] {
  const closed = close(history, self, { outcome, at: world.time });
  if (closed !== undefined) return closed;
  // A client may learn the outcome of an operation after a restart, but its caller is gone by then.
  const last = lastOperation(history, self)?.outcome;
  if (last?.type === 'info' && last.reason === clientCrashed) return history;
  throw new ProgramError(self, 'completes an operation, but has none open');
}

/**
 * Crashes a node. It loses its volatile state, timers and connections, and its open operation
 * becomes `info`. Its records, its synced data and the kept writes survive.
 */
export function crash(
  world: World,
  self: NodeId,
  what: Kept | 'nothing' = { writes: [] },
): { readonly world: World; readonly lost: readonly Envelope[] } {
  const node = nodeOf(world, self);
  const { kept, lost } = loseConnections(world, self);
  const down = memoized(
    world,
    node,
    `crash ${keyOf(what)}`,
    (): NodeWorld => ({
      ...node,
      up: false,
      state: undefined,
      records: what === 'nothing' ? [] : node.records,
      disk: what === 'nothing' ? emptyDisk : crashDisk(node.disk, what),
      timers: new Map(),
      crashes: node.crashes + 1,
      ...(node.clock && { clock: resetClock(node.clock, trueTime(world)) }),
    }),
  );
  const history = interrupt(world.history, self);
  return { world: changed(withNode(world, self, down), { network: kept, history }), lost };
}

export function nodeOf(world: World, self: NodeId): NodeWorld {
  const node = world.nodes.get(self);
  if (node === undefined) throw new Error(`unreachable: no node ${self} in ${world.protocol.name}`);
  return node;
}

/**
 * `new Map(map).set(key, value)`, without an array for each entry. A map that has the entry is
 * returned as it is.
 */
function withEntry<K, V>(map: ReadonlyMap<K, V>, key: K, value: V): ReadonlyMap<K, V> {
  if (map.get(key) === value) return map;
  const copy = new Map<K, V>();
  map.forEach((item, name) => {
    copy.set(name, item);
  });
  return copy.set(key, value);
}

/**
 * Replaces a node. The order of `nodes` is preserved, because world keys and event lists depend on
 * it.
 */
export function withNode(world: World, self: NodeId, node: NodeWorld): World {
  return changed(world, { nodes: withEntry(world.nodes, self, node) });
}
