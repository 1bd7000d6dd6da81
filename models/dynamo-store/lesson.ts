/**
 * The picture of the store: the versions and the version vector at each node, and the quorum of
 * each request.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Entry, Found } from '../../impl/dynamo-store/entry.ts';
import type { Listing, Message, Operation } from '../../impl/dynamo-store/message.ts';
import { type Drawn, nodesWith, operationText, rowOf, withOutput } from '../lib/picture.ts';
import { entriesIn, type NodeState, rangesIn, spareIn } from './layout.ts';
import { ringChart } from './ring-chart.ts';

const textOf = (value: unknown): string => `${value ?? 'deleted'}`.slice(0, 20);

function nodeRow(node: Drawn<NodeState>) {
  const entries = [...rangesIn(node.state).values()].flatMap(entriesIn);
  const cellsOf = ([key, { versions }]: readonly [string, Entry]) =>
    versions.map(
      ({ value }): Cell => ({
        text: `${key}=${textOf(value)}`,
        group: textOf(value),
        tone: value === null ? 'faint' : 'solid',
      }),
    );
  const hints = [...(spareIn(node.state)?.kept ?? [])].flatMap(([replica, kept]) =>
    [...kept.hints]
      .flatMap(cellsOf)
      .map((cell): Cell => ({ ...cell, text: `${cell.text} for ${replica}`, tone: 'pending' })),
  );
  const vectors = entries.map(([, { context }]) =>
    Object.entries(context)
      .map((count) => count.join(':'))
      .join(' '),
  );
  return rowOf(node, vectors.join(', '), [...entries.flatMap(cellsOf), ...hints]);
}

function replyText(message: Message): string | undefined {
  if (message.type === 'Known')
    return message.known.versions.map(({ value }) => textOf(value)).join(' | ') || 'nothing';
  if (message.type === 'Hinted') return 'hint';
  return message.type === 'Written' || message.type === 'Stored' ? 'stored' : undefined;
}

/** A row for each of the last requests. Two quorums overlap where a column has two replies. */
function quorumsOf({ network, protocol }: World): Widget {
  const requests = new Map<string, { label: string; replies: Map<string, string> }>();
  for (const message of network.everSent as readonly Message[]) {
    const text = replyText(message);
    const label = message.dest;
    if (!text || !('number' in message) || !protocol.clients.includes(label)) continue;
    const id = `${label} ${message.number}`;
    requests.set(id, {
      label,
      replies: new Map(requests.get(id)?.replies).set(message.source, text),
    });
  }
  const last = [...requests.values()].slice(-3);
  const columns = protocol.nodes.filter((node) => last.some(({ replies }) => replies.has(node)));
  const rows = last.map(({ label, replies }) => ({
    label,
    cells: columns.map((node): Cell => {
      const text = replies.get(node) ?? '';
      return /^(nothing)?$/.test(text)
        ? { text }
        : { text: text.includes('|') ? 'siblings' : text, group: 1 };
    }),
  }));
  return { kind: 'table', title: 'Quorums: the replies to each request', columns, rows };
}

export const lesson: Lesson = {
  picture(world) {
    const stores = nodesWith<NodeState>(world, 'self').filter(
      ({ name }) => !world.protocol.clients.includes(name),
    );
    return [
      {
        kind: 'nodes',
        title: 'n2:1 is a version vector: one write, made at n2.',
        rows: stores.map(nodeRow),
      },
      quorumsOf(world),
    ];
  },
  charts: [ringChart],
  messageText: replyText,
  contradicts(later, earlier) {
    const [read, known] = [later, earlier].map(withOutput<Operation, Found>);
    const value = known?.type === 'put' ? known.value : known?.output.values?.[0];
    return (
      read?.type === 'get' && read.key === known?.key && read.output.values.length === 0 && !!value
    );
  },
  operationText,
  outputText: (output: Found | Listing | null) =>
    output && 'values' in output ? output.values.map(textOf).join(' | ') || 'nothing' : undefined,
};
