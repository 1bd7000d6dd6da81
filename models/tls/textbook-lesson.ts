/** The picture of the textbook version, and the runs that its lesson plays. */
import {
  arrive,
  type Cell,
  call,
  type FinishedRun,
  input,
  type Lesson,
  type Scenario,
  scenario,
  type Widget,
  type World,
  work,
} from 'lockstep/model';
import type { Client, Key, Server } from '../../impl/tls/textbook.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';
import { recoveredState } from '../lib/recovered-state.ts';
import { forgedServerHello } from './textbook-attacker.ts';

const keyText = (key: Key): string => [...key].map(({ owner }) => owner).join('+');

function keyCells(key: Key | null): readonly Cell[] {
  if (key === null) return [];
  return [{ text: keyText(key), tone: keyText(key).includes('mallory') ? 'bad' : 'solid' }];
}

function picture(world: World): readonly Widget[] {
  const clients = nodesWith<Client>(world, 'phase').map((node) =>
    rowOf(node, node.state.phase, keyCells(node.state.key)),
  );
  const servers = nodesWith<Server>(world, 'serverKey').map((node) => {
    const { serverKey, confirmed } = node.state;
    return rowOf(node, `${confirmed.size} confirmed`, [...serverKey.values()].flatMap(keyCells));
  });
  const title = 'A key has the owners of its two shares. Mallory knows a red key.';
  return [{ kind: 'nodes', title, rows: [...clients, ...servers] }];
}

export const lesson: Lesson = { picture, operationText: () => 'connect', outputText: keyText };

const connect = call('alice', { type: 'connect' });

function progress({ world }: FinishedRun): string {
  const { confirmed } = recoveredState<Server>(world, 'shop');
  return `${recoveredState<Client>(world, 'alice').phase}, ${confirmed.size} confirmed`;
}

export const lessonScenarios: readonly Scenario[] = [
  scenario('a handshake without an attacker')
    .from('RFC 8446, section 2')
    .play(connect, work('alice', 'shop'))
    .expect(progress, 'connected, 1 confirmed'),
  scenario('Mallory answers with her own certificate')
    .from('RFC 9525: the client compares the name in the certificate')
    .play(connect, input('mallory', forgedServerHello('alice', 'mallory')), arrive('ServerHello'))
    .expect(progress, 'aborted, 0 confirmed'),
  scenario('Mallory answers with a copy of the certificate of the shop')
    .from('RFC 8446, section 4.4.3: the client verifies the signature')
    .play(connect, input('mallory', forgedServerHello('alice', 'shop')), arrive('ServerHello'))
    .expect(progress, 'aborted, 0 confirmed'),
];
