/**
 * The load generator: each client invokes one operation after another, chosen at random from the
 * model's workload.
 */
import { openOperations } from '../../harness/simulation/api.ts';
import type { NodeId } from '../../impl/protocol.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { isKnown } from '../cluster/monitor.ts';
import { workloadToRun } from '../cluster/run-scope.ts';
import { oneOf } from './schedule.ts';

export function pause(millis: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, millis));
}

export interface Load {
  /**
   * Milliseconds since the last operation. A model's workload may offer only a limited number of
   * calls.
   */
  idleMillis(): number;
  /** Stops new operations, and waits a limited time for those in flight. */
  end(): Promise<void>;
  /** Rejects with what the model throws. */
  readonly failure: Promise<never>;
}

const restMillis = 15;
const drainTimeoutMillis = 5_000;

export function loadOn(cluster: Cluster): Load {
  const workload = workloadToRun(cluster.model);
  let isOver = false;
  let last = performance.now();
  const offersTo = (client: NodeId): readonly unknown[] => {
    const world = cluster.world();
    if (!isKnown(world)) return [];
    return workload(world).flatMap((event) =>
      event.type === 'call' && event.node === client ? [event.operation] : [],
    );
  };
  const work = async (client: NodeId): Promise<void> => {
    while (!isOver && !cluster.isOver) {
      // The workload of random histories may depend on the client's current state.
      if (cluster.keepsJournal) await cluster.members.get(client)?.seen();
      const operation = oneOf(offersTo(client));
      if (operation === undefined) await pause(restMillis);
      else if ((await cluster.call(client, operation)) === undefined) await pause(restMillis);
      else last = performance.now();
    }
  };
  const clients = Promise.all(cluster.protocol.clients.map(work));
  const failure = clients.then(() => new Promise<never>(() => {}));
  failure.catch(() => {});
  return {
    failure,
    idleMillis() {
      const world = cluster.world();
      const isBusy = openOperations(world).length > 0 || world.history.length === 0;
      const allUp = [...world.nodes.values()].every(({ up, state }) => up && state !== undefined);
      if (isBusy || !allUp) last = performance.now();
      return performance.now() - last;
    },
    async end() {
      isOver = true;
      let isDone = false;
      void clients.then(() => {
        isDone = true;
      });
      const latest = performance.now() + drainTimeoutMillis;
      while (!isDone && !cluster.isOver && performance.now() < latest) await pause(restMillis);
    },
  };
}
