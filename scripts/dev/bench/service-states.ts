/**
 * The states for `npm run bench -- observe with-states`. They were written with the flaws in view.
 */
import type { Replica as RaftReplica } from '../../../bench/services/raft/replica.ts';
import type { Cluster } from '../../../examples/replicated-service/cluster.ts';
import type { Replica } from '../../../examples/replicated-service/replica.ts';

/** Whether two different replicas that are up are in this relation. */
const somePair =
  <T>(holds: (one: T, other: T) => boolean) =>
  ({ hosts }: Cluster<T>): boolean => {
    const apps = hosts.flatMap(({ app }) => (app === undefined ? [] : [app]));
    return apps.some((one) => apps.some((other) => one !== other && holds(one, other)));
  };

export const replicationStates = {
  'logs diverge': somePair<Replica>((one, { log }) =>
    one.log.some(
      ({ client, number }, at) =>
        at < log.length && (client !== log[at]!.client || number !== log[at]!.number),
    ),
  ),
  'an older log is longer': somePair<Replica>(
    (one, other) => one.lastNormal < other.lastNormal && one.log.length > other.log.length,
  ),
  'a view change has failed': somePair<Replica>(({ view, lastNormal }) => view > lastNormal + 1),
  'a replica recovers during a view change': somePair<Replica>(
    (one, other) => one.status === 'recovering' && other.status === 'changing',
  ),
  'a replica recovers before another has committed its log': somePair<Replica>(
    (one, other) => one.status === 'recovering' && other.log.length > 0 && other.commit === 0,
  ),
};

export const raftStates = {
  'logs diverge': somePair<RaftReplica>(({ state }, { state: { log } }) =>
    state.log.some(({ term }, at) => at < log.length && term !== log[at]!.term),
  ),
  'an older log is longer': somePair<RaftReplica>(
    ({ state: { log } }, { state: other }) =>
      log.length > other.log.length && log.at(-1)!.term < (other.log.at(-1)?.term ?? 0),
  ),
  'a follower is far behind': somePair<RaftReplica>(
    (one, other) => one.role === 'leader' && one.commit > other.commit + 3,
  ),
};
