/**
 * The picture of the links for the study site: what each sender retransmits, and what each receiver
 * stores and has delivered.
 */
import type { Lesson } from 'lockstep/model';
import { deliveredTo, linkOf } from './mapping.ts';

/** Larger windows are drawn without their free places. */
const capacityMax = 8;

export const lesson: Lesson = {
  picture(world) {
    const links = world.protocol.clients.map((node) => ({ node, link: linkOf(world, node) }));
    const outboxes = links.flatMap(({ node, link }) =>
      [...(link?.outboxes ?? [])].map(([dest, { unacked, timeoutTicks }]) => ({
        label: `${node} to ${dest}`,
        note: `timeout ${timeoutTicks}`,
        cells: unacked.map(({ number, text }) => ({
          text: `${number}: ${text}`,
          group: node,
          tone: 'pending' as const,
        })),
        ...(link && link.setting.window <= capacityMax && { capacity: link.setting.window }),
      })),
    );
    const tables = links.flatMap(({ node, link }) =>
      [...(link?.seen ?? [])].map(([source, { epoch, upTo, early }]) => ({
        label: node,
        note: `from ${source}`,
        cells: [{ text: `${epoch}` }, { text: `${upTo}` }, { text: early.join(' ') }],
      })),
    );
    const deliveries = links.map(({ node, link }) => ({
      label: node,
      note: link ? `epoch ${link.epoch}` : 'down',
      cells: deliveredTo(world, node).map(({ source, text }) => ({
        text,
        group: source,
        tone: 'solid' as const,
      })),
    }));
    return [
      { kind: 'queue', title: 'Unacknowledged messages', rows: outboxes },
      {
        kind: 'table',
        title: 'Deduplication',
        columns: ['epoch', 'all up to', 'early'],
        rows: tables,
      },
      {
        kind: 'nodes',
        title: 'A node shows the messages that it has delivered.',
        rows: deliveries,
      },
    ];
  },
};
