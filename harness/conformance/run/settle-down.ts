/**
 * Settles a run while some nodes stay down for good (`replay.survives`), or after all have
 * restarted. The nodes crash if the scope still allows it. Those that are up must then answer the
 * open calls, and some new ones. Everything here is determined by the world, so the events before
 * settling and the list of nodes reproduce the run.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import type { Event } from '../../simulation/event.ts';
import { openOperations } from '../../simulation/history.ts';
import type { SettleOptions } from '../../simulation/settle.ts';
import type { World } from '../../simulation/world.ts';
import type { Scope } from '../model/model.ts';

export interface SettlingRun {
  readonly world: World;
  readonly found: unknown;
  take(event: Event): boolean;
  settle(options: SettleOptions): void;
}

/** Each client makes up to this many calls while the nodes are down. */
const rounds = 3;

function crashAll(run: SettlingRun, scope: Scope, nodes: readonly NodeId[]): void {
  const mayCrash = scope.faults.some((fault) => fault.startsWith('crash'));
  for (const node of nodes)
    if (mayCrash && run.found === undefined && (scope.crashable?.includes(node) ?? true))
      run.take({ type: 'crash', node });
}

/**
 * As an operator changes options: the open calls end, all nodes stop and start, and the clients go
 * on.
 */
export function settleWithRestart(run: SettlingRun, scope: Scope): void {
  run.settle({ until: (world) => openOperations(world).length === 0 });
  crashAll(run, scope, run.world.protocol.nodes);
  settleWithNodesDown(run, scope, []);
}

export function settleWithNodesDown(run: SettlingRun, scope: Scope, down: readonly NodeId[]): void {
  crashAll(run, scope, down);
  const isAnswered = (world: World) => openOperations(world).length === 0;
  const isRepaired = ({ nodes, network }: World) =>
    network.blocked.size === 0 && [...nodes].every(([node, { up }]) => up || down.includes(node));
  for (let round = 0; round < rounds && run.found === undefined; round++) {
    run.settle({ down, until: (world) => isRepaired(world) && isAnswered(world) });
    if (!isAnswered(run.world)) return;
    for (const client of run.world.protocol.clients) {
      if (run.found !== undefined) return;
      const calls = scope.workload(run.world).filter((e) => e.type === 'call' && e.node === client);
      const call = calls[(run.world.time + round) % calls.length];
      if (call !== undefined) run.take(call);
    }
  }
  if (run.found === undefined) run.settle({ down });
}
