/**
 * The settings that replay draws: two to four senders with similar names, windows, queues, timeouts
 * and clocks.
 */
import { defineSettings, similarNames } from 'lockstep/model';
import type { Setting } from '../../impl/congestion-control/congestion-control.ts';
import { cubic } from '../../impl/congestion-control/cubic.ts';
import { newReno } from '../../impl/congestion-control/new-reno.ts';
import { clusterOf } from './scopes.ts';
import { anything, packetsMax } from './workload.ts';

/**
 * A queue of one packet, and a server that discards out-of-order packets within an RTO, can make
 * every packet cost the longest RTO. That takes the timeout, and a window of packets with four
 * events each.
 */
function settleEventsMax({ clients, windowMax }: Setting): number {
  return clients.size * packetsMax * (1 + 4 * windowMax);
}

export const settings = defineSettings({
  histories: 72,
  draw: (fc) =>
    fc.record({
      // Few combinations, since each compiles the specification again.
      windows: fc.constantFrom(
        { initialWindow: 4, windowMax: 16, duplicateThreshold: 3 },
        { initialWindow: 1, windowMax: 2, duplicateThreshold: 1 },
        { initialWindow: 1, windowMax: 16, duplicateThreshold: 2 },
        { initialWindow: 6, windowMax: 6, duplicateThreshold: 2 },
        { initialWindow: 3, windowMax: 5, duplicateThreshold: 1 },
        { initialWindow: 10, windowMax: 16, duplicateThreshold: 3 },
      ),
      others: fc.constantFrom(1, 1, 1, 2, 3),
      names: similarNames(fc, 4, { stem: 'alice', separators: ' .' }),
      packetBytes: fc.constantFrom(2, 1, 3),
      queueMax: fc.constantFrom(8, 1, 2, 20),
      markThreshold: fc.constantFrom(8, 1, 3),
      dropPolicy: fc.constantFrom('tail', 'longest queue'),
      serviceTicks: fc.constantFrom(10, 3),
      timeout: fc.record({
        least: fc.constantFrom(1_000, 655),
        most: fc.constantFrom(8_000, 2_500),
      }),
      tickMillis: fc.constantFrom(10, 7),
      clockTicks: fc.constantFrom(20, 45),
      reassemblyTicks: fc.constantFrom(2_000, 150),
    }),
  scope({ windows, others, names, ...rest }) {
    // The specification follows alice, who has NewReno.
    const cubics = names.filter((name) => name !== 'alice').slice(0, others);
    const clients = new Map([['alice', newReno], ...cubics.map((name) => [name, cubic] as const)]);
    const setting: Setting = { ...windows, ...rest, clients };
    return {
      protocol: clusterOf(setting),
      workload: anything(setting.packetBytes),
      settleEventsMax: settleEventsMax(setting),
      crashable: [...clients.keys()],
      survives: [cubics.slice(0, 1), ['alice']],
      constants: {
        FirstWindow: windows.initialWindow,
        MaxWindow: windows.windowMax,
        Duplicates: windows.duplicateThreshold,
      },
    };
  },
});
