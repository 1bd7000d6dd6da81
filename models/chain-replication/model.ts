/** The model of chain replication: configurations, scopes and required evidence. */
import { defineModel, usualFaults, type World, type WorldOptions } from 'lockstep/model';
import { chainReplication } from '../../impl/chain-replication/chain-replication.ts';
import { mapsSorted } from '../lib/revisions.ts';
import { directScenarios } from './direct-scenarios.ts';
import { lesson } from './lesson.ts';
import { links } from './links.ts';
import { mapping } from './mapping.ts';
import { mutants } from './mutants.ts';
import { boundedKv } from './object.ts';
import { invariants, nodeProperties, timed } from './properties.ts';
import { recorded } from './recorded.ts';
import { scenarios } from './scenarios.ts';
import { clients, servers, settings } from './settings.ts';
import { soak } from './soak.ts';
import { anything, ownName, settled, unsent, workload, writerAndReaders } from './workload.ts';

const founders = ['a', 'b', 'c'];
const pair = ['a', 'b'];

const link = links(servers);

function options(network: 'copies' | 'set'): WorldOptions {
  return { link, network };
}

/** The configurations with TLC's results: safety and liveness, reachability, and negative controls. */
const configs = [
  'MCChainReplication.cfg',
  'MCChainReplicationExtendLarge.cfg',
  'MCChainReplicationReturn.cfg',
  'MCChainReplicationRetire.cfg',
  'MCChainReplicationRetireAll.cfg',
  'MCChainReplicationClientCrash.cfg',
  'MCChainReplicationLiveness.cfg',
  'MCChainReplicationLivenessLarge.cfg',
  'MCChainReplicationLivenessReturnLarge.cfg',
  {
    file: 'MCChainReplicationBrokenLivenessNoSurvivor.cfg',
    expect: { violation: 'EveryWriteCommitsAnywayProp' },
  },
  {
    file: 'MCChainReplicationBrokenLivenessNoResend.cfg',
    expect: { violation: 'EveryWriteCommitsProp' },
  },
  'MCChainReplicationLarge.cfg',
  {
    file: 'MCChainReplicationDebugHandedOver.cfg',
    expect: { violation: 'DebugHandedOver', states: 6 },
  },
  {
    file: 'MCChainReplicationDebugRepaired.cfg',
    expect: { violation: 'DebugRepaired', states: 10 },
  },
  {
    file: 'MCChainReplicationBrokenJoining.cfg',
    expect: { violation: 'DurableEverywhereInv', states: 8 },
  },
  'MCCraq.cfg',
  'MCCraqCrash.cfg',
  'MCCraqExtend.cfg',
  'MCCraqBounded.cfg',
  'MCCraqLiveness.cfg',
  'MCCraqBoundedLarge.cfg',
  'MCCraqLivenessLarge.cfg',
  {
    file: 'MCCraqBrokenLivenessNoSurvivor.cfg',
    expect: { violation: 'EveryReadAnsweredAnywayProp' },
  },
  { file: 'MCCraqDebugDirtyRead.cfg', expect: { violation: 'DebugDirtyRead', states: 12 } },
  { file: 'MCCraqBrokenBounded.cfg', expect: { violation: 'BoundedReadsAtomicProp', states: 8 } },
  {
    file: 'MCCraqBrokenBoundedObject.cfg',
    expect: { violation: 'CraqRefinesReplicatedObject', states: 8 },
  },
] as const;

/** A staleness bound that is never reached. */
export const boundMax = 1;

/** One call. A server that crashes may lose the last messages that it has sent. */
const callOnce = workload({ operations: ownName, callsMax: 1, retirable: [], retiredMax: 0 });
const callAndCrash = (world: World) => [...callOnce(world), ...unsent(world)];

/** test/protocols/chain-replication/fairness.test.ts checks this reason. */
const lostRequest =
  'a request of the specification reaches every server forever, but a client sends it to a few, until it has an answer or gives up';

export const model = defineModel({
  name: 'chain-replication',
  topic: 'Replication',
  book: ['10.4'],
  sources: [
    'van Renesse and Schneider, Chain Replication for Supporting High Throughput and Availability, OSDI 2004',
    'Terrace and Freedman, Object Storage on CRAQ, USENIX ATC 2009',
  ],
  revisions: [mapsSorted],
  recorded,
  configs,
  mapping,
  invariants,
  stepProperties: nodeProperties,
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
  refine: {
    config: 'MCChainReplicationRefine.cfg',
    protocol: chainReplication({
      servers: pair,
      founders: pair,
      clients: ['c1'],
      chainLength: 2,
      attemptsMax: 1,
      asks: 'everybody',
    }),
    options: options('set'),
    workload: callAndCrash,
    faults: ['crash', 'crash in the middle of a step'],
    crashesMax: 1,
    crashable: pair,
    worldsMax: 100_000,
  },
  refineAlso: [
    // A chain of three, whose middle fails too.
    {
      config: 'MCChainReplicationRefineLarge.cfg',
      protocol: chainReplication({
        servers: founders,
        founders,
        clients: ['c1'],
        chainLength: 3,
        attemptsMax: 1,
        asks: 'everybody',
      }),
      options: options('set'),
      workload: callAndCrash,
      faults: ['crash', 'crash in the middle of a step'],
      crashesMax: 1,
      crashable: founders,
      worldsMax: 200_000,
    },
    // Servers retire, and none crashes. Both together would give too many system states.
    {
      config: 'MCChainReplicationRefineRetire.cfg',
      protocol: chainReplication({
        servers: founders,
        founders,
        clients: ['c1'],
        chainLength: 2,
        attemptsMax: 1,
        asks: 'everybody',
      }),
      options: options('set'),
      workload: workload({ operations: ownName, callsMax: 1, retirable: ['b'], retiredMax: 1 }),
      faults: [],
      crashesMax: 0,
      worldsMax: 100_000,
    },
    // Any of them leaves.
    {
      config: 'MCChainReplicationRefineRetireLarge.cfg',
      protocol: chainReplication({
        servers: founders,
        founders,
        clients: ['c1'],
        chainLength: 2,
        attemptsMax: 1,
        asks: 'everybody',
      }),
      options: options('set'),
      workload: workload({ operations: ownName, callsMax: 1, retirable: founders, retiredMax: 3 }),
      faults: [],
      crashesMax: 0,
      worldsMax: 100_000,
    },
    // Reads at any server. With a crash it is complete too, and ten times as large (README).
    {
      config: 'MCCraqRefine.cfg',
      protocol: chainReplication({
        servers: ['a', 'b'],
        founders: ['a', 'b'],
        clients: ['c1', 'c2'],
        chainLength: 2,
        attemptsMax: 1,
        asks: 'everybody',
      }),
      options: options('set'),
      workload: workload({
        operations: (client) => writerAndReaders(client).slice(0, 1),
        callsMax: 1,
        retirable: [],
        retiredMax: 0,
      }),
      faults: [],
      crashesMax: 0,
      worldsMax: 100_000,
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
  scenarios: [...scenarios, ...directScenarios],
  soak,
  mutants,
  lesson,
  mutationScore: 'reported',
});
