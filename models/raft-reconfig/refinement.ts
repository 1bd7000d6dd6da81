/**
 * The scope of refine: one voter, a second server, and every kind of change. Messages arrive in any order, but once each, and
 * only the first election timeout has an effect. Replay and the soak have the faults and the other timeouts.
 */
import { call, type Event, isFree, type RefineScopeDefinition, type World } from 'lockstep/model';
import type { Node } from '../../impl/raft/node-state.ts';
import { lastIndex } from '../../impl/raft/server.ts';
import type { Change } from '../../impl/raft-reconfig/change.ts';
import { withoutTimeouts } from '../raft/without-timeouts.ts';
import { changed } from './object.ts';
import { configured, replayedSetting, sectorBytes } from './scopes.ts';

const servers = ['s1', 's2'];

/** As in the configuration. */
const logMax = 4;
const changes: readonly Change[] = [
  { type: 'add', server: 's2' },
  { type: 'promote', server: 's2' },
  { type: 'remove', server: 's1' },
  { type: 'remove', server: 's2' },
  { type: 'voters', servers: ['s2'] },
];

/** While s1 leads, the client asks for any change that applies. */
function workload(world: World): readonly Event[] {
  const nodes = servers.map((name) => world.nodes.get(name)?.state as Node);
  const { stable } = nodes[0] as Node;
  if (nodes.some(({ mode }) => mode !== 'running') || !isFree(world, 'c1')) return [];
  if (stable.role !== 'Leader' || lastIndex(stable) >= logMax) return [];
  return changes
    .filter((change) => changed(stable.configuration, change))
    .map((change) => call('c1', change));
}

const sizes = { segmentFrames: 16, snapshotEntries: 100 };
const setting = { ...replayedSetting, ...sizes, servers, voters: ['s1'], clients: ['c1'] };
const needsTimeout = 'it needs a timeout or a crash, which this scope does not have';

export const refine: RefineScopeDefinition = {
  config: 'MCRaftReconfig.cfg',
  protocol: configured(setting, withoutTimeouts),
  options: { network: 'copies', sectorBytes },
  workload,
  faults: [],
  crashesMax: 0,
  worldsMax: 20_000,
  waived: {
    Campaign: { edges: 13, why: needsTimeout },
    StepDown: { edges: 40, why: needsTimeout },
    Resign: { edges: 6, why: needsTimeout },
    Vote: {
      edges: 37,
      why: 'the specification allows a late vote that no candidate has asked for',
    },
    LearnTerm: { edges: 4, why: 'no message tells s2 the term without the log' },
    Replicate: {
      edges: 40,
      why: 'the specification allows any prefix to any server; a leader sends all that a member lacks',
    },
  },
};
