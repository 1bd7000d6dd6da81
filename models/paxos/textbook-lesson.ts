/** The picture of the textbook version. */
import type { Cell, Lesson, TypesOf, Widget, World } from 'lockstep/model';
import type { Acceptor } from '../../impl/paxos/single-decree/acceptor.ts';
import type { Message, Proposal } from '../../impl/paxos/single-decree/message.ts';
import type { singleDecreePaxos } from '../../impl/paxos/single-decree/single-decree.ts';
import { nodesWith, rowOf, toneOf } from '../lib/picture.ts';

type Paxos = TypesOf<typeof singleDecreePaxos>;

const proposalText = ({ value, ballot }: Proposal): string => `${value} in ${ballot}`;

function picture(world: World<Paxos>): readonly Widget[] {
  const acceptors = nodesWith<Acceptor>(world, 'promised');
  const votes = world.network.everSent.filter((each) => each.type === 'Accepted');
  const cellOf = (proposal: Proposal): Cell => {
    const count = votes.filter((vote) => vote.proposal.ballot === proposal.ballot).length;
    return {
      text: proposalText(proposal),
      group: proposal.value,
      tone: toneOf(2 * count > acceptors.length),
    };
  };
  const rows = acceptors.map((node) => {
    const { promised, accepted } = node.state;
    return rowOf(
      node,
      promised > 0 ? `promised ${promised}` : '',
      accepted === null ? [] : [cellOf(accepted)],
    );
  });
  return [{ kind: 'nodes', title: '"v1 in 2" was accepted in ballot 2. Solid: chosen.', rows }];
}

function messageText(message: Message): string {
  if ('proposal' in message) return `${message.type} ${proposalText(message.proposal)}`;
  if (message.type === 'Refused') return message.type;
  const last = message.type === 'Promise' && message.last;
  return `${message.type} ${message.ballot}${last ? `, ${proposalText(last)}` : ''}`;
}

export const lesson: Lesson = {
  picture,
  messageText,
  operationText: ({ value }: { value: string }) => `propose ${value}`,
};
