/** Scenarios of the collectors, on an exact clock and with the default options. The replay scope has no collectors. */
import {
  type Envelope,
  type Scenario,
  scenario,
  type TimedEvent,
  type TimedRun,
  timedRun,
} from 'lockstep/model';
import type { Message } from '../../impl/paxos/message.ts';
import { paxos } from '../../impl/paxos/paxos.ts';
import { messageReaders } from '../lib/step-io.ts';
import { crash, get, put, registersIn, restart } from './moves.ts';
import { format } from './workload.ts';

const { sent } = messageReaders<Message>();

const source = 'the README: garbage collection of deleted registers';
const acceptors = ['a1', 'a2', 'a3'];

/** The period of a2, the second acceptor. */
const period = 200 + 10;

/** Alice begins a read and crashes. Only a2 receives her `Prepare`, and has an empty cell from this tick on. */
const abandoned = (key: string, at: number): readonly TimedEvent[] => [
  { at: at - 1, event: get('alice', key) },
  { at, event: crash('alice') },
  { at: at + 1, event: restart('alice') },
];

const rebooted = (node: string, at: number): readonly TimedEvent[] => [
  { at, event: crash(node) },
  { at, event: restart(node) },
];

function runOf(events: readonly TimedEvent[], until = 1_000): TimedRun {
  const isLost = ({ source: from, dest }: Envelope): boolean => from === 'alice' && dest !== 'a2';
  return timedRun(paxos({ acceptors, clients: ['alice', 'bob'] }), {
    events: [...acceptors.map((node) => ({ at: 0, event: format(node) })), ...events],
    until,
    delay: (message) => (isLost(message) ? 'lost' : 1),
  });
}

/** The tick at which a collector first reads each key. */
function readsIn({ steps }: TimedRun): ReadonlyMap<string, number> {
  const reads = new Map<string, number>();
  for (const step of steps.filter(({ node }) => acceptors.includes(node)))
    for (const { key } of sent(step, 'Prepare')) if (!reads.has(key)) reads.set(key, step.at);
  return reads;
}

function remains({ world }: TimedRun): string {
  const timers = acceptors.flatMap((node) => [...(world.nodes.get(node)?.timers.keys() ?? [])]);
  return `${registersIn(world)}, ${timers.length} timers`;
}

const collection = (events: readonly TimedEvent[]) => (): string => {
  const run = runOf(events);
  return `x is read at ${readsIn(run).get('x')}; ${remains(run)}`;
};

/** Three abandoned registers, while a3 is down until tick 500. */
const backlog: readonly TimedEvent[] = [
  { at: 1, event: crash('a3') },
  ...['x', 'y', 'z'].flatMap((key, index) => abandoned(key, 10 + 10 * index)),
  { at: 500, event: restart('a3') },
];

export const collectorScenarios: readonly Scenario[] = [
  scenario('a collector removes an abandoned register after two periods')
    .from(source)
    .expect(
      collection(abandoned('x', 10)),
      `x is read at ${10 + 2 * period}`,
      '0 registers, 0 timers',
    ),
  scenario('another abandoned register does not postpone the collection')
    .from(source)
    .expect(
      collection([...abandoned('x', 10), ...abandoned('y', 100)]),
      `x is read at ${10 + 2 * period}`,
      '0 registers, 0 timers',
    ),
  scenario('an acceptor restarts, and collects its empty register two periods later')
    .from(source)
    .expect(
      collection([...abandoned('x', 10), ...rebooted('a2', 100), ...rebooted('a1', 100)]),
      `x is read at ${100 + 2 * period}`,
      '0 registers, 0 timers',
    ),
  scenario('acceptors whose registers all have values set no timer, also after a restart')
    .from(source)
    .expect(
      () => remains(runOf([{ at: 1, event: put('bob', 'b') }, ...rebooted('a1', 20)], 30)),
      '3 registers, 0 timers',
    ),
  scenario('a collector begins only two removals while an acceptor is down, and then continues')
    .from(source)
    .expect(() => [...readsIn(runOf(backlog, 499)).keys()].join(', '), 'x, y')
    .expect(() => remains(runOf(backlog, 600)), '0 registers, 0 timers'),
  scenario('a collector does not read a register again while its removal is unfinished')
    .from(source)
    .expect(() => {
      const { steps } = runOf([{ at: 1, event: crash('a3') }, ...abandoned('x', 10)], 6 * period);
      const prepares = steps.flatMap((step) => (step.node === 'a2' ? sent(step, 'Prepare') : []));
      // A read keeps its request number when it retries in a higher round.
      return `reads by a2: ${new Set(prepares.map(({ ballot }) => ballot.number)).size}`;
    }, 'reads by a2: 1'),
];
