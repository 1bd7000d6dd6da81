/**
 * Recovery (section 4.3 of the paper): a replica that restarts has lost its log, and fetches the
 * primary's.
 */
import type { NodeId } from 'lockstep/model';
import { type Durable, type Effects, type Message, primaryOf, send } from './messages.ts';
import {
  adopt,
  type Bug,
  broadcast,
  faultsOf,
  isPrimary,
  type Next,
  type Replica,
  resetTimer,
} from './replica.ts';

export interface Group {
  readonly replicas: readonly NodeId[];
  readonly bug?: Bug | undefined;
}

/** `stored` is absent at the first start. */
export function start({ replicas, bug }: Group, self: NodeId, stored: Durable | undefined): Next {
  const record = stored ? { nonce: stored.nonce + 1, view: stored.view } : { nonce: 0, view: 0 };
  const state: Replica = {
    self,
    replicas,
    bug,
    status: stored ? 'recovering' : 'normal',
    ...record,
    lastNormal: 0,
    log: [],
    commit: 0,
    store: new Map(),
    logged: new Map(),
    executed: new Map(),
    acknowledged: new Map(),
    joined: new Set(),
    votes: new Map(),
    responses: new Map(),
  };
  const effects = stored ? askForState(state) : [resetTimer(state)];
  return { state, effects: [{ kind: 'persist', record }, ...effects] };
}

function askForState(replica: Replica): Effects[] {
  return [...broadcast(replica, { type: 'Recovery', nonce: replica.nonce }), resetTimer(replica)];
}

/**
 * The replica accepts no view below the stored one, so the others may need a reminder to reach that
 * view.
 */
export function retryRecovery(replica: Replica): Next {
  const { view } = replica;
  const reminders = view === 0 ? [] : broadcast(replica, { type: 'StartViewChange', view });
  return { state: replica, effects: [...reminders, ...askForState(replica)] };
}

export function receiveRecovery(
  replica: Replica,
  { source, nonce }: Message<'Recovery'>,
): Next | undefined {
  if (replica.status !== 'normal') return undefined;
  const { self, view } = replica;
  const { log, commit } = isPrimary(replica) ? replica : { log: [], commit: 0 };
  const response = { type: 'RecoveryResponse', nonce, view, log, commit } as const;
  return { state: replica, effects: [send(self, source, response)] };
}

/** Recovery ends with f + 1 responses, if the primary of their latest view is among the senders. */
export function receiveRecoveryResponse(
  replica: Replica,
  { source, nonce, view, log, commit }: Message<'RecoveryResponse'>,
): Next | undefined {
  if (nonce !== replica.nonce) return undefined;
  if (view < (replica.responses.get(source) ?? replica).view) return undefined;
  const responses = new Map(replica.responses).set(source, { view, log, commit });
  const latest = Math.max(...[...responses.values()].map((response) => response.view));
  const ofPrimary = responses.get(primaryOf(replica.replicas, latest));
  if (responses.size > faultsOf(replica) && ofPrimary?.view === latest)
    return adopt(replica, ofPrimary);
  return { state: { ...replica, responses }, effects: [] };
}
