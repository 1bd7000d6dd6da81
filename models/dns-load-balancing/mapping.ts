/**
 * The mapping to specs/dns-load-balancing/DnsPlanEnactor.tla. A plan counts as published once it is
 * durable.
 */

import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import type { Client, Operation } from '../../impl/dns-load-balancing/client.ts';
import type { Enactor } from '../../impl/dns-load-balancing/enactor.ts';
import {
  type Message,
  type MessageOf,
  noPlan,
  type Plan,
} from '../../impl/dns-load-balancing/message.ts';
import type { Planner } from '../../impl/dns-load-balancing/planner.ts';
import { recoverZone, type Zone, type ZoneRecord } from '../../impl/dns-load-balancing/zone.ts';
import type { DnsRecord } from '../../impl/dns-resolution/message.ts';
import { cached } from '../lib/cached.ts';
import { mapOf, sumOf } from '../lib/collections.ts';
import { messageReaders } from '../lib/step-io.ts';
import { stateOf } from '../lib/world.ts';
import { settingsIn } from './cluster.ts';

const spec = defineSignature({
  module: 'DnsPlanEnactor',
  variables: [
    'plan',
    'published',
    'picked',
    'reports',
    'changes',
    'deletions',
    'stored',
    'active',
    'lookup',
    'cache',
    'crashes',
  ],
  actions: {
    MakePlan: ['healthy'],
    Pick: ['e', 'p'],
    CheckFresh: ['e', 'r'],
    CleanUp: ['e', 'r'],
    Report: ['n'],
    Apply: ['m'],
    DeletePlans: ['upTo'],
    Query: ['c', 'n'],
    Answer: ['c'],
    Resolve: ['c', 'p'],
    TimeOut: ['c'],
    Expire: ['c', 'n'],
    CrashEnactor: ['e'],
    CrashClient: ['c'],
  },
});

type Actions = readonly ActionOf<typeof spec>[];

const { sent } = messageReaders<Message>();

const planOf = cached(({ generation, addresses }: Plan) => ({
  generation,
  addresses: new Set(addresses),
}));
const reportOf = cached(({ name, generation, oldest }: MessageOf<'Report'>) => ({
  name,
  generation,
  oldest,
}));
const changeOf = cached(({ name, expected, plan }: MessageOf<'Change'>) => ({
  name,
  expected,
  plan: planOf(plan),
}));

export const planIn: (records: readonly DnsRecord[]) => Plan = cached((records) => ({
  generation: records[0]?.serial ?? 0,
  addresses: records.flatMap(({ content }) => (content.type === 'address' ? [content.value] : [])),
}));

const messagesOf = cached((everSent: readonly Message[]) => {
  const all = <Type extends Message['type']>(type: Type) =>
    everSent.filter((message): message is MessageOf<Type> => message.type === type);
  return {
    plans: [...new Set(all('Plan').map(({ plan }) => plan))],
    answers: all('Answer'),
    reports: new Set(all('Report').map(reportOf)),
    changes: new Set(all('Change').map(changeOf)),
    deletions: new Set(all('Delete').map(({ upTo }) => upTo)),
  };
});

const storedIn = cached(
  (plans: Zone['plans']) =>
    new Set([...plans].map(([generation, addresses]) => planOf({ generation, addresses }))),
);

/** The name of the service that a client is waiting to have resolved. */
function queried(world: World, client: string): string | undefined {
  const open = stateOf<Client>(world, client)?.open;
  if (open === undefined || open.candidates !== undefined) return undefined;
  return settingsIn(world).names.includes(open.name) ? open.name : undefined;
}

export const mapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const { enactors, clients, names } = settingsIn(world);
    const recordsOf = (node: string) => world.nodes.get(node)?.records ?? [];
    const { plans, answers, ...requests } = messagesOf(world.network.everSent as Message[]);
    const durable = (recordsOf('planner').at(-1) ?? noPlan) as Plan;
    const zone = stateOf<Zone>(world, 'ns') ?? recoverZone(recordsOf('ns') as ZoneRecord[]);
    return {
      plan: planOf(stateOf<Planner>(world, 'planner')?.plan ?? durable),
      published: new Set([...plans, durable].filter((one) => one.generation > 0).map(planOf)),
      picked: mapOf(enactors, (node) => planOf(stateOf<Enactor>(world, node)?.plan ?? noPlan)),
      ...requests,
      stored: storedIn(zone.plans),
      active: mapOf(names, (name) => zone.active.get(name) ?? 0),
      lookup: mapOf(clients, (client) => {
        const name = queried(world, client);
        if (name === undefined) return 'None';
        const current = `${stateOf<Client>(world, client)?.number}`;
        const own = answers.filter(({ dest, id }) => dest === client && id === current);
        return { name, answers: new Set(own.map(({ records }) => planOf(planIn(records)))) };
      }),
      cache: mapOf(clients, (client) =>
        mapOf(names, (name) => planOf(stateOf<Client>(world, client)?.cache.get(name) ?? noPlan)),
      ),
      crashes: sumOf([...enactors, ...clients], (node) => world.nodes.get(node)?.crashes ?? 0),
    };
  },
  actions: {
    deliver: delivered,
    timer: expired,
    input: expired,
    restart: stutter,
    call({ node, event, after }) {
      const { name } = event.operation as Operation;
      return queried(after, node) === undefined ? stutter : ['Query', node, name];
    },
    crash({ node, before }) {
      const { enactors, clients } = settingsIn(before);
      if (enactors.includes(node)) return ['CrashEnactor', node];
      return clients.includes(node) ? ['CrashClient', node] : stutter;
    },
  },
});

/** A step that a crash interrupts counts only if its record or message got out. */
function delivered(context: MappingContext): Actions {
  const { node, event, effects, before, after } = context;
  if (event.type !== 'deliver' || effects.length === 0) return [];
  const message = event.message as Message;
  switch (message.type) {
    case 'Plan':
      return [['Pick', node, planOf(message.plan)]];
    case 'Read':
      return [['Report', message.name]];
    case 'Report':
      return [
        [sent(context, 'Change').length > 0 ? 'CheckFresh' : 'CleanUp', node, reportOf(message)],
      ];
    case 'Change':
      return [['Apply', changeOf(message)]];
    case 'Delete':
      return [['DeletePlans', message.upTo]];
    case 'Question': {
      const isCurrent = message.id === `${stateOf<Client>(after, message.source)?.number}`;
      return isCurrent && queried(after, message.source) !== undefined
        ? [['Answer', message.source]]
        : [];
    }
    case 'Answer':
      return queried(before, node) === undefined
        ? []
        : [['Resolve', node, planOf(planIn(message.records))]];
    default:
      return [];
  }
}

/** Timers and inputs. In refinement, an input gives the planner the result of its health checks. */
function expired({ node, event, effects, before, after }: MappingContext): Actions {
  const made = effects.find((effect) => effect.kind === 'persist')?.record as Plan | undefined;
  if (node === 'planner' && made !== undefined) {
    const given = event.type === 'input' ? (event.input as { healthy: string[] }) : undefined;
    return [['MakePlan', new Set(given?.healthy ?? made.addresses)]];
  }
  if (event.type === 'timer' && event.timer.startsWith('expire '))
    return [['Expire', node, event.timer.slice('expire '.length)]];
  const hasEnded = queried(before, node) !== undefined && queried(after, node) === undefined;
  return hasEnded ? [['TimeOut', node]] : [];
}
