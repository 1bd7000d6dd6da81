/** Moves and checks that the scenarios share. */
import { arrive, type Moves, type RunCheck, textIs, work } from 'lockstep/model';
import { isChanging } from '../../impl/consistent-hashing/view.ts';
import { summary } from '../lib/kv-summary.ts';
import { service, serviceOf } from './projection.ts';
import { join } from './workload.ts';

export const dynamo = 'DeCandia et al., Dynamo, SOSP 2007';
export const cassandra = 'Cassandra, consistent range movement';
const servers = ['s1', 's2', 's3', 's4', 's5'];

/** The servers, the service and these clients exchange messages until none is left. */
export const talk = (...clients: readonly string[]) => work(service, ...servers, ...clients);

/** A node joins, and only these servers receive the view from the service. */
export const begin = (node: string, ...informed: readonly string[]): Moves => [
  join(node),
  ...arrive(...informed.map((server) => `View ${service} ${server}`)),
];

/** The summary is the wanted one, and the change of the ring is committed. */
export const settledAnd =
  (wanted: string): RunCheck =>
  (run) =>
    isChanging(serviceOf(run.world).view) ? 'the ring still changes' : textIs(summary, wanted)(run);
