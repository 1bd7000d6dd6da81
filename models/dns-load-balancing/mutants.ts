/** Known bugs of DNS load balancing, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/dns-load-balancing/${name}.ts`;
const broken = (why: string, killedBy: string) =>
  brokenSpec(`MCDnsPlanEnactorBroken${why}.cfg`, killedBy);

const noCas = patch(
  file('zone'),
  'apply',
  'activePlan(zone, name).generation !== expected',
  'false',
);
const byAge = patch(file('zone'), 'deletePlans', ' && !inUse.has(old)', '');

export const mutants: readonly Mutant[] = [
  {
    name: 'a delayed enactor applies an old plan, and clean-up deletes it',
    source: 'the AWS outage of October 2025',
    harm: 'The name of the service resolves to nothing, so no client can connect.',
    code: [noCas, byAge],
    spec: broken('Outage', 'NeverDeleteActiveInv'),
    demonstration:
      'a delayed enactor cannot replace a newer plan, and clean-up spares the active one',
  },
  {
    name: 'a change is applied without compare-and-set',
    source: 'AWS, October 2025',
    harm: 'Clients are sent back to endpoints that were removed.',
    code: [noCas],
    spec: broken('NoCas', 'NeverApplyOlderProp'),
  },
  {
    name: 'plans are deleted by age, although a name points to them',
    source: 'AWS, October 2025',
    harm: 'A name that lags behind the others resolves to nothing.',
    code: [byAge],
    spec: broken('Age', 'NeverDeleteActiveInv'),
  },
  {
    name: 'an empty record set is planned and accepted',
    source: 'Yanacek, Implementing Health Checks',
    harm: 'A fault of the checks takes every server away.',
    code: [
      patch(file('planner'), 'makePlan', 'healthy.length > 0', 'true'),
      patch(file('zone'), 'apply', 'plan.addresses.length === 0', 'false'),
    ],
    spec: broken('Empty', 'RecordNonEmptyInv'),
    demonstration: 'when every health check fails, the plan has all endpoints',
  },
  {
    name: 'after the race, no plan can replace the deleted one',
    source: 'AWS, October 2025',
    harm: 'The name stays empty until operators repair it by hand.',
    spec: broken('NoRepair', 'NewestEventuallyAppliedProp'),
  },
  {
    name: 'a client caches beyond the TTL',
    source: 'networkaddress.cache.ttl = -1 in Java',
    harm: 'The client never learns of a failover.',
    code: [patch(file('client'), 'expire', 'without(client.cache, name)', 'client.cache')],
    spec: broken('NoExpiry', 'UnhealthyLeavesProp'),
  },
  {
    name: 'every answer has the same order',
    source: 'RFC 1794',
    harm: 'All clients connect to one endpoint.',
    code: [patch(file('zone'), 'answer', 'turn + 1', 'turn')],
    demonstration: 'round robin gives each client another first address',
  },
];
