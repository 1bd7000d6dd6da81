/**
 * The conditions in which nodes differ in speed. Distances differ mostly because some links become
 * faster, since a latency above the timeouts stops any protocol. Fast links cost many events, so
 * each wait ends as soon as its requirement is met.
 */
import type { Envelope, NodeId } from '../../../../impl/protocol.ts';
import type { Random } from '../../run/random.ts';
import { rounded } from '../explain.ts';
import { isFair } from '../measures.ts';
import { lastingFaultsOf, resolved } from '../plan.ts';
import type { Session } from '../session.ts';
import { episode, isolate, note, requireCheck, requireService } from './episode.ts';

const nearClientsMax = 5;

const touches = ({ source, dest }: Envelope, node: NodeId | undefined): boolean =>
  source === node || dest === node;

function shortestTimer({ driver }: Session): number {
  return Math.min(...[...driver.machines.values()].map(({ timerTicksMin }) => timerTicksMin));
}

export function unequalDistances(session: Session, random: Random): void {
  const { driver, plan, load, meter } = session;
  const clients = random.shuffled(plan.protocol.clients);
  const farTicks = Math.min(shortestTimer(session), plan.ticks / 4) / 5;
  for (const [index, near] of clients.slice(0, nearClientsMax).entries()) {
    const far =
      clients.length > 1 ? clients[(index + 1) % clients.length] : random.pick(plan.servers);
    const name = `a short distance to ${near} and a long one to ${far}`;
    episode(session, name, ({ successesOf }) => {
      driver.network.faults = {
        latency(message, usual) {
          if (touches(message, far)) return Math.max(usual, farTicks);
          return touches(message, near) ? usual / 20 : usual;
        },
      };
      load.hurried = [near];
      session.advanceUntil(() => (successesOf.get(near) ?? 0) > 2, plan.ticks / 8);
      const { recoveredAt } = meter.begin('lasting fault');
      // A client that pauses does not count as waiting.
      const hasCalled = (node: NodeId): boolean => meter.waiting.has(node) || recoveredAt.has(node);
      if (isFair(session) && clients.length > 1)
        session.advanceUntil(() => hasCalled(far as NodeId), farTicks * 5);
      requireService(session, `with ${name}`);
      load.hurried = [];
    });
  }
}

export function catchUpUnderLoad(session: Session, random: Random): void {
  const { driver, plan, load } = session;
  const { checks = [], stress } = plan.model.soak;
  for (const node of random.shuffled(plan.servers).slice(0, 2))
    episode(session, `an isolation of ${node}`, () => {
      const converge = fallBehind(session, node);
      const when = `after ${node} has returned, at four times the distance of the others and under full load`;
      driver.network.faults = {
        latency: (message, usual) => (touches(message, node) ? usual : usual / 4),
      };
      load.hurried = plan.protocol.clients;
      driver.network.heal();
      // The load must be back, or the node would catch up with an idle cluster.
      session.meter.begin('lasting fault');
      requireService(session, when);
      converge(when);
      for (const check of checks)
        if ('withinTicks' in check)
          requireCheck(session, check, when, resolved(check.withinTicks, plan.setting));
      load.hurried = [];
    });
  if (stress?.convergence !== undefined)
    for (const down of dispensable(session)) catchUpWithout(session, down, random);
}

/**
 * Each client repeats one call, so that the load does not repair what was missed by writing it
 * again.
 */
function catchUpWithout(session: Session, down: NodeId, random: Random): void {
  const { driver, plan, load } = session;
  const node = random.pick(plan.servers.filter((other) => other !== down));
  if (node === undefined || !driver.isRunning(down)) return;
  episode(session, `an isolation of ${node}`, () => {
    const converge = fallBehind(session, node, () => {
      note(session, `${down} is down`);
      driver.apply({ type: 'crash', node: down });
    });
    session.faulty = [down];
    for (const client of plan.protocol.clients) load.seeds.set(client, random.below(2 ** 31));
    driver.network.heal();
    converge(`after ${node} has returned, under load and with ${down} down`);
    load.seeds.clear();
    session.faulty = [];
    driver.apply({ type: 'restart', node: down });
  });
}

/** Isolates the node for a while. Returns the wait for what the other nodes have by then. */
function fallBehind(session: Session, node: NodeId, then?: () => void): (when: string) => void {
  isolate(session, node);
  session.advance(session.plan.ticks / 3);
  then?.();
  const holds = session.plan.model.soak.stress?.convergence?.(session.view());
  return (when) => {
    if (holds === undefined) return;
    session.checked.add('convergence');
    requireCheck(session, { name: 'convergence', holds }, when);
  };
}

/** The servers whose crash the soak claims to survive. */
function dispensable({ plan, view }: Session): ReadonlySet<NodeId> {
  const nodes = lastingFaultsOf(plan.model.soak).flatMap(({ isSurvived, kind, among }) => {
    const group = resolved(among, view()) ?? plan.servers;
    return isSurvived && (kind === 'node down' || (kind === 'minority down' && group.length > 2))
      ? group
      : [];
  });
  const isLimited = plan.model.soak.faults?.crashesMax !== undefined;
  return new Set(
    nodes.filter((node) => plan.crashable.includes(node)).slice(0, isLimited ? 1 : undefined),
  );
}

/** Returns false if no timer fired. */
export function lateTimers(session: Session): boolean {
  const { driver, plan, meter, stepChecks } = session;
  const keepsRate = plan.model.soak.stress?.keepsRate === true;
  const ticks = keepsRate ? 2 * plan.ticks : plan.ticks / 2;
  // The first calm phase may include an initial burst.
  const calm = meter.begin('calm');
  if (keepsRate) session.advance(ticks);
  const late = Math.ceil(Math.min(3 * shortestTimer(session), plan.ticks / 8));
  const name = `timers that fire ${late} ticks late`;
  let hasFired = false;
  episode(session, name, (phase) => {
    driver.faults = {
      delaysTimer({ name: node }) {
        hasFired = true;
        stepChecks.pause(node, late);
        return late;
      },
    };
    session.advance(ticks);
    driver.faults = {};
    if (2 * phase.successes >= calm.successes || session.isExhausted) return;
    session.violate('keepsRate', () => ({
      text: `${phase.successes} successes in ${rounded(ticks)} ticks with ${name}, against ${calm.successes} before`,
    }));
  });
  return hasFired;
}
