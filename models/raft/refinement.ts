/**
 * Further scopes of refine. Messages arrive in any order, but once each, and only the first election timeout
 * has an effect: with duplicates and heartbeats they would be far too large.
 */
import { call, callsOf, type Event, type RefineScopeDefinition, type World } from 'lockstep/model';
import type { Node } from '../../impl/raft/node-state.ts';
import { nodeOf } from './abstraction.ts';
import { configured, refinedRaft, sectorBytes } from './scopes.ts';
import { withoutTimeouts } from './without-timeouts.ts';
import { transfers } from './workload.ts';

const faultless = {
  options: { network: 'copies', sectorBytes },
  faults: [],
  crashesMax: 0,
  worldsMax: 20_000,
} as const;

const needsTimeout = 'it needs a timeout, which this scope does not have';
const needsCopy =
  'it needs a second copy of a message, or another order of steps for the same state';

const operations = [
  { type: 'put', key: 'x', value: 'c1' },
  { type: 'get', key: 'x' },
];

/** One request and one transfer, in any order, once s1 has committed its first entry. */
function requestAndTransfer(world: World): readonly Event[] {
  const { commitIndex } = (nodeOf(world, 's1').state as Node).stable;
  if (commitIndex === 0) return [];
  const calls = callsOf(world, 'c1') === 0 ? operations.map((one) => call('c1', one)) : [];
  return [...calls, ...transfers(world, ({ currentTerm }) => currentTerm === 1)];
}

/** A client's request races with a change of leader. */
export const twoTerms: RefineScopeDefinition = {
  ...faultless,
  config: 'MCRaftRefineTerms.cfg',
  protocol: configured(
    { ...refinedRaft, clients: ['c1'], termMax: 2, waitingMax: 16, segmentFrames: 16 },
    withoutTimeouts,
  ),
  workload: requestAndTransfer,
  waived: {
    Timeout: { edges: 39, why: needsTimeout },
    StepDown: { edges: 98, why: needsTimeout },
    AppendEntries: { edges: 30, why: needsTimeout },
    Abandon: { edges: 66, why: needsTimeout },
    Invoke: { edges: 14, why: 'the client waits for the first leader' },
    TransferLeadership: { edges: 3, why: 'the code first answers the open requests' },
    ClientRequest: { edges: 17, why: needsCopy },
    ReadRequest: { edges: 7, why: needsCopy },
    HandlePreVoteRequest: { edges: 24, why: needsCopy },
    HandleRequestVoteRequest: { edges: 154, why: needsCopy },
    HandleRequestVoteResponse: { edges: 2, why: needsCopy },
    HandleTimeoutNowRequest: { edges: 3, why: needsCopy },
    HandleAppendEntriesRequest: { edges: 170, why: needsCopy },
    HandleAppendEntriesResponse: { edges: 2, why: needsCopy },
  },
};

/** A quorum is not all servers. It runs with `--thorough`. */
export const threeServers: RefineScopeDefinition = {
  ...faultless,
  config: 'MCRaftRefineThreeLarge.cfg',
  protocol: configured({ ...refinedRaft, servers: ['s1', 's2', 's3'] }, withoutTimeouts),
  workload: () => [],
  waived: {
    StepDown: { edges: 180, why: needsTimeout },
    AppendEntries: { edges: 56, why: needsTimeout },
    HandlePreVoteRequest: { edges: 48, why: needsCopy },
    HandleRequestVoteRequest: { edges: 276, why: needsCopy },
    HandleAppendEntriesRequest: { edges: 92, why: needsCopy },
    HandleAppendEntriesResponse: { edges: 32, why: needsCopy },
  },
};
