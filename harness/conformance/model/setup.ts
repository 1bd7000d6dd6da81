/**
 * The setup of a protocol: a value of the model's choice, from which a run gets the properties that
 * depend on its options.
 */
import type { Protocol } from '../../../impl/protocol.ts';
import type { NodeInvariant } from './node-invariant.ts';
import type { StepProperty } from './step-property.ts';
import type { TimedProperty } from './timed/timed-property.ts';

/** The properties of the nodes in one run, as a model's `checks` returns them. */
export interface NodeChecks {
  /** Invariants on the state of one node (`nodeInvariant`) or of several (`clusterInvariant`). */
  readonly invariants?: readonly NodeInvariant[];
  /** Properties of a single step of a node. */
  readonly stepProperties?: readonly StepProperty[];
  /** Bounds on durations, checked in the histories that run on a clock and in the soak. */
  readonly timed?: readonly TimedProperty[];
}

export interface ChecksBySetup extends NodeChecks {
  /**
   * Further properties for each run, from the setup of its protocol. See `withSetup`. A refine
   * scope without a setup gets none.
   */
  readonly checks?: (setup: never) => NodeChecks;
}

/** The symbol is global, because mutants reload modules. */
export const setupKey = Symbol.for('lockstep.setup');

/**
 * Attaches a value to a protocol, usually the options that it was built from. A copy by
 * `{ ...protocol }` keeps it.
 *
 * @example
 * const build = (options: Options) => withSetup(store(options), options);
 */
export function withSetup<P extends Protocol>(protocol: P, setup: unknown): P {
  return { ...protocol, [setupKey]: setup };
}

/**
 * The value that `withSetup` attached to the protocol of a world or of a soak's view.
 *
 * @throws TypeError if the protocol has no setup.
 */
export function setupOf<Setup>({ protocol }: { readonly protocol: Protocol }): Setup {
  if (setupKey in protocol) return protocol[setupKey] as Setup;
  throw new TypeError(`a scope builds the protocol ${protocol.name} without withSetup`);
}

/** The protocol, with the setup of `original` unless it has its own. */
export function inheritSetup(protocol: Protocol, original: Protocol): Protocol {
  if (setupKey in protocol || !(setupKey in original)) return protocol;
  return withSetup(protocol, original[setupKey]);
}
