/** Final reads for `settled`: a history may end before any client has read its last writes. */
import {
  apply,
  call,
  checkLinearizable,
  type Event,
  explainViolation,
  type History,
  isFree,
  type KvInput,
  type KvOutput,
  kv,
  type NodeId,
  timer,
  toHistory,
  type World,
} from 'lockstep/model';

export type KvHistory = History<KvInput, KvOutput>;

const eventsMax = 200;

/** The world after the client has completed the operation, without faults. Its timers fire in turn when no message is in flight. */
function completed(first: World, client: NodeId, operation: unknown): World | undefined {
  let world = apply(first, call(client, operation));
  let timeouts = 0;
  for (let count = 0; world !== undefined && count < eventsMax; count++) {
    if (isFree(world, client)) return world;
    const [message] = world.network.inFlight;
    const timers = [...(world.nodes.get(client)?.timers.keys() ?? [])].sort();
    const event: Event =
      message === undefined
        ? timer(client, timers[timeouts++ % timers.length] ?? '')
        : { type: 'deliver', message };
    world = apply(world, event);
  }
  return undefined;
}

/** Why the history is not linearizable as a key-value store, or undefined. */
export function kvViolation(history: KvHistory): string | undefined {
  const result = checkLinearizable(history, kv);
  return result.verdict === 'violation' ? explainViolation(history, kv, result) : undefined;
}

/** Performs the reads in a settled world whose nodes are all up, and checks the longer history. Returns what is wrong. */
export function readBack(
  settled: World,
  reads: readonly unknown[],
  check: (history: History) => string | undefined = (history) => kvViolation(history as KvHistory),
): string | undefined {
  const [client = ''] = settled.protocol.clients;
  let world: World | undefined = { ...settled, clock: undefined };
  for (const read of reads) {
    world = completed(world, client, read);
    if (world === undefined) return `the final read ${JSON.stringify(read)} is not answered`;
  }
  const problem = check(toHistory(world.history));
  return problem && `the final reads contradict the history:\n${problem}`;
}
