/** Scenarios of the layer 4 balancer. Alice's first connection hashes to l1 and b1, and to b3 once that is active. */
import {
  arrive,
  copy,
  crash,
  type FinishedRun,
  input,
  loseAll,
  type Moves,
  overtake,
  reboot,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Echo } from '../../impl/l4-load-balancer/client.ts';
import type { Message } from '../../impl/l4-load-balancer/message.ts';
import { compactedCount } from '../lib/compacted-count.ts';
import { messageReaders } from '../lib/step-io.ts';
import { optionScenarios } from './option-scenarios.ts';
import { replayed } from './scopes.ts';
import { close, halfOpen, send, set } from './workload.ts';

const { sent } = messageReaders<Message>();

const flow = work(
  'router',
  'controller',
  'alice',
  'bob',
  ...replayed.balancers,
  ...replayed.backends,
);
const ask = (data: string): Moves => [send('alice', 'c', data), flow];
const opened: Moves = [loseAll, ...ask('one')];
const moveToL2 = timer('router', 'hold l1');
/** Properties that span several steps are checked only on a clock. */
const onClock: Moves = [{ type: 'startClock' }, loseAll];

/** The backend that served each call, and the number of extra hops. */
function served({ world }: FinishedRun): string {
  const calls = world.history.map(({ outcome }) =>
    outcome?.type === 'ok' ? (outcome.output as Echo).backend : outcome?.reason,
  );
  const chained = world.network.everSent.filter(
    ({ type, source }) => type === 'Encapsulated' && replayed.backends.includes(source),
  );
  return `${calls.join(', ')}; ${chained.length} chained`;
}

/** The balancer and the backend of each tunnelled packet of this kind. */
const paths =
  (kind: string) =>
  ({ steps }: FinishedRun): string =>
    steps
      .flatMap((step) => sent(step, 'Encapsulated'))
      .filter(({ packet }) => packet.kind === kind)
      .map(({ source, dest }) => `${source} to ${dest}`)
      .join(', ');

const timersOfL1 = ({ world }: FinishedRun): string =>
  [...(world.nodes.get('l1')?.timers.keys() ?? [])].join(', ');

export const scenarios: readonly Scenario[] = [
  scenario('a pool change does not move a tracked connection')
    .from('Eisenbud et al. 2016, section 3.3')
    .play(opened, set('b3', 'active'), flow, ask('two'))
    .expect(served, 'b1, b1', '0 chained'),
  scenario('after an ECMP move, the next balancer hashes to the same backend')
    .from('Eisenbud et al. 2016, section 3.3')
    .play(opened, moveToL2, ask('two'))
    .expect(served, 'b1, b1', '0 chained'),
  scenario('when pool and routes change together, daisy chaining saves the connection')
    .from('Olteanu et al. 2018')
    .play(opened, set('b3', 'active'), flow, moveToL2, ask('two'))
    .expect(served, 'b1, b1', '1 chained'),
  scenario('a move to a balancer with an outdated pool resets the connection')
    .from('Eisenbud et al. 2016, section 3.3')
    .play(
      loseAll,
      set('b3', 'active'),
      arrive('Pool l1'),
      loseAll,
      ask('one'),
      moveToL2,
      ask('two'),
    )
    .expect(served, 'b3, connection reset', '0 chained'),
  scenario('a SYN flood evicts no established connection')
    .from('Eisenbud et al. 2016, section 3.3')
    .play(opened, timer('router', 'hold l2'), set('b3', 'active'), set('b1', 'draining'))
    .play(halfOpen('bob'), halfOpen('bob'), halfOpen('bob'), flow, ask('two'))
    .expect(served, 'b1, b1', '0 chained'),
  scenario('daisy chaining does not reach back two generations')
    .from('Olteanu et al. 2018')
    .play(
      opened,
      set('b3', 'active'),
      set('b2', 'draining'),
      set('b1', 'draining'),
      set('b2', 'active'),
    )
    .play(flow, reboot('l1'), ask('two'))
    .expect(served, 'b1, connection reset', '0 chained'),
  scenario('a tracked connection survives more pool changes than daisy chaining covers')
    .from('Eisenbud et al. 2016, section 3.3')
    .play(opened, set('b3', 'active'), set('b2', 'draining'), set('b1', 'draining'))
    .play(set('b2', 'active'), flow, ask('two'))
    .expect(served, 'b1, b1', '0 chained'),
  scenario('a delayed pool does not bring a removed backend back')
    .from('a delayed update')
    .play(onClock, set('b3', 'active'), set('b3', 'removed'))
    .play(overtake('Pool l1'), arrive('Pool l1'), loseAll, ask('one'))
    .expect(served, 'b1', '0 chained'),
  scenario('a balancer that restarts while the controller is down still avoids a removed backend')
    .from('static stability')
    .play(onClock, set('b1', 'removed'), flow, crash('controller'), reboot('l1'), ask('one'))
    .expect(served, 'b2', '0 chained'),
  scenario('an ICMP error follows the connection that it quotes')
    .from('Eisenbud et al. 2016, section 4.3')
    .play(opened, set('b3', 'active'), flow)
    .play(input('alice', { type: 'too big', connection: 'c' }), flow)
    .expect(paths('TooBig'), 'l1 to b1'),
  scenario('a flow returns to its balancer when the route is announced again')
    .from('RFC 2992')
    .play(opened, moveToL2, ask('two'), timer('l1', 'announce'), flow, ask('three'))
    .expect(paths('Data'), 'l1 to b1, l2 to b1, l1 to b1'),
  scenario('a closed connection leaves no timer on its balancer')
    .from('short connections')
    .play(opened, close('alice', 'c'), flow)
    .expect(timersOfL1, 'announce'),
  scenario('a pool is written once, and only the last one stays on the disk')
    .from('the documentation of `compacted`')
    .play(loseAll, set('b3', 'active'), copy('Pool l1'), flow, set('b2', 'draining'), flow)
    .expect(compactedCount('l1'), '2 records compact to 1')
    .expect(compactedCount('controller'), '2 records compact to 1'),
  ...optionScenarios,
];
