/**
 * The data of a protocol's page, as plain JSON. collect/ produces it, the data script holds it, and
 * the player runs it. All of it is derived from the specification, the code, the model and the
 * README.
 */
import type { Variation } from '../../harness/conformance/settings.ts';
import type { Event } from '../../harness/simulation/event.ts';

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
}

/**
 * A function with a `@spec Module!Action` tag. Its calls record its index in the list as a mark.
 */
export interface TaggedFunction extends Passage {
  readonly action: string;
}

export interface ScenarioData {
  readonly slug: string;
  readonly title: string;
  readonly source: string;
  readonly events: readonly Event[];
}

/** Replaces a range of a module's compiled text. */
export interface Patch {
  readonly file: string;
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/** The function that a planted bug changes, before and after. */
export interface ChangedFunction {
  readonly name: string;
  readonly file: string;
  readonly line: number;
  readonly before: readonly string[];
  readonly after: readonly string[];
}

/** The bounds of a run: those of random histories, or those of exhaustive refinement checking. */
export type ScopeName = 'replay' | 'refine';

export interface Bug {
  readonly slug: string;
  readonly title: string;
  readonly source: string;
  /** Absent where the bug is in the specification alone, or no run of the code shows it. */
  readonly code?: Variation & {
    readonly patches: readonly Patch[];
    readonly functions: readonly ChangedFunction[];
    readonly events: readonly Event[];
    readonly scope: ScopeName;
    /** The system settles before it is checked. */
    readonly settles: boolean;
    /** One sentence on which check detects the bug. */
    readonly summary: string;
  };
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

export interface ProtocolData {
  readonly name: string;
  readonly title: string;
  /** The README's first paragraph. `**` marks bold text. */
  readonly promise: string;
  readonly topic?: string;
  readonly book: readonly string[];
  /** States of the specification that were searched; taken from what the model expects. */
  readonly states: number;
  readonly stories: readonly ScenarioData[];
  readonly bugs: readonly Bug[];
  readonly properties: readonly { readonly names: readonly string[]; readonly words: string }[];
  readonly functions: readonly TaggedFunction[];
  readonly actors: readonly Actor[];
  /** The phases of nodes, in the order in which the specification mentions them. */
  readonly phases: readonly string[];
  /** The variables of the specification by where the code keeps them. */
  readonly variables: readonly (readonly [name: string, category: Category])[];
  /** The file that exports the model, and its compiled imports, except the harness. */
  readonly model: string;
  readonly modules: readonly (readonly [file: string, text: string])[];
  /** Texts of the specification, by path, and the root module of each configuration. */
  readonly texts: readonly (readonly [path: string, text: string])[];
  readonly roots: readonly (readonly [config: string, module: string])[];
}
