/**
 * The picture of congestion control for the study site: the congestion windows over time, each
 * sender's packets, and the queue.
 */
import type { Lesson, World } from 'lockstep/model';
import type { Client } from '../../impl/congestion-control/client.ts';
import type { Gateway } from '../../impl/congestion-control/queue.ts';
import type { Flow } from '../../impl/congestion-control/sender.ts';
import { windowsChart } from './shares.ts';

function phaseOf({ phase, window }: Flow): string {
  if (phase === 'recovery') return 'fast recovery';
  if (phase === 'reduced') return 'reduced by ECN';
  return window.cwnd < window.ssthresh ? 'slow start' : 'congestion avoidance';
}

function spansOf({ acked, sent, written }: Flow) {
  const spans = [
    { text: 'acked', from: 1, to: acked + 1, tone: 'solid' },
    { text: 'in flight', from: acked + 1, to: sent + 1, tone: 'pending' },
    { text: 'waiting', from: sent + 1, to: written + 1, tone: 'faint' },
  ] as const;
  return spans.filter(({ from, to }) => to > from);
}

const queueOf = ({ nodes }: Pick<World, 'nodes'>) =>
  (nodes.get('gateway')?.state as Gateway | undefined)?.queue;

export const lesson: Lesson = {
  picture({ nodes, protocol }) {
    const flows = protocol.clients.map((name) => ({
      name,
      flow: (nodes.get(name)?.state as Client | undefined)?.flow,
    }));
    const windows = flows.map(({ name, flow }) => [
      name,
      Math.round(100 * (flow?.window.cwnd ?? 0)) / 100,
    ]);
    const rows = flows.map(({ name, flow }) => ({
      label: name,
      note: flow ? phaseOf(flow) : 'down',
      spans: flow ? spansOf(flow) : [],
    }));
    const queue = queueOf({ nodes });
    const cells = (queue ?? []).map(({ sender, number, marked }) => ({
      text: marked ? `${number} ECN` : `${number}`,
      group: protocol.clients.indexOf(sender) + 1,
    }));
    return [
      { kind: 'series', title: 'Congestion window', values: Object.fromEntries(windows) },
      { kind: 'window', title: 'Packets by number', rows },
      {
        kind: 'queue',
        title: 'Bottleneck queue',
        rows: [{ label: 'gateway', ...(!queue && { note: 'down' }), cells }],
      },
    ];
  },
  costs: {
    'Packets that the full queue drops': ({ event, node, before, after }) =>
      event.type === 'deliver' &&
      node === 'gateway' &&
      queueOf(after)?.length === queueOf(before)?.length,
  },
  operationText: ({ bytes }: { readonly bytes?: string }) => bytes && `send ${bytes.length} bytes`,
  charts: [windowsChart],
};
