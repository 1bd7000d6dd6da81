/** The picture of the queue, the stages and their credits for the study site. */
import { type Cell, type Lesson, setupOf, type Widget, type World } from 'lockstep/model';
import type { Job } from '../../impl/overload-control/message.ts';
import { charts } from './charts.ts';
import { type Setup, shedderOf, stageOf, stagesIn } from './scopes.ts';

const cellOf = ({ body, urgent }: Job): Cell => ({
  text: body,
  group: urgent ? 'urgent' : 'other',
});

function picture(world: World): readonly Widget[] {
  const { lineMax, longWait } = setupOf<Setup>(world);
  const shedder = shedderOf(world);
  const order = shedder?.queue.standing === longWait ? 'LIFO' : 'FIFO';
  const queue = {
    label: 'door',
    note: shedder === undefined ? 'down' : `admission queue, ${order}`,
    capacity: Math.min(lineMax, 6),
    cells: (shedder?.queue.waiting ?? []).map((job) => ({
      ...cellOf(job),
      text: `${job.body}, age ${job.age}`,
    })),
  };
  const stages = stagesIn(world).map((label) => {
    const stage = stageOf(world, label);
    if (stage === undefined) return { label, note: 'down', cells: [] };
    const { jobs, ready, concurrency } = stage;
    const cells = jobs.map(
      (job, at): Cell => ({ ...cellOf(job), tone: at < ready ? 'solid' : 'pending' }),
    );
    return { label, note: `limit ${concurrency.limit}`, capacity: concurrency.limit, cells };
  });
  const senders = [shedder, ...stagesIn(world).map((s) => stageOf(world, s))];
  return [
    { kind: 'queue', title: 'Requests, oldest first', rows: [queue, ...stages] },
    {
      kind: 'queue',
      title: 'Credits that each sender holds',
      rows: stagesIn(world).map((s, index) => {
        const credits = senders[index]?.credits;
        return {
          label: `for ${s}`,
          note: credits === undefined ? 'sender down' : `epoch ${credits.life}`,
          cells: Array.from({ length: credits?.count ?? 0 }, () => ({ text: 'credit' })),
        };
      }),
    },
  ];
}

export const lesson: Lesson = { picture, charts };
