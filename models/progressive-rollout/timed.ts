/** The durations of a rollout: the bake, and the time in which the orchestrator notices that a host is out of service. */
import { type NodeId, notBefore, type TimedProperty } from 'lockstep/model';
import { type Host, isServing } from '../../impl/progressive-rollout/host-state.ts';
import type { Orchestrator } from '../../impl/progressive-rollout/orchestrator-state.ts';

export const bakesInFull = notBefore<Orchestrator>(
  'a wave is not judged before its bake time is over',
  {
    appliesTo: (_, node) => node === 'orchestrator',
    pending: ({ plan }) => plan.phase === 'bake',
    forbids: ({ before, after }) => before?.plan.phase === 'bake' && after?.plan.phase === 'judge',
    cancels: ({ after }) => after?.plan.phase === 'back',
    ticks: ({ setting }) => setting.bakeTicks,
  },
);

/** Three beats of the orchestrator, and the longest delay of a message in the soak. */
const detectionTicks = 6 + 11;

export const keepsCapacity: TimedProperty = {
  name: 'no upgrade begins while `spare` other hosts are out of service',
  observe() {
    const outSince = new Map<NodeId, number>();
    return {
      advance: () => undefined,
      step({ at, node, before, after }) {
        if (/^h\d+$/.test(node)) {
          if (after !== undefined && isServing(after as Host)) outSince.delete(node);
          else outSince.set(node, outSince.get(node) ?? at);
        }
        if (node !== 'orchestrator' || before === undefined || after === undefined)
          return undefined;
        const [{ plan: last }, { plan, setting }] = [before as Orchestrator, after as Orchestrator];
        const [host] =
          [...plan.orders].find(([one, order]) => order !== last.orders.get(one)) ?? [];
        if (host === undefined || plan.phase === 'back') return undefined;
        const out = [...outSince].filter(
          ([one, since]) => one !== host && at - since > detectionTicks,
        );
        if (out.length < setting.spare) return undefined;
        return `${host} is upgraded, although ${out.map(([one]) => one).join(', ')} is out of service`;
      },
    };
  },
};
