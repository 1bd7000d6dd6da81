/** The options of the reconciliation loop. The defaults are for ticks of 10 ms. */
import { checkPositive } from '../lib/validation/options.ts';
import type { NodeId } from '../protocol.ts';

/** The limit on the replicas of one set. */
export const replicasLimit = 64;

/** With this many names, each with the most pods, a listing still fits into one message. */
const namesLimit = 256;

export interface LoopOptions {
  readonly api: NodeId;
  /** All of them are active at once. */
  readonly controllers: readonly NodeId[];
  /** Starts pods, and reports that they are ready. */
  readonly kubelet: NodeId;
  readonly autoscaler: NodeId;
  readonly clients: readonly NodeId[];
  /** The number of names that may have a set or pods. Default and at most: 256. */
  readonly namesMax?: number;
  /**
   * The events that the API server keeps for watchers that fall behind; default 32, at most 256.
   */
  readonly eventsMax?: number;
  /** The time after which a watcher asks whether it has missed events; default 50. */
  readonly resyncTicks?: number;
  /**
   * The time until a write without effect is repeated; default 10. It doubles each time, up to
   * `requeueTicksMax`, default 80.
   */
  readonly requeueTicks?: number;
  readonly requeueTicksMax?: number;
  /** The time between a client's attempts; default 20. */
  readonly retryTicks?: number;
  /** The usage of one pod that the autoscaler aims for; default 70. */
  readonly targetUsage?: number;
  /** The range within which it scales; default 1 to 10. */
  readonly minReplicas?: number;
  readonly maxReplicas?: number;
  /**
   * The stabilization window: a set shrinks only if this many samples in a row recommend it.
   * Default: 20.
   */
  readonly windowSamples?: number;
}

export type LoopSettings = Required<LoopOptions>;

const defaults = {
  namesMax: namesLimit,
  eventsMax: 32,
  resyncTicks: 50,
  requeueTicks: 10,
  requeueTicksMax: 80,
  retryTicks: 20,
  targetUsage: 70,
  minReplicas: 1,
  maxReplicas: 10,
  windowSamples: 20,
} satisfies Partial<LoopOptions>;

/** Throws RangeError if an option is out of range. */
export function loopSettings(options: LoopOptions): LoopSettings {
  const settings = { ...defaults, ...options };
  for (const name of Object.keys(defaults))
    checkPositive({ [name]: settings[name as keyof typeof defaults] });
  const limits = {
    namesMax: namesLimit,
    eventsMax: namesLimit,
    maxReplicas: replicasLimit,
    minReplicas: settings.maxReplicas,
    requeueTicks: settings.requeueTicksMax,
  } satisfies Partial<LoopOptions>;
  for (const [name, limit] of Object.entries(limits))
    if (settings[name as keyof typeof limits] > limit)
      throw new RangeError(`${name} must be at most ${limit}`);
  return settings;
}
