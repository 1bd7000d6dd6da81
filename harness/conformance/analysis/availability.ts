/**
 * Single points of failure: stops each server in turn under load, and finds the operations that
 * still succeed.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import type { Plan } from '../soak/plan.ts';
import { type Call, Experiment } from './experiment.ts';

/**
 * `degraded`: some calls succeed, but others hang, or the success rate is below 80 % of the usual
 * one.
 */
export type Service = 'available' | 'degraded' | 'unavailable' | 'not tried';

export interface Outage {
  readonly node: NodeId;
  /**
   * By type of operation. A protocol that measures progress by its steps has the entry `progress`.
   */
  readonly operations: Readonly<Record<string, Service>>;
  /** The successes under the mixed load, divided by those of the same period without the outage. */
  readonly throughput: number;
}

export interface Availability {
  readonly outages: readonly Outage[];
  /** The nodes without which some operation is unavailable. */
  readonly singlePoints: readonly NodeId[];
}

interface Period {
  /** The calls of the period, and those that were open throughout. */
  readonly calls: readonly Call[];
  /** The calls that have been open for longer than any bound of the model. */
  readonly hung: readonly Call[];
  readonly successes: number;
}

export function analyzeAvailability(plan: Plan, onNode: (done: number) => void): Availability {
  const { nodes, clients } = plan.protocol;
  const servers = nodes.filter((node) => plan.servers.includes(node) || !clients.includes(node));
  const healthy = observe(warmedUp(plan));
  const types = new Set(healthy.calls.filter(isSuccess).map(({ type }) => type));
  const outages = servers.map((node, done): Outage => {
    onNode(done);
    const experiment = warmedUp(plan);
    experiment.stop(node);
    const mixed = observe(experiment);
    const serviceOf = (type: string): Service => {
      const service = classify(type, mixed, healthy);
      if (service === 'available' || service === 'degraded') return service;
      const alone = classify(type, observeAlone(plan, node, type), healthy);
      return alone === 'not tried' ? service : alone;
    };
    const throughput = mixed.successes / Math.max(1, healthy.successes);
    const entries = [...types].sort().map((type) => [type, serviceOf(type)] as const);
    if (plan.model.soak.isProgress !== undefined && healthy.successes > 0)
      entries.push(['progress', throughput > 0 ? 'available' : 'unavailable']);
    return { node, operations: Object.fromEntries(entries), throughput };
  });
  const singlePoints = outages
    .filter(({ operations }) => Object.values(operations).includes('unavailable'))
    .map(({ node }) => node);
  return { outages, singlePoints };
}

function warmedUp(plan: Plan): Experiment {
  const experiment = new Experiment(plan);
  experiment.advance(experiment.phaseTicks);
  return experiment;
}

/** Waits for a failover, and then watches for two phases. */
function observe(experiment: Experiment): Period {
  const { session, phaseTicks } = experiment;
  experiment.advance(phaseTicks);
  const from = session.now;
  const before = session.meter.phase.successes;
  const made = experiment.advance(2 * phaseTicks);
  const hung = experiment
    .openCalls()
    .filter(({ client }) => session.driver.isRunning(client))
    .filter(({ calledAt }) => calledAt < session.now - phaseTicks);
  const calls = [...hung.filter(({ calledAt }) => calledAt <= from), ...made];
  return { calls, hung, successes: session.meter.phase.successes - before };
}

/**
 * A client that hangs in one operation tries no other. So this run begins the outage with idle
 * clients, and calls one type.
 */
function observeAlone(plan: Plan, node: NodeId, type: string): Period {
  const experiment = warmedUp(plan);
  experiment.admits = () => false;
  experiment.session.advanceUntil(() => experiment.openCalls().length === 0, experiment.phaseTicks);
  experiment.stop(node);
  experiment.admits = (each) => each === type;
  return observe(experiment);
}

const isSuccess = ({ status }: Call): boolean => status === 'success';

/** Service counts as degraded below this part of the healthy success rate. */
const degradedBelow = 0.8;

function classify(type: string, period: Period, healthy: Period): Service {
  const ended = ({ calls }: Period): readonly Call[] =>
    calls.filter((call) => call.type === type && call.status !== 'open');
  const rate = (calls: readonly Call[]): number => calls.filter(isSuccess).length / calls.length;
  const hangs = ({ hung }: Period): number => hung.filter((call) => call.type === type).length;
  const calls = ended(period);
  if (!calls.some(isSuccess)) return calls.length + hangs(period) > 0 ? 'unavailable' : 'not tried';
  const isWorse =
    hangs(period) > hangs(healthy) || rate(calls) < degradedBelow * rate(ended(healthy));
  return isWorse ? 'degraded' : 'available';
}
