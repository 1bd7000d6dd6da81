/** Scenarios of a Raft server inside a host program (embedded-server.ts): the events that the host receives, in order. */
import { type Scenario, scenario } from 'lockstep/model';
import { hostedRun, hostInput } from './hosted-run.ts';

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
];
