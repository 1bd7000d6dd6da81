/** English descriptions of a step, and of the events that could happen next. */
import type { Lesson } from '../../harness/conformance/model/lesson.ts';
import type { Applied } from '../../harness/simulation/apply.ts';
import { describeEvent } from '../../harness/simulation/describe.ts';
import type { Event } from '../../harness/simulation/event.ts';
import type { Effect, Envelope } from '../../impl/protocol.ts';
import { operationText } from './history.ts';
import { code, listed, showAsked, strong, value, type Words } from './words.ts';

/** `tm receives Yes from rm1`. `cause` is the step that began the sync that this step completes. */
export function sentenceOf(
  { event, node, effects, ignored }: Applied,
  cause?: Applied,
  lesson?: Lesson,
): Words {
  const cut = 'crashAfter' in event && event.crashAfter !== undefined;
  const end = cut ? [', and ', strong('crashes'), ' before it has finished'] : [];
  const words =
    cause === undefined || event.type !== 'sync' || event.outcome !== undefined
      ? mainClause({ event, node, effects }, lesson)
      : [
          ...mainClause({ ...cause, effects: [] }, lesson),
          ', writes to disk',
          ...andSends(effects),
        ];
  return [...words, ...(ignored && !cut ? [', and ignores it'] : []), ...end];
}

/** The step at which a program threw, which has no node and no effects. */
export function exceptionSentence({ event }: Applied, lesson?: Lesson): Words {
  const node = 'node' in event ? event.node : '';
  return [
    ...mainClause({ event, node, effects: [] }, lesson),
    ', and ',
    strong('throws an exception'),
  ];
}

function mainClause(
  { event, node, effects }: Pick<Applied, 'event' | 'node' | 'effects'>,
  lesson: Lesson | undefined,
): Words {
  switch (event.type) {
    case 'deliver':
      return [strong(event.message.dest), ' receives ', ...nameOf(event.message)];
    case 'drop':
      return ['The network loses ', ...nameOf(event.message), ` to ${event.message.dest}`];
    case 'duplicate':
      return ['The network duplicates ', ...nameOf(event.message), ` to ${event.message.dest}`];
    case 'timer': {
      const sent = sentBy(effects);
      return sent.length > 0
        ? [strong(node), ' sends ', ...sent]
        : [
            strong(node),
            ' times out',
            ...(event.timer === 'timeout' ? [] : [': ', code(event.timer)]),
          ];
    }
    case 'call':
      return [strong(node), ' invokes ', value(operationText(event.operation, lesson))];
    case 'input':
      return [strong(node), ' receives the input ', value(showAsked(event.input))];
    case 'crash':
      return [strong(node), ' crashes'];
    case 'loseDisk':
      return [strong(node), ' crashes, and loses its disk'];
    case 'restart':
      return [strong(node), ' restarts from its disk'];
    case 'sync':
      return event.outcome === undefined
        ? [strong(node), ' has written to disk', ...andSends(effects)]
        : [strong(node), ` cannot sync (${event.outcome}): `, code(event.tag)];
    case 'rot':
      return ['A bit flips on the disk of ', strong(node)];
    case 'rollBack':
      return [strong(node), ' is restored from an old backup'];
    case 'partition':
      return [
        'A partition blocks messages from ',
        ...names(event.from),
        ' to ',
        ...names(event.to),
      ];
    case 'heal':
      return ['The partition heals'];
    default:
      return [node === '' ? describeEvent(event) : `${node}: ${describeEvent(event)}`];
  }
}

/**
 * The timer that caused a node to send. Undefined if the step's sentence already gives the cause.
 */
export function occasionOf({ event, effects }: Applied): Words | undefined {
  if (event.type !== 'timer' || sentBy(effects).length === 0) return undefined;
  return ['because its timer ', code(event.timer), ' fired'];
}

function andSends(effects: readonly Effect[]): Words {
  const sent = sentBy(effects);
  return sent.length === 0 ? [] : [', and sends ', ...sent];
}

const names = (nodes: readonly string[]): Words => listed(nodes.map(strong));

function nameOf({ type, source }: Envelope): Words {
  return [strong(type), ` from ${source}`];
}

/** `Prepare to rm1`, `Append to s2 and s3`. */
function sentBy(effects: readonly Effect[]): Words {
  const byType = new Map<string, Set<string>>();
  for (const effect of effects) {
    if (effect.kind !== 'send') continue;
    const { type, dest } = effect.message;
    byType.set(type, (byType.get(type) ?? new Set()).add(dest));
  }
  return [...byType].flatMap(([type, to], index) => [
    ...(index === 0 ? [] : [', ']),
    strong(type),
    ' to ',
    ...listed([...to]),
  ]);
}

/** For a button in the group of the event's node: `receive Yes from rm1`. */
export function labelOf(event: Event): string {
  switch (event.type) {
    case 'deliver':
      return `receive ${event.message.type} from ${event.message.source}`;
    case 'drop':
      return `drop ${event.message.type} from ${event.message.source}`;
    case 'duplicate':
      return `duplicate ${event.message.type} from ${event.message.source}`;
    case 'timer':
      return `fire the timer ${event.timer}`;
    case 'sync':
      return `${event.outcome === undefined ? 'complete' : `fail (${event.outcome})`} the sync ${event.tag}`;
    case 'call':
      return `invoke ${showAsked(event.operation)}`;
    case 'input':
      return `input ${showAsked(event.input)}`;
    case 'partition':
      return event.from.length === 1
        ? `block messages from ${event.from[0]}`
        : `block messages to ${event.to.join(', ')}`;
    case 'heal':
      return 'heal the network';
    default:
      return describeEvent(event);
  }
}
