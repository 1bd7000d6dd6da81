/** The picture of leases: which clients believe that they lead, and the fence of the storage. */
import type { Lesson, Widget, World } from 'lockstep/model';
import type { Client } from '../../impl/leader-lease/session.ts';
import type { Storage } from '../../impl/leader-lease/storage.ts';
import { nodesWith, rowOf, toneOf, valueText } from '../lib/picture.ts';

function picture(world: World): readonly Widget[] {
  const clients = nodesWith<Client>(world, 'sessions').map((node) => {
    const sessions = [...node.state.sessions];
    const led = sessions.filter(([, { leads }]) => leads).map(([lock]) => lock);
    const cells = sessions.map(([, { token, leads }]) => ({
      text: `token ${token}`,
      group: token,
      tone: toneOf(leads),
    }));
    return rowOf(node, led.length > 0 ? `leads ${led.join(', ')}` : '', cells);
  });
  const stored = nodesWith<Storage>(world, 'get').flatMap((node) =>
    [...node.state].map(([lock, { token, value }]) =>
      rowOf(node, lock, [{ text: `token ${token}`, group: token }, { text: valueText(value) }]),
    ),
  );
  return [
    { kind: 'queue', title: 'What each client believes', rows: clients },
    { kind: 'table', title: 'The storage', columns: ['fence', 'value'], rows: stored },
  ];
}

export const lesson: Lesson = { picture };
