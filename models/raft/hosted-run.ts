/** A host that proposes its inputs and reports every event to an observer, on three real Raft servers in the simulator. */
import { type TimedEvent, timedRun } from 'lockstep/model';
import { protocolOf } from '../../impl/lib/define-protocol.ts';
import { send, setTimer } from '../../impl/lib/effects.ts';
import { json } from '../../impl/lib/validation/shape.ts';
import type { Envelope, Protocol } from '../../impl/protocol.ts';
import { clientProgram } from '../../impl/raft/client.ts';
import {
  type EmbeddedOptions,
  embeddedServer,
  type Host,
  propose,
  type RaftEvent,
  readIndex,
} from '../../impl/raft/embedded-server.ts';
import { jsonSnapshot } from '../../impl/raft/state-machine.ts';

type HostEvent = RaftEvent<string, string, number>;
type Report = Envelope & { readonly event: HostEvent | { readonly type: 'tick' } };

type Forward = Envelope & { readonly text: string };

const servers = ['s1', 's2', 's3'];
const report = (source: string, event: Report['event']) =>
  send({ type: 'Report', source, dest: 'observer', event });

/** The input `?` asks for a read index, `>text` forwards a command to s1, and any other text is proposed. */
function requestOf(text: string, source: string) {
  if (text === '?') return readIndex(7);
  return text.startsWith('>')
    ? send({ type: 'Forward', source, dest: 's1', text: text.slice(1) })
    : propose(text);
}

const host: Host<null, string, string, number, Forward> = {
  messageTypes: ['Forward'],
  start: () => ({ state: null, effects: [setTimer('tick', 5)] }),
  receive: (state, { text }) => ({ state, effects: [propose(text)] }),
  timeout: (state, _timer, { self }) => ({ state, effects: [report(self, { type: 'tick' })] }),
  input: (state, text, { self }) => ({ state, effects: [requestOf(text, self)] }),
  onEvent: (state, event, { self }) => ({ state, effects: [report(self, event)] }),
};

/** The state is the text of all commands. The client `c1` may read it too: `#text` asks where that text is. */
const machine = {
  initial: '',
  apply: (text: string, more: string) => ({ state: text + more, output: text.length }),
  snapshot: jsonSnapshot<string>(),
  isRead: (operation: string) => operation.startsWith('#'),
  read: (text: string, operation: string) => text.indexOf(operation.slice(1)),
};

/** A machine and a host without their optional parts. The host proposes one command when it starts leading. */
const minimal = {
  machine: { initial: machine.initial, apply: machine.apply, snapshot: machine.snapshot },
  host: {
    messageTypes: [],
    start: (): ReturnType<typeof host.start> => ({ state: null, effects: [] }),
    receive: () => undefined,
    onEvent: (state, event, { self }) => ({
      state,
      effects: [report(self, event), ...(event.type === 'startedLeading' ? [propose('a')] : [])],
    }),
  } satisfies typeof host,
};

export interface HostedOptions extends Partial<EmbeddedOptions> {
  readonly isMinimal?: boolean;
}

export function hostedProtocol({ isMinimal = false, ...options }: HostedOptions = {}): Protocol {
  const parts = isMinimal ? minimal : { machine, host };
  const sizes = { segmentFrames: 32, frameBytes: 256, snapshotEntries: 4, keptEntries: 1 };
  const server = embeddedServer(parts.machine, parts.host, {
    servers,
    clients: ['c1'],
    ...sizes,
    ...options,
  });
  const stateMachine = { ...machine, name: 'text', operations: json() };
  const observer = { start: () => ({ state: null, effects: [] }), receive: () => undefined };
  const programs = new Map<string, ReturnType<Protocol['program']>>([
    ['observer', observer],
    ['c1', clientProgram({ servers, attemptsMax: 1, stateMachine })],
  ]);
  for (const name of servers) programs.set(name, server);
  return protocolOf('hosted', programs, ['c1']);
}

/** The events that a server has reported in these messages. */
export function eventsIn(messages: readonly Envelope[], node: string): readonly Report['event'][] {
  const reports = messages.filter(({ type, source }) => type === 'Report' && source === node);
  return reports.map((message) => (message as Report).event);
}

/** The events of each server. The first leader is s1. */
export function hostedRun(
  events: readonly TimedEvent[],
  isCut = (_: Envelope, _at: number) => false,
) {
  const seen: Envelope[] = [];
  const boot = servers.flatMap((node): TimedEvent[] => [
    { at: 0, event: { type: 'crash', node } },
    { at: 0, event: { type: 'restart', node } },
  ]);
  timedRun(hostedProtocol(), {
    events: [...boot, ...events],
    until: 220,
    link: () => ({ order: 'any', lossy: true, duplicating: false }),
    delay: (message, at) => {
      seen.push(message);
      return isCut(message, at) ? 'lost' : 1;
    },
  });
  return (node: string) => eventsIn(seen, node);
}

export const hostInput = (at: number, node: string, text: unknown): TimedEvent => ({
  at,
  event: { type: 'input', node, input: text },
});
