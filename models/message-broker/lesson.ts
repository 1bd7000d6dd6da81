/**
 * The picture for the study site: the queues, each partition's log, and the offsets of the consumer
 * groups.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Broker } from '../../impl/message-broker/broker-state.ts';
import { appendedIn, messagesIn } from './log.ts';

const tones = { waiting: 'pending', taken: 'solid', dead: 'bad', done: 'faint' } as const;

function queues(world: World): Widget {
  const messages = messagesIn(world).filter(
    ({ place }) => place !== 'done' && place !== 'discarded',
  );
  const rows = [...new Set(messagesIn(world).map(({ queue }) => queue))].flatMap((name) =>
    (['waiting', 'taken', 'dead'] as const).map((place) => ({
      label: name,
      note: { waiting: 'visible', taken: 'in flight', dead: 'dead letters' }[place],
      cells: messages
        .filter((message) => message.queue === name && message.place === place)
        .map(({ body, tenant }): Cell => ({ text: body, group: tenant, tone: tones[place] })),
    })),
  );
  return { kind: 'queue', title: 'Queues, coloured by tenant', rows };
}

function partitions(world: World, broker: Broker | undefined): Widget {
  const logs = new Map<string, Cell[]>();
  for (const { topic, partition, offset, body } of appendedIn(world)) {
    const isRetained = broker?.topics.get(topic)?.get(partition)?.bodies.has(offset) ?? true;
    const label = `${topic} ${partition}`;
    logs.set(label, [
      ...(logs.get(label) ?? []),
      { text: body, tone: isRetained ? 'solid' : 'faint' },
    ]);
  }
  const note = broker === undefined ? { note: 'down' } : {};
  const rows = [...logs].map(([label, cells]) => ({ label, first: 0, cells, ...note }));
  return { kind: 'log', title: 'Partitions, by offset', rows };
}

function groups(broker: Broker | undefined): Widget {
  const indices = [...Array(broker?.setting.partitions ?? 0).keys()];
  const rows = [...(broker?.groups ?? [])].map(([label, group]) => ({
    label,
    note: `generation ${group.generation}${group.ready === null ? '' : ', rebalancing'}`,
    cells: indices.map((partition): Cell => {
      const owner = group.owners[partition] ?? 'none';
      const text = `${owner} at ${group.committed.get(partition) ?? 0}`;
      return { text, group: owner, tone: group.ready === null ? 'solid' : 'pending' };
    }),
  }));
  const columns = indices.map((partition) => `partition ${partition}`);
  return { kind: 'table', title: 'Owners and committed offsets', columns, rows };
}

export const lesson: Lesson = {
  picture(world) {
    const broker = world.nodes.get('broker')?.state as Broker | undefined;
    const [first, ...others] = [queues(world), partitions(world, broker), groups(broker)];
    const drawn = [first, ...others].filter((widget) => 'rows' in widget && widget.rows.length > 0);
    return drawn.length > 0 ? drawn : [first];
  },
};
