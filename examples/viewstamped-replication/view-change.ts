/** View changes (section 4.2 of the paper). */
import type { NodeId } from 'lockstep/model';
import { type Message, primaryOf, send, type Vote } from './messages.ts';
import {
  adopt,
  broadcast,
  execute,
  faultsOf,
  inView,
  type Next,
  persistView,
  type Replica,
  resetTimer,
} from './replica.ts';

export function joinViewChange(replica: Replica, view: number): Next {
  const state: Replica = {
    ...replica,
    status: 'changing',
    view,
    joined: new Set(),
    votes: new Map(),
  };
  const announced = broadcast(replica, { type: 'StartViewChange', view });
  return { state, effects: [...persistView(replica, view), ...announced, resetTimer(state)] };
}

export function receiveViewChange(
  replica: Replica,
  message: Message<'StartViewChange' | 'DoViewChange'>,
): Next | undefined {
  const isLater = message.view > replica.view;
  if (!isLater && (message.view < replica.view || replica.status !== 'changing')) return undefined;
  const joined = isLater ? joinViewChange(replica, message.view) : { state: replica, effects: [] };
  const counted =
    message.type === 'DoViewChange'
      ? countVote(joined.state, message.source, message)
      : countSupporter(joined.state, message.source);
  return { state: counted.state, effects: [...joined.effects, ...counted.effects] };
}

/** A replica votes once f others have joined the view change. */
function countSupporter(replica: Replica, source: NodeId): Next {
  if (replica.joined.has(source)) return { state: replica, effects: [] };
  const state = { ...replica, joined: new Set(replica.joined).add(source) };
  if (state.joined.size !== faultsOf(state)) return { state, effects: [] };
  const { self, view, log, commit, lastNormal } = state;
  const vote = { view, log, commit, lastNormal };
  const primary = primaryOf(state.replicas, view);
  if (primary === self) return countVote(state, self, vote);
  return { state, effects: [send(self, primary, { type: 'DoViewChange', ...vote })] };
}

function countVote(replica: Replica, voter: NodeId, vote: Vote): Next {
  const votes = new Map(replica.votes).set(voter, vote);
  const state = { ...replica, votes };
  const hasQuorum = votes.size > faultsOf(replica) && votes.has(replica.self);
  return hasQuorum ? startView(state) : { state, effects: [] };
}

function startView(replica: Replica): Next {
  const { view } = replica;
  const votes = replica.replicas.flatMap((node) => replica.votes.get(node) ?? []);
  const { log } = votes.toSorted(mostRecentFirst)[0] as Vote;
  const committed = Math.max(...votes.map(({ commit }) => commit));
  const { state, effects: replies } = execute(inView(replica, view, log), committed);
  const started = broadcast(state, { type: 'StartView', view, log, commit: state.commit });
  return { state, effects: [...started, ...replies, resetTimer(state)] };
}

function mostRecentFirst(a: Vote, b: Vote): number {
  return b.lastNormal - a.lastNormal || b.log.length - a.log.length;
}

export function receiveStartView(
  replica: Replica,
  message: Message<'StartView'>,
): Next | undefined {
  if (message.view < replica.view) return undefined;
  // A second copy would discard the entries that have been appended since the first.
  if (message.view === replica.view && replica.status === 'normal') return undefined;
  return adopt(replica, message);
}
