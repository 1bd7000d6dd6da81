/** The costs of the links, compared with the round trips that an outside observer measures. */
import type { NodeId, TimedProperty, TimedStep } from 'lockstep/model';
import type { Message } from '../../impl/cdn/message.ts';
import { type CdnSettings, serversOf } from '../../impl/cdn/options.ts';
import type { Server } from '../../impl/cdn/server.ts';
import { messageReaders } from '../lib/step-io.ts';

const { sent, received } = messageReaders<Message>();

interface Round {
  readonly probe: string;
  readonly at: number;
  /** The neighbours that have not replied, each with the number of probes that it lost before this one. */
  readonly silent: Map<NodeId, number>;
}

/** The new samples of a step, by neighbour. An infinite one takes the link down. */
type Samples = Map<NodeId, number>;

/** Clocks count whole ticks, so a cost may be off by one. */
function isSmoothed(
  old: number | undefined,
  sample: number | undefined,
  cost: number | undefined,
): boolean {
  if (sample === undefined) return cost === old;
  if (sample === Infinity) return cost === undefined;
  return cost !== undefined && cost >= 1 && Math.abs(cost - ((old ?? sample) + sample) / 2) <= 1;
}

export function linkCosts(settings: CdnSettings): TimedProperty {
  const { probeTicks, lossesMax } = settings;
  const servers = serversOf(settings);
  return {
    name: 'a link costs its smoothed round trip, and is down after `lossesMax` lost probes',
    observe() {
      const rounds = new Map<NodeId, Round>();
      let count = 0;

      function samplesOf(step: TimedStep, old: ReadonlyMap<NodeId, number>): Samples {
        const { node, at } = step;
        const [round, reply, probes] = [
          rounds.get(node),
          received(step, 'ProbeReply'),
          sent(step, 'Probe'),
        ];
        const samples: Samples = new Map();
        if (
          reply !== undefined &&
          reply.probe === round?.probe &&
          round.silent.delete(reply.source)
        )
          samples.set(reply.source, Math.max(1, Math.min(at - round.at, probeTicks)));
        if (probes[0] === undefined) return samples;
        const silent = new Map(
          probes.map(({ dest }) => [dest, (round?.silent.get(dest) ?? -1) + 1]),
        );
        for (const [neighbour, losses] of silent)
          if (losses > 0 && old.has(neighbour))
            samples.set(neighbour, losses < lossesMax ? probeTicks : Infinity);
        rounds.set(node, { probe: probes[0].probe, at, silent });
        return samples;
      }

      return {
        advance: () => undefined,
        counts: () => ({ triggered: count, decided: count }),
        step(step) {
          const { node, before, after } = step as TimedStep<Server>;
          if (!servers.includes(node)) return undefined;
          if (before === undefined || after === undefined) return void rounds.delete(node);
          const [old, costs] = [before.overlay.router.costs, after.overlay.router.costs];
          const samples = samplesOf(step, old);
          count += samples.size;
          const wrong = servers.find((m) => !isSmoothed(old.get(m), samples.get(m), costs.get(m)));
          if (wrong === undefined) return undefined;
          return `the cost from ${node} to ${wrong} went from ${old.get(wrong)} to ${costs.get(wrong)} with the sample ${samples.get(wrong)}`;
        },
      };
    },
  };
}
