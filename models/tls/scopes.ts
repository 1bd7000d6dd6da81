/**
 * The scopes of TLS: two clients, two servers and an attacker in random histories, and one of each
 * in exhaustive ones.
 */
import { defineSettings, type World } from 'lockstep/model';
import type { Setting } from '../../impl/tls/connection.ts';
import { tls } from '../../impl/tls/tls.ts';
import { attacked } from './attacker.ts';
import { rotations } from './rotation.ts';
import { certificate, symbolic } from './symbolic.ts';
import { anything, downgrade, inTheMiddle, twice } from './workload.ts';

/** Validity periods, in days. */
const present = [10, 20] as const;
const past = [1, 9] as const;

export const credential = (key: string, made: string, days: readonly [number, number] = present) =>
  [{ name: 'shop', chain: [certificate(made, key, days)], key, from: days[0] }] as const;

export const credentials = new Map([
  ['shop', credential('<key of shop>', 'shop')],
  ['shop2', credential('<key of shop>', 'shop')],
  ['thief', credential('<old key of shop>', 'shop', past)],
  ['fake', credential('<key of fake>', 'fake')],
  ['copy', [{ ...credential('<key of shop>', 'shop')[0], key: '<key of copy>' }]],
]);

export const setting: Setting = {
  clients: ['alice', 'bob'],
  servers: ['shop', 'shop2', 'thief', 'fake', 'copy'],
  groups: ['Strong', 'Weak'],
  today: 10,
  capacity: 6,
  unreadBytes: 100,
  recordBytes: 8,
  recordsPerKey: 3,
  idleTicks: 100,
};

export const replayed = {
  config: 'MCTlsHandshakeReplay.cfg',
  protocol: attacked(tls({ ...setting, numbersAtOnce: 4 }, symbolic, credentials)),
  options: { network: 'copies' },
  workload: anything(12),
  crashable: ['alice', 'bob', 'shop', 'shop2'],
} as const;

export const settings = defineSettings({
  keptOptions: ['today', 'unreadBytes', 'recordBytes', 'recordsPerKey', 'idleTicks'],
  draw: (fc) =>
    fc.record({
      capacity: fc.constantFrom(6, 1, 2),
      unreadBytes: fc.constantFrom(100, 7, 14),
      recordBytes: fc.constantFrom(16, 7, 2, 1),
      recordsPerKey: fc.constantFrom(1, 2, 5, 12, 12),
      idleTicks: fc.constantFrom(30, 47),
      numbersAtOnce: fc.constantFrom(1, 3),
      attackEvents: fc.constantFrom(5, 23, 1_000),
      hasDates: fc.boolean(),
      isTcp: fc.boolean(),
    }),
  scope({ attackEvents, hasDates, isTcp, ...limits }) {
    const workload = anything(16, { attackEvents, hasDates, reuses: true });
    return {
      protocol: attacked(tls({ ...setting, ...limits }, symbolic, credentials)),
      workload: (world) => [...workload(world), ...(hasDates ? rotations(world) : [])],
      // Without loss and reordering, sessions last long enough for key updates and resumption.
      ...(isTcp && { faults: ['crash'] as const, crashesMax: 1 }),
    };
  },
  histories: 50,
});

const { idleTicks, ...endless } = setting;
const small = { ...endless, clients: ['alice'], servers: ['shop'] };
const refine = {
  options: { network: 'set' },
  faults: [],
  crashesMax: 0,
  worldsMax: 30_000,
} as const;
const answering = (handshakesMax: number) =>
  attacked(tls({ ...small, handshakesMax }, symbolic, credentials));

export const refined = {
  ...refine,
  config: 'MCTlsHandshakeRefine.cfg',
  protocol: answering(1),
  workload: downgrade,
} as const;

export const refinedMiddle = {
  ...refine,
  config: 'MCTlsHandshakeRefineMiddle.cfg',
  protocol: answering(2),
  workload: inTheMiddle,
} as const;

export const refinedResumed = {
  ...refine,
  config: 'MCTlsHandshakeRefineResumed.cfg',
  protocol: answering(2),
  options: { network: 'copies' },
  faults: ['reordering', 'crash'],
  crashable: ['alice'],
  crashesMax: 1,
  workload: twice,
} as const;

/**
 * The cluster of `lockstep run`, with symbolic cryptography. Real nodes take their cryptography
 * from impl/runtime/tls-crypto.ts.
 */
export const running = {
  protocol: () =>
    tls(
      {
        ...setting,
        servers: ['shop'],
        capacity: 1_000,
        recordBytes: 2 ** 14,
        recordsPerKey: 2 ** 20,
      },
      symbolic,
      credentials,
    ),
  workload: (world: World) => anything(Number.POSITIVE_INFINITY)(world),
} as const;
