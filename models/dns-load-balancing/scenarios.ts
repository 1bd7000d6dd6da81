/** Scenarios of DNS load balancing. `plan 2: 1 3` is an answer with 192.0.2.1 and 192.0.2.3. */
import {
  arrive,
  type FinishedRun,
  loseAll,
  type Moves,
  overtake,
  type Scenario,
  scenario,
  timer,
} from 'lockstep/model';
import type { Connection } from '../../impl/dns-load-balancing/client.ts';
import type { DnsRecord } from '../../impl/dns-resolution/message.ts';
import { planIn } from './mapping.ts';
import { connect, resolve, setServing } from './workload.ts';

function results({ world }: FinishedRun): string {
  return world.history
    .map(({ outcome }) => {
      if (outcome?.type !== 'ok') return outcome?.reason;
      if (!Array.isArray(outcome.output))
        return `connected by plan ${(outcome.output as Connection).generation}`;
      const { generation, addresses } = planIn(outcome.output);
      const hosts = addresses.map((address) => address.at(-1));
      return `plan ${generation}: ${hosts.sort().join(' ')}`;
    })
    .join('; ');
}

function firstAddresses({ world }: FinishedRun): string {
  const firsts = world.history.map(
    ({ outcome }) => outcome?.type === 'ok' && planIn(outcome.output as DnsRecord[]).addresses[0],
  );
  return firsts.sort().join(' ');
}

/** The newest messages arrive, and older ones stay in flight. */
const exchange = (...patterns: string[]): Moves => patterns.map((pattern) => overtake(pattern));

/** These endpoints answer their health checks, and the planner makes its plan. */
const round = (...healthy: string[]): Moves => [
  ...healthy.flatMap((node) => exchange(`HealthCheck ${node}`, `Healthy ${node}`)),
  timer('planner', 'check'),
];

/** The enactor reads the last name. */
const reads = (enactor: string): Moves => exchange(`Read ${enactor}`, `Report ${enactor}`);
const checks = (enactor: string): Moves => [overtake(`Plan ${enactor}`), ...reads(enactor)];
const applies = (enactor: string): Moves => [...checks(enactor), overtake(`Change ${enactor}`)];
const cleansUp = (enactor: string): Moves => [timer(enactor, 'poll'), ...reads(enactor)];

const name = 'ipv6.db.example';
const asks = (client: string): Moves => exchange(`Question ${client}`, `Answer ${client}`);
const resolves = (client: string): Moves => [resolve(client, name), ...asks(client)];
const accepted = exchange('Connect', 'Accept');
const firstPlan: Moves = [...round('web1', 'web2', 'web3'), ...applies('e1')];

export const scenarios: readonly Scenario[] = [
  scenario('round robin gives each client another first address')
    .from('RFC 1794')
    .play(firstPlan, resolves('alice'), resolves('bob'), resolves('alice'))
    .expect(firstAddresses, '192.0.2.1 192.0.2.2 192.0.2.3'),
  scenario('a client uses a removed endpoint until the TTL is over, and fails over by itself')
    .from('RFC 1035, section 3.2.1; RFC 8305, section 5')
    .play(firstPlan, resolves('alice'), setServing('web1', false))
    .play(round('web2', 'web3'), applies('e1'), resolves('bob'))
    .play(connect('alice', name), arrive('Connect web1'), timer('alice', 'retry'), accepted)
    .play(timer('alice', `expire ${name}`), connect('alice', name), asks('alice'), accepted)
    .expect(results, 'plan 1: 1 2 3', 'plan 2: 2 3', 'connected by plan 1', 'connected by plan 2'),
  scenario('a delayed enactor cannot replace a newer plan, and clean-up spares the active one')
    .from('AWS, Summary of the Amazon DynamoDB Service Disruption in US-EAST-1, October 2025')
    .play(firstPlan, round('web1', 'web2'), checks('e1'))
    .play(round('web2', 'web3'), applies('e2'), cleansUp('e2'))
    .play(arrive('Change e1', 'Delete e2'), resolves('alice'))
    .expect(results, 'plan 3: 2 3'),
  scenario('when every health check fails, the plan has all endpoints')
    .from('Amazon Route 53 Developer Guide: how records are chosen when none is healthy')
    .play(round('web2'), applies('e1'), resolves('alice'))
    .play(loseAll, round(), applies('e1'), resolves('alice'))
    .expect(results, 'plan 1: 2', 'plan 2: 1 2 3'),
];
