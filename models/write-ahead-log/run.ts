/**
 * The scope of `lockstep run`: a log and pages of the usual sizes, and a longer workload than in
 * the simulator.
 */
import { call, callsOf, openOperation, type RunScopeDefinition, withSetup } from 'lockstep/model';
import { writeAheadLog } from '../../impl/write-ahead-log/write-ahead-log.ts';
import { replayedWal } from './scopes.ts';
import { operations } from './workload.ts';

const { pages, clients, txs } = replayedWal;
const options = { pages, clients, segments: 4, segmentFrames: 64 };
/**
 * The limit for each client: every operation with an unknown outcome makes the history harder to
 * check.
 */
const callsMax = 200;

export const run: RunScopeDefinition = {
  protocol: () => withSetup(writeAheadLog(options), { ...options, txs }),
  workload: (world) =>
    world.protocol.clients.flatMap((node) => {
      const calls = callsOf(world, node);
      if (calls >= callsMax || openOperation(world, node) !== undefined) return [];
      return operations(world, node, calls + 1).map((operation) => call(node, operation));
    }),
};
