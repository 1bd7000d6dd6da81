/** The events that a host receives from an embedded Raft server. */
import { expect, test } from 'vitest';
import {
  createWorld,
  type Event,
  input,
  loseAll,
  type Move,
  synced,
  timer,
  work,
} from '../../../harness/model-api.ts';
import { protocolOf } from '../../../impl/lib/define-protocol.ts';
import {
  embeddedServer,
  type Host,
  type Hosted,
  propose,
  readIndex,
} from '../../../impl/raft/embedded-server.ts';
import { jsonSnapshot } from '../../../impl/raft/state-machine.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';
import { deliver, servers, transfer, win } from '../../../models/raft/moves.ts';

/**
 * Keeps a list of its events. The input `?` asks for a read index, and any other text is proposed.
 */
const host: Host<readonly string[], string, string, null, never> = {
  messageTypes: [],
  start: () => ({ state: [], effects: [] }),
  receive: () => undefined,
  input: (state, text) => ({ state, effects: [text === '?' ? readIndex(7) : propose(text)] }),
  onEvent: (state, event) => ({
    state: [...state, event.type === 'applied' ? event.state : event.type],
    effects: [],
  }),
};
const machine = {
  initial: '',
  apply: (text: string, more: string) => ({ state: text + more, output: null }),
  snapshot: jsonSnapshot<string>(),
};
const sizes = { segmentFrames: 32, frameBytes: 256, snapshotEntries: 4, keptEntries: 1 };
const server = embeddedServer(machine, host, { servers, clients: [], ...sizes });
const protocol = protocolOf('hosted', new Map(servers.map((name) => [name, server])), []);

const all = work(...servers);
const write = input('s1', 'a');
const read = input('s1', '?');
const checkQuorum = timer('s1', 'quorum');
const toS2 = deliver('AppendEntriesRequest', 's1', 's2');
const fromS2 = deliver('AppendEntriesResponse', 's2', 's1');
const inherited = [write, synced('s1'), toS2, synced('s2'), timer('s3', 'election'), loseAll];
const missed = [1, 2, 3, 4].flatMap(() => [write, work('s1', 's2'), loseAll]);

test.each<[string, string, (Move | Event)[], RegExp]>([
  ['the leader applies and reads', 's1', [write, all, read, all], /^startedLeading a readIndex$/],
  ['a follower applies and refuses', 's2', [write, write, all, input('s2', 'b')], /^a aa refused$/],
  ['a transfer refuses proposals', 's1', [transfer('s1', 's2'), write, all], /refused stopped/],
  [
    'a lagging follower is restored',
    's3',
    [...missed, timer('s1', 'heartbeat'), all],
    /^restored .*aaaa$/,
  ],
  [
    'a host leads only after it has seen all earlier commands',
    's2',
    [...inherited, ...win('s2', 's3'), input('s2', 'b'), all],
    /^refused a startedLeading$/,
  ],
  [
    'a host that has stopped leading gets no read index',
    's1',
    [read, toS2, write, fromS2, checkQuorum, checkQuorum, synced('s1')],
    /stoppedLeading$/,
  ],
])('%s', (_, node, moves, events) => {
  const { world } = playedOrThrow(createWorld(protocol), [all, ...win('s1', 's2'), all, ...moves]);
  const state = world.nodes.get(node)?.state as Hosted<readonly string[]>;
  expect(state.host.join(' ')).toMatch(events);
});

test('an input is ignored if the host takes none', () => {
  const { input: _, ...plain } = host;
  const program = embeddedServer(machine, plain, { servers, clients: [], ...sizes });
  const { world } = playedOrThrow(createWorld(protocol), [all]);
  expect(program.input?.(world.nodes.get('s1')?.state as never, 'a')).toBe(undefined);
});
