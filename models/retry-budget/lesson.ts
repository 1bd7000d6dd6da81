/** The picture of budgets, attempts and queues for the study site. */
import { type Cell, type Lesson, setupOf, type Widget, type World } from 'lockstep/model';
import type { OpenCall } from '../../impl/retry-budget/front.ts';
import { charts } from './charts.ts';
import { frontOf, lastPolicy, type Setup, serverOf } from './scopes.ts';

function attemptsOf({ attempts, awaited, dest: primary, body }: OpenCall): readonly Cell[] {
  return attempts.map(({ number, dest }, index) => {
    const kind = index === 0 ? 'first' : dest === primary ? 'retry' : 'hedge';
    const isAwaited = awaited.some((one) => one.number === number);
    return { text: `${kind}: ${dest}`, group: body, tone: isAwaited ? 'pending' : 'bad' };
  });
}

function picture(world: World): readonly Widget[] {
  const setup = setupOf<Setup>(world);
  const { retryCost, budgetMax } = lastPolicy(setup);
  const front = frontOf(world);
  return [
    {
      kind: 'queue',
      title: `Retry budget: a retry or hedge costs ${retryCost}`,
      rows: setup.servers.map((server) => ({
        label: `for ${server}`,
        ...(front === undefined && { note: 'front is down' }),
        capacity: budgetMax,
        cells: Array.from({ length: front?.budgets.get(server) ?? 0 }, () => ({ text: 'token' })),
      })),
    },
    {
      kind: 'log',
      title: 'Attempts of the open calls',
      rows: [...(front?.calls.values() ?? [])].map((call) => ({
        label: call.body,
        note: call.awaited.length > 0 ? 'waits' : 'backs off',
        cells: attemptsOf(call),
      })),
    },
    {
      kind: 'queue',
      title: "The servers' queues",
      rows: setup.servers.map((server) => ({
        label: server,
        ...(serverOf(world, server) === undefined && { note: 'down' }),
        capacity: Math.min(setup.queueMax, 6),
        cells: (serverOf(world, server)?.queue ?? []).map(({ body }, index) => ({
          text: body,
          group: body,
          tone: index === 0 ? 'solid' : 'pending',
        })),
      })),
    },
  ];
}

export const lesson: Lesson = { picture, charts };
