/** What the scenarios have in common. */
import {
  arrive,
  type Event,
  type Move,
  type Moves,
  type RunCheck,
  textIs,
  work,
} from 'lockstep/model';
import { isChanging } from '../../impl/consistent-hashing/view.ts';
import { summary } from '../lib/kv-summary.ts';
import { service, serviceOf } from './projection.ts';
import { join } from './workload.ts';

export const dynamo = 'DeCandia et al., Dynamo, SOSP 2007';
export const cassandra = 'Cassandra, consistent range movement';
const servers = ['s1', 's2', 's3', 's4', 's5'];

/** They say all that they have to say. */
export const talk = (...clients: readonly string[]) => work(service, ...servers, ...clients);

/** Nobody hears of the change but through others. */
export const begin = (node: string, ...heard: readonly string[]): Moves => [
  join(node),
  ...arrive(...heard.map((server) => `View ${service} ${server}`)),
];

/** The summary is the wanted one, and the ring has changed for good. */
export const settledAnd =
  (wanted: string): RunCheck =>
  (run) =>
    isChanging(serviceOf(run.world).view) ? 'the ring still changes' : textIs(summary, wanted)(run);

/** A node that refuses takes no step, so nothing happens. */
export const tryTo =
  (...asked: readonly Event[]): Move =>
  ({ nodes, protocol }) =>
    asked.filter((event) => {
      if (event.type !== 'input') return true;
      const { input } = protocol.program(event.node);
      return input?.(nodes.get(event.node)?.state, event.input) !== undefined;
    });
