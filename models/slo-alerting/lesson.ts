/** The picture for the study site: where the counts are, and each alert's window. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Sample } from '../../impl/slo-alerting/burn-rate.ts';
import type { Counts } from '../../impl/slo-alerting/counts.ts';
import { sizeOf } from '../../impl/slo-alerting/histogram.ts';
import { detectionTime, percentiles, twoWindows } from './charts.ts';
import { clusterOf, collectorOf, hostOf } from './scopes.ts';

const requestsIn = (counts: Counts): number =>
  [...counts.values()].reduce((sum, { times }) => sum + sizeOf(times), 0);

function pipeline(world: World): Widget {
  const { last, totals } = collectorOf(world);
  const rows = clusterOf(world).hosts.map((label) => {
    const host = hostOf(world, label);
    const added = last.get(label);
    const cells: Cell[] = [
      { text: host ? `${requestsIn(host.open)}` : '', tone: 'pending' },
      {
        text: host?.held.size ? `${requestsIn(host.held)} in #${host.number}` : '',
        tone: 'pending',
      },
      { text: added ? `epoch ${added.epoch} #${added.number}` : '', tone: 'solid' },
    ];
    return { label, note: host ? `epoch ${host.epoch}` : 'down', cells };
  });
  const title = `Requests on their way to the total of ${requestsIn(totals)}`;
  return { kind: 'table', title, columns: ['not pushed', 'unacknowledged', 'last added'], rows };
}

function sampleCell({ heard, requests, bad }: Sample): Cell {
  if (!heard) return { text: 'no data', tone: 'faint' };
  return { text: `${bad}/${requests}`, tone: bad > 0 ? 'bad' : 'solid' };
}

function windows(world: World): Widget {
  const notes = { quiet: 'inactive', rings: 'firing', taken: 'acknowledged' };
  const rows = [...collectorOf(world).watches]
    .filter(([service]) => new Map(clusterOf(world).services).get(service))
    .map(([label, { page, recent }]) => ({
      label,
      note: notes[page],
      cells: recent.map(sampleCell),
    }));
  return { kind: 'log', title: 'Errors per interval, newest first', rows };
}

export const lesson: Lesson = {
  picture: (world) => (world.nodes.has('collector') ? [pipeline(world), windows(world)] : []),
  charts: [detectionTime, twoWindows, percentiles],
};
