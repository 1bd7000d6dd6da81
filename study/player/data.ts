/**
 * The data of a protocol's page, as plain JSON. collect/ produces it, the data script holds it, and
 * the player runs it. All of it is derived from the specification, the code, the model and the
 * README.
 */
import type { Variation } from '../../harness/conformance/model/settings.ts';
import type { Event } from '../../harness/simulation/event.ts';
import type { LabStage } from '../../scripts/new/lab-stage.ts';

/**
 * The kind of state that a line touches. It links lines of the specification with lines of the code
 * by colour.
 */
export type Category = 'memory' | 'disk' | 'network' | 'clock' | 'faults';

export interface Line {
  readonly text: string;
  readonly inks?: readonly Category[];
}

/** The source text of a definition in the specification, or of a function. */
export interface Passage {
  readonly name: string;
  readonly file: string;
  /** The first of its lines, from 1. */
  readonly line: number;
  /** The comment above it. */
  readonly prose: string;
  readonly lines: readonly Line[];
  /** The defined names in it, which a reader can open. */
  readonly names?: readonly string[];
}

/**
 * A function with a `@spec Module!Action` tag. Its calls record its index in the list as a mark.
 */
export interface TaggedFunction extends Passage {
  readonly action: string;
  /** `Module!Action` */
  readonly tag: string;
}

export interface ScenarioData {
  readonly slug: string;
  readonly name: string;
  readonly source: string;
  readonly events: readonly Event[];
}

/** Replaces a range of a file's text. */
export interface Patch {
  readonly file: string;
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/** The function that a planted bug or an edit changes, before and after. */
export interface ChangedFunction {
  readonly name: string;
  readonly file: string;
  readonly line: number;
  readonly before: readonly string[];
  readonly after: readonly string[];
}

/** A change to the code. */
export interface CodeChange {
  /** Of the compiled modules. */
  readonly patches: readonly Patch[];
  readonly functions: readonly ChangedFunction[];
}

/** A run as an event list, with everything that is needed to play it. */
export interface Script extends Variation {
  readonly events: readonly Event[];
  /** After the events, the faults stop and the system settles. */
  readonly settles?: boolean;
  /**
   * Set for a bug's demonstration, in which another answer or a higher cost than the correct code's
   * is a harm.
   */
  readonly comparesAnswers?: boolean;
}

/** The visible steps in which a bug must reach its harm. */
export const shownStepsMax = 25;

/**
 * Which check made a finding: the client history's, an invariant, a cost, a property of the code,
 * or the comparison of steps.
 */
export type FindingKind = 'clients' | 'invariant' | 'cost' | 'code' | 'specification';

/** A named mutant. Bugs are in a script of their own, because their runs take long to find. */
export interface Bug {
  readonly slug: string;
  readonly name: string;
  readonly source: string;
  /** Absent if neither run reaches a harm. */
  readonly harm?: string | undefined;
  readonly code?: CodeChange;
  /** Its whole demonstration, which a README's diagram follows. */
  readonly script?: Script | undefined;
  /** A run that ends in the harm, within `shownStepsMax` visible steps. */
  readonly shortRun?: Script | undefined;
  /** The same mistake in the specification: a configuration in which the model checker finds it. */
  readonly spec?: { readonly config: string; readonly killedBy: string };
}

/**
 * The nodes that take an action. `at` is the index of the parameter that names the node, if any.
 */
export interface Actor {
  readonly action: string;
  readonly nodes: readonly string[];
  readonly at?: number;
}

/** The words for a property, usually a row of the README's table. The first that fits counts. */
export interface PropertyText {
  readonly names: readonly string[];
  readonly words: string;
  /** The words apply only to the configurations of this root module. */
  readonly module?: string;
}

export interface ProtocolData {
  readonly name: string;
  readonly scenarios: readonly ScenarioData[];
  readonly properties: readonly PropertyText[];
  readonly functions: readonly TaggedFunction[];
  readonly actors: readonly Actor[];
  /** The phases of nodes, in the order in which the specification mentions them. */
  readonly phases: readonly string[];
  /** The variables of the specification by where the code keeps them. */
  readonly variables: readonly (readonly [name: string, category: Category])[];
  /** The file that exports the model, and its compiled imports, except the harness. */
  readonly model: string;
  readonly modules: readonly (readonly [file: string, text: string])[];
  /**
   * By path: the specification's modules and configurations, the sources, and the files that the
   * README links to.
   */
  readonly texts: readonly (readonly [path: string, text: string])[];
  readonly configs: readonly ConfigData[];
  /** A lab's stages, the class that each of its nodes runs, and the limit of its model checker. */
  readonly stages?: readonly LabStage[];
  readonly classes?: Readonly<Record<string, string>>;
  readonly statesMax?: number;
}

/** The fields of a page's data that a specification without code leaves empty. */
export const withoutCode = {
  scenarios: [],
  functions: [],
  actors: [],
  phases: [],
  variables: [],
  model: '',
  modules: [],
} as const satisfies Partial<ProtocolData>;

export interface ConfigData {
  /** The file name, such as `MCSaga.cfg`. */
  readonly name: string;
  readonly path: string;
  /** The path of its root module. */
  readonly root: string;
  /**
   * Its distinct states, if the model expects it to pass and it is small; 0 if they are not
   * recorded.
   */
  readonly states?: number;
}
