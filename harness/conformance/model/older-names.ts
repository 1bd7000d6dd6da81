/**
 * The names that four fields of a model had in the first release. The harness reads only the
 * current names. A defined model has both, so a program may write, read or override either.
 */
import type { Model, RefineScope, RunScope, Scope } from './model.ts';

export const olderNames = {
  workload: 'outside',
  waived: 'unrealised',
  status: 'doing',
  effectiveFaults: 'bitten',
} as const;

type Renamed = keyof typeof olderNames;

/** A section with the older names. The current ones are optional. */
type Older<Section> = {
  [Key in keyof Section as Key extends Renamed ? (typeof olderNames)[Key] : Key]: Section[Key];
} & Partial<Pick<Section, Renamed & keyof Section>>;

/** A section with the names of any release. */
export type InEitherNames<Section> = (Section & Partial<Older<Section>>) | Older<Section>;

/**
 * The bounds of simulated runs, and the configuration that they are checked against. Exported as
 * `Scope`.
 */
export type OlderScope = Older<Scope>;

export type OlderRunScope = Older<RunScope>;

export const renamedSections = ['replay', 'refine', 'refineAlso', 'run', 'evidence'] as const;

/** Everything that is verified for one protocol. Exported as `Model`. See `defineModel`. */
export interface OlderModel extends Omit<Model, (typeof renamedSections)[number]> {
  readonly replay: Older<Model['replay']>;
  readonly refine: Older<RefineScope>;
  readonly refineAlso?: readonly Older<RefineScope>[];
  readonly run?: OlderRunScope;
  readonly evidence: Older<Model['evidence']>;
}

/** What the library's functions accept. `defineModel` turns it into a `Model`. */
export type AnyModel = Model | OlderModel;

/**
 * Holds the values that a section had when it was defined. The symbol is global, because mutants
 * reload modules.
 */
const definedKey = Symbol.for('lockstep.definedFields');

/**
 * The section with both names of each field. Of two values, the one that a copy has changed wins,
 * or else the current name's.
 */
export function withBothNames(section: unknown): unknown {
  if (Array.isArray(section)) return section.map(withBothNames);
  if (typeof section !== 'object' || section === null || section instanceof Promise) return section;
  const fields: Record<PropertyKey, unknown> = { ...section };
  const before: Record<string, unknown> = Object(fields[definedKey]);
  const values: Record<string, unknown> = {};
  for (const [current, older] of Object.entries(olderNames)) {
    const isChanged = (name: string): boolean => fields[name] !== before[current];
    const isOverridden = isChanged(current) && fields[current] !== undefined;
    const value = fields[!isOverridden && isChanged(older) ? older : current];
    for (const name of [current, older]) {
      if (value === undefined) delete fields[name];
      else fields[name] = value;
    }
    values[current] = value;
  }
  return { ...fields, [definedKey]: values };
}
