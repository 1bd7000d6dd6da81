/** The model of the textbook version. It has no mapping, because the names agree. */
import {
  arrive,
  brokenSpec,
  call,
  copy,
  defineModel,
  type Event,
  type FinishedRun,
  isFree,
  lose,
  type Move,
  type Mutant,
  openOperations,
  overtake,
  patch,
  role,
  type Scenario,
  scenario,
  type TypesOf,
  timer,
  type World,
  work,
} from 'lockstep/model';
import { bufferSize, type Client, type Server } from '../../impl/tcp/textbook.ts';
import { textbookTcp } from '../../impl/tcp/textbook-closing.ts';
import { lesson } from './textbook-lesson.ts';

type Tcp = TypesOf<typeof textbookTcp>;
const client = role(textbookTcp, 'clientPhase');
const server = role(textbookTcp, 'serverPhase');

const bytes = 'abcdefgh';
const connect = call('client', { type: 'connect' });
const write = (byte: string): Event => call('client', { type: 'write', byte });
const close = call('client', { type: 'close' });
const read = call('server', { type: 'read' });

// Neither node crashes in this model, so both always have a state.
const clientOf = (world: World): Client => client.state(world, 'client')!;
const serverOf = (world: World): Server => server.state(world, 'server')!;

/**
 * The client writes eight different bytes, over as many connections as it likes. Now and then it
 * tries any call, and must be refused if the call comes at the wrong time.
 */
function workload(world: World): readonly Event[] {
  const { clientPhase, written, queue } = clientOf(world);
  const byte = bytes[written.length];
  const reads = serverOf(world).buffer.length > 0 ? [read] : [];
  if (byte === undefined || !isFree(world, 'client')) return reads;
  if (world.time % 4 === 0) return [connect, write(byte), close, ...reads];
  if (clientPhase === 'CLOSED') return [connect, ...reads];
  return [write(byte), ...(queue.length === 0 ? [close] : []), ...reads];
}

/** What one application has written, and what the other has read. */
function streamsOf({ history }: World<Tcp>): { readonly wrote: string; readonly got: string } {
  let wrote = '';
  let got = '';
  for (const { operation, outcome } of history) {
    if (operation.type === 'write') wrote += operation.byte;
    if (operation.type === 'read' && outcome?.type === 'ok') got += outcome.output;
  }
  return { wrote, got };
}

const condition = {
  name: 'a reliable, ordered byte stream',
  judge({ world }: FinishedRun<Tcp>) {
    const { wrote, got } = streamsOf(world);
    return wrote.startsWith(got) || `the client wrote "${wrote}", and the server read "${got}"`;
  },
};

/** Only a full receive buffer may hold a byte back. */
function settled(world: World): boolean | string {
  if (openOperations(world).length > 0) return 'a call has no answer';
  const isHeldBack = clientOf(world).queue.length > 0;
  return !isHeldBack || serverOf(world).buffer.length === bufferSize || 'a byte never arrives';
}

const got = ({ world }: FinishedRun<Tcp>): string => streamsOf(world).got;
const both = work('client', 'server');
const readAny: Move = (world) => (serverOf(world).buffer.length > 0 ? [read] : []);

const scenarios: readonly Scenario[] = [
  scenario('a byte that overtakes another is dropped, and sent again')
    .from('RFC 9293, section 3.8')
    .play(connect, both, write('a'), write('b'), overtake('Data'), arrive('Data'), both)
    .play(timer('client', 'timeout'), both, read)
    .expect(got, 'ab'),
  scenario('a byte and then its ACK are lost')
    .from('RFC 9293, section 3.8')
    .play(connect, both, write('a'), lose('Data'), timer('client', 'timeout'), arrive('Data'))
    .play(lose('Ack'), timer('client', 'timeout'), both, read)
    .expect(got, 'a'),
  scenario('a probe finds the window open after a lost ACK')
    .from('RFC 9293, section 3.8.6.1')
    .play(connect, both, write('a'), write('b'), write('c'), both, read, lose('Ack'))
    .settle()
    .play(readAny)
    .expect(got, 'abc'),
  scenario('an old SYN and an old byte arrive after their connection has ended')
    .from('RFC 9293, section 3.5: recovery from an old duplicate SYN')
    .play(connect, copy('Syn'), arrive('Syn', 'SynAck', 'HandshakeAck'), write('a'), copy('Data'))
    .play(arrive('Data', 'Ack'), read, close, arrive('Fin', 'Ack', 'Ack'))
    .play(arrive('Syn', 'Data'), both, readAny)
    .expect(got, 'a'),
];

const file = 'impl/tcp/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'the server takes bytes as they arrive',
    source: 'the naive design: packets without sequence numbers',
    harm: 'Bytes are read twice, or out of order.',
    code: [patch(file, 'receiveData', 'seq === server.rcvNxt', 'seq > 0')],
    spec: brokenSpec('MCTextbookTcpBrokenAnyNumber.cfg', 'InOrderInv'),
    demonstration: 'a byte that overtakes another is dropped, and sent again',
  },
  {
    name: 'a lost byte is not sent again',
    source: 'RFC 9293, section 3.8.1',
    harm: 'The stream stops at the first loss.',
    code: [patch(file, 'retransmit', 'sndUna < sndNxt', 'sndUna > sndNxt')],
    spec: brokenSpec('MCTextbookTcpBrokenNoRetransmission.cfg', 'DeliveredProp'),
  },
  {
    name: 'the client ignores the receive window',
    source: 'RFC 9293, section 3.8.6',
    harm: 'The receive buffer of a slow reader overflows.',
    code: [patch(file, 'sendData', 'if (!isInWindow) return undefined;', '')],
    spec: brokenSpec('MCTextbookTcpBrokenNoWindow.cfg', 'NoOverflowInv'),
  },
  {
    name: 'the client never probes a closed window',
    source: 'RFC 9293, section 3.8.6.1',
    harm: 'After one lost ACK, both hosts wait for ever.',
    code: [patch(file, 'probe', 'sndUna < sndLimit', 'sndUna <= sndLimit')],
    spec: brokenSpec('MCTextbookTcpBrokenNoProbe.cfg', 'DeliveredProp'),
    demonstration: 'a probe finds the window open after a lost ACK',
  },
  {
    name: 'the server believes every SYN',
    source: 'RFC 9293, section 3.5: why two segments are not enough',
    harm: 'Old duplicates open a connection, and their bytes are read a second time.',
    code: [patch(file, 'receiveSyn', `serverPhase: 'SYN-RECEIVED'`, `serverPhase: 'ESTABLISHED'`)],
    spec: brokenSpec('MCTextbookTcpBrokenTwoWay.cfg', 'InOrderInv'),
    demonstration: 'an old SYN and an old byte arrive after their connection has ended',
  },
  {
    name: 'any ACK completes the handshake',
    source: 'RFC 9293, section 3.10.7.4: an unacceptable ACK in SYN-RECEIVED',
    harm: 'An old SYN and an old ACK open a connection that no client has.',
    code: [patch(file, 'endHandshake', ' && ack === server.isn + 1', '')],
    spec: brokenSpec('MCTextbookTcpBrokenAnyAnswer.cfg', 'NoPhantomConnectionInv'),
  },
];

export const model = defineModel({
  name: 'tcp/textbook',
  replay: {
    config: 'MCTextbookTcpReplay.cfg',
    protocol: textbookTcp,
    workload,
    faults: ['loss', 'duplication', 'reordering', 'partition'],
    crashesMax: 0,
    histories: 40,
    eventsMax: 100,
    // Probes never end while the buffer is full.
    settleEventsMax: 150,
    settled,
  },
  condition,
  scenarios,
  mutants,
  lesson,
});
