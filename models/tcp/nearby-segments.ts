/**
 * Histories rarely have a segment exactly at the edge of a window. So after each arrival, this
 * property also asks the host what it would do with one segment whose numbers lie at such edges,
 * and checks that step with the same rules.
 */
import { type Event, type NodeStep, type StepProperty, stepProperty } from 'lockstep/model';
import type { Connection } from '../../impl/tcp/connection.ts';
import type { Host } from '../../impl/tcp/host.ts';
import type { Segment } from '../../impl/tcp/segment.ts';
import { stepProperties } from './properties.ts';
import { arrivedIn, find, gap } from './steps.ts';

/** One combination of edges, chosen by `seed`. */
function variantOf(arrived: Segment, at: Connection, bufferBytes: number, seed: number): Segment {
  let rest = Math.imul(seed, 0x9e3779b1) >>> 8;
  const pick = <T>(...choices: readonly T[]): T => {
    const choice = choices[rest % choices.length] as T;
    rest = Math.floor(rest / choices.length);
    return choice;
  };
  // No correct peer sends data after its FIN.
  const hasFin = at.hasEnded || [...at.outOfOrder.values()].includes('');
  const type = pick<Segment['type']>('Ack', 'Ack', 'Reset', hasFin ? 'Ack' : 'Data');
  const bytes = type === 'Data' ? pick('x', 'xy') : '';
  const first = at.expected - bytes.length;
  const edge = at.unread + bufferBytes;
  const seq = pick(
    first - 1,
    first,
    at.expected,
    at.expected,
    at.expected + 1,
    edge - 1,
    edge,
    edge + 1,
  );
  const ack = pick(
    at.acked - 1,
    at.acked,
    at.acked,
    at.acked + 1,
    at.next - 1,
    at.next,
    at.next + 1,
    at.recover ?? at.next,
  );
  const window = Math.max(0, gap(ack, at.edge) + pick(0, 0, 1, -1));
  return { ...arrived, type, bytes, seq: seq | 0, ack: ack | 0, window };
}

export const nearbySegments: StepProperty = stepProperty<Host>(
  'a segment at the edge of a window would be processed correctly',
  // The exhaustive scopes have too many steps for this.
  ({ event, world }) => arrivedIn(event) !== undefined && world.options.network !== 'set',
  ({ node, event, after: before, world }) => {
    const arrived = arrivedIn(event) as Segment;
    const known = find(before, { peer: arrived.source, port: arrived.port });
    if (known === undefined) return true;
    const seed = 31 * world.time + world.network.everSent.length;
    const message = variantOf(arrived, known, before.context.setting.bufferBytes, seed);
    const { state = before, effects = [] } =
      world.protocol.program(node).receive(before, message) ?? {};
    const delivery: Event = { type: 'deliver', message };
    const step: NodeStep = { node, event: delivery, before, after: state, effects, world };
    for (const { name, appliesTo, holds } of stepProperties) {
      const result = !appliesTo(step) || holds(step);
      if (result !== true) return `${JSON.stringify(message)} would violate '${name}': ${result}`;
    }
    return true;
  },
);
