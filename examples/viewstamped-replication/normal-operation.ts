/**
 * Normal operation (section 4.1 of the paper), and the state transfer of a replica that has fallen
 * behind (5.2).
 */
import { type Content, type Message, type Request, send } from './messages.ts';
import {
  acknowledge,
  adopt,
  broadcast,
  execute,
  faultsOf,
  inView,
  isPrimary,
  type Next,
  persistView,
  type Replica,
  resetTimer,
  withRequest,
} from './replica.ts';

export function receiveRequest(replica: Replica, request: Request): Next | undefined {
  if (!isPrimary(replica)) return undefined;
  const { self, view } = replica;
  const last = replica.executed.get(request.client);
  if (last?.number === request.number) {
    const reply = send(self, request.client, { type: 'Reply', view, ...last });
    return { state: replica, effects: [reply] };
  }
  if (request.number <= (replica.logged.get(request.client) ?? 0)) return undefined;
  const state = withRequest(replica, request);
  return { state, effects: broadcast(state, announcement(state)) };
}

/** The primary repeats its last Prepare until that is committed, and then sends Commit. */
export function announcement({ view, log, commit }: Replica): Content {
  const request = log.at(-1);
  if (request === undefined || commit >= log.length) return { type: 'Commit', view, commit };
  return { type: 'Prepare', view, position: log.length, request, commit };
}

export function followPrimary(
  replica: Replica,
  message: Message<'Prepare' | 'Commit'>,
): Next | undefined {
  const { self, view, status, log } = replica;
  if (message.view < view) return undefined;
  if (message.view > view || status !== 'normal') return startTransfer(replica, message);
  const isPrepare = message.type === 'Prepare';
  const needed = isPrepare ? message.position - 1 : message.commit;
  if (needed > log.length) {
    const getState = send(self, message.source, { type: 'GetState', view, after: log.length });
    return { state: replica, effects: [getState, resetTimer(replica)] };
  }
  const isNext = isPrepare && needed === log.length;
  const longer = isNext ? withRequest(replica, message.request) : replica;
  const { state } = execute(longer, message.commit);
  return { state, effects: [...(isPrepare ? [acknowledge(state)] : []), resetTimer(state)] };
}

export function receivePrepareOk(
  replica: Replica,
  { source, view, position }: Message<'PrepareOk'>,
): Next | undefined {
  if (!isPrimary(replica) || view !== replica.view) return undefined;
  if (position <= (replica.acknowledged.get(source) ?? 0)) return undefined;
  const acknowledged = new Map(replica.acknowledged).set(source, position);
  const longestFirst = [...acknowledged.values()].sort((a, b) => b - a);
  return execute({ ...replica, acknowledged }, longestFirst[faultsOf(replica) - 1] ?? 0);
}

/**
 * The paper discards the uncommitted entries at once. They must stay until the new view's log has
 * arrived.
 */
function startTransfer(replica: Replica, { view, source }: Message<'Prepare' | 'Commit'>): Next {
  const { self, log, commit } = replica;
  const state: Replica =
    replica.bug === 'state transfer'
      ? inView(replica, view, log.slice(0, commit))
      : { ...replica, status: 'transferring', view, joined: new Set(), votes: new Map() };
  const getState = send(self, source, { type: 'GetState', view, after: commit });
  return { state, effects: [...persistView(replica, view), getState, resetTimer(state)] };
}

export function receiveGetState(
  replica: Replica,
  { source, view, after }: Message<'GetState'>,
): Next | undefined {
  const { self, status, log, commit } = replica;
  if (status !== 'normal' || view !== replica.view) return undefined;
  const newState = { type: 'NewState', view, after, suffix: log.slice(after), commit } as const;
  return { state: replica, effects: [send(self, source, newState)] };
}

export function receiveNewState(
  replica: Replica,
  { view, after, suffix, commit }: Message<'NewState'>,
): Next | undefined {
  const { status, log } = replica;
  const extendsLog = after <= log.length && after + suffix.length > log.length;
  const isUseful =
    status === 'transferring' ? after <= replica.commit : status === 'normal' && extendsLog;
  if (view !== replica.view || !isUseful) return undefined;
  return adopt(replica, { view, log: [...log.slice(0, after), ...suffix], commit });
}
