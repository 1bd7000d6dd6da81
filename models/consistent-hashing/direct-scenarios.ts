/** Scenarios that call the implementation directly, with invalid options and inputs. */
import { type Scenario, scenario } from 'lockstep/model';
import {
  type ConsistentHashingOptions,
  consistentHashing,
} from '../../impl/consistent-hashing/consistent-hashing.ts';
import { DirectNode } from '../lib/direct-node.ts';
import { refusedOptions } from '../lib/refused-options.ts';

const required = {
  service: 'ring',
  servers: ['s1', 's2'],
  first: ['s1'],
  clients: ['alice'],
  copies: 1,
};
const create = (options: Partial<ConsistentHashingOptions> = {}) =>
  consistentHashing({ ...required, ...options });

function joining(node: string): string {
  const effects = new DirectNode(create(), 'ring').input({ type: 'join', node });
  return effects.some(({ kind }) => kind === 'persist') ? 'a new view' : 'ignored';
}

export const directScenarios: readonly Scenario[] = [
  scenario('only a server can join the ring')
    .from('the option servers')
    .expect(() => joining('s2'), 'a new view')
    .expect(() => joining('alice'), 'ignored'),
  refusedOptions(
    create,
    [
      [{ copies: 0 }, 'copies'],
      [{ placesEach: 1.5 }, 'placesEach'],
      [{ batch: 0 }, 'batch'],
    ],
    [{ placesEach: 1, batch: 1 }],
  ),
];
