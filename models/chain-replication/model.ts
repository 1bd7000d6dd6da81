/** The model of chain replication: scopes and required evidence. */

import { defineModel, usualFaults, type World, type WorldOptions } from 'lockstep/model';
import { chainReplication } from '../../impl/chain-replication/chain-replication.ts';
import { oneCrash } from '../lib/refine-faults.ts';
import { mapsSorted } from '../lib/revisions.ts';
import { lesson } from './lesson.ts';
import { links } from './links.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { boundedKv } from './object.ts';
import { stepProperties, timed } from './properties.ts';
import { recorded } from './recorded.ts';
import { scenarios } from './scenarios.ts';
import { clients, servers, settings } from './settings.ts';
import { soak } from './soak.ts';
import { anything, ownName, settled, unsent, workload, writerAndReader } from './workload.ts';

const founders = ['a', 'b', 'c'];
const pair = ['a', 'b'];

const link = links(servers);

function options(network: 'copies' | 'set'): WorldOptions {
  return { link, network };
}

/** A staleness bound that is never reached. */
export const boundMax = 1;

/** One call. A server that crashes may lose the last messages that it has sent. */
const callOnce = workload({ operations: ownName, callsMax: 1, retirable: [], retiredMax: 0 });
const callAndCrash = (world: World) => [...callOnce(world), ...unsent(world)];

/** test/protocols/chain-replication/fairness.test.ts checks this reason. */
const lostRequest =
  'a request of the specification reaches every server forever, but a client sends it to a few, until it has an answer or gives up';

/** A refine scope without faults, whose clients ask every server. */
function refined(chain: readonly string[], chainLength: number, callers = ['c1'], attemptsMax = 1) {
  const nodes = { servers: chain, founders: chain, clients: callers };
  return {
    protocol: chainReplication({ ...nodes, chainLength, attemptsMax, asks: 'everybody' }),
    options: options('set'),
    faults: [],
    crashesMax: 0,
    worldsMax: 200_000,
  };
}

const withCrash = (chain: readonly string[]) => ({
  ...refined(chain, chain.length),
  workload: callAndCrash,
  ...oneCrash,
  crashable: chain,
});

/** No server crashes, because that would give too many worlds. */
const withRetirement = (retirable: readonly string[]) => ({
  ...refined(founders, 2),
  workload: workload({ operations: ownName, callsMax: 1, retirable, retiredMax: retirable.length }),
});

export const model = defineModel({
  name: 'chain-replication',
  topic: 'Replication',
  book: ['10.4'],
  sources: [
    'van Renesse and Schneider, Chain Replication for Supporting High Throughput and Availability, OSDI 2004',
    'Terrace and Freedman, Object Storage on CRAQ, USENIX ATC 2009',
  ],
  revisions: [mapsSorted, { change: 'a server forwards and commits its updates in batches' }],
  recorded,
  mapping,
  stepProperties,
  timed,
  replay: {
    config: 'MCCraqReplay.cfg',
    protocol: chainReplication({ servers, founders, clients, chainLength: 3 }),
    options: options('copies'),
    workload: workload({ operations: anything, callsMax: 8, retirable: servers, retiredMax: 1 }),
    faults: usualFaults,
    crashesMax: 3,
    crashable: [...servers, ...clients],
    histories: 30,
    eventsMax: 400,
    settled,
    settings,
  },
  requiredSteps: 'fair',
  refine: { config: 'MCChainReplicationRefine.cfg', ...withCrash(pair) },
  refineAlso: [
    {
      config: 'MCChainReplicationRefineTwice.cfg',
      ...refined(pair, 2, ['c1'], 2),
      workload: workload({ operations: ownName, callsMax: 2, retirable: [], retiredMax: 0 }),
    },
    { config: 'MCChainReplicationRefineLarge.cfg', ...withCrash(founders) },
    { config: 'MCChainReplicationRefineRetire.cfg', ...withRetirement(['b']) },
    { config: 'MCChainReplicationRefineRetireLarge.cfg', ...withRetirement(founders) },
    {
      config: 'MCCraqRefine.cfg',
      ...refined(pair, 2, ['c1', 'c2']),
      workload: workload({
        operations: writerAndReader,
        callsMax: 1,
        retirable: [],
        retiredMax: 0,
      }),
    },
  ],
  messageChecks: {},
  fairness: {
    waived: {
      AcceptUpdate: lostRequest,
      AnswerQuery: lostRequest,
      ReadClean: lostRequest,
    },
  },
  object: boundedKv(boundMax),
  evidence: {
    branches: 0.87,
    operations: 160,
    effectiveFaults: { loss: 8, duplication: 8, reordering: 5, partition: 4, crash: 8 },
  },
  scenarios,
  soak,
  mutants,
  lesson,
  mutationScore: 'reported',
});
