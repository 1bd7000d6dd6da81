/**
 * The mapping to specs/slo-alerting/BurnRate.tla, for the first service. A tick's sample is summed
 * from the collector's records, so it does not depend on the collector's own bookkeeping.
 */
import {
  defineSignature,
  input,
  type MappedOf,
  type MappingContext,
  type Program,
  stutter,
  type World,
} from 'lockstep/model';
import { protocolOf } from '../../impl/lib/define-protocol.ts';
import {
  type Alert,
  inactive,
  type Objective,
  type Sample,
  take,
  tick,
} from '../../impl/slo-alerting/burn-rate.ts';
import type { LogRecord } from '../../impl/slo-alerting/collector.ts';
import type { Message } from '../../impl/slo-alerting/message.ts';
import { clusterOf, collectorOf, engineerOf } from './scopes.ts';

const spec = defineSignature({
  module: 'BurnRate',
  variables: ['recent', 'page'],
  actions: { Tick: ['sample'], Read: [], Take: [], Forget: [] },
});
type Mapped = MappedOf<typeof spec>;

const serviceOf = (world: World): string => clusterOf(world).services[0]?.[0] ?? '';
const alertOf = (world: World): Alert =>
  collectorOf(world).watches.get(serviceOf(world)) ?? inactive;

/** A page counts as received while a pager has it, and from its first acknowledgement on. */
function pageOf(world: World): string {
  const { page, incident } = alertOf(world);
  const service = serviceOf(world);
  if (page !== 'rings') return page;
  const isReceived =
    clusterOf(world).engineers.some(
      (engineer) => engineerOf(world, engineer)?.pages.get(service)?.incident === incident,
    ) ||
    (world.network.everSent as readonly Message[]).some(
      (sent) => sent.type === 'Taken' && sent.service === service && sent.incident === incident,
    );
  return isReceived ? 'read' : page;
}

function currentSample(world: World): Sample {
  const records = world.nodes.get('collector')?.records as readonly LogRecord[];
  const tallies = records
    .slice(records.findLastIndex(({ type }) => type === 'beat') + 1)
    .flatMap((record) => (record.type === 'added' ? record.counts : []))
    .flatMap(([service, tally]) => (service === serviceOf(world) ? [tally] : []));
  return {
    heard: collectorOf(world).heard,
    requests: tallies.flatMap(({ times }) => times).reduce((sum, [, count]) => sum + count, 0),
    bad: tallies.reduce((sum, { bad }) => sum + bad, 0),
  };
}

function delivered({ event, before, after }: MappingContext): Mapped {
  if (event.type !== 'deliver' || pageOf(before) === pageOf(after)) return stutter;
  const message = event.message as Message;
  if (!('incident' in message) || message.incident !== alertOf(before).incident) return stutter;
  if (message.service !== serviceOf(before) || pageOf(after) === 'rings') return stutter;
  return message.type === 'Page' ? ['Read'] : ['Take'];
}

export const alertMapping = spec.mapping({
  strict: true,
  abstraction: (world) => ({ recent: alertOf(world).recent, page: pageOf(world) }),
  actions: {
    timer: ({ node, before }) => (node === 'collector' ? ['Tick', currentSample(before)] : stutter),
    deliver: delivered,
    call: stutter,
    input: stutter,
    crash: ({ node, before, after }) =>
      node !== 'collector' && pageOf(before) !== pageOf(after) ? ['Forget'] : stutter,
  },
});

/** As `SmallRules` and `FewSamples` in MCBurnRate.tla. */
const smallObjective: Objective = {
  oneIn: 4,
  requestsLeast: 1,
  rules: [
    { burn: 3, long: 2, short: 1 },
    { burn: 2, long: 3, short: 2 },
  ],
};
const samples: readonly Sample[] = [
  { heard: false, requests: 0, bad: 0 },
  { heard: true, requests: 2, bad: 0 },
  { heard: true, requests: 2, bad: 2 },
  { heard: true, requests: 1, bad: 1 },
];

interface AlertAlone {
  readonly alert: Alert;
  readonly isRead: boolean;
}
type Input = Sample | 'Read' | 'Take' | 'Forget';

/** Every incident has the number 0, which keeps the state space finite. */
const program: Program<AlertAlone, never, never, never, Input> = {
  start: () => ({ state: { alert: inactive, isRead: false }, effects: [] }),
  receive: () => undefined,
  input({ alert, isRead }, given) {
    if (given === 'Read' || given === 'Forget')
      return { state: { alert, isRead: given === 'Read' }, effects: [] };
    const next = given === 'Take' ? take(alert, 0) : tick(alert, given, smallObjective);
    if (next === undefined) return undefined;
    const isStillRead = isRead && next.page === 'rings' && next.incident === 0;
    return { state: { alert: { ...next, incident: 0 }, isRead: isStillRead }, effects: [] };
  },
};

function stateAlone({ nodes }: World): Pick<Alert, 'recent'> & { readonly page: string } {
  const { alert, isRead } = (nodes.get('alert')?.state ?? {}) as AlertAlone;
  return { recent: alert.recent, page: isRead ? 'read' : alert.page };
}

/** The alert's state machine without the pipeline, for the exhaustive comparison. */
export const alertAlone = {
  protocol: protocolOf('burn-rate', new Map([['alert', program]]), []),
  workload(world: World) {
    const ofEngineer = { rings: ['Read'], read: ['Take', 'Forget'] }[stateAlone(world).page] ?? [];
    return [...samples, ...ofEngineer].map((given) => input('alert', given));
  },
  mapping: spec.mapping({
    strict: true,
    abstraction: stateAlone,
    actions: {
      input({ event }): Mapped {
        const given = event.input as Input;
        return typeof given === 'string' ? ([given] as Mapped) : ['Tick', given];
      },
    },
  }),
};
