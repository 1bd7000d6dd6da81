/**
 * The part of a model that describes its soak: the cluster, the load, the faults and the bounds.
 * See docs/soak.md.
 */
import type fastCheck from 'fast-check';
import type { Arbitrary } from 'fast-check';
import type { Envelope, NodeId, Outcome, Protocol } from '../../../impl/protocol.ts';
import type { SequentialObject } from '../../consistency/history.ts';
import type { Event } from '../../simulation/event.ts';
import { type Fault, faultKinds, isFaultOf } from '../../simulation/fault.ts';
import type { RecordedOperation, World, WorldOptions } from '../../simulation/world.ts';
import type { StatedCondition } from './condition.ts';
import type { GrowthRule, GrowthSize } from './growth-scope.ts';
import type { NodeInvariant } from './node-invariant.ts';
import type { StepProperty } from './step-property.ts';
import type { Stress, StressRun } from './stress-scope.ts';
import type { TimedProperty, TimedStep } from './timed/timed-property.ts';

// biome-ignore lint/suspicious/noExplicitAny: each model has types of its own for settings, states and operations.
type Any = any;

/** A value, or a function that computes it from the setting of the run. */
export type PerSetting<Setting, T> = T | ((setting: Setting) => T);

/** A number of ticks, or a range from which one is drawn each time. Fractions are allowed. */
export type Duration = number | readonly [min: number, max: number];

/** A check that does not apply to the protocol, with the reason. */
export interface Waiver {
  readonly waived: string;
}

/** A seeded source of random choices. */
export interface SoakRandom {
  /** An integer from 0 to `count - 1`. */
  below(count: number): number;
  chance(probability: number): boolean;
  pick<T>(items: readonly T[]): T;
}

export type SoakPhase =
  | 'start-up'
  | 'calm'
  | 'transient faults'
  | 'lasting fault'
  | 'recovery'
  | 'settling'
  | 'rest'
  | 'final reads';

/** What the functions of a soak can see of the current run. It is valid only during the call. */
export interface SoakView<Setting = Any, Memory = Any> {
  readonly setting: Setting;
  /** The result of the soak's `memory`, which its functions may modify. */
  readonly memory: Memory;
  readonly random: SoakRandom;
  /** Whole ticks since the start of the run. */
  readonly now: number;
  readonly phase: SoakPhase;
  /** The condition, in a stress run. */
  readonly stress: StressRun | undefined;
  /** False from the phase `settling` on. An operator should then start nothing new. */
  readonly isLoaded: boolean;
  /** The nodes that have the lasting fault now. */
  readonly faulty: readonly NodeId[];
  readonly protocol: Protocol;
  /** The run as the simulator would show it, built on demand. Its history has every call so far. */
  readonly world: World;
  /** A node's state, or undefined while it is down. */
  readonly state: <State = Any>(node: NodeId) => State | undefined;
  /** The estimated size of a node's state. */
  readonly stateBytes: (node: NodeId) => number;
  /** The number of messages of this type that were sent so far. */
  readonly sent: (type: string) => number;
}

/** The view of one client that is free to call. */
export interface SoakClientView<Setting = Any, Memory = Any> extends SoakView<Setting, Memory> {
  readonly client: NodeId;
  /** The number of calls of all clients so far. It makes a written value unique. */
  readonly sequence: number;
  /** The number of calls of this client so far. */
  readonly calls: number;
  /** This client's previous call, with its outcome. */
  readonly last: RecordedOperation | undefined;
}

/** The built-in lasting faults. */
export const lastingFaultKinds = [
  /** Servers crash and stay down. */
  'node down',
  'minority down',
  'all down',
  /** Servers are cut off from all other nodes. */
  'node isolated',
  'minority isolated',
  /** One server cannot send, or cannot receive. */
  'outbound partition',
  'inbound partition',
  /** One server is cut off from the other servers, but not from the remaining nodes. */
  'partial partition',
  /** Two servers cannot reach each other. */
  'one link cut',
  /** No message arrives. */
  'network outage',
  /** Lossy links lose the share `lossRate`. */
  'packet loss',
  /** One server's messages take `delayTicks` longer. */
  'slow node',
  /** One server takes no step, and later continues. */
  'hung node',
] as const;

export type LastingFaultKind = (typeof lastingFaultKinds)[number];

/**
 * A lasting fault with options. It has a built-in `kind`, or a `name` and its own `begin` or
 * `blocks`.
 */
export interface LastingFault<Setting = Any, Memory = Any> {
  /** The built-in fault. */
  readonly kind?: LastingFaultKind;
  /** The name in reports. */
  readonly name?: string;
  /** The nodes among which the target is chosen. Default: the soak's `servers`. */
  readonly among?: readonly NodeId[] | ((view: SoakView<Setting, Memory>) => readonly NodeId[]);
  /**
   * How long it lasts. Default: one phase. A survived fault lasts at least twice its
   * `failoverTicks`.
   */
  readonly ticks?: number;
  /** Replaces the bound of this name for this fault. */
  readonly failoverTicks?: number;
  /** Selects the clients that must still be served. Default: all but the targets. */
  readonly serves?: (client: NodeId, view: SoakView<Setting, Memory>) => boolean;
  /** For `slow node`: the extra delay of the target's messages. Default: 5. */
  readonly delayTicks?: number;
  /** For `packet loss`: the share of messages on lossy links that are lost. Default: 0.05. */
  readonly lossRate?: number;
  /** Events, usually inputs, that start the fault. */
  readonly begin?: (target: NodeId, view: SoakView<Setting, Memory>) => readonly Event[];
  /** Those that end it. */
  readonly end?: (target: NodeId, view: SoakView<Setting, Memory>) => readonly Event[];
  /**
   * Selects messages that do not arrive. A lossy link loses them, and a reliable link holds them
   * back.
   */
  readonly blocks?: (message: Envelope, target: NodeId) => boolean;
}

export const transientFaultKinds: readonly Fault[] = faultKinds.filter(
  (fault) => !isFaultOf(fault, 'clock'),
);

/** The transient faults of a run. */
export interface TransientFaults<Setting = Any> {
  /**
   * The kinds of fault. Default: those of `replay`, except `disk loss`, `bit rot`, `old backup` and
   * the faults of clocks.
   */
  readonly kinds?: readonly Fault[];
  /** The nodes that may crash. Default: as in `replay`. */
  readonly crashable?: PerSetting<Setting, readonly NodeId[]>;
  /** The limit on servers that are down at the same time. Default: none. */
  readonly downMax?: PerSetting<Setting, number>;
  /** The limit on transient crashes in one run. Default: none. */
  readonly crashesMax?: PerSetting<Setting, number>;
  /** The limit on lost disks, failed syncs, flipped bits and old backups in one run. Default: 1. */
  readonly diskFaultsMax?: number;
}

/** The late size of the cluster may be at most `factor * (early size + slackBytes)`. */
export interface Growth {
  /** The permitted ratio of the late size to the early one. */
  readonly factor: number;
  /** Added to the early size, so that a small one may vary. Default: 200. */
  readonly slackBytes?: number;
  /** State fields, record types or files that may grow, each with the reason. */
  readonly except?: Readonly<Record<string, string>>;
}

/**
 * A function also gets the length of a phase, which `--scale` multiplies, for a cost that depends
 * on how long a fault lasts.
 */
type Bound<Setting, T = number> =
  | T
  | Waiver
  | ((setting: Setting, phaseTicks: number) => T | Waiver);

/**
 * Upper limits. A bound that is left out is only measured, unless it is a cost in the model's
 * `recorded`.
 */
export interface SoakBounds<Setting = Any> {
  /** From the start, or from the end of a fault, until a new call succeeds. */
  readonly recoveryTicks?: Bound<Setting>;
  /** The longest wait for a success during a fault in `survives`. */
  readonly failoverTicks?: Bound<Setting>;
  /**
   * One client's longest wait for a success without faults. If stated, the two bounds above hold
   * for each client too.
   */
  readonly starvationTicks?: Bound<Setting>;
  /** The share of calls that end in an error without faults. */
  readonly errorRate?: Bound<Setting>;
  /** The same in the second half of a fault in `survives`. */
  readonly errorRateWithFault?: Bound<Setting>;
  /** All messages, divided by the successes, without faults. */
  readonly messagesPerOperation?: Bound<Setting>;
  /** The same during a fault in `survives` and the recovery from it. */
  readonly messagesPerOperationWithFault?: Bound<Setting>;
  /** The size of all messages, divided by the successes, without faults. */
  readonly bytesPerOperation?: Bound<Setting>;
  /** The same during a fault in `survives` and the recovery from it. */
  readonly bytesPerOperationWithFault?: Bound<Setting>;
  /** The message rate during a fault in `recoversFrom`. */
  readonly messagesPerTickInOutage?: Bound<Setting>;
  /** The message rate after the load has ended and the cluster has settled. */
  readonly messagesPerTickAtRest?: Bound<Setting>;
  /** The calls that are still unanswered then. */
  readonly openCallsAtRest?: Bound<Setting>;
  /**
   * The factor by which the states of all nodes grow between the first and the last calm phase. The
   * load's data must therefore reach its full size early. Sizes are estimates. Linear growth gives
   * about 3, so 1.5 is a good bound.
   */
  readonly stateGrowth?: Bound<Setting, number | Growth>;
  /** The same for files and compacted records. */
  readonly diskGrowth?: Bound<Setting, number | Growth>;
}

/**
 * A property of the whole cluster. `holds` returns true, or else false or a description of what is
 * wrong.
 */
export type SoakCheck<Setting = Any, Memory = Any> = {
  readonly name: string;
  readonly holds: (view: SoakView<Setting, Memory>) => boolean | string;
} & (
  | {
      /** `always`: every `operatorTicks`. `end`: after the final reads. */
      readonly at: 'always' | 'end of load' | 'rest' | 'end';
    }
  | {
      /** It may be false for at most this long, counted while no fault is active. */
      readonly withinTicks: PerSetting<Setting, number>;
    }
);

type LastingFaults<Setting, Memory> = readonly (LastingFaultKind | LastingFault<Setting, Memory>)[];

/** The argument of `defineSoak`. */
export interface SoakScope<Setting = Any, Memory = Any> {
  /**
   * Generates the setting of each run, as plain JSON. Write it first, so that its type is inferred.
   */
  readonly draw?: (fc: typeof fastCheck) => Arbitrary<Setting>;
  /** Creates mutable data for one run, which the load, the operator and the checks share. */
  readonly memory?: (setting: Setting) => Memory;
  /** Builds the nodes of a run. */
  readonly cluster: (setting: Setting) => Protocol;
  /**
   * The nodes that get lasting faults. Default: those that are not clients, or all if there are
   * none.
   */
  readonly servers?: PerSetting<Setting, readonly NodeId[]>;
  /** The links and the sector size. Default: `replay.options`. */
  readonly options?: PerSetting<Setting, Pick<WorldOptions, 'link' | 'sectorBytes'>>;
  /** The latency of a message. Default: 0.5 to 1. */
  readonly delayTicks?: Duration | ((message: Envelope, setting: Setting) => Duration);
  /** The duration of a sync. Default: 0.5 to 1. */
  readonly syncTicks?: Duration;

  /**
   * The next operation of a free client. With undefined, the client is asked again a tick later.
   */
  readonly load?: (view: SoakClientView<Setting, Memory>) => unknown;
  /** A client's pause between two calls. Default: 0 to 2. */
  readonly thinkTicks?: Duration | ((view: SoakClientView<Setting, Memory>) => Duration);
  /**
   * Makes the load open-loop: the time between arrivals. An arrival that finds no free client
   * counts as an error.
   */
  readonly arrivalTicks?: Duration | ((view: SoakView<Setting, Memory>) => Duration);
  /**
   * A client gets the input `give up` when its call has been open for this long. Default: never.
   */
  readonly giveUpTicks?: PerSetting<Setting, number>;
  /** Which outcomes count as service. Default: `ok`. */
  readonly isSuccess?: (outcome: Outcome<Any>, operation: Any) => boolean;
  /**
   * Which of the other outcomes are errors. An expected refusal is not, but its client still waits
   * for a success. Default: all.
   */
  readonly isError?: (
    outcome: Outcome<Any>,
    operation: Any,
    view: SoakView<Setting, Memory>,
  ) => boolean;
  /** For a protocol without calls: the steps that count as successes. */
  readonly isProgress?: (step: TimedStep<Any>) => boolean;
  /**
   * Inputs, calls, crashes and restarts by an operator or the environment. It is asked in every
   * phase.
   */
  readonly operator?: (view: SoakView<Setting, Memory>) => readonly Event[];
  /** The interval of `operator` and of the periodic checks. Default: 5. */
  readonly operatorTicks?: number;
  /** The operations that each client performs at the end. Each is repeated until it succeeds. */
  readonly finalReads?: (view: SoakClientView<Setting, Memory>) => readonly unknown[];

  /** The faults of the transient phase. */
  readonly faults?: TransientFaults<Setting>;
  /** Lasting faults during which the service must continue. */
  readonly survives?: LastingFaults<Setting, Memory>;
  /** Lasting faults during which the service may stop. It must resume afterwards. */
  readonly recoversFrom?: LastingFaults<Setting, Memory>;
  /** If given, even empty, further runs put the protocol through the stress conditions. */
  readonly stress?: Stress<Setting, SoakView<Setting, Memory>>;

  /** The limits on what the soak measures. */
  readonly bounds: SoakBounds<Setting>;
  /** For `soak --growth`: the sizes with which a cost grows faster than by default. */
  readonly growth?: Readonly<Partial<Record<GrowthSize, GrowthRule<Setting> | Waiver>>>;
  /** Properties of the whole cluster. */
  readonly checks?: readonly SoakCheck<Setting, Memory>[];
  /** Client histories must be linearizable against it. Default: the model's `object`. */
  readonly object?: PerSetting<Setting, SequentialObject<Any, Any, Any> | Waiver>;
  /** `true` checks the model's `condition`, which must not need steps. Default: none is checked. */
  readonly condition?: PerSetting<Setting, true | StatedCondition | Waiver>;
  /** Invariants on the states of nodes. Default: the model's `invariants`. */
  readonly invariants?: PerSetting<Setting, readonly NodeInvariant[]>;
  /** Properties of single steps. Default: the model's `stepProperties`. */
  readonly stepProperties?: PerSetting<Setting, readonly StepProperty[]>;
  /** Bounds on durations. Default: the model's `timed`. */
  readonly timed?: PerSetting<Setting, readonly TimedProperty[]>;

  /** The length of a phase. A calm phase lasts at least twice `starvationTicks`. Default: 200. */
  readonly ticks?: PerSetting<Setting, number>;
  /**
   * The time between the end of the load and the rest. Default: a phase, or `recoveryTicks` if that
   * is longer.
   */
  readonly settleTicks?: PerSetting<Setting, number>;
  /**
   * Default: one run without faults and two for each lasting fault, but at least 4. While a fault,
   * bound or property is untested, up to eight times as many are made.
   */
  readonly runs?: number;
  /** With fewer successes in a run, the soak is `vacuous`. Default: 20. */
  readonly successesMin?: number;
}

/**
 * Defines a model's `soak`: long simulated runs under steady load and lasting faults, and the
 * bounds that they must meet.
 *
 * @param scope The cluster, the load, the faults and the bounds. The type of the setting is
 * inferred from `draw`.
 * @example
 * const soak = defineSoak({
 *   draw: (fc) => fc.record({ servers: fc.constantFrom(3, 5) }),
 *   cluster: ({ servers }) =>
 *     store({ servers: nodeNames('s', servers), clients: ['alice', 'bob'] }),
 *   load: ({ random, sequence }) =>
 *     ({ type: 'put', key: `k${random.below(4)}`, value: `v${sequence}` }),
 *   survives: ['minority down'],
 *   bounds: { recoveryTicks: 200, failoverTicks: 150, stateGrowth: 1.5 },
 * });
 */
export function defineSoak<Setting = undefined, Memory = undefined>(
  scope: SoakScope<Setting, Memory>,
): SoakScope {
  return scope;
}
