/**
 * The picture of Paxos: what each acceptor holds now, and its promises and votes in each ballot.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Operation } from '../../impl/lib/key-value.ts';
import type { Acceptor } from '../../impl/paxos/acceptor.ts';
import { type Ballot, isBelow } from '../../impl/paxos/ballot.ts';
import type { Client } from '../../impl/paxos/client.ts';
import type { AcceptorRecord, Message } from '../../impl/paxos/message.ts';
import type { Acceptor as DecreeAcceptor } from '../../impl/paxos/single-decree/acceptor.ts';
import { type Drawn, nodesWith, operationText, rowOf, valueText } from '../lib/picture.ts';

/** Ballots as 1, 2, 3, in their order: the proposers take turns. */
function ballotText({ round, client }: Ballot, { protocol: { clients } }: World): string {
  return String(Math.max(0, (round - 1) * clients.length + clients.toSorted().indexOf(client) + 1));
}

const valueCell = (value: unknown): Cell => ({
  text: valueText(value),
  group: valueText(value),
  tone: 'solid',
});

function acceptorRow(node: Drawn<Acceptor>, world: World) {
  const registers = [...node.state.cells.values()].flatMap((bucket) => [...bucket.values()]);
  const note = registers
    .map(({ promised }) => `promised ${ballotText(promised, world)}`)
    .join(', ');
  const values = registers.flatMap(({ accepted }) => accepted.register.value ?? []);
  return rowOf(node, node.state.formatted ? note : 'empty disk', values.map(valueCell));
}

function ballotsOf(world: World, columns: readonly string[]): Widget {
  const disks = columns.map((name) => {
    const records = world.nodes.get(name)?.records as readonly AcceptorRecord[];
    return records.filter((record) => 'ballot' in record);
  });
  const ballots = disks
    .flat()
    .map(({ ballot }) => ballot)
    .sort((a, b) => (isBelow(a, b) ? -1 : 1));
  const rows = [...new Set(ballots.map((ballot) => ballotText(ballot, world)))]
    .slice(-5)
    .map((label) => {
      const cells = disks.map((records): Cell => {
        const last = records.findLast(({ ballot }) => ballotText(ballot, world) === label);
        if (last?.type === 'acceptance') return valueCell(last.register.value);
        return { text: last?.type ?? '', tone: 'pending' };
      });
      const votes = cells.filter(({ tone }) => tone === 'solid').length;
      return { label, note: 2 * votes > columns.length ? 'a majority' : '', cells };
    });
  return { kind: 'table', title: 'Promises and accepted values, by ballot', columns, rows };
}

function picture(world: World): readonly Widget[] {
  const acceptors = nodesWith<Acceptor>(world, 'cells');
  const proposers = nodesWith<Client>(world, 'attempt').map((node) => {
    const { attempt } = node.state;
    return rowOf(
      node,
      attempt?.phase.type ?? '',
      attempt ? [{ text: `ballot ${ballotText(attempt.ballot, world)}` }] : [],
    );
  });
  const ofDecree = nodesWith<DecreeAcceptor>(world, 'promised').map((node) =>
    rowOf(node, `promised ${node.state.promised}`, [valueCell(node.state.accepted?.value)]),
  );
  const rows = [...acceptors.map((node) => acceptorRow(node, world)), ...proposers, ...ofDecree];
  return [
    { kind: 'nodes', title: 'No two proposers use the same ballot.', rows },
    ballotsOf(
      world,
      acceptors.map(({ name }) => name),
    ),
  ];
}

export const lesson: Lesson = {
  picture,
  messageText(message: Message) {
    if (!('key' in message)) return undefined; // Single-decree Paxos has other messages.
    const register =
      'last' in message
        ? message.last.register
        : 'register' in message
          ? message.register
          : undefined;
    return register?.value ? `${message.type} ${valueText(register.value)}` : undefined;
  },
  operationText: (operation: Operation) =>
    operation.type === 'cas'
      ? `${operation.key}=${valueText(operation.to)} if ${valueText(operation.from ?? 'empty')}`
      : operationText(operation),
};
