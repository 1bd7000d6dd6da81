/**
 * Scenarios of the layer 4 balancer. Alice's first connection hashes to l1 and b1, and to b3 once
 * that is active.
 */
import {
  arrive,
  type FinishedRun,
  loseAll,
  type Moves,
  overtake,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Echo } from '../../impl/l4-load-balancer/client.ts';
import { replayed } from './scopes.ts';
import { send, set } from './workload.ts';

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

export const scenarios: readonly Scenario[] = [
  scenario('a pool change does not move a tracked connection')
    .from('Eisenbud et al. 2016, section 3.3')
    .play(opened, set('b3', 'active'), flow, ask('two'))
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
];
