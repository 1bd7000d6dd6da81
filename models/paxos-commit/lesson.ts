/**
 * The picture of Paxos Commit: the votes that each acceptor has accepted, and the phase of each
 * party.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Acceptor } from '../../impl/paxos-commit/acceptor.ts';
import type { Participant } from '../../impl/paxos-commit/participant.ts';
import { nodesWith, rowOf, toneOf } from '../lib/picture.ts';

function voteCell({ instances }: Acceptor, participant: string): Cell {
  const { accepted } = instances.get(participant) ?? {};
  if (accepted === undefined || accepted.vote === 'none') return { text: '–' };
  return { text: `b${accepted.ballot} ${accepted.vote}`, group: accepted.vote };
}

function picture(world: World): readonly Widget[] {
  const parties = nodesWith<Participant>(world, 'phase');
  const { participants = [], acceptors = [] } = parties[0]?.state.transaction ?? {};
  const votes = nodesWith<Acceptor>(world, 'instances')
    .filter(({ name }) => acceptors.includes(name))
    .map((node) =>
      rowOf(
        node,
        '',
        participants.map((name) => voteCell(node.state, name)),
      ),
    );
  const phases = parties.map((node) => {
    const { phase } = node.state;
    const tone = phase === 'aborted' ? 'bad' : toneOf(phase === 'committed');
    return rowOf(node, '', [{ text: phase, group: phase, tone }]);
  });
  return [
    { kind: 'table', title: 'Accepted votes (b0: ballot 0)', columns: participants, rows: votes },
    { kind: 'table', title: 'The transaction at each party', columns: ['phase'], rows: phases },
  ];
}

export const lesson: Lesson = {
  upperNodes: ['client', 'leader1', 'leader2'],
  picture,
};
