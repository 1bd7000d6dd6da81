/**
 * The picture of leases: who holds one, who believes that it leads, and the tokens that the storage
 * has accepted.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Message, Operation, Stored } from '../../impl/leader-lease/message.ts';
import type { Client } from '../../impl/leader-lease/session.ts';
import type { Storage } from '../../impl/leader-lease/storage.ts';
import type { Store } from '../../impl/leader-lease/store.ts';
import { nodesWith, rowOf, toneOf, valueText } from '../lib/picture.ts';

const storedCell = ({ token, value }: Pick<Stored, 'token' | 'value'>): Cell => ({
  text: `${valueText(value)} #${token}`,
  group: token,
});

function picture(world: World): readonly Widget[] {
  const clients = nodesWith<Client>(world, 'sessions').map((node) => {
    const sessions = [...node.state.sessions.values()];
    const cells = sessions.map(({ token, leads }) => ({
      text: `#${token}`,
      group: token,
      tone: toneOf(leads),
    }));
    return rowOf(node, sessions.some(({ leads }) => leads) ? 'thinks it leads' : '', cells);
  });
  const stores = nodesWith<Store>(world, 'leases').map((node) => {
    const running = [...node.state.leases.values()].filter(({ over }) => !over);
    const cells = running.map(({ client, token }) => storedCell({ value: client, token }));
    return rowOf(node, cells.length > 0 ? 'the lock is held' : 'the lock is free', cells);
  });
  const storages = nodesWith<Storage>(world, 'get');
  const data = storages.map((node) =>
    rowOf(node, 'the data', [...node.state.values()].map(storedCell)),
  );
  const accepted = storages.map((node) => {
    const records = world.nodes.get(node.name)?.records as readonly Stored[];
    const cells = records.map((one, index): Cell => {
      const isLate = records
        .slice(0, index)
        .some(({ lock, token }) => lock === one.lock && token > one.token);
      return { ...storedCell(one), tone: isLate ? 'bad' : 'solid' };
    });
    return rowOf(node, '', cells);
  });
  return [
    { kind: 'nodes', title: '#1 is the first lease.', rows: [...clients, ...stores, ...data] },
    { kind: 'queue', title: 'Accepted requests, in order', rows: accepted },
  ];
}

export const lesson: Lesson = {
  picture,
  messageText: (message: Message) =>
    'token' in message ? `${message.type} #${message.token}` : undefined,
  operationText: (operation: Operation) =>
    operation.type === 'write' ? `write ${valueText(operation.value)}` : operation.type,
  outputText: (output: unknown, { type }: Operation) =>
    type === 'acquire'
      ? output === null
        ? 'taken'
        : `#${output}`
      : output === true
        ? 'ok'
        : undefined,
};
