/**
 * Finds the field of the code's messages that holds a field of the specification's under another
 * name. For example, the specification's `Vote` has `mterm`, and the code's `Vote` has `term` and
 * `index`. Both are *candidates*, because both hold numbers.
 *
 * An *assignment* gives each missing field one of its candidates. Its score is the number of
 * sampled messages of the code that then equal a sampled message of the specification. A candidate
 * becomes the *source* only if no assignment without it scores nearly as well. The result is only
 * advice.
 */
import type { Envelope } from '../../../../impl/protocol.ts';
import { EvaluationError } from '../../../tla/diagnostic.ts';
import type { Value } from '../../../tla/values/value.ts';
import { Aligner, type Conventions, nameOfValue } from '../following/alignment.ts';
import type { Entry, Network } from '../following/network.ts';
import { envelopePartOf, fieldsOf } from '../network-shape.ts';

/**
 * Some messages of the code by their type, and the means to compare them with the specification's.
 */
export interface Evidence {
  readonly network: Network;
  readonly conventions: Conventions;
  readonly messages: ReadonlyMap<string, readonly Envelope[]>;
}

export interface FieldSource {
  /** A field of the specification's message that the code's message lacks. */
  readonly field: string;
  /** The fields of the code that could hold it. The code lacks the field if there are none. */
  readonly candidates: readonly string[];
  /** The candidate that the values single out. */
  readonly source: string | undefined;
}

/** Beyond this number of ways to assign the fields, nothing is proposed. */
const assignmentsMax = 500;

const valueAt = (entry: Entry, field: string): Value | undefined =>
  fieldsOf(entry.message)?.get(field);

/** One value that happens to be equal proves nothing, so this many examples must fit. */
const fittingExamplesMin = 3;

/**
 * The fields that `message` lacks. `entries` are messages of the specification, from one variable.
 */
export function fieldSources(
  evidence: Evidence,
  message: Envelope,
  entries: readonly Entry[],
): readonly FieldSource[] {
  const missingIn = (entry: Entry): readonly string[] =>
    evidence.network
      .mismatches(message, entry)
      .flatMap(({ kind, field }) => (kind === 'missing' ? field : []));
  if (entries.some((entry) => missingIn(entry).length === 0)) return [];

  // The specification may keep the type in a field with an unusual name, such as `op`.
  const codeTypes = [message.type, ...evidence.messages.keys()];
  const holdsType = (entry: Entry, field: string): boolean =>
    entry.type === undefined && codeTypes.includes(nameOfValue(valueAt(entry, field)) as string);
  const [typeField] = entries.flatMap((entry) =>
    missingIn(entry).filter((field) => holdsType(entry, field)),
  );
  const ofSameType = entries.filter(
    (entry) => typeField === undefined || nameOfValue(valueAt(entry, typeField)) === message.type,
  );

  // The entries may have several sets of fields. The set that is closest to the message counts.
  const [missing = []] = ofSameType.map(missingIn).sort((a, b) => a.length - b.length);
  const closestEntries = ofSameType.filter((entry) => String(missingIn(entry)) === String(missing));
  const sources = new Matcher(evidence, message, closestEntries).sources(
    missing.filter((field) => field !== typeField),
    typeField !== undefined,
  );
  if (typeField === undefined) return sources;
  return [{ field: typeField, candidates: ['type'], source: 'type' }, ...sources];
}

/** Compares the code's examples of one type with entries that all have the same fields. */
class Matcher {
  readonly #evidence: Evidence;
  readonly #aligner: Aligner;
  readonly #entries: readonly Entry[];
  readonly #examples: readonly Envelope[];

  constructor(evidence: Evidence, message: Envelope, entries: readonly Entry[]) {
    this.#evidence = evidence;
    this.#aligner = new Aligner(evidence.conventions);
    this.#entries = entries;
    const examples = evidence.messages.get(message.type) ?? [message];
    // A message of a node to itself cannot tell the sender from the addressee.
    const betweenNodes = examples.filter(({ source, dest }) => source !== dest);
    this.#examples = betweenNodes.length > 0 ? betweenNodes : examples;
  }

  /** `isTypeTaken` says that the code's `type` is already the source of another field. */
  sources(missing: readonly string[], isTypeTaken: boolean): readonly FieldSource[] {
    if (missing.length === 0) return [];
    const unmatched = this.#unmatchedCodeFields(isTypeTaken);
    const fields = missing.map((field) => ({
      field,
      candidates: unmatched.filter((codeField) => this.#couldHold(codeField, field)),
    }));
    const plausible = this.#plausibleAssignments(
      fields.filter(({ candidates }) => candidates.length > 0),
    );
    return fields.map(({ field, candidates }) => {
      const [source, rivalSource] = new Set(plausible.map((assignment) => assignment.get(field)));
      return { field, candidates, source: rivalSource === undefined ? source : undefined };
    });
  }

  /** The fields of the code's message that no field of the specification is compared with yet. */
  #unmatchedCodeFields(isTypeTaken: boolean): readonly string[] {
    const specFields = [...(fieldsOf((this.#entries[0] as Entry).message)?.keys() ?? [])];
    const taken = [
      ...specFields,
      ...specFields.map(envelopePartOf),
      ...(isTypeTaken ? ['type'] : []),
    ];
    return Object.keys(this.#examples[0] as Envelope).filter((name) => !taken.includes(name));
  }

  /**
   * The assignments with at least half of the best score. Empty if even the best proves nothing.
   */
  #plausibleAssignments(fields: readonly Omit<FieldSource, 'source'>[]): readonly Assignment[] {
    const scored = assignmentsOf(fields).map((assignment) => ({
      assignment,
      score: this.#score(assignment),
    }));
    const bestScore = Math.max(0, ...scored.map(({ score }) => score));
    if (bestScore < Math.min(this.#examples.length, fittingExamplesMin)) return [];
    return scored.filter(({ score }) => 2 * score >= bestScore).map(({ assignment }) => assignment);
  }

  /** Whether the two fields have the same sort of values: nodes, numbers, names and so on. */
  #couldHold(codeField: string, specField: string): boolean {
    const specValues = this.#entries.map((entry) => valueAt(entry, specField) as Value);
    const messages = [...this.#evidence.messages.values(), this.#examples].flat();
    const nodes = new Set(
      messages.flatMap((message) => [this.#read(message, 'source'), this.#read(message, 'dest')]),
    );
    const holdsNodes = specValues.some((value) => nodes.has(value));
    if (codeField === 'source' || codeField === 'dest') return holdsNodes;
    if (codeField === 'type' && holdsNodes) return false;
    const sorts = new Set(specValues.map(sortOf));
    return this.#examples.some((example) => sorts.has(sortOf(this.#read(example, codeField))));
  }

  /** The number of examples that equal an entry when they are translated in this way. */
  #score(assignment: Assignment): number {
    const equalsSomeEntry = (example: Envelope): boolean =>
      this.#entries.some((entry) => this.#isEqualUnder(assignment, example, entry));
    return this.#examples.filter(equalsSomeEntry).length;
  }

  #isEqualUnder(assignment: Assignment, example: Envelope, entry: Entry): boolean {
    for (const [specField, codeField] of assignment) {
      const codeValue = this.#read(example, codeField);
      const specValue = valueAt(entry, specField) as Value;
      if (codeValue === undefined || this.#aligner.align(codeValue, specValue) !== specValue)
        return false;
    }
    // The fields that both sides have under the same name must be equal too.
    return this.#evidence.network
      .mismatches(example, entry)
      .every(({ kind }) => kind === 'missing');
  }

  /** Undefined for a field that is absent, or has no value in TLA+. */
  #read(message: Envelope, name: string): Value | undefined {
    const plain = message[name as keyof Envelope];
    try {
      return plain === undefined ? undefined : this.#evidence.conventions.valueOf(plain);
    } catch (error) {
      if (error instanceof TypeError || error instanceof EvaluationError) return undefined;
      throw error;
    }
  }
}

/** For each field of the specification, the field of the code that is taken to hold it. */
type Assignment = ReadonlyMap<string, string>;

/** Every way to give each field a candidate of its own. */
function assignmentsOf(fields: readonly Omit<FieldSource, 'source'>[]): readonly Assignment[] {
  let assignments: readonly Assignment[] = [new Map()];
  for (const { field, candidates } of fields) {
    assignments = assignments.flatMap((partial) =>
      candidates
        .filter((name) => ![...partial.values()].includes(name))
        .map((name) => new Map([...partial, [field, name]])),
    );
    if (assignments.length > assignmentsMax) return [];
  }
  return assignments;
}

function sortOf(value: Value | undefined): string {
  if (typeof value !== 'object') return typeof value;
  return nameOfValue(value) === undefined ? 'collection' : 'name';
}
