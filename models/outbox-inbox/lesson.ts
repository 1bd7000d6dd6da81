/** The picture for the study site: where each event is, and the rows of both databases. */
import type { Cell, Lesson, World } from 'lockstep/model';
import type { OrderEvent } from '../../impl/outbox-inbox/message.ts';
import { changesOf, openIn, queuedIn, shopOf } from './mapping.ts';
import { ordersOf } from './settings.ts';

const cellOf = ({ number, order, value }: OrderEvent, tone: NonNullable<Cell['tone']>): Cell => ({
  text: number === 0 ? value : `${number}: ${value}`,
  group: order,
  tone,
});

const statusOf = (world: World, node: string, note: string): string =>
  world.nodes.get(node)?.up === true ? note : 'down';

export const lesson: Lesson = {
  picture(world) {
    const done = shopOf(world)?.done ?? 0;
    const committed = changesOf(world, 'shop').toSorted((one, other) => one.number - other.number);
    const rowOf = (node: 'shop' | 'warehouse') => ({
      label: node,
      cells: ordersOf(world).map((order): Cell => {
        const event = changesOf(world, node).findLast((one) => one.order === order);
        return event ? { text: `v${event.version} ${event.value}`, group: order } : { text: '' };
      }),
    });
    return [
      {
        kind: 'queue',
        title: 'Events, by number',
        rows: [
          {
            label: 'open',
            note: 'not committed',
            cells: [...openIn(world).values()].map(({ event }) => cellOf(event, 'pending')),
          },
          {
            label: 'outbox',
            note: statusOf(world, 'shop', `cursor at ${done}`),
            cells: committed.map((event) => cellOf(event, event.number > done ? 'solid' : 'faint')),
          },
          {
            label: 'broker',
            note: statusOf(world, 'broker', 'unacknowledged'),
            cells: queuedIn(world).map((event) => cellOf(event, 'solid')),
          },
        ],
      },
      {
        kind: 'table',
        title: 'The orders in both databases',
        columns: ordersOf(world),
        rows: [rowOf('shop'), rowOf('warehouse')],
      },
    ];
  },
};
