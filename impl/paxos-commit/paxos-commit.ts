/**
 * Paxos Commit (Gray and Lamport, "Consensus on Transaction Commit", ACM TODS 31(1), 2006, section
 * 4), configured: any number of participants, acceptors and leaders, one client, one transaction.
 * With one acceptor and one leader on one site it is two-phase commit (section 5).
 */

import { withOptions } from '../lib/option-classes.ts';
import { checkNonNegative } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type AcceptorProgram, acceptorProgram } from './acceptor.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { type LeaderProgram, leaderProgram } from './leader-program.ts';
import type { Transaction } from './message.ts';
import { type ParticipantProgram, participantProgram } from './participant.ts';
import { paxosCommitShapes } from './shapes.ts';

export type PaxosCommitProgram =
  | ParticipantProgram
  | AcceptorProgram
  | LeaderProgram
  | ClientProgram;

/**
 * Throws RangeError if there are no participants, acceptors or leaders, or if two nodes have one
 * name.
 */
export function paxosCommit(transaction: Transaction): Protocol<PaxosCommitProgram> {
  const { participants, acceptors, leaders, client } = transaction;
  checkNonNegative({ ballotMax: transaction.ballotMax ?? Infinity });
  const roles: readonly (readonly [readonly NodeId[], PaxosCommitProgram])[] = [
    [participants, participantProgram(transaction)],
    [acceptors, acceptorProgram(transaction)],
    [leaders, leaderProgram(transaction)],
    [[client], clientProgram(transaction)],
  ];
  if (roles.some(([nodes]) => nodes.length === 0)) throw new RangeError('a role without a node');
  const programs = new Map(
    roles.flatMap(([nodes, program]) => nodes.map((node) => [node, program] as const)),
  );
  const nodes = roles.flatMap(([ofRole]) => ofRole);
  if (programs.size < nodes.length) throw new RangeError(`two of ${nodes} are the same node`);
  const protocol: Protocol<PaxosCommitProgram> = {
    name: 'paxos-commit',
    nodes,
    clients: [client, ...participants],
    program(node) {
      const program = programs.get(node);
      if (program === undefined) throw new RangeError(`${node} takes no part in the transaction`);
      return program;
    },
  };
  const checked = validated(protocol, paxosCommitShapes(transaction));
  return withOptions(checked, transaction, {
    fixed: ['participants', 'acceptors', 'leaders', 'client'],
    changeable: ['ballotMax'],
  });
}
