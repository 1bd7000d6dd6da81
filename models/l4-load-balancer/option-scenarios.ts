/** Scenarios for what no run reaches: invalid options and requests, and the defaults. */
import { type Scenario, scenario } from 'lockstep/model';
import { controllerProgram } from '../../impl/l4-load-balancer/controller.ts';
import { l4LoadBalancer } from '../../impl/l4-load-balancer/l4-load-balancer.ts';
import type { Options } from '../../impl/l4-load-balancer/options.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { replayed } from './scopes.ts';

const smallest: Options = { clients: ['alice'], balancers: ['l1'], backends: ['b1'] };

function verdictOnData(bytes: number): string {
  const operation = { type: 'send', connection: 'c', data: 'x'.repeat(bytes) };
  return l4LoadBalancer(smallest).validateOperation?.(operation, 'alice') ? 'refused' : 'accepted';
}

function verdictOnUnknownBackend(): string {
  const program = controllerProgram(replayed);
  const { state } = program.start('controller', [], new Map());
  const step = program.input?.(state, { type: 'set', backend: 'b9', status: 'active' });
  return step === undefined ? 'refused' : 'accepted';
}

export const optionScenarios: readonly Scenario[] = [
  scenario('a packet carries at most 1,460 bytes of data')
    .from("TCP's usual maximum segment size")
    .expect(() => [1460, 1461].map(verdictOnData).join(', '), 'accepted, refused'),
  scenario('a command for an unknown backend is refused')
    .from('the documentation of the controller')
    .expect(verdictOnUnknownBackend, 'refused'),
  refusedOptions<Partial<Options>>(
    (options) => l4LoadBalancer({ ...smallest, ...options }),
    [
      [{ trackedMax: 0 }, 'trackedMax must be a whole number'],
      [{ balancers: [] }, 'balancers must be'],
      [{ active: [] }, 'active must be'],
      [{ active: ['b9'] }, 'active must name only backends'],
      ...[1, 4, 9, 25, 35].map((slots) => [{ slots }, 'slots must be a prime'] as const),
      [{ slots: 2, backends: ['b1', 'b2', 'b3'] }, 'at least the number of backends'],
      [{ announceTicks: 20, holdTicks: 20 }, 'holdTicks must exceed announceTicks'],
      [{ probeTicks: 20, unhealthyTicks: 20 }, 'unhealthyTicks must exceed probeTicks'],
    ],
    [{ slots: 2, backends: ['b1', 'b2'] }, { slots: 3 }, { slots: 65_537 }],
  ),
];
