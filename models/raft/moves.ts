/** Short names for the moves of Raft's scenarios. */
import {
  arrive,
  call,
  copy,
  type Event,
  input,
  type KvInput,
  loseAll,
  type Move,
  type NodeId,
  synced,
  timer,
  work,
} from 'lockstep/model';
import type { Message } from '../../impl/raft/message.ts';
import type { Node } from '../../impl/raft/node/node-state.ts';
import type { Transfer } from '../../impl/raft/transfer.ts';

export const servers = ['s1', 's2', 's3'];

const kv = (client: NodeId, operation: KvInput): Event => call(client, operation);
export const get = (client: NodeId, key = 'x'): Event => kv(client, { type: 'get', key });
export const put = (client: NodeId, value: string | null, key = 'x'): Event =>
  kv(client, { type: 'put', key, value });
export const append = (client: NodeId, value: string, key = 'x'): Event =>
  kv(client, { type: 'append', key, value });

/** An operator's request to transfer leadership. */
export const transfer = (leader: NodeId, target: NodeId): Event =>
  input(leader, { type: 'transfer', target } satisfies Transfer);

/** Messages by their type and both ends, with the types checked. */
const named =
  (move: (words: string) => Move | undefined) =>
  (type: Message['type'], source: NodeId, dest: NodeId): Move =>
    move(`${type} ${source} ${dest}`) as Move;
export const deliver = named((words) => arrive(words)[0]);
export const duplicate = named((words) => copy(words)[0]);

/**
 * The voters elect this server. Their election timers fire first, and their own PreVotes are lost.
 */
export const elect = (candidate: NodeId, ...voters: readonly NodeId[]): readonly Move[] => [
  (world) =>
    voters
      .filter((voter) => {
        const node = world.nodes.get(voter)?.state as Node | undefined;
        return node !== undefined && ![null, voter].includes(node.server.leader);
      })
      .map((voter) => timer(voter, 'election')),
  loseAll,
  () => [timer(candidate, 'election')],
  work(candidate, ...voters),
];

/** A server sends one voter a PreVote, and begins a new term if it is granted. */
export const ask = (candidate: NodeId, voter: NodeId): readonly Move[] => [
  () => [timer(candidate, 'election')],
  deliver('PreVoteRequest', candidate, voter),
  deliver('PreVoteResponse', voter, candidate),
  synced(candidate),
];

/** A server is elected by one voter, and has sent nothing since. */
export const win = (candidate: NodeId, voter: NodeId): readonly Move[] => [
  ...ask(candidate, voter),
  deliver('RequestVoteRequest', candidate, voter),
  synced(voter),
  deliver('RequestVoteResponse', voter, candidate),
  synced(candidate),
];
