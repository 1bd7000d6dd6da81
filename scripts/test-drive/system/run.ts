/**
 * One run against an external system: start-up, load under faults, load without faults, and the
 * final reads.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type AnnotatedOperation,
  createRecorder,
  errorText,
  type Recorder,
  withTimeout,
} from '../../../harness/consistency/api.ts';
import { CommandError } from '../../command/command-error.ts';
import { exitCodes } from '../../command/exit-codes.ts';
import { untilInterrupted } from '../../verify/interruption.ts';
import {
  between,
  FaultSchedule,
  faultFreeFraction,
  type NemesisFault,
  oneOf,
  type Range,
} from '../schedule.ts';
import { Client, type ClientOptions } from './client.ts';
import { Deployment, type DrivenSystem, type SystemFault } from './deployment.ts';
import { guardedWorkload } from './earlier-data.ts';
import { type FinalReads, readFinalState } from './final-reads.ts';
import type { Workload } from './workloads.ts';

export interface Plan {
  readonly system: DrivenSystem;
  readonly workload: Workload;
  readonly faults: readonly SystemFault[];
  readonly faultMillis: number;
  readonly seconds: number;
  readonly clients: number;
  /** Operations per second of all clients together, if replies took no time. */
  readonly rate: number;
  readonly timeoutMillis: number;
  readonly recoveryMillis: number;
  readonly allowsStale: boolean;
  /** The folder for the history and the nodes' logs. */
  readonly folder: string;
}

export interface SystemRun {
  /** Times are microseconds since the load began. */
  readonly history: readonly AnnotatedOperation[];
  readonly faults: readonly NemesisFault[];
  readonly loadEnd: number;
  readonly final: FinalReads;
  /** The errors of failed connection attempts. */
  readonly refusals: readonly string[];
  /** Why nodes exited by themselves. The first ends the run. */
  readonly exits: readonly string[];
  /** Whether partitions separated the nodes. They do not if the nodes bypass the relays. */
  readonly arePartitionsReal: boolean;
}

/** `onLoad` is called when the load begins. Every process has ended when the result settles. */
export async function runSystem(plan: Plan, onLoad: () => void = () => {}): Promise<SystemRun> {
  let fail: (error: Error) => void = () => {};
  const failure = new Promise<never>((_, reject) => {
    fail = reject;
  });
  // Many client libraries emit an `error` event when their server is killed.
  const onUncaught = (error: unknown): void =>
    fail(
      new CommandError(
        exitCodes.usage,
        `the system's client threw outside a request: ${errorText(error)}`,
        "Handle the client's errors, as with client.on('error', () => {}).",
      ),
    );
  const deployment = new Deployment(plan.system, plan.folder, fail);
  const schedule = new FaultSchedule();
  const run = async (): Promise<SystemRun> => {
    await deployment.open();
    const workload =
      plan.system.start === undefined
        ? await guardedWorkload({ ...plan, deployment })
        : plan.workload;
    onLoad();
    return exercise({ ...plan, workload }, deployment, schedule);
  };
  process.on('uncaughtException', onUncaught);
  try {
    return await untilInterrupted(Promise.race([run(), failure]), () => 'before a verdict');
  } finally {
    schedule.end();
    await deployment.close();
    process.off('uncaughtException', onUncaught);
  }
}

async function exercise(
  plan: Plan,
  deployment: Deployment,
  schedule: FaultSchedule,
): Promise<SystemRun> {
  const recorder = createRecorder();
  const refusals: string[] = [];
  const options = {
    ...plan,
    deployment,
    recorder,
    onRefused: (error: string) => refusals.push(error),
  };
  const load = new Load(plan, options);
  const waitFor = async (seconds: number): Promise<void> => {
    const end = performance.now() + 1000 * seconds;
    while (!deployment.isOver && performance.now() < end) await sleep(20);
  };
  const injecting = injectFaults(plan, { deployment, schedule, recorder, load });
  const timeline = async (): Promise<void> => {
    await waitFor((1 - faultFreeFraction) * plan.seconds);
    schedule.end();
    await injecting;
    await waitFor(faultFreeFraction * plan.seconds);
    load.end();
  };
  await Promise.all([injecting, timeline(), load.run()]);
  const loadEnd = recorder.now();
  const final = await readFinalState(options);
  return {
    history: recorder.history(),
    faults: schedule.faults,
    loadEnd,
    final,
    refusals,
    exits: [...deployment.exits],
    arePartitionsReal: plan.system.router !== undefined || deployment.network.hasBlocked,
  };
}

class Load {
  readonly #plan: Plan;
  readonly #options: ClientOptions;
  #isOver = false;
  /** The number of successful operations. */
  answered = 0;

  constructor(plan: Plan, options: ClientOptions) {
    this.#plan = plan;
    this.#options = options;
  }

  /** Resolves after `end`, when no request is in flight. */
  async run(): Promise<void> {
    const { entries } = this.#options.deployment;
    await Promise.all(
      Array.from({ length: this.#plan.clients }, (_, index) =>
        this.#work(new Client(`c${index + 1}`, entries[index % entries.length]!, this.#options)),
      ),
    );
  }

  end(): void {
    this.#isOver = true;
  }

  async #work(client: Client): Promise<void> {
    const { workload, clients, rate } = this.#plan;
    const call: Client['call'] = async (input) => {
      const result = await client.call(input);
      if (result?.outcome === 'ok') this.answered++;
      return result;
    };
    try {
      while (!this.#isOver && !this.#options.deployment.isOver) {
        await workload.step({ name: client.name, call });
        await sleep(between([0, (2000 * clients) / rate]));
      }
    } finally {
      client.close();
    }
  }
}

/** The share of faults that hit the leader, if the system names one. */
const leaderProbability = 0.7;
const leaderMillis = 1_000;

interface Scene {
  readonly deployment: Deployment;
  readonly schedule: FaultSchedule;
  readonly recorder: Recorder;
  readonly load: Load;
}

/**
 * Injects the kinds of fault in turn, so that a short run has each. Resolves after the last one has
 * healed.
 */
async function injectFaults(
  plan: Plan,
  { deployment, schedule, recorder, load }: Scene,
): Promise<void> {
  const { system, faults, faultMillis, seconds } = plan;
  if (faults.length === 0) return;
  const targets = system.targets ?? system.nodes;
  const around = (mean: number): Range => [0.5 * mean, 1.5 * mean];
  let turn = 0;
  let answeredBefore = 0;
  await schedule.run(around(Math.min(faultMillis, 150 * seconds)), async () => {
    // A system that is still recovering has nothing to lose.
    if (load.answered === answeredBefore) return;
    const asksLeader = turn === 0 || Math.random() < leaderProbability;
    const leader = asksLeader
      ? await withTimeout(() => system.leader?.(deployment.site), leaderMillis).catch(() => {})
      : undefined;
    if (schedule.isOver) return;
    const node = targets.find((target) => target === leader) ?? oneOf(targets)!;
    const kind = faults[turn++ % faults.length]!;
    const recordEnd = schedule.begin(kind, node, recorder.now);
    const heal = await deployment.inject(kind, node);
    await schedule.wait(around(faultMillis));
    await heal();
    recordEnd();
    answeredBefore = load.answered;
  });
}
