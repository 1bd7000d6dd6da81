/**
 * The picture of a client's clock: the interval of each server and of `now()`, around the true
 * time.
 */
import { type Lesson, timeOf, type Widget, type World } from 'lockstep/model';
import { type Clock, read } from '../../impl/clock-sync/clock.ts';
import type { Interval } from '../../impl/clock-sync/marzullo.ts';
import { intervalOf } from '../../impl/clock-sync/sample.ts';
import { type Drawn, nodesWith } from '../lib/picture.ts';
import { settingsOf } from './scopes.ts';

function intervalsOf(world: World, { name, state }: Drawn<Clock>): Widget {
  const settings = settingsOf(world);
  const { monotonic } = timeOf(world, name);
  const now = world.clock?.now ?? 0;
  const row = (label: string, interval: Interval | undefined, tone: 'solid' | 'pending') => {
    if (interval === undefined) return { label, note: 'unknown', spans: [] };
    const { earliest, latest } = interval;
    const isRight = earliest <= now && now <= latest;
    const span = { text: `${earliest} to ${latest}`, from: earliest, to: latest + 1 };
    return { label, spans: [{ ...span, tone: isRight ? tone : ('bad' as const) }] };
  };
  const servers = settings.timeServers.map((server) => {
    const sample = state.samples.get(server);
    return row(server, sample && intervalOf(sample, monotonic, settings.driftOneIn), 'pending');
  });
  const rows = [
    { label: 'true time', spans: [{ text: `${now}`, from: now, to: now + 1 }] },
    ...servers,
    row('now()', read(settings, state, monotonic), 'solid'),
  ];
  return { kind: 'window', title: `What ${name} knows of the time`, rows };
}

export const lesson: Lesson = {
  picture: (world) =>
    nodesWith<Clock>(world, 'samples')
      .filter(({ up }) => up)
      .map((client) => intervalsOf(world, client)),
};
