/**
 * Finds the field of the code's messages that holds a field of the specification's under another
 * name. It compares sampled values, and names a source only if no other field fits nearly as well.
 */
import type { Envelope } from '../../../../impl/protocol.ts';
import { EvaluationError } from '../../../tla/diagnostic.ts';
import type { Value } from '../../../tla/values/value.ts';
import { Aligner, type Conventions, nameOfValue } from '../following/alignment.ts';
import type { Entry, Network } from '../following/network.ts';
import { envelopePartOf, fieldsOf } from '../network-shape.ts';

/** Some messages of the code by their type, and the nodes that exchange them. */
export interface Evidence {
  readonly network: Network;
  readonly conventions: Conventions;
  readonly messages: ReadonlyMap<string, readonly Envelope[]>;
}

export interface FieldSource {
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

/** The fields that `message` lacks of the entries of one variable that are most like it. */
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
  // The specification may keep the type in a field with an unusual name, which is called the tag.
  const types = [message.type, ...evidence.messages.keys()];
  const isType = (entry: Entry, field: string): boolean =>
    entry.type === undefined && types.includes(nameOfValue(valueAt(entry, field)) as string);
  const [tag] = entries.flatMap((entry) =>
    missingIn(entry).filter((field) => isType(entry, field)),
  );
  const ofType = entries.filter(
    (entry) => tag === undefined || nameOfValue(valueAt(entry, tag)) === message.type,
  );
  const [missing = []] = ofType.map(missingIn).sort((a, b) => a.length - b.length);
  const alike = ofType.filter((entry) => String(missingIn(entry)) === String(missing));
  const others = missing.filter((field) => field !== tag);
  return [
    ...(tag === undefined ? [] : [{ field: tag, candidates: ['type'], source: 'type' }]),
    ...new Matcher(evidence, message, alike).sources(others, tag !== undefined),
  ];
}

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

  /** `hasType` says that the code's `type` is already the source of a tag. */
  sources(missing: readonly string[], hasType: boolean): readonly FieldSource[] {
    if (missing.length === 0) return [];
    const compared = [...(fieldsOf((this.#entries[0] as Entry).message)?.keys() ?? [])];
    const taken = [...compared, ...compared.map(envelopePartOf), hasType && 'type'];
    const free = Object.keys(this.#examples[0] as Envelope).filter((name) => !taken.includes(name));
    const fields = missing.map((field) => ({
      field,
      candidates: free.filter((name) => this.#couldHold(name, field)),
    }));
    const assignable = fields.filter(({ candidates }) => candidates.length > 0);
    const scored = assignmentsOf(assignable).map((assignment) => ({
      assignment,
      score: this.#score(assignment),
    }));
    const best = Math.max(0, ...scored.map(({ score }) => score));
    // A source is named only if all assignments with at least half of the best score agree on it.
    const rivals = scored.filter(({ score }) => 2 * score >= best);
    // One value that happens to be equal proves nothing.
    const isSupported = best >= Math.min(this.#examples.length, 3);
    return fields.map(({ field, candidates }) => {
      const [source, rivalSource] = new Set(rivals.map(({ assignment }) => assignment.get(field)));
      return {
        field,
        candidates,
        source: isSupported && rivalSource === undefined ? source : undefined,
      };
    });
  }

  /** Whether the code's field `name` has the same sort of values as the specification's `field`. */
  #couldHold(name: string, field: string): boolean {
    const values = this.#entries.map((entry) => valueAt(entry, field) as Value);
    const all = [...this.#evidence.messages.values(), this.#examples].flat();
    const nodes = new Set(all.flatMap((m) => [this.#read(m, 'source'), this.#read(m, 'dest')]));
    const hasNodes = values.some((value) => nodes.has(value));
    if (name === 'source' || name === 'dest') return hasNodes;
    if (name === 'type' && hasNodes) return false;
    const sorts = new Set(values.map(sortOf));
    return this.#examples.some((example) => sorts.has(sortOf(this.#read(example, name))));
  }

  /** The number of examples that equal an entry when they are translated in this way. */
  #score(assignment: Assignment): number {
    const fits = (example: Envelope, entry: Entry): boolean =>
      [...assignment].every(([field, name]) => {
        const code = this.#read(example, name);
        const value = valueAt(entry, field) as Value;
        return code !== undefined && this.#aligner.align(code, value) === value;
      }) && this.#evidence.network.mismatches(example, entry).every((m) => m.kind === 'missing');
    return this.#examples.filter((example) => this.#entries.some((e) => fits(example, e))).length;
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
