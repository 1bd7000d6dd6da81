/** Properties that offer a node the messages that histories seldom deliver: versions that nearly tie, and very old replies. */
import { type NodeStep, type StepProperty, stepProperty } from 'lockstep/model';
import type { Client } from '../../impl/consistent-hashing/client.ts';
import type { Message, MessageOf, Version } from '../../impl/consistent-hashing/message.ts';
import type { RingService } from '../../impl/consistent-hashing/ring-service.ts';
import type { Server } from '../../impl/consistent-hashing/store.ts';
import { valueAt } from '../../impl/lib/collections/large-map.ts';
import { ignoresStale } from '../lib/stale-messages.ts';
import { isClient } from './projection.ts';
import { isAfter, received } from './properties.ts';

/** Each part is smaller, equal or larger. Ten times a number is larger, although as text it sorts before the next number. */
function neighboursOf([count, client, number]: Version): readonly Version[] {
  const around = (part: number): readonly number[] => [part - 1, part, part + 1, 10 * part + 90];
  return around(count).flatMap((first) =>
    ['Z', client, 'zz'].flatMap((second) =>
      around(number).map((third): Version => [first, second, third]),
    ),
  );
}

function ordersVersions(step: NodeStep<Server>): boolean | string {
  const write = received(step, 'Write') as MessageOf<'Write'>;
  const { version: stored } = write.entry;
  const program = step.world.protocol.program(step.node);
  const wrong = neighboursOf(stored).find((version) => {
    const probe = { ...write, entry: { version, value: 'probe' } };
    const { entries } = (program.receive(step.after, probe)?.state ?? step.after) as Server;
    return (valueAt(entries, write.key)?.value === 'probe') !== isAfter(version, stored);
  });
  return wrong === undefined || `it compares ${wrong} wrongly with ${stored}`;
}

function isStale(message: Message, state: Client | Server | RingService): boolean {
  const { version } = state.view;
  if (message.type === 'View') return isClient(message.dest) && message.view.version <= version;
  if (message.type === 'Has')
    return message.view < version || message.number !== (state as Client).number;
  return (message.type === 'Copy' || message.type === 'Ready') && message.view < version;
}

export const probes: readonly StepProperty[] = [
  stepProperty<Server>(
    'versions are ordered by count, then by client, then by request number',
    (step) =>
      // Exhaustive scopes would repeat the same probes thousands of times.
      step.world.options.network !== 'set' &&
      received(step, 'Write') !== undefined &&
      step.before.view === step.after.view &&
      step.before.entries !== step.after.entries,
    ordersVersions,
  ),
  ignoresStale('replies to earlier requests, and messages of older views, are ignored', isStale),
];
