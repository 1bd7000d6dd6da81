/**
 * Two ways to end a run that go beyond ordinary settling, in which all faults simply stop:
 *
 * - Some nodes stay down for good (`replay.survives`).
 * - All nodes restart, so that they take the options of a second setting.
 *
 * In both cases the nodes that are up must answer the open calls, and some new ones. Nothing here
 * is random, so the events before settling and the list of nodes reproduce the run.
 */

import type { NodeId } from '../../../impl/protocol.ts';
import type { Event } from '../../simulation/event.ts';
import { openOperations } from '../../simulation/history.ts';
import type { SettleOptions } from '../../simulation/settle.ts';
import type { World } from '../../simulation/world.ts';
import { callWorkload } from '../model/call-workload.ts';
import type { Scope } from '../model/model.ts';

/**
 * The part of a checked run (run.ts) that is needed here. `found` is set once the run has failed.
 */
export interface SettlingRun {
  readonly world: World;
  readonly found: unknown;
  take(event: Event): boolean;
  settle(options: SettleOptions): void;
}

/** Each client makes up to this many calls while the nodes are down. */
const rounds = 3;

/** Crashes the nodes, as far as the scope allows it. */
function crashAll(run: SettlingRun, scope: Scope, nodes: readonly NodeId[]): void {
  if (!scope.faults.some((fault) => fault.startsWith('crash'))) return;
  for (const node of nodes) {
    const isCrashable = scope.crashable?.includes(node) ?? true;
    if (isCrashable && run.found === undefined) run.take({ type: 'crash', node });
  }
}

function areAllCallsAnswered(world: World): boolean {
  return openOperations(world).length === 0;
}

/** Acts as an operator who changes options: waits for the open calls, and restarts all nodes. */
export function settleWithRestart(run: SettlingRun, scope: Scope): void {
  run.settle({ until: areAllCallsAnswered });
  crashAll(run, scope, run.world.protocol.nodes);
  settleWithNodesDown(run, scope, []);
}

export function settleWithNodesDown(run: SettlingRun, scope: Scope, down: readonly NodeId[]): void {
  crashAll(run, scope, down);
  const haveOtherFaultsEnded = ({ nodes, network }: World): boolean =>
    network.blocked.size === 0 && [...nodes].every(([node, { up }]) => up || down.includes(node));
  for (let round = 0; round < rounds && run.found === undefined; round++) {
    run.settle({
      down,
      until: (world) => haveOtherFaultsEnded(world) && areAllCallsAnswered(world),
    });
    // The caller's check of the settled world reports a call that got no answer.
    if (!areAllCallsAnswered(run.world)) return;
    for (const client of run.world.protocol.clients)
      if (run.found === undefined) makeCall(run, scope, client, round);
  }
  if (run.found === undefined) run.settle({ down });
}

/** The time and the round select one of the calls that the workload offers, so that they vary. */
function makeCall(run: SettlingRun, scope: Scope, client: NodeId, round: number): void {
  const calls = callWorkload(scope, run.world).filter(
    (event) => event.type === 'call' && event.node === client,
  );
  const call = calls[(run.world.time + round) % calls.length];
  if (call !== undefined) run.take(call);
}
