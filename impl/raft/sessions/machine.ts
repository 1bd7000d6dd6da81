/**
 * The replicated state: the application's state (state-machine.ts), and a session for each client
 * (thesis, section 6.3), so that a command that is in the log twice is executed once. It is a
 * function of the log alone. If there are too many sessions, the least recently used one expires.
 *
 * A late copy of an executed command must not open a new session. So a command opens one only if
 * its client already knew (`opened`) the last index at which an expired session was used (`ended`).
 * This replaces the thesis's RegisterClient entry. See specs/raft/sessions/Sessions.tla.
 */

import { isNewRequest, type RequestTable } from '../../lib/client/request-table.ts';
import { withEntry, without } from '../../lib/collections/sorted-map.ts';
import type { Command, Configuration, Opaque, Request, SessionRequest } from '../command.ts';
import type { StateMachine, Store } from '../state-machine.ts';

export interface Session {
  /** The number of the client's last command, and its response. */
  readonly number: number;
  readonly answer: Opaque;
  /** The index of that command in the log. */
  readonly used: number;
}

/**
 * In a snapshot the state is encoded as a `Store`. A server applies entries to the decoded state.
 */
export interface Machine<State = Store> {
  readonly store: State;
  readonly sessions: RequestTable<Session>;
  /** The last index at which an expired session was used. */
  readonly ended: number;
  /**
   * The last configuration that was applied, so that snapshots contain it. Absent before the first
   * membership change.
   */
  readonly configuration?: Configuration;
}

export const firstMachine: Machine = { store: new Map(), sessions: new Map(), ended: 0 };

/** Commands of a client come in order, but old ones may come again. */
export function isNew(machine: Machine<unknown>, { client, number }: Request): boolean {
  return isNewRequest(machine.sessions, client, number);
}

/** Whether the client has a session, or may begin one with this request. */
export function hasSession(machine: Machine<unknown>, { client, opened }: SessionRequest): boolean {
  return machine.sessions.has(client) || opened >= machine.ended;
}

export interface ApplyOptions<State> {
  readonly index: number;
  readonly sessionsMax: number;
  readonly apply: StateMachine<State>['apply'];
}

/** The machine after the entry at this index. */
export function applied<State>(
  machine: Machine<State>,
  command: Command,
  { index, sessionsMax, apply }: ApplyOptions<State>,
): Machine<State> {
  if (command === 'NoOp') return machine;
  if (!isNew(machine, command) || !hasSession(machine, command)) return machine;
  const { client, number, operation, valueBytesMax } = command;
  const { state, output } = apply(machine.store, operation, { client, index, valueBytesMax });
  const sessions = withEntry(machine.sessions, client, { number, answer: output, used: index });
  return closeOldest({ ...machine, store: state, sessions }, sessionsMax);
}

function closeOldest<State>(machine: Machine<State>, sessionsMax: number): Machine<State> {
  if (machine.sessions.size <= sessionsMax) return machine;
  const [client, { used }] = [...machine.sessions].reduce((oldest, other) =>
    other[1].used < oldest[1].used ? other : oldest,
  );
  const sessions = without(machine.sessions, client);
  return { ...machine, sessions, ended: Math.max(machine.ended, used) };
}
