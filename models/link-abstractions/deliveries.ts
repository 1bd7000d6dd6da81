/**
 * The guarantees to applications, checked on their sends and deliveries. In these runs every text
 * is sent once, so a text that is delivered twice is a duplicate.
 */
import type { Condition, FinishedRun, NodeId, RecordedOperation, World } from 'lockstep/model';
import type { Send } from '../../impl/link-abstractions/message.ts';
import { deliveredTo, linkOf } from './mapping.ts';

type Wrong = readonly [broken: string, words: string] | undefined;

function eachNode(world: World, wrongOf: (node: NodeId) => Wrong): Wrong {
  for (const node of world.protocol.clients) {
    const wrong = wrongOf(node);
    if (wrong !== undefined) return wrong;
  }
  return undefined;
}

function isOf(
  { process, operation }: RecordedOperation,
  source: NodeId,
  dest: NodeId,
  text: string,
) {
  const sent = operation as Send;
  return process === source && sent.dest === dest && sent.text === text;
}

const invented = (world: World): Wrong =>
  eachNode(world, (node) => {
    const made = deliveredTo(world, node).find(
      ({ source, text }) =>
        !world.history.some(
          (entry) => isOf(entry, source, node, text) && entry.outcome?.type !== 'fail',
        ),
    );
    return (
      made && ['no creation', `${node} delivered '${made.text}', which ${made.source} has not sent`]
    );
  });

const repeated = (world: World): Wrong =>
  eachNode(world, (node) => {
    const given = deliveredTo(world, node).map(({ source, text }) => `'${text}' of ${source}`);
    const again = given.find((one, i) => given.indexOf(one) < i);
    return again === undefined ? undefined : ['no duplication', `${node} delivered ${again} twice`];
  });

/** Of two messages on one link, the one that was sent first is delivered first. */
const overtaken = (world: World): Wrong =>
  eachNode(world, (node) => {
    const turnOf = (source: NodeId, text: string) =>
      world.history.findIndex((entry) => isOf(entry, source, node, text));
    const given = deliveredTo(world, node);
    for (const [i, { source, text }] of given.entries()) {
      const later = given
        .slice(0, i)
        .find(
          (other) => other.source === source && turnOf(source, other.text) > turnOf(source, text),
        );
      if (later !== undefined)
        return ['in order', `${node} delivered '${later.text}' before '${text}'`];
    }
    return undefined;
  });

function condition(name: string, ...properties: readonly ((world: World) => Wrong)[]): Condition {
  return {
    name,
    judge({ world }) {
      for (const property of properties) {
        const wrong = property(world);
        if (wrong !== undefined) return { verdict: 'violation', broken: wrong[0], words: wrong[1] };
      }
      return { verdict: 'ok' };
    },
  };
}

/** The safety properties. `settled` checks reliable delivery. */
export const perfectLinks = condition('a perfect link', invented, repeated);

/** The next stronger condition: FIFO order, as on one TCP connection. */
export const perfectLinksInOrder = condition(
  'a perfect link in order',
  invented,
  repeated,
  overtaken,
);

/**
 * Once the faults have stopped, a message is delivered unless its sender has crashed since, or its
 * receiver stays down.
 */
export function settled(world: World, run: FinishedRun): string | undefined {
  const lost = world.history.find((entry) => {
    const { dest, text } = entry.operation as Send;
    return (
      entry.outcome?.type === 'ok' &&
      linkOf(world, dest) !== undefined &&
      !hasCrashedSince(run, entry) &&
      !deliveredTo(world, dest).some((one) => one.source === entry.process && one.text === text)
    );
  });
  if (lost === undefined) return undefined;
  const { dest, text } = lost.operation as Send;
  return `${dest} never delivers '${text}' of ${lost.process}: ReliableDeliveryProp`;
}

function hasCrashedSince({ steps }: FinishedRun, { process, invoke }: RecordedOperation): boolean {
  return steps.some(
    ({ node, before, after }) =>
      node === process && before.time >= invoke && after.nodes.get(node)?.up === false,
  );
}
