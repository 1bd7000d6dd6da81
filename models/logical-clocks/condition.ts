/** The condition of a run: the guarantees to clients, and the correctness of the timestamps. */
import type {
  Applied,
  Condition,
  ConditionVerdict,
  FinishedRun,
  RecordedOperation,
  World,
} from 'lockstep/model';
import { isBefore, type Ticket } from '../../impl/logical-clocks/lamport-clock.ts';
import type { Operation } from '../../impl/logical-clocks/message.ts';
import { clockViolation } from './happened-before.ts';
import { hybridClockViolation } from './near-real-time.ts';

/** `driftMax`: what processes are configured with. */
export function lockByTickets(driftMax: number): Condition {
  return {
    name: 'mutually exclusive, in timestamp order',
    judge: (run) =>
      twoHolders(run) ??
      ticketOutOfOrder(run) ??
      clockViolation(run) ??
      hybridClockViolation(run, driftMax) ?? { verdict: 'ok' },
  };
}

type Violation = Extract<ConditionVerdict, { verdict: 'violation' }>;

/**
 * By lock, the process whose client holds it: from the grant until the client begins to release it,
 * or crashes.
 */
type Holders = ReadonlyMap<string, string>;

function holdersAfter(before: Holders, step: Applied): Holders {
  const { node, after } = step;
  const given = lockGranted(step);
  const left = lockLeft(step);
  const isUp = after.nodes.get(node)?.up === true;
  const others = [...before].filter(([lock, holder]) => holder !== node || (isUp && lock !== left));
  return new Map(given === undefined || !isUp ? others : [...others, [given, node]]);
}

/** The processes that hold a lock at the end of a run. */
export function holdersIn({ steps }: FinishedRun): Holders {
  return steps.reduce(holdersAfter, new Map<string, string>());
}

function twoHolders({ steps }: FinishedRun): Violation | undefined {
  let holders: Holders = new Map();
  for (const step of steps) {
    const lock = lockGranted(step);
    const holder = lock === undefined ? undefined : holders.get(lock);
    if (holder !== undefined) {
      const words = `${holder} is inside ${JSON.stringify(lock)}, and ${step.node} enters`;
      return { verdict: 'violation', broken: 'mutual exclusion', words };
    }
    holders = holdersAfter(holders, step);
  }
  return undefined;
}

function lockGranted({ node, effects, after }: Applied): string | undefined {
  const isAnswered = effects.some(
    (effect) => effect.kind === 'complete' && effect.outcome.type === 'ok',
  );
  const last = isAnswered ? lastOf(after, node) : undefined;
  return last?.type === 'acquire' ? last.lock : undefined;
}

function lockLeft({ event }: Applied): string | undefined {
  const operation = event.type === 'call' ? (event.operation as Operation) : undefined;
  return operation?.type === 'release' ? operation.lock : undefined;
}

function lastOf({ history }: World, node: string): Operation | undefined {
  return history.findLast(({ process }) => process === node)?.operation as Operation | undefined;
}

/** Needs nothing but the history, so it also checks the runs of a real cluster. */
function ticketOutOfOrder({ world: { history } }: FinishedRun): Violation | undefined {
  const grants = history
    .filter(({ operation }) => (operation as Operation).type === 'acquire')
    .filter(({ outcome }) => outcome?.type === 'ok')
    .sort((one, other) => (one.return ?? 0) - (other.return ?? 0));
  const last = new Map<string, Ticket>();
  for (const grant of grants) {
    const { lock } = grant.operation as Operation;
    const before = last.get(lock);
    const ticket = ticketOf(grant);
    if (before !== undefined && !isBefore(before, ticket)) {
      const words = `${ticket.process} enters ${JSON.stringify(lock)} with the time ${ticket.time}, after ${before.process} with ${before.time}`;
      return { verdict: 'violation', broken: 'the order of tickets', words };
    }
    last.set(lock, ticket);
  }
  return undefined;
}

function ticketOf({ outcome }: RecordedOperation): Ticket {
  return (outcome as { readonly output: unknown }).output as Ticket;
}
