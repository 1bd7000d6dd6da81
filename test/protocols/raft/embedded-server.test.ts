/** A host that proposes its inputs and reports every event to an observer, on three real Raft servers in the simulator. */
import { expect, test } from 'vitest';
import { type TimedEvent, timedRun } from '../../../harness/simulation/timed-run.ts';
import { protocolOf } from '../../../impl/lib/define-protocol.ts';
import { send, setTimer } from '../../../impl/lib/effects.ts';
import type { Envelope, Protocol } from '../../../impl/protocol.ts';
import {
  embeddedServer,
  type Host,
  propose,
  type RaftEvent,
  readIndex,
} from '../../../impl/raft/embedded-server.ts';
import { jsonSnapshot } from '../../../impl/raft/state-machine.ts';

type Event = RaftEvent<string, string, number>;
type Report = Envelope & { readonly event: Event | { readonly type: 'tick' } };

const servers = ['s1', 's2', 's3'];
const report = (source: string, event: Report['event']) =>
  send({ type: 'Report', source, dest: 'observer', event });

const host: Host<null, string, string, number> = {
  messageTypes: [],
  start: () => ({ state: null, effects: [setTimer('tick', 5)] }),
  receive: () => undefined,
  timeout: (state, _timer, { self }) => ({ state, effects: [report(self, { type: 'tick' })] }),
  input: (state, text) => ({ state, effects: [text === '?' ? readIndex(7) : propose(text)] }),
  onEvent: (state, event, { self }) => ({ state, effects: [report(self, event)] }),
};

/** The events of each server. The first leader is s1. */
function run(events: readonly TimedEvent[], isCut = (_: Envelope, _at: number) => false) {
  const server = embeddedServer(
    {
      initial: '',
      apply: (text, more) => ({ state: text + more, output: text.length }),
      snapshot: jsonSnapshot<string>(),
    },
    host,
    { servers, segmentFrames: 32, frameBytes: 256, snapshotEntries: 4, keptEntries: 1 },
  );
  const seen: Report[] = [];
  const observer = { start: () => ({ state: null, effects: [] }), receive: () => undefined };
  const programs = new Map<string, ReturnType<Protocol['program']>>([['observer', observer]]);
  for (const name of servers) programs.set(name, server);
  const boot = servers.flatMap((node): TimedEvent[] => [
    { at: 0, event: { type: 'crash', node } },
    { at: 0, event: { type: 'restart', node } },
  ]);
  timedRun(protocolOf('hosted', programs, []), {
    events: [...boot, ...events],
    until: 220,
    link: () => ({ order: 'any', lossy: true, duplicating: false }),
    delay: (message, at) => {
      if (message.type === 'Report') seen.push(message as Report);
      return isCut(message, at) ? 'lost' : 1;
    },
  });
  return (node: string) => seen.filter(({ source }) => source === node).map(({ event }) => event);
}

const input = (at: number, node: string, text: string): TimedEvent => ({
  at,
  event: { type: 'input', node, input: text },
});

test('every replica applies what the leader proposes, and a follower refuses', () => {
  const of = run([
    input(40, 's1', 'a'),
    input(40, 's1', 'a'),
    input(50, 's2', 'x'),
    input(50, 's1', '?'),
  ]);
  const applied = [
    { type: 'applied', index: 2, term: 1, command: 'a', output: 0, state: 'a' },
    { type: 'applied', index: 3, term: 1, command: 'a', output: 1, state: 'aa' },
  ];
  expect(of('s1')).toEqual([
    { type: 'tick' },
    { type: 'startedLeading', term: 1 },
    ...applied,
    { type: 'readIndex', id: 7, index: 3 },
  ]);
  expect(of('s2').slice(1)).toEqual([...applied, { type: 'refused', request: propose('x') }]);
});

test('a leader that is cut off confirms no read, stops leading, and is restored from a snapshot', () => {
  const writes = [...'bcdefghi'].flatMap((text, index) =>
    ['s2', 's3'].map((node) => input(110 + 4 * index, node, text)),
  );
  const of = run(
    [input(41, 's1', '?'), input(41, 's1', 'lost'), ...writes],
    ({ source, dest }, at) => at >= 40 && at < 170 && [source, dest].includes('s1'),
  );
  const types = of('s1').map(({ type }) => type);
  expect(types.slice(0, 4)).toEqual(['tick', 'startedLeading', 'stoppedLeading', 'restored']);
  expect(of('s1').at(-1)).toMatchObject({ type: 'applied', state: 'bcdefghi' });
});
