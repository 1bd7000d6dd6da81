/** Scenarios that drive one node's overlay directly, with exact round trips and chosen route updates. */
import { type Scenario, scenario } from 'lockstep/model';
import type { MessageOf, Update } from '../../impl/cdn/message.ts';
import { probeAll, receiveProbeReply, startOverlay } from '../../impl/cdn/overlay.ts';
import { measure, receiveUpdate, startRouter } from '../../impl/cdn/router.ts';
import { replayed } from './scopes.ts';

const probeTicks = 32;
const settings = { ...replayed.settings, pops: [['e1']], probeTicks, lossesMax: 3 };

/** A reply, this many ticks into a round. It answers that round's probe, or with `late` the previous one. */
type Reply = { readonly ticks: number; readonly late?: true };

/** e1's cost for its link to the shield at the end of each round. */
function costs(...rounds: readonly (readonly Reply[])[]): string {
  let overlay = startOverlay(settings, { self: 'e1', starts: 0 }, []).state;
  const probes: string[] = [];
  const after = rounds.map((replies, round) => {
    const at = (ticks: number) => ({ monotonic: (round + 1) * probeTicks + ticks, wall: 0 });
    const { state, effects } = probeAll(settings, overlay, at(0));
    overlay = state;
    for (const effect of effects)
      if (effect.kind === 'send') probes.push((effect.message as MessageOf<'Probe'>).probe);
    for (const { ticks, late } of replies) {
      const probe = probes.at(late ? -2 : -1) ?? '';
      const reply = { type: 'ProbeReply', source: 'shield', dest: 'e1', probe } as const;
      overlay = receiveProbeReply(overlay, reply, { probeTicks, now: at(ticks) })?.state ?? overlay;
    }
    return overlay.router.costs.get('shield') ?? 'down';
  });
  return after.join(', ');
}

/** e1's route to the shield after each of e2's updates, over a link that costs 5. */
function routes(...updates: readonly Pick<Update, 'seq' | 'distance'>[]): string {
  const own = { self: 'e1', hysteresisTicks: 2 };
  let router = measure(startRouter(own, ['shield', 'e1', 'e2'], []), 'e2', 5);
  const after = updates.map((update) => {
    const step = receiveUpdate(router, 'e2', { target: 'shield', requested: 0, ...update });
    router = step?.state ?? router;
    return `${router.routes.get('shield')?.distance}${step?.effects.length ? ' written' : ''}`;
  });
  return after.join(', ');
}

const ron = 'Andersen et al., SOSP 2001';

export const overlayScenarios: readonly Scenario[] = [
  scenario('a link costs its smoothed round trip, and at least one tick')
    .from(ron)
    .expect(() => costs([{ ticks: 8 }], [{ ticks: 16 }], [{ ticks: 4 }]), '8, 12, 8')
    .expect(() => costs([{ ticks: 0 }]), '1'),
  scenario('a lost probe counts as a whole period, and three in a row take the link down')
    .from(ron)
    .expect(() => costs([{ ticks: 8 }], [], [], [], []), '8, 8, 20, 26, down'),
  scenario('a link is down until its first reply')
    .from(ron)
    .expect(() => costs([], [], [{ ticks: 8 }]), 'down, down, 8'),
  scenario('a duplicated or late reply to a probe is no sample')
    .from('the documentation of `probeTicks`')
    .expect(() => costs([{ ticks: 8 }, { ticks: 16 }], [{ ticks: 2, late: true }]), '8, 8'),
  scenario('a route is written exactly when its sequence number or feasible distance changes')
    .from('the README: the feasible distance is durable')
    .expect(
      () =>
        routes(
          { seq: 0, distance: 3 },
          { seq: 0, distance: 3 },
          { seq: 1, distance: 3 },
          { seq: 1, distance: 2 },
        ),
      '8 written, 8, 8 written, 7 written',
    ),
  scenario('an update with an older sequence number is ignored')
    .from('RFC 8966, section 2.5: sequenced routes')
    .expect(() => routes({ seq: 1, distance: 3 }, { seq: 0, distance: 1 }), '8 written, 8'),
  scenario('a route follows its next hop, also beyond the feasible distance')
    .from('OverlayRouting.tla, ReceiveUpdate')
    .expect(() => routes({ seq: 0, distance: 3 }, { seq: 0, distance: 20 }), '8 written, 25'),
];
