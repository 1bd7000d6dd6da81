/** HTTP: what is checked, what TLC says to it, and how much must have happened to count as evidence. */
import { defineModel, ok, type WorldOptions } from 'lockstep/model';
import { http } from '../../impl/http/http.ts';
import { equivalents } from './equivalents.ts';
import { clients, listen } from './listen.ts';
import { mapping, server } from './mapping.ts';
import { mutants } from './mutants.ts';
import { scenarios } from './scenarios.ts';
import { soak } from './soak.ts';
import { anything, posts, resources, settled } from './workload.ts';

/** Connections lose nothing and keep the order, until one of their ends dies. */
const options: WorldOptions = {
  network: 'copies',
  link: () => ({ order: 'fifo', lossy: false, duplicating: false }),
};

const refined = {
  protocol: http({ clients: ['alice'], server, workMax: 1 }),
  options,
  worldsMax: 20_000,
};

export const model = defineModel({
  name: 'http',
  topic: 'APIs',
  book: ['5', '5.1', '5.2', '5.3', '5.4'],
  sources: [
    'RFC 9110, HTTP Semantics, sections 9.2, 13 and 15',
    'RFC 9112, HTTP/1.1, section 9',
    'RFC 9113, HTTP/2, section 6.8',
  ],
  configs: [
    { file: 'MCHttpConnection.cfg', expect: ok(8_414, 47_194, 17) },
    { file: 'MCHttpConnectionCrash.cfg', expect: ok(2_402, 15_324, 15) },
    { file: 'MCHttpConnectionTwo.cfg', expect: ok(3_895, 14_095, 14) },
    { file: 'MCHttpConnectionLiveness.cfg', expect: ok(294, 1_751, 11) },
    {
      file: 'MCHttpConnectionDebugTwoCopies.cfg',
      expect: { violation: 'DebugTwoCopies', states: 5 },
    },
    {
      file: 'MCHttpConnectionDebugUnknownButDone.cfg',
      expect: { violation: 'DebugUnknownButDone', states: 5 },
    },
  ],
  mapping,
  replay: {
    config: 'MCHttpConnectionReplay.cfg',
    protocol: http({ clients, server, workMax: 3 }),
    options,
    workload: anything,
    isRare: (timer) => timer === 'patience' || timer.startsWith('limit '),
    faults: ['partition', 'crash', 'crash in the middle of a step'],
    crashesMax: 5,
    histories: 90,
    eventsMax: 240,
    settled,
  },
  refine: {
    ...refined,
    config: 'MCHttpConnectionRefine.cfg',
    faults: [],
    crashesMax: 0,
    workload: posts(2, { isSentAway: true }),
  },
  refineAlso: [
    {
      ...refined,
      config: 'MCHttpConnectionRefineImpatientLarge.cfg',
      faults: [],
      crashesMax: 0,
      workload: posts(2, { isImpatient: true }),
    },
    {
      ...refined,
      config: 'MCHttpConnectionRefineCrash.cfg',
      faults: ['crash', 'crash in the middle of a step'],
      crashesMax: 1,
      crashable: [server],
      workload: posts(1, { isImpatient: true }),
      waived: {
        CrashServer: {
          edges: 30,
          why: 'what a server has said arrives in the simulator, also when it dies then',
        },
      },
    },
  ],
  run: { protocol: () => http({ clients, server, workMax: 100 }), listen },
  object: resources,
  soak,
  evidence: {
    operations: 300,
    untaken: {},
    effectiveFaults: { partition: 5, crash: 10, 'crash in the middle of a step': 10 },
  },
  scenarios,
  mutants,
  equivalents,
});
