/** What clients can check in their histories, and the steps that the specification does not see: connections and records. */
import {
  type Condition,
  type RecordedOperation,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { Client, Connection, Operation } from '../../impl/dns-load-balancing/client.ts';
import type { Endpoint } from '../../impl/dns-load-balancing/endpoint.ts';
import type { Message, Plan } from '../../impl/dns-load-balancing/message.ts';
import type { DnsRecord } from '../../impl/dns-resolution/message.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { settingsIn } from './cluster.ts';
import { planIn } from './mapping.ts';

const { sent, received } = messageReaders<Message>();

/** What one operation learned about a name. A connection shows only one address of its plan. */
type Sighting = RecordedOperation & Operation & Plan;

function sightingOf(entry: RecordedOperation): readonly Sighting[] {
  const { outcome } = entry;
  const known = { ...entry, ...(entry.operation as Operation) };
  if (outcome?.type === 'fail' && outcome.reason === 'the name has no addresses')
    return [{ ...known, generation: 0, addresses: [] }];
  if (outcome?.type !== 'ok') return [];
  if (known.type === 'resolve') return [{ ...known, ...planIn(outcome.output as DnsRecord[]) }];
  const { generation, address } = outcome.output as Connection;
  return [{ ...known, generation, addresses: [address] }];
}

function conflict(first: Sighting, second: Sighting, mayBeCached: boolean): string | undefined {
  const isOtherSet =
    first.type === 'resolve' &&
    first.generation === second.generation &&
    second.addresses.some((address) => !first.addresses.includes(address));
  if (isOtherSet) return 'OnePlanPerGeneration';
  if (first.name !== second.name || (first.return as number) > second.invoke) return undefined;
  if (second.generation >= first.generation) return undefined;
  if (second.addresses.length === 0) return 'RecordNonEmpty';
  const isExcused = mayBeCached && second.type === 'connect' && first.process !== second.process;
  return isExcused ? undefined : 'NeverApplyOlder';
}

/** A name never goes back to an older plan, or to none. With `mayBeCached`, a connection may lag behind other clients. */
export function monotonicRecords(mayBeCached: boolean): Condition {
  return {
    name: 'a monotonic register for each name',
    judge({ world }) {
      const sightings = world.history.flatMap(sightingOf);
      const show = ({ process, name, generation, addresses }: Sighting): string =>
        `${process} saw plan ${generation} of ${name} with [${addresses}]`;
      for (const first of sightings) {
        for (const second of sightings) {
          const broken = conflict(first, second, mayBeCached);
          if (broken !== undefined)
            return { verdict: 'violation', broken, words: `${show(first)}; ${show(second)}` };
        }
      }
      return { verdict: 'ok' };
    },
  };
}

export const stepProperties: readonly StepProperty[] = [
  stepProperty(
    'an answer has the TTL of the zone, and denies exactly the names outside it',
    (step) => received(step, 'Question') !== undefined,
    (step) => {
      const { names, ttlSeconds } = settingsIn(step.world);
      const [question, [answer]] = [received(step, 'Question'), sent(step, 'Answer')];
      if (question === undefined || answer === undefined) return 'there is no answer';
      const { records } = answer;
      return (
        (['id', 'port', 'name'] as const).every((field) => answer[field] === question[field]) &&
        records.every(({ name, ttl }) => name === question.name && ttl === ttlSeconds) &&
        new Set(records.map(({ content }) => JSON.stringify(content))).size === records.length &&
        (records[0]?.content.type === 'none') !== names.includes(question.name)
      );
    },
  ),
  stepProperty<Endpoint>(
    'an endpoint replies exactly while it is serving',
    (step) => (received(step, 'HealthCheck') ?? received(step, 'Connect')) !== undefined,
    (step) => sent(step, 'Healthy', 'Accept').length === Number(step.before.serving),
  ),
  stepProperty<Endpoint>(
    'an endpoint serves as its operator says',
    ({ event, node }) => event.type === 'input' && node.startsWith('web'),
    ({ event, after }) => 'input' in event && after.serving === (event.input as Endpoint).serving,
  ),
  stepProperty<Client>(
    'a call asks the name server, unless it connects to a cached name',
    ({ event }) => event.type === 'call',
    (step) => {
      const { type, name } = (step.event as { readonly operation?: unknown })
        .operation as Operation;
      const isHit = type === 'connect' && step.before.cache.has(name);
      return isHit ? sent(step, 'Connect').length === 1 : sent(step, 'Question')[0]?.name === name;
    },
  ),
  stepProperty<Client>(
    'a client tries the addresses in the order of the answer, and then starts over',
    (step) => sent(step, 'Connect').length > 0,
    (step) => {
      const { before, after, event, world } = step;
      const answer = received(step, 'Answer');
      const address = settingsIn(world).endpoints.get(sent(step, 'Connect')[0]?.dest ?? '');
      const tried = before.open?.candidates;
      const plan = answer
        ? planIn(answer.records)
        : (tried ?? before.cache.get(after.open?.name ?? ''));
      if (plan === undefined || (answer && tried)) return 'it has no reason to connect';
      const turn = event.type === 'timer' ? 1 : 0;
      const addresses = [...plan.addresses.slice(turn), ...plan.addresses.slice(0, turn)];
      return address === addresses[0] && sameData(after.open?.candidates, { ...plan, addresses });
    },
  ),
  stepProperty<Client>(
    'the answer to the open query is used at once, and no other',
    (step) => received(step, 'Answer') !== undefined,
    (step) => {
      const { open, number } = step.before;
      const { id, records = [] } = received(step, 'Answer') ?? {};
      if (open === undefined || open.candidates || id !== `${number}`)
        return step.effects.length === 0;
      if (open.type === 'resolve' && records.length > 0)
        return sameData(outcomeIn(step), { type: 'ok', output: records });
      if (planIn(records).addresses.length > 0) return sent(step, 'Connect').length === 1;
      return outcomeIn(step)?.type === 'fail';
    },
  ),
  stepProperty<Client>(
    'a connection is made to the first endpoint that accepts this attempt or an earlier one',
    (step) => received(step, 'Accept') !== undefined,
    (step) => {
      const { open, number } = step.before;
      const accept = received(step, 'Accept');
      if (open === undefined || accept?.number !== number) return step.effects.length === 0;
      const address = settingsIn(step.world).endpoints.get(accept.source);
      const output = { address, generation: open.candidates?.generation };
      return sameData(outcomeIn(step), { type: 'ok', output });
    },
  ),
];
