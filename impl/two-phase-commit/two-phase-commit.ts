/**
 * Two-phase commit with presumed abort (Gray 1978; Mohan, Lindsay and Obermarck 1986), configured:
 * one coordinator, one client, any number of participants, one transaction. The participants'
 * values can be read by operations of their own.
 */

import { withOptions } from '../lib/option-classes.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type ClientProgram, clientProgram } from './client-program.ts';
import { type CoordinatorProgram, coordinatorProgram } from './coordinator-program.ts';
import { type ParticipantProgram, participantProgram } from './participant-program.ts';
import { twoPhaseCommitShapes } from './shapes.ts';
import type { Transaction } from './transaction.ts';

export type TwoPhaseCommitProgram = CoordinatorProgram | ParticipantProgram | ClientProgram;

/**
 * Throws RangeError if there are no participants, if a reader is not a participant, or if two nodes
 * have one name.
 */
export function twoPhaseCommit(transaction: Transaction): Protocol<TwoPhaseCommitProgram> {
  const { participants, readers, coordinator, client } = transaction;
  const nodes = [coordinator, ...participants, client];
  if (participants.length === 0) throw new RangeError('two-phase commit without participants');
  if (new Set(nodes).size < nodes.length) throw new RangeError(`two of ${nodes} are the same node`);
  if (!readers.every((reader) => participants.includes(reader))) {
    throw new RangeError(`not all of ${readers} are participants`);
  }
  const programs = new Map<NodeId, TwoPhaseCommitProgram>();
  programs.set(coordinator, coordinatorProgram(transaction));
  for (const rm of participants) programs.set(rm, participantProgram(transaction));
  programs.set(client, clientProgram(transaction));
  const protocol: Protocol<TwoPhaseCommitProgram> = {
    name: 'two-phase-commit',
    nodes,
    clients: [client, ...participants],
    program(node) {
      const program = programs.get(node);
      if (program === undefined) throw new RangeError(`${node} takes no part in the transaction`);
      return program;
    },
  };
  const checked = validated(protocol, twoPhaseCommitShapes(transaction));
  return withOptions(checked, transaction, {
    fixed: ['participants', 'coordinator', 'client', 'readers'],
    changeable: ['cooperative'],
  });
}
