/**
 * What no check looks at, as plain JSON data. It informs, and has no verdict. See
 * docs/deeper-checks.md.
 */
import type { NodeId } from '../../../impl/protocol.ts';
import type { BranchCoverage } from './result.ts';

/** Some of the items that the sample had. */
export interface Unobserved {
  readonly names: readonly string[];
  /** The number of all items. */
  readonly of: number;
}

/** The nodes whose initial states have the same fields. */
export interface UncheckedRole {
  readonly nodes: readonly NodeId[];
  /**
   * The fields that change, and that nothing looks at. `peers.*.next` is a field of the values of a
   * map.
   */
  readonly fields: Unobserved;
  /**
   * The numbers and booleans that have one value in the sample, and at the start in every scope and
   * drawn setting.
   */
  readonly fixed: Readonly<Record<string, number | boolean>>;
}

/** The result of `verify --details` beside the parts that have a verdict. */
export interface UncheckedResult {
  readonly seconds: number;
  /**
   * The number of sampled histories and scenarios. Nothing is known about what they do not contain.
   */
  readonly runs: number;
  readonly roles: readonly UncheckedRole[];
  readonly messages: Unobserved;
  readonly timers: Unobserved;
  /** The number of nodes, if it is the same in every scope and drawn setting. */
  readonly fixedNodes?: number;
  /**
   * The modules, other than `MC...`, of which no definition is used when the code is compared with
   * a specification.
   */
  readonly modules: Unobserved;
  /**
   * The branches that the histories, the scenarios and the soak take. Absent without
   * `project.model`.
   */
  readonly branches?: BranchCoverage;
  /** The bounds that the soak measured and the model does not state. Absent without a soak. */
  readonly soakBounds?: readonly string[];
}
