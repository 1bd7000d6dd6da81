/**
 * The client's part in removing an empty register. The client has answered once a quorum has accepted. Any other acceptor
 * may still hold an older value, so none may forget the register until all have confirmed that they do not.
 */
import { send } from '../lib/effects.ts';
import type { NodeId, Step } from '../protocol.ts';
import { type Ballot, isSame } from './ballot.ts';
import type { Message, PaxosEffect, Setting } from './message.ts';

export interface Removal {
  readonly key: string;
  /** The ballot in which the empty register was chosen. */
  readonly ballot: Ballot;
  /** The acceptors that have answered neither `Accepted` nor `Absent`. */
  readonly waiting: readonly NodeId[];
}

interface Remover {
  readonly setting: Setting;
  readonly self: NodeId;
  readonly removals: readonly Removal[];
}

/** Bounds a client's memory while an acceptor is down. The register of a dropped removal stays until its key is used again. */
const removalsMax = 256;

/** Sends `Remove` if no acceptor is awaited, and otherwise tracks the removal in place of an earlier one of its key.
 * This is Announce of Removal.tla. */
export function announce<State extends Remover>(
  state: State,
  removal: Removal,
): Step<State, PaxosEffect> {
  const { self: source, setting } = state;
  const { key, ballot, waiting } = removal;
  const others = state.removals.filter((other) => other.key !== key);
  if (waiting.length > 0)
    return { state: { ...state, removals: [...others, removal].slice(-removalsMax) }, effects: [] };
  return {
    state: { ...state, removals: others },
    effects: setting.acceptors.map((dest) => send({ type: 'Remove', source, dest, key, ballot })),
  };
}

/** Counts a confirmation that arrives after the answer. */
export function countClear<State extends Remover>(
  state: State,
  message: Message,
): Step<State, PaxosEffect> | undefined {
  if (message.type !== 'Accepted' && message.type !== 'Absent') return undefined;
  const removal = state.removals.find(({ ballot }) => isSame(message.ballot, ballot));
  if (removal === undefined) return undefined;
  const waiting = removal.waiting.filter((acceptor) => acceptor !== message.source);
  return announce(state, { ...removal, waiting });
}
