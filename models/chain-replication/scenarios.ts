/**
 * Scenarios of chain replication: a run without faults, a read of CRAQ, and the failure of the
 * head, the middle and the tail.
 */
import {
  arrive,
  call,
  crash,
  type Event,
  type FinishedRun,
  input,
  lose,
  type Moves,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';

const paper = 'van Renesse and Schneider 2004, section 3';
const get = (client: string): Event => call(client, { type: 'get', key: 'x' });
const read = (client: string): Event => call(client, { type: 'read', key: 'x', bound: 0 });
const put = (value: string): Event => call('c1', { type: 'put', key: 'x', value });
const detect = (server: string): Event => input('master', { type: 'Failed', server });

/** An update has reached b, and no later server. */
const dirtyAtB = (value: string): Moves => [
  put(value),
  ...arrive('Request c1 a'),
  timer('a', 'forward'),
  ...arrive('Update a b'),
];

/** The result of each call, in their order. A put returns null. */
const answers = ({ world }: FinishedRun): string =>
  world.history
    .map(({ outcome }) =>
      outcome?.type === 'ok' ? `${outcome.output}` : (outcome?.type ?? 'waits'),
    )
    .join(', ');

export const scenarios: readonly Scenario[] = [
  scenario('a write, a query and a read, without faults')
    .from(paper)
    .play(put('v1'), 'settle', get('c1'), 'settle', read('c2'), 'settle')
    .expect(answers, 'null, v1, v1'),
  scenario('a server with a dirty key asks the tail which version counts')
    .from('Terrace and Freedman 2009, section 2.3')
    // A client spreads its reads over the chain, and the third request of c2 goes to b.
    .play(get('c2'), 'settle', get('c2'), 'settle', put('v3'), 'settle')
    .play(dirtyAtB('v4'), read('c2'), 'settle')
    .expect(answers, 'null, null, null, null, v3'),
  scenario('the head crashes with an update that it has not passed on, and has not acknowledged')
    .from(`${paper}, failure of the head`)
    .play(put('v1'), arrive('Request c1 a'))
    // Only a faulty head has this timer.
    .play(({ nodes }) => (nodes.get('a')?.timers.has('commit') ? [timer('a', 'commit')] : []))
    .play(work('a', 'c1'), crash('a'), get('c2'), work('c2', 'c'))
    .expect(answers, 'waits, null'),
  scenario('b crashes before its update has left it, and a sends it to c')
    .from(`${paper}, failure of other servers`)
    .play(dirtyAtB('v1'), timer('b', 'forward'), crash('b'), lose('Update b c'), detect('b'))
    .play('settle', get('c2'), 'settle')
    .expect(answers, 'null, v1'),
  scenario('the tail crashes, and the new one first processes its backlog')
    .from(`${paper}, failure of the tail`)
    .play(dirtyAtB('v1'), timer('b', 'forward'), arrive('Update b c'), timer('c', 'commit'))
    .play(arrive('UpdateReply'), crash('c'), detect('c'), work('master', 'b', 'c2'))
    .play(get('c2'), work('c2', 'b'))
    .expect(answers, 'null, v1'),
];
