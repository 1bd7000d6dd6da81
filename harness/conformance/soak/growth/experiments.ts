/** The costs that a growth check measures by continuing a trial, mostly with a fault. */
import type { Envelope, NodeId } from '../../../../impl/protocol.ts';
import type { RecordedOperation } from '../../../simulation/world.ts';
import type { GrowthCost } from '../../model/growth-scope.ts';
import { limitOf, type Plan } from '../plan.ts';
import type { Trial } from './trial.ts';

/** `drawn` is the same plan at both sizes. Undefined if the soak does not have the cost. */
type Experiment = (trial: Trial, drawn: Plan) => number | undefined;

const faultTicks = ({ ticks }: Plan): number => Math.ceil(ticks / 4);

/** In their order. Those that need a healthy cluster do not follow the outage at once. */
export const experiments: ReadonlyMap<GrowthCost, Experiment> = new Map<GrowthCost, Experiment>([
  ['silence', silence],
  ['recovery', (trial) => trial.outage(faultTicks(trial.session.plan))],
  ['loss', delayByLoss],
  ['unanswered', unanswered],
]);

/** From a random moment, a gap of g ticks in a run of t adds g² / 2t to the expected wait. */
function silence(trial: Trial, { ticks }: Plan): number | undefined {
  const { session } = trial;
  const from = session.now;
  const gaps = new Map(session.plan.servers.map((node) => [node, { last: from, squares: 0 }]));
  const endGap = (node: NodeId): number => {
    const gap = gaps.get(node) ?? { last: from, squares: 0 };
    gap.squares += (session.now - gap.last) ** 2;
    gap.last = session.now;
    return gap.squares;
  };
  trial.onTimeout = (effects) => {
    for (const effect of effects)
      if (effect.kind === 'send' && effect.message.dest !== effect.message.source)
        endGap(effect.message.dest);
  };
  trial.until(() => session.now - from >= ticks);
  trial.onTimeout = undefined;
  if ([...gaps.values()].every(({ squares }) => squares === 0)) return undefined;
  const squares = [...gaps.keys()].map(endGap).sort((a, b) => a - b);
  return (squares[(squares.length - 1) >> 1] ?? 0) / (2 * (session.now - from));
}

function delayByLoss(trial: Trial): number | undefined {
  const { plan, driver, view } = trial.session;
  const { network } = driver;
  const convergence = plan.model.soak.stress?.convergence;
  const steps = (node: NodeId): number => driver.machine(node).steps;
  const [target] = plan.servers.toSorted((a, b) => steps(a) - steps(b));
  if (convergence === undefined || target === undefined) return undefined;
  const catchUpTicks = (loses: (message: Envelope) => boolean): number => {
    trial.session.advance(faultTicks(plan));
    network.faults = { blocks: ({ dest }) => dest === target };
    trial.session.advance(faultTicks(plan));
    network.faults = {
      blocks: (one) => one.dest === target && network.linkOf(one).lossy && loses(one),
    };
    network.release();
    const from = trial.session.now;
    const hasConverged = convergence(view());
    trial.until(() => hasConverged(view()) === true);
    network.faults = {};
    return trial.session.now - from;
  };
  const usual = catchUpTicks(() => false);
  const lost = new Set<string>();
  const delay = catchUpTicks(({ type }) => lost.size < lost.add(type).size) - usual;
  return lost.size === 0
    ? undefined
    : Math.max(delay, limitOf(plan, 'recoveryTicks') ?? plan.ticks);
}

/** The share among a few calls would be mostly chance. */
const firstCallsMin = 16;

function unanswered(trial: Trial): number | undefined {
  const { plan } = trial.session;
  const clients = plan.protocol.clients.filter(
    (node) => plan.crashable.includes(node) && !plan.servers.includes(node),
  );
  if (clients.length === 0) return undefined;
  const rounds = Math.ceil(firstCallsMin / clients.length);
  const calls = Array.from({ length: rounds }, () => firstCallsAfterRestart(trial, clients)).flat();
  const givenUp = calls.filter(({ outcome }) => outcome?.type === 'info');
  return calls.length === 0 ? undefined : givenUp.length / calls.length;
}

function firstCallsAfterRestart(trial: Trial, clients: readonly NodeId[]): RecordedOperation[] {
  const { session } = trial;
  const { plan, driver } = session;
  // The cluster moves on between the rounds: for a quarter of a phase, or a tenth of the budget.
  const restartAt = session.now + faultTicks(plan);
  trial.until(() => session.now >= restartAt, 0.1);
  for (const node of clients)
    for (const type of ['crash', 'restart'] as const) driver.apply({ type, node });
  const { length } = driver.history;
  const firstCalls = () => {
    const calls = driver.history.slice(length);
    return clients.flatMap((node) => calls.find(({ process }) => process === node) ?? []);
  };
  const end = session.now + faultTicks(plan);
  trial.until(() => {
    const calls = firstCalls();
    const haveCalled = calls.length === clients.length || session.now >= end;
    return haveCalled && calls.every(({ outcome }) => outcome !== undefined);
  });
  return firstCalls();
}
