/** The picture of Paxos: what each acceptor has promised and accepted. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Acceptor } from '../../impl/paxos/acceptor.ts';
import type { Ballot } from '../../impl/paxos/ballot.ts';
import type { Acceptor as DecreeAcceptor } from '../../impl/paxos/single-decree/acceptor.ts';
import { nodesWith, rowOf, valueText } from '../lib/picture.ts';

const columns = ['promised', 'accepted in', 'value'];
const none: Cell = { text: '–' };

const ballotCell = ({ round, client }: Ballot): Cell =>
  round > 0 ? { text: `${round} ${client}`, group: `${round} ${client}` } : none;

/** CASPaxos: a row for each register of each acceptor. */
function registerRows(world: World) {
  return nodesWith<Acceptor>(world, 'cells').flatMap((node) => {
    const rows = [...node.state.cells.values()].flatMap((bucket) =>
      [...bucket].map(([key, { promised, accepted }]) => {
        const value = { text: valueText(accepted.register.value) };
        return rowOf(node, `key ${key}`, [
          ballotCell(promised),
          ballotCell(accepted.ballot),
          value,
        ]);
      }),
    );
    const note = node.state.formatted ? '' : 'empty disk';
    return rows.length > 0 ? rows : [rowOf(node, note, [none, none, none])];
  });
}

function decreeRows(world: World) {
  const numberCell = (ballot = 0): Cell =>
    ballot > 0 ? { text: `${ballot}`, group: ballot } : none;
  return nodesWith<DecreeAcceptor>(world, 'promised').map((node) => {
    const { promised, accepted } = node.state;
    const value = { text: valueText(accepted?.value) };
    return rowOf(node, '', [numberCell(promised), numberCell(accepted?.ballot), value]);
  });
}

function picture(world: World): readonly Widget[] {
  const rows = [...registerRows(world), ...decreeRows(world)];
  return [{ kind: 'table', title: 'Ballots at each acceptor', columns, rows }];
}

export const lesson: Lesson = { picture };
