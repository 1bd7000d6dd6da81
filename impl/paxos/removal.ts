/**
 * The client's part in the garbage collection of an empty register. The client answers once a
 * quorum has accepted. Any other acceptor may still hold an older value, so no acceptor may drop
 * the register until all have confirmed that they do not. Both the confirmation and the removal are
 * retransmitted until each acceptor has acknowledged them.
 */
import { cancelTimer, optionalTimer, send } from '../lib/effects.ts';
import type { NodeId, Step } from '../protocol.ts';
import { type Ballot, isSame } from './ballot.ts';
import type { Message, PaxosEffect, Setting } from './message.ts';
import type { Register } from './register.ts';

export interface Removal {
  readonly key: string;
  /** The ballot in which the empty register was chosen, and that register. */
  readonly ballot: Ballot;
  readonly register: Register;
  /** `confirming` waits for `Accepted` or `Absent`, and `removing` for `Removed`. */
  readonly phase: 'confirming' | 'removing';
  /** The acceptors that have not answered in this phase. */
  readonly waiting: readonly NodeId[];
}

interface Remover {
  readonly setting: Setting;
  readonly self: NodeId;
  readonly removals: readonly Removal[];
}

/** Replaces the removal of this key. The timer runs exactly while the client tracks any removal. */
function track<State extends Remover>(
  state: State,
  key: string,
  removal: Removal | undefined,
): Step<State, PaxosEffect> {
  const { removalTicks, removalsMax } = state.setting;
  const others = state.removals.filter((other) => other.key !== key);
  const removals = removal === undefined ? others : [...others, removal].slice(-removalsMax);
  const next = { ...state, removals };
  if (!Number.isFinite(removalTicks)) return { state: next, effects: [] };
  if (removals.length === 0) return { state: next, effects: [cancelTimer('removal')] };
  const isFirst = state.removals.length === 0;
  return { state: next, effects: isFirst ? optionalTimer('removal', removalTicks) : [] };
}

/**
 * Sends `Remove` once every acceptor has confirmed the empty register. This is Announce of
 * Removal.tla.
 */
export function announce<State extends Remover>(
  state: State,
  removal: Removal,
): Step<State, PaxosEffect> {
  const { key, waiting } = removal;
  if (waiting.length > 0) return track(state, key, removal);
  const { acceptors, removalTicks } = state.setting;
  const removing: Removal = { ...removal, phase: 'removing', waiting: acceptors };
  const step = track(state, key, Number.isFinite(removalTicks) ? removing : undefined);
  return { ...step, effects: [...requests(state.self, removing), ...step.effects] };
}

function requests(source: NodeId, removal: Removal): readonly PaxosEffect[] {
  const { key, ballot, register, phase, waiting } = removal;
  return waiting.map((dest) =>
    phase === 'confirming'
      ? send({ type: 'Confirm', source, dest, key, ballot, register })
      : send({ type: 'Remove', source, dest, key, ballot }),
  );
}

/** Handles the timer `removal`. */
export function retryRemovals<State extends Remover>(state: State): Step<State, PaxosEffect> {
  const { self, removals, setting } = state;
  const repeated = removals
    .slice(0, setting.removalBatchMax)
    .flatMap((removal) => requests(self, removal));
  return { state, effects: [...repeated, ...optionalTimer('removal', setting.removalTicks)] };
}

/** Counts a reply that arrives after the client has answered. */
export function receiveRemovalReply<State extends Remover>(
  state: State,
  message: Message,
): Step<State, PaxosEffect> | undefined {
  const removal = state.removals.find(({ ballot }) => isSame(message.ballot, ballot));
  if (removal === undefined) return undefined;
  const { key, phase } = removal;
  const { type, source } = message;
  const waiting = removal.waiting.filter((acceptor) => acceptor !== source);
  if (phase === 'removing') {
    if (type !== 'Removed') return undefined;
    return track(state, key, waiting.length > 0 ? { ...removal, waiting } : undefined);
  }
  // A later request uses the register. If that leaves it empty, its client removes it.
  if (type === 'Superseded') return track(state, key, undefined);
  if (type !== 'Accepted' && type !== 'Absent') return undefined;
  return announce(state, { ...removal, waiting });
}
