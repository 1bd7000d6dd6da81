/** Where the first query of a lookup goes, and which responses end a query. The specifications follow one name; these cover all. */
import { type StepProperty, stepProperty, timeOf } from 'lockstep/model';
import type { Message, MessageOf } from '../../impl/dns-resolution/message.ts';
import type { Resolver } from '../../impl/dns-resolution/resolver.ts';
import { messageReaders } from '../lib/step-io.ts';

const { received, sent } = messageReaders<Message>();

function deepestFreshZone({ cache, now }: Resolver, name: string): string {
  const labels = name.split('.');
  const suffixes = labels.map((_, from) => labels.slice(from).join('.'));
  return suffixes.find((zone) => now < (cache.entries.get(`NS ${zone}`)?.until ?? now)) ?? '';
}

export const queryProperties: readonly StepProperty[] = [
  stepProperty<Resolver>(
    'a lookup begins at the deepest zone whose delegation is fresh',
    (step) => sent(step, 'Question').length > 0,
    ({ before, after }) =>
      [...after.lookups].every(
        ([key, { zone, question }]) =>
          before.lookups.has(key) || zone === deepestFreshZone(after, question.name),
      ),
  ),
  stepProperty<Resolver>(
    'an accepted response would have been ignored with another ID, port or source',
    (step) => received(step, 'Answer') !== undefined && step.after !== step.before,
    (step) => {
      const { node, world, before } = step;
      const response = received(step, 'Answer') as MessageOf<'Answer'>;
      const source = response.source === 'ns' ? 'root' : 'ns';
      const program = world.protocol.program(node);
      return [{ id: 'none' }, { port: 'none' }, { source }].every(
        (wrong) =>
          program.receive(before, { ...response, ...wrong }, timeOf(world, node)) === undefined,
      );
    },
  ),
];
