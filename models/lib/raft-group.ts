/**
 * For models of protocols that stand on Raft: the committed log as the network shows it, and small
 * variants of a protocol.
 */
import {
  createWorld,
  type Effect,
  type Event,
  type Move,
  type NodeId,
  type Protocol,
  type Step,
  type World,
} from 'lockstep/model';
import { quorumIndex } from '../../impl/lib/quorum.ts';
import type { Command, Entry } from '../../impl/raft/command.ts';
import type { Message } from '../../impl/raft/message.ts';
import { playedOrThrow } from './played-or-throw.ts';
import { type AnyProgram, mapPrograms } from './programs.ts';

interface Sent {
  readonly entry: Entry;
  readonly previousTerm: number;
}

/** What the messages `last` say about the logs. */
interface Logs {
  last: readonly unknown[];
  /** By `index term`. */
  readonly entries: Map<string, Sent>;
  /** By term and follower, the last index that it has acknowledged. */
  readonly matched: Map<number, Map<NodeId, number>>;
  tip: number;
  commands: readonly Command[];
}

const byMessages = new WeakMap<object, readonly Command[]>();
let recent: Logs | undefined;

/**
 * The committed commands, in order. An entry is committed once a majority has acknowledged it, or a
 * later one, in the term that wrote it. No crash takes that back, and no server's own opinion
 * counts. The group needs two servers at least, and unordered links.
 */
export function committedCommands({ network }: World, servers: number): readonly Command[] {
  const { everSent } = network;
  const known = byMessages.get(everSent);
  if (known !== undefined) return known;
  // Consecutive worlds of a run differ in their last messages only.
  if (recent === undefined || !startsWith(everSent, recent.last))
    recent = { last: [], entries: new Map(), matched: new Map(), tip: 0, commands: [] };
  for (const message of everSent.slice(recent.last.length))
    note(recent, message as Message, servers);
  recent.last = everSent;
  byMessages.set(everSent, recent.commands);
  return recent.commands;
}

function startsWith(list: readonly unknown[], start: readonly unknown[]): boolean {
  return start.every((item, index) => list[index] === item);
}

function note(logs: Logs, message: Message, servers: number): void {
  if (message.type === 'AppendEntriesRequest')
    for (const [offset, entry] of message.entries.entries()) {
      const previousTerm = message.entries[offset - 1]?.term ?? message.prevLogTerm;
      logs.entries.set(`${message.prevLogIndex + offset + 1} ${entry.term}`, {
        entry,
        previousTerm,
      });
    }
  if (message.type !== 'AppendEntriesResponse' || !message.success) return;
  const { term, source, matchIndex } = message;
  const matched = logs.matched.get(term) ?? new Map<NodeId, number>();
  logs.matched.set(term, matched.set(source, Math.max(matched.get(source) ?? 0, matchIndex)));
  // The leader has all that it sent.
  const tip = quorumIndex([...matched.values()], Math.floor(servers / 2));
  const added: Command[] = [];
  let sent = logs.entries.get(`${tip} ${term}`);
  for (let index = tip; sent !== undefined && index > logs.tip; index--) {
    added.unshift(sent.entry.command);
    sent = logs.entries.get(`${index - 1} ${sent.previousTerm}`);
  }
  if (added.length === 0) return;
  logs.tip = tip;
  logs.commands = [...logs.commands, ...added];
}

/**
 * For `refine`: the protocol begins where the moves lead, has no timers, and syncs at once. Its
 * nodes must not crash.
 */
export function startedBy(protocol: Protocol, moves: readonly (Move | Event)[]): Protocol {
  let first: World | undefined;
  return mapPrograms(protocol, (program) => ({
    start(self) {
      first ??= playedOrThrow(createWorld(protocol, {}), moves).world;
      return { state: first.nodes.get(self)?.state, effects: [] };
    },
    receive: (state, message) => syncedAtOnce(program, program.receive(state, message)),
    call: (state, operation) => syncedAtOnce(program, program.call?.(state, operation)),
  }));
}

function syncedAtOnce(
  program: AnyProgram,
  step: Step<unknown> | undefined,
): Step<unknown> | undefined {
  if (step === undefined) return undefined;
  let { state } = step;
  const effects: Effect[] = [...step.effects];
  // The loop also visits the effects that it appends.
  for (const effect of effects) {
    const next = effect.kind === 'sync' ? program.synced?.(state, effect.tag, 'ok') : undefined;
    state = next?.state ?? state;
    effects.push(...(next?.effects ?? []));
  }
  return { state, effects: effects.filter(({ kind }) => kind === 'send' || kind === 'complete') };
}
