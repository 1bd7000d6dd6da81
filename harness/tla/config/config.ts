/**
 * Parses TLC configuration files into plain data with source positions, which can be written as
 * JSON. Names are resolved later (harness/tla/semantics).
 */
import type { Diagnostic } from '../diagnostic.ts';
import type { Identifier, Span } from '../syntax/ast.ts';
import { Source } from '../syntax/source.ts';
import { lastOfEach, readAssignments } from './assignments.ts';
import type { Assignment, Override } from './entries.ts';
import { Reader } from './reader.ts';

export interface Config {
  readonly file: string;
  readonly constants: readonly Assignment[];
  readonly overrides: readonly Override[];
  readonly specification?: Identifier;
  readonly init?: Identifier;
  readonly next?: Identifier;
  readonly invariants: readonly Identifier[];
  readonly properties: readonly Identifier[];
  readonly constraints: readonly Identifier[];
  readonly actionConstraints: readonly Identifier[];
  readonly symmetry?: Identifier;
  readonly view?: Identifier;
  readonly alias?: Identifier;
  readonly postcondition?: Identifier;
  /** `POSTCONDITIONS`, which takes several names. */
  readonly postconditions: readonly Identifier[];
  /** `_POSSIBLE`: predicates that some state or step must satisfy. */
  readonly possible: readonly Identifier[];
  /** `_PERIODIC`: evaluated periodically during the search. */
  readonly periodic?: Identifier;
  /** `_RL_REWARD`: steers one of TLC's kinds of simulation. */
  readonly reward?: Identifier;
  readonly checkDeadlock?: { readonly value: boolean; readonly span: Span };
  /** The keywords, such as `INVARIANT`, that no name follows. */
  readonly emptySections?: readonly Identifier[];
  /** A semicolon followed by more text, which TLC ignores. */
  readonly semicolon?: Span;
}

type Single =
  | 'specification'
  | 'init'
  | 'next'
  | 'symmetry'
  | 'view'
  | 'alias'
  | 'postcondition'
  | 'periodic'
  | 'reward';
type Many =
  | 'invariants'
  | 'properties'
  | 'constraints'
  | 'actionConstraints'
  | 'postconditions'
  | 'possible';

/** Sections that take one name. */
export const singles: Readonly<Record<string, Single>> = {
  SPECIFICATION: 'specification',
  INIT: 'init',
  NEXT: 'next',
  SYMMETRY: 'symmetry',
  VIEW: 'view',
  ALIAS: 'alias',
  POSTCONDITION: 'postcondition',
  _PERIODIC: 'periodic',
  _RL_REWARD: 'reward',
};

/** Sections that take any number of them. */
export const lists: Readonly<Record<string, Many>> = {
  INVARIANT: 'invariants',
  INVARIANTS: 'invariants',
  PROPERTY: 'properties',
  PROPERTIES: 'properties',
  CONSTRAINT: 'constraints',
  CONSTRAINTS: 'constraints',
  ACTION_CONSTRAINT: 'actionConstraints',
  ACTION_CONSTRAINTS: 'actionConstraints',
  POSTCONDITIONS: 'postconditions',
  _POSSIBLE: 'possible',
};

/** The same size limit as for a module. */
const textMax = 4_000_000;

const keywords = [
  ...Object.keys(singles),
  ...Object.keys(lists),
  'CONSTANT',
  'CONSTANTS',
  'CHECK_DEADLOCK',
];

/**
 * Parses a configuration. Errors go to `diagnostics`, and `config` holds the rest. Never throws.
 */
export function parseConfig(
  text: string,
  file: string,
): { config: Config; diagnostics: readonly Diagnostic[] } {
  const isLong = text.length > textMax;
  const source = new Source(file, isLong ? '' : text);
  if (isLong)
    source.report(
      'CFG101',
      0,
      0,
      `configurations longer than ${textMax} characters are not supported`,
    );
  const reader = new Reader(source, new Set(keywords));
  const { semicolon } = reader;
  const invalidTokens = source.diagnostics.splice(0);
  const config: Mutable = {
    file,
    constants: [],
    overrides: [],
    invariants: [],
    properties: [],
    constraints: [],
    actionConstraints: [],
    postconditions: [],
    possible: [],
    ...(semicolon && { semicolon }),
  };
  while (reader.peek() !== undefined) readSection(reader, config);
  const [first] = invalidTokens;
  if (first === undefined) checkBehaviour(source, config);
  // An invalid token leaves a gap, and errors reported after it would be misleading.
  const before = source.diagnostics.filter(
    ({ span }) => first === undefined || isBefore(span, first.span),
  );
  config.constants = lastOfEach(config.constants);
  config.overrides = lastOfEach(config.overrides);
  return { config, diagnostics: [...before, ...invalidTokens] };
}

function isBefore(a: Span, b: Span): boolean {
  return a.line < b.line || (a.line === b.line && a.column < b.column);
}

type Mutable = {
  -readonly [Key in keyof Config]: Config[Key] extends readonly (infer Item)[]
    ? Item[]
    : Config[Key];
};

function readSection(reader: Reader, config: Mutable): void {
  const keyword = reader.take();
  const single = singles[keyword.text];
  const many = lists[keyword.text];
  if (keyword.text === 'CONSTANT' || keyword.text === 'CONSTANTS') {
    readAssignments(reader, config);
  } else if (keyword.text === 'CHECK_DEADLOCK') {
    const value = reader.boolean();
    if (value === undefined) return;
    if (config.checkDeadlock !== undefined)
      reader.reportTwice('CHECK_DEADLOCK', value.span, config.checkDeadlock.span);
    config.checkDeadlock = value;
  } else if (single !== undefined) {
    const name = reader.name(`a name after ${keyword.text}`);
    if (name === undefined) return;
    const earlier = config[single];
    if (earlier !== undefined) reader.reportTwice(keyword.text, name.span, earlier.span);
    config[single] = name;
  } else if (many !== undefined) {
    if (reader.peek() === undefined || reader.atKeyword()) {
      const section = { name: keyword.text, span: reader.span(keyword) };
      config.emptySections = [...(config.emptySections ?? []), section];
    }
    readNames(reader, config[many]);
  } else {
    reader.skipUnknown(keyword, keywords);
  }
}

/** As in TLC, every token before the next keyword is a name. Names are resolved later. */
function readNames(reader: Reader, names: Identifier[]): void {
  while (reader.peek() !== undefined && !reader.atKeyword()) {
    const token = reader.take();
    const name = { name: token.text, span: reader.span(token) };
    // TLC accepts a repeated name, which has no effect.
    if (!names.some((other) => other.name === name.name)) names.push(name);
  }
}

/** TLC's rule: a behaviour is given by SPECIFICATION, or by INIT and NEXT, or not at all. */
function checkBehaviour(source: Source, { specification, init, next }: Mutable): void {
  const report = (at: Identifier, message: string, more?: { readonly exitCode: number }) =>
    source.diagnostics.push({ code: 'CFG105', message, span: at.span, ...more });
  if (specification !== undefined) {
    const other = init ?? next;
    if (other !== undefined)
      report(other, 'INIT and NEXT cannot be used together with SPECIFICATION');
  } else if (init !== undefined && next === undefined) {
    report(init, 'there is INIT but no NEXT', { exitCode: 75 });
  } else if (next !== undefined && init === undefined) {
    report(next, 'there is NEXT but no INIT');
  }
}
