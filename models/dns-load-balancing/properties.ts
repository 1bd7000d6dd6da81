/**
 * The condition on client histories, and what the specification leaves out: records, connections,
 * health checks and durations.
 */
import {
  type Condition,
  durableBeforeSent,
  type NodeChecks,
  type RecordedOperation,
  type StepProperty,
  stepProperty,
  type TimedProperty,
  type TimedStep,
  timerBounds,
  within,
} from 'lockstep/model';
import type { Client, Connection, Operation } from '../../impl/dns-load-balancing/client.ts';
import type { Endpoint } from '../../impl/dns-load-balancing/endpoint.ts';
import type { Message, Plan } from '../../impl/dns-load-balancing/message.ts';
import type { Settings } from '../../impl/dns-load-balancing/options.ts';
import type { Planner } from '../../impl/dns-load-balancing/planner.ts';
import type { DnsRecord } from '../../impl/dns-resolution/message.ts';
import { observing } from '../lib/observing.ts';
import { isTimer, messageReaders, outcomeIn } from '../lib/step-io.ts';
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

function conflict(first: Sighting, second: Sighting): string | undefined {
  const isOtherSet =
    first.type === 'resolve' &&
    first.generation === second.generation &&
    second.addresses.some((address) => !first.addresses.includes(address));
  if (isOtherSet) return 'OnePlanPerGeneration';
  if (first.name !== second.name || (first.return as number) > second.invoke) return undefined;
  if (second.generation >= first.generation) return undefined;
  if (second.addresses.length === 0) return 'RecordNonEmpty';
  const isExempt = second.type === 'connect' && first.process !== second.process;
  return isExempt ? undefined : 'NeverApplyOlder';
}

/**
 * A name never goes back to an older plan, or to none. A connection from the cache may lag behind
 * other clients.
 */
export const monotonicRecords: Condition = {
  name: 'a monotonic register for each name',
  judge({ world }) {
    const sightings = world.history.flatMap(sightingOf);
    const show = ({ process, name, generation, addresses }: Sighting): string =>
      `${process} saw plan ${generation} of ${name} with [${addresses}]`;
    for (const first of sightings) {
      for (const second of sightings) {
        const broken = conflict(first, second);
        if (broken !== undefined)
          return { verdict: 'violation', broken, words: `${show(first)}; ${show(second)}` };
      }
    }
    return { verdict: 'ok' };
  },
};

const stepProperties: readonly StepProperty[] = [
  stepProperty(
    'an answer has the TTL of the zone, and denies exactly the names outside it',
    (step) => received(step, 'Question') !== undefined,
    (step) => {
      const { names, ttlSeconds } = settingsIn(step.world);
      const question = received(step, 'Question');
      const [answer] = sent(step, 'Answer');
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
    'a call succeeds only with a reply to its own request, and names the endpoint that accepted',
    (step) => outcomeIn(step)?.type === 'ok',
    (step) => {
      const accept = received(step, 'Accept');
      const { number } = step.before;
      if (accept === undefined) return received(step, 'Answer')?.id === `${number}`;
      const { address } = (outcomeIn(step) as { readonly output: Connection }).output;
      return (
        accept.number === number && address === settingsIn(step.world).endpoints.get(accept.source)
      );
    },
  ),
  durableBeforeSent(),
];

function healthChecks({ endpoints, missesMax }: Settings): TimedProperty {
  return observing('a plan has the endpoints that answered one of their last checks', () => {
    // The first round is part of the initial state.
    const unanswered = new Map([...endpoints.keys()].map((node) => [node, missesMax]));
    /** A planner that restarts knows only its stored plan, and takes the rest for unhealthy. */
    const resetTo = (addresses: readonly string[]): void => {
      for (const [node, address] of endpoints)
        unanswered.set(node, addresses.includes(address) ? 0 : missesMax);
    };
    const countChecks = (step: TimedStep): void => {
      const reply = received(step, 'Healthy');
      if (reply !== undefined) unanswered.set(reply.source, 0);
      for (const { dest } of sent(step, 'HealthCheck'))
        unanswered.set(dest, (unanswered.get(dest) ?? 0) + 1);
    };
    return (step) => {
      const plan = (step.after as Planner | undefined)?.plan;
      if (step.node !== 'planner' || plan === undefined) return undefined;
      const healthy = [...endpoints].filter(([node]) => (unanswered.get(node) ?? 0) < missesMax);
      const wanted = (healthy.length > 0 ? healthy : [...endpoints]).map(([, address]) => address);
      if (step.event.type === 'restart') resetTo(plan.addresses);
      countChecks(step);
      if (!isTimer(step, 'check')) return undefined;
      return (
        plan.addresses.join() === wanted.join() || `it has [${plan.addresses}], not [${wanted}]`
      );
    };
  });
}

const roundRobin = observing('each address of a record set comes first in turn', () => {
  const firsts = new Map<string, readonly string[]>();
  return (step) => {
    if (step.node === 'ns' && step.after === undefined) firsts.clear();
    const [answer] = sent(step, 'Answer');
    if (answer === undefined || step.after === undefined) return undefined;
    const { generation, addresses } = planIn(answer.records);
    const key = `${generation} ${answer.name}`;
    const recent = [...addresses.slice(0, 1), ...(firsts.get(key) ?? [])].slice(
      0,
      addresses.length,
    );
    firsts.set(key, recent);
    return new Set(recent).size === recent.length || `the last answers began with ${recent}`;
  };
});

export function checks(settings: Settings): NodeChecks {
  const { checkTicks, pollTicks, attemptTicks, deadlineTicks } = settings;
  const ttl = settings.ttlSeconds * settings.secondTicks;
  return {
    stepProperties: [
      ...stepProperties,
      timerBounds({ check: checkTicks, poll: pollTicks, retry: attemptTicks }),
    ],
    timed: [
      healthChecks(settings),
      roundRobin,
      within<Client>('an answer is cached no longer than its TTL', {
        appliesTo: (_, node) => settings.clients.includes(node),
        pending: ({ cache }) => cache.keys(),
        closes: (step) => received(step, 'Answer')?.name,
        ticks: ttl,
      }),
      within('a call ends by its deadline', {
        opens: ({ event }) => event.type === 'call',
        closes: (step) => outcomeIn(step) !== undefined,
        ticks: deadlineTicks,
      }),
    ],
  };
}
