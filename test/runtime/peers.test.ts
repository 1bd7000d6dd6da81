/** No peer, and no message from or to one, stops a node. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { describe, expect, test, vi } from 'vitest';
import type { Envelope, Program } from '../../impl/protocol.ts';
import { raft } from '../../impl/raft/raft.ts';
import { toBytes } from '../../impl/runtime/cbor.ts';
import { frameOf } from '../../impl/runtime/frame.ts';
import { keeper, startKeeper } from './keeper.ts';
import { nodesOf } from './nodes.ts';
import { temporaryFolder } from './temporary-folder.ts';

const soon = (check: () => void) => vi.waitFor(check, { timeout: 30_000, interval: 5 });
const store = (...clients: string[]) => raft({ servers: ['s1'], clients, attemptsMax: 1e9 });

test('a client is refused until the server lists it, and may be removed again', async () => {
  const nodes = await nodesOf(store('app'), { changesNodes: true });
  const read = () => nodes.at('app').node.call({ type: 'get', key: 'x' });
  const protocol = store('app', 'new');
  await nodes.start(['new'], { protocol });
  const written = nodes.at('new').node.call({ type: 'put', key: 'x', value: '1' });
  const unlisted = 'which is not in its list of nodes';
  await soon(() => expect(nodes.at('new').warnings).toContain(`s1 refuses this node, ${unlisted}`));
  expect(await read()).toEqual({ type: 'ok', output: null });
  expect(nodes.at('s1').warnings).toEqual([`refuses "new", ${unlisted}`]);

  await nodes.start(['s1'], { protocol });
  expect(await written).toMatchObject({ type: 'ok' });
  await nodes.start(['s1']);
  expect(await read()).toEqual({ type: 'ok', output: '1' });
});

type Note = Envelope & { readonly text: string };

/** An input is sent as a message. The state has the texts that have arrived. */
const relay: Program<readonly string[], Note, never, never, Partial<Note>> = {
  start: () => ({ state: [], effects: [] }),
  receive: (state, { text }) => ({ state: [...state, text.trim()], effects: [] }),
  input(state, fields) {
    const message = { type: 'Note', source: 'a', dest: 'b', text: 'good', ...fields };
    return { state, effects: [{ kind: 'send', message }] };
  },
};

describe.each([
  ['to an unlisted node', () => ({ dest: 'c' }), 'a', 'there is no node c'],
  ['that is too large', () => ({ text: 'x'.repeat(2 ** 24) }), 'a', 'a frame carries 16777216'],
  ['on which the program throws', () => ({ text: 7 }), 'b', 'the program threw TypeError'],
])('a message %s', (_, fields, self, cause) => {
  const protocol = { ...keeper, program: () => relay };

  test('is dropped, counted, and reported once', async () => {
    const onLost = vi.fn();
    const nodes = await nodesOf(protocol, { onLost });
    for (const input of [fields(), fields(), {}]) nodes.at('a').node.input(input);
    await soon(() => expect(nodes.at('b').node.state).toEqual(['good']));
    expect(nodes.at(self).warnings).toEqual([expect.stringContaining(cause)]);
    expect(onLost.mock.calls).toEqual([[1], [1]]);
  });

  test('stops the node in a test drive', async () => {
    const nodes = await nodesOf(protocol, { haltsOnBadMessage: true });
    nodes.at('a').node.input(fields());
    await soon(() => expect(nodes.at(self).halts).toEqual([expect.stringContaining(cause)]));
  });
});

test.each([
  ['that is well formed', true, { disk: 'd', options: '{}' }],
  ['without a disk', false, { options: '{}' }],
  ['with a malformed disk', false, { disk: 7, options: '{}' }],
  ['with malformed options', false, { disk: 'd', options: '[]' }],
  ['with a malformed timeline', false, { disk: 'd', options: '{}', timeline: '[{}]' }],
])('a greeting %s is answered: %s', async (_, isAnswered, credentials) => {
  const { node } = await startKeeper(temporaryFolder());
  const greeting = { type: 'Greeting', cluster: 'test', source: 'b', dest: 'a', ...credentials };
  const socket = connect(node.port, '127.0.0.1').resume();
  socket.end(frameOf(toBytes(greeting)));
  await once(socket, 'close');
  expect(socket.bytesRead > 0).toBe(isAnswered);
});
