/** The clusters in which the CDN is checked, and the settings that random histories draw. */
import {
  defineSettings,
  type FastCheck,
  type LinkAssumption,
  type NodeId,
  type Protocol,
  similarNames,
  withoutEffects,
  withSetup,
} from 'lockstep/model';
import { cdn } from '../../impl/cdn/cdn.ts';
import { type CdnSettings, serversOf, type Tuning } from '../../impl/cdn/options.ts';
import type { Shield } from '../../impl/cdn/shield.ts';
import { ticks, type Written } from '../../impl/http-cache/message.ts';
import { timerParts } from '../../impl/lib/timer-name.ts';
import { mapPrograms } from '../lib/programs.ts';
import { firstPage, type Kind } from './pages.ts';

export const origin = 'origin';
export const shield = 'shield';

export interface Setup {
  readonly settings: CdnSettings;
  /** CdnHierarchy.tla describes the first one. */
  readonly uris: readonly string[];
  readonly kind: Kind;
  /** OverlayRouting.tla describes the routes to this node. */
  readonly target: NodeId;
  /** A node probes this often after each start, so that a history comes to rest. */
  readonly rounds: number;
  /** The scopes of refine run only a part of the protocol, to which the properties do not apply. */
  readonly isPartial?: boolean;
}

export const replayed: Setup = {
  settings: {
    origin,
    shield,
    pops: [['e1'], ['e2']],
    clients: ['alice', 'bob', 'carol'],
    capacity: 2,
    originTicks: 20,
    shieldTicks: 45,
    edgeTicks: 70,
    attemptsMax: 2,
    purgeTicks: 35,
    retryTicks: 9,
    logMax: 3,
    batchMax: 2,
    probeTicks: 30,
    lossesMax: 1,
    hysteresisTicks: 2,
  },
  uris: ['/x', '/y', 'constructor'],
  kind: 'lasting',
  target: shield,
  rounds: 5,
};

/** Requests and responses travel on connections, so they are not duplicated. */
export const link = (_source: NodeId, _dest: NodeId, type: string): LinkAssumption => ({
  order: 'any',
  lossy: true,
  duplicating: type !== 'Request' && type !== 'Response',
});

export function siteOf({ uris, kind }: Pick<Setup, 'uris' | 'kind'>): readonly Written[] {
  return uris.map((uri, index) => firstPage(uri, index === 0 ? kind : 'fallback'));
}

/** Only an edge that stays down, or a long run of losses, causes this many retransmissions. */
export const retriesMax = 30;

/** The protocol without the timers that would go on for ever. */
export function finite(setup: Setup): Protocol {
  const protocol = cdn({ ...setup.settings, site: siteOf(setup) });
  const isOver = (timer: string, state: Shield, monotonic: number): boolean => {
    const [what, edge] = timerParts(timer);
    if (what === 'probe') return state.overlay.round >= setup.rounds;
    if (what === 'retry') return (state.cursors.get(edge)?.retries ?? 0) >= retriesMax;
    return what === 'second' && monotonic >= 2 * ticks.second;
  };
  const limited = mapPrograms(protocol, (program) =>
    withoutEffects(
      program,
      (effect, state, now) =>
        effect.kind === 'setTimer' && isOver(effect.timer, state, now.monotonic),
    ),
  );
  return withSetup(limited, setup);
}

export const drawTuning = (fc: FastCheck) =>
  fc.record<Tuning>({
    capacity: fc.constantFrom(8, 1, 2),
    originTicks: fc.constantFrom(20, 13),
    shieldTicks: fc.constantFrom(55, 62),
    edgeTicks: fc.constantFrom(70, 81),
    attemptsMax: fc.constantFrom(3, 1, 2),
    purgeTicks: fc.constantFrom(35, 42),
    retryTicks: fc.constantFrom(9, 15),
    logMax: fc.constantFrom(1, 2, 8),
    batchMax: fc.constantFrom(1, 2, 64),
    probeTicks: fc.constantFrom(18, 25),
    lossesMax: fc.constantFrom(1, 2, 3),
    hysteresisTicks: fc.constantFrom(2, 1, 4),
  });

export const settings = defineSettings({
  keptOptions: ['site'],
  draw: (fc) =>
    fc.record({
      tuning: drawTuning(fc),
      // More edges probe less, or probes would crowd out the requests.
      network: fc.constantFrom(
        { pops: [['e1']], rounds: 0 },
        { pops: [['e1', 'e10']], rounds: 0 },
        { pops: [['e1', 'e10'], ['e2']], rounds: 0 },
        { pops: [['e1'], ['e2']], rounds: 5 },
        { pops: [['e1', 'e10'], ['e2']], rounds: 2 },
      ),
      uris: similarNames(fc, 3),
      kind: fc.constantFrom<Kind>('lasting', 'lasting', 'lasting', 'uncacheable'),
      target: fc.constantFrom(shield, 'e1'),
    }),
  scope({ tuning, network: { pops, rounds }, uris, kind, target }) {
    const own = { ...replayed.settings, ...tuning, pops };
    const setup = { settings: own, uris, kind, target, rounds };
    return {
      protocol: finite(setup),
      constants: {
        Edge: new Set(pops.flat()),
        Cacheable: kind === 'lasting',
        Capacity: own.capacity,
        LogMax: own.logMax,
        BatchMax: own.batchMax,
        Node: new Set(serversOf(own)),
        Target: target,
        Hysteresis: own.hysteresisTicks,
      },
    };
  },
  histories: 70,
});
