/** Scenarios of a Raft server inside a host program (embedded-server.ts): the events that the host receives, in order. */
import {
  call,
  createWorld,
  type Event,
  input,
  loseAll,
  type Move,
  type Scenario,
  scenario,
  synced,
  timer,
  work,
} from 'lockstep/model';
import type { Hosted } from '../../impl/raft/embedded-server.ts';
import { playedOrThrow } from '../lib/played-or-throw.ts';
import {
  eventsIn,
  type HostedOptions,
  hostedProtocol,
  hostedRun,
  hostInput,
} from './hosted-run.ts';
import { deliver, servers, win } from './moves.ts';
import { sent } from './steps.ts';

type Events = ReturnType<ReturnType<typeof hostedRun>>;

const source = 'impl/raft/embedded-server.ts';

function described(event: Events[number]): string {
  switch (event.type) {
    case 'applied':
      return `${event.command} at ${event.index} in term ${event.term} gives ${event.output} and ${event.state}`;
    case 'startedLeading':
    case 'stoppedLeading':
      return `${event.type} ${event.term}`;
    case 'readIndex':
      return `read ${event.id} at ${event.index}`;
    case 'refused':
      return `refused ${event.request.kind}`;
    default:
      return event.type;
  }
}

const listed = (events: Events): string => events.map(described).join(', ');

const applied = 'a at 2 in term 1 gives 0 and a, a at 3 in term 1 gives 1 and aa';

function ordinary(): string {
  const of = hostedRun([
    hostInput(40, 's1', 'a'),
    hostInput(40, 's2', '>a'),
    hostInput(50, 's2', 'x'),
    hostInput(50, 's1', '?'),
    hostInput(50, 's1', '?'),
  ]);
  return `${listed(of('s1'))}; ${listed(of('s2'))}`;
}

function cutOff(): string {
  const writes = [...'bcdefghi'].flatMap((text, index) =>
    ['s2', 's3'].map((node) => hostInput(110 + 4 * index, node, text)),
  );
  const events = hostedRun(
    [hostInput(41, 's1', '?'), hostInput(41, 's1', 'lost'), ...writes],
    ({ source: from, dest }, at) => at >= 40 && at < 170 && [from, dest].includes('s1'),
  )('s1');
  return `${listed(events.slice(0, 4))}; ${events.findLast((event) => event.type === 'applied')?.state}`;
}

function transferred(): string {
  const of = hostedRun([
    hostInput(40, 's1', { type: 'transfer', target: 's2' }),
    hostInput(40, 's1', 'a'),
  ]);
  return `${listed(of('s1'))}; ${listed(of('s2'))}`;
}

const elected = [...win('s1', 's2'), work(...servers)];

function scripted(moves: readonly (Move | Event)[], options: HostedOptions = {}) {
  return playedOrThrow(createWorld(hostedProtocol(options)), [synced(...servers), ...moves]);
}

const eventsWith =
  (options: HostedOptions, node: string, moves: readonly (Move | Event)[]) => (): string => {
    const effects = scripted(moves, options).steps.flatMap((step) => step.effects);
    const messages = effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : []));
    if (messages.some(({ source: from, dest }) => from === dest)) return 'a message to itself';
    return listed(eventsIn(messages, node));
  };

const eventsAfter = (node: string, ...moves: readonly (Move | Event)[]) =>
  eventsWith({}, node, moves);

const transferredToS2 = [
  ...elected,
  input('s1', { type: 'transfer', target: 's2' }),
  work(...servers),
];

/** s2 confirms a read, but the answer waits for the disk of s1, which steps down meanwhile. */
const confirmedLate = [
  ...elected,
  input('s1', '?'),
  deliver('AppendEntriesRequest', 's1', 's2'),
  input('s1', 'a'),
  deliver('AppendEntriesResponse', 's2', 's1'),
  timer('s1', 'quorum'),
  timer('s1', 'quorum'),
];

/** s2 has an entry that s1 has not committed, and is elected. */
const takenOver = [
  ...elected,
  input('s1', 'a'),
  synced('s1'),
  deliver('AppendEntriesRequest', 's1', 's2'),
  synced('s2'),
  timer('s3', 'election'),
  loseAll,
  ...win('s2', 's3'),
];

const readByClient = [
  ...elected,
  input('s1', 'abc'),
  work(...servers),
  call('c1', '#c'),
  work(...servers, 'c1'),
];

function clientAnswers(): string {
  const responses = scripted(readByClient).steps.flatMap((step) => sent(step, 'ClientResponse'));
  return `${responses.map(({ answer }) => answer)}`;
}

function timersOfBusyLeader(): string {
  const { world } = scripted([...elected, input('s1', 'a'), timer('s1', 'heartbeat')], {
    waitingMax: 1,
  });
  return `${[...(world.nodes.get('s1')?.timers.keys() ?? [])].sort()}`;
}

function requestNumbers(): string {
  const { world } = scripted([...elected, input('s1', 'a'), input('s1', 'b')]);
  const state = world.nodes.get('s1')?.state as Hosted<unknown> | undefined;
  const log = state?.raft.server.log ?? [];
  return `${log.map(({ command }) => (command === 'NoOp' ? command : command.number))}`;
}

function ignoresOtherInput(): string | undefined {
  const { protocol, nodes } = scripted(elected, { isMinimal: true }).world;
  const step = protocol.program('s1').input?.(nodes.get('s1')?.state, 'other');
  return step === undefined ? undefined : 'an unknown input is not ignored';
}

export const embeddedScenarios: readonly Scenario[] = [
  scenario("every replica applies the host's proposals, and a follower refuses them")
    .from(source)
    .expect(
      ordinary,
      `tick, startedLeading 1, ${applied}, read 7 at 3, read 7 at 3`,
      `tick, ${applied}, refused propose`,
    ),
  scenario('a host that is cut off gets no read index, stops leading, and is restored')
    .from(source)
    .expect(cutOff, 'tick, startedLeading 1, stoppedLeading 1, restored', 'bcdefghi'),
  scenario('a proposal is refused while leadership is transferred')
    .from('Ongaro 2014, section 3.10')
    .expect(
      transferred,
      'tick, startedLeading 1, refused propose, stoppedLeading 1',
      'tick, startedLeading 2',
    ),
  scenario('a host starts leading only after it has seen every command of earlier terms')
    .from(source)
    .expect(eventsAfter('s2', ...takenOver, input('s2', 'b')), 'refused propose')
    .expect(
      eventsAfter('s2', ...takenOver, work('s2', 's3')),
      'a at 2 in term 1 gives 0 and a, startedLeading 2',
    ),
  scenario('a host stops leading at once, and gets no read index after that')
    .from(source)
    .expect(eventsAfter('s1', ...confirmedLate), 'startedLeading 1, stoppedLeading 1')
    .expect(
      eventsAfter('s1', ...confirmedLate, synced('s1')),
      'startedLeading 1, stoppedLeading 1',
    ),
  scenario("a client's read takes no entry, and is not reported to the host")
    .from(source)
    .expect(clientAnswers, '2')
    .expect(
      eventsAfter('s1', ...readByClient),
      'startedLeading 1, abc at 2 in term 1 gives 0 and abc',
    ),
  scenario('a timer that fires while the write queue is full is set again')
    .from(source)
    .expect(timersOfBusyLeader, 'heartbeat,quorum,tick'),
  scenario('the request number of a proposal is its log index')
    .from(source)
    .expect(requestNumbers, 'NoOp,2,3'),
  scenario('without the optional parts, proposals are applied and transfers are the only input')
    .from(source)
    .expect(
      eventsWith({ isMinimal: true }, 's1', transferredToS2),
      'startedLeading 1, a at 2 in term 1 gives 0 and a, stoppedLeading 1, a at 4 in term 2 gives 1 and aa',
    )
    .check(ignoresOtherInput),
];
