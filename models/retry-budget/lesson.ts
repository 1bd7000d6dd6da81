/**
 * The picture of retries: the front's tokens, the servers' queues, and the attempts that each call
 * has caused.
 */
import { type Cell, type Lesson, setupOf, type Widget, type World } from 'lockstep/model';
import type { Call, Message } from '../../impl/retry-budget/message.ts';
import { toneOf } from '../lib/picture.ts';
import { charts } from './charts.ts';
import { doneBy, frontOf, lastPolicy, type Setup, serverOf } from './scopes.ts';

function picture(world: World): readonly Widget[] {
  const setup = setupOf<Setup>(world);
  const calls = new Map(
    world.history.map(({ process, operation }) => [(operation as Call).body, process]),
  );
  const tokens = [...(frontOf(world)?.budgets ?? [])].flatMap(([group, count]) =>
    Array<Cell>(count).fill({ text: '●', group }),
  );
  const servers = setup.servers.map((label) => ({
    label,
    note: `executed: ${doneBy(world, label).length}`,
    cells: (serverOf(world, label)?.queue ?? []).map(({ body }, index) => ({
      text: calls.get(body) ?? body,
      group: 1,
      tone: toneOf(index === 0),
    })),
  }));
  const attempts = [...calls].slice(-5).map(([body, label]) => {
    const sent = (world.network.everSent as readonly Message[]).filter(
      (one) => one.type === 'Request' && one.source === 'front' && one.body === body,
    );
    const cells = sent.map(
      ({ dest }, index): Cell =>
        index === 0
          ? { text: 'first', group: 1 }
          : { text: dest === sent[0]?.dest ? 'retry' : 'hedge', group: 2, tone: 'solid' },
    );
    return { label, cells };
  });
  const rows = [{ label: 'front', note: `tokens: ${tokens.length}`, cells: tokens }, ...servers];
  return [
    {
      kind: 'nodes',
      title: `With a budget, a retry costs ${lastPolicy(setup).retryCost} tokens.`,
      rows,
    },
    { kind: 'queue', title: 'The attempts of each call', rows: attempts },
  ];
}

export const lesson: Lesson = {
  picture,
  charts,
  messageText: (message: Message) =>
    message.type === 'Request'
      ? `call, ${message.left} ticks`
      : message.type === 'Response'
        ? message.result.type
        : undefined,
  operationText: ({ again }: Call) => (again ? 'idempotent call' : 'call'),
  outputText: () => 'done',
};
