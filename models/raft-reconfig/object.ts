/**
 * The sequential specification for clients: a key-value store, and beside it the membership. It
 * shares no code with the servers.
 */
import {
  type KvInput,
  type KvOutput,
  type KvState,
  kv,
  type NodeId,
  type SequentialObject,
} from 'lockstep/model';
import type { Change, Members, MembershipOperation } from '../../impl/raft-reconfig/change.ts';

export type Operation = KvInput | MembershipOperation;

/** The members after a change, or undefined if it does not apply. */
export function changed({ voters, learners }: Members, change: Change): Members | undefined {
  const roles = new Map([
    ...voters.map((name) => [name, 'voter'] as const),
    ...learners.map((name) => [name, 'learner'] as const),
  ]);
  if (change.type === 'voters') {
    if (!change.servers.every((name) => roles.has(name))) return undefined;
    for (const name of voters) roles.delete(name);
    for (const name of change.servers) roles.set(name, 'voter');
  } else if (change.type === 'add' && !roles.has(change.server))
    roles.set(change.server, 'learner');
  else if (change.type === 'promote' && roles.get(change.server) === 'learner')
    roles.set(change.server, 'voter');
  else if (change.type !== 'remove' || !roles.delete(change.server)) return undefined;
  const having = (role: string) =>
    [...roles.keys()].filter((name) => roles.get(name) === role).sort();
  return having('voter').length === 0
    ? undefined
    : { voters: having('voter'), learners: having('learner') };
}

interface State {
  readonly store: KvState;
  readonly members: Members;
}

export function storeWithMembers(
  voters: readonly NodeId[],
): SequentialObject<State, Operation, unknown> {
  return {
    name: 'kv with membership',
    initial: { store: kv.initial, members: { voters: voters.toSorted(), learners: [] } },
    apply(state, input) {
      if ('key' in input)
        return kv
          .apply(state.store, input)
          .map(({ state: store, output }) => ({ state: { ...state, store }, output }));
      if (input.type === 'members') return [{ state, output: state.members }];
      const members = changed(state.members, input);
      // A refused change fails, so no client sees this output.
      return [
        members ? { state: { ...state, members }, output: null } : { state, output: 'refused' },
      ];
    },
    key: ({ store, members }) => `${JSON.stringify(members)} ${kv.key(store)}`,
    partition: (input) => ('key' in input ? `key ${input.key}` : 'members'),
    isRead: ({ type }) => type === 'get' || type === 'members',
    describe(input, output, outcome) {
      if ('key' in input) return kv.describe(input, output as KvOutput, outcome);
      return `${Object.values(input).flat().join(' ')} -> ${outcome === 'ok' ? JSON.stringify(output) : outcome}`;
    },
  };
}
