/**
 * Proposes the options of `mapByName` that describe a specification's network, as TypeScript source
 * text. A proposal is only printed, or written into a new model. It takes effect when the user has
 * accepted it.
 */
import type { Envelope } from '../../../../impl/protocol.ts';
import { EvaluationError, orError } from '../../../tla/diagnostic.ts';
import { openRelation } from '../../../tla/open-relation.ts';
import type { Spec, State } from '../../../tla/spec.ts';
import { Tag, type Value } from '../../../tla/values/value.ts';
import { fieldsOf, messagesIn, type NetworkShape } from '../network-shape.ts';
import { entriesOf } from './alignment.ts';
import { sampleStates } from './samples.ts';

const envelopeFields = ['type', 'source', 'dest'];

/** A network variable with some of its messages. */
export interface ProposedVariable {
  readonly name: string;
  readonly shape: NetworkShape;
  readonly examples: readonly Value[];
  /**
   * The number of indexes that lead to a container: 2 for `chan[from][to]` and `chan[<<from,
   * to>>]`.
   */
  readonly indexes: number;
}

/** Adds to each network variable the messages that it holds in these states. */
export function describeVariables(
  spec: Spec,
  shapes: ReadonlyMap<string, NetworkShape>,
  states: readonly State[],
): readonly ProposedVariable[] {
  return [...shapes].map(([name, shape]) => {
    const index = spec.variables.indexOf(name);
    const values = new Set(states.map((state) => state[index] as Value));
    const placed = [...values].flatMap((value) => messagesIn(shape, value));
    const examples = [...new Set(placed.map(({ message }) => message))];
    return { name, shape, examples, indexes: placed[0]?.channel.length ?? shape.depth };
  });
}

/** How many sampled states, and how many successors of each, are searched for a removed message. */
const examinedStatesMax = 20;
const examinedStepsMax = 200;

/**
 * Whether the variable with this index is the network that a mapping by name assumes by default: a
 * set of all messages ever sent, each with a type, a source and a dest.
 */
export function hasDefaultNetwork(spec: Spec, index: number): boolean {
  const asSet = { container: 'set', depth: 0 } as const;
  const messagesOf = (state: State): readonly Value[] =>
    messagesIn(asSet, state[index] as Value).map(({ message }) => message);
  const hasEnvelope = (message: Value): boolean =>
    envelopeFields.every((field) => fieldsOf(message)?.has(field));
  const keepsAllMessages = (state: State): boolean => {
    const steps = orError(() => openRelation(spec).stepper()(state, [], examinedStepsMax));
    if (steps instanceof EvaluationError) return true;
    return steps.every((step) =>
      messagesOf(state).every((message) => messagesOf(step.state).includes(message)),
    );
  };
  const states = sampleStates(spec);
  return (
    states.flatMap(messagesOf).every(hasEnvelope) &&
    states.slice(0, examinedStatesMax).every(keepsAllMessages)
  );
}

/** Examples of the code's messages, by their type. It is empty if there is no code yet. */
type CodeMessages = ReadonlyMap<string, readonly Envelope[]>;

/**
 * The value of `network` as source text, or undefined if it is not evident which types of the code
 * belong in which variable. These are the forms:
 *
 *     'msgs'                                   one variable holds all messages
 *     { requests: 'Request', acks: 'Ack' }     each variable holds one type
 *     { msgs: (m) => [m.ballot, m.value] }     the specification's messages are tuples
 */
export function networkText(
  variables: readonly ProposedVariable[],
  messages: CodeMessages,
): string | undefined {
  const [first] = variables;
  const isOnlyVariable = variables.length === 1;
  if (first !== undefined && isOnlyVariable && !first.examples.some(isTuple))
    return `'${first.name}'`;
  const entries = variables.map((variable) => entryFor(variable, messages, isOnlyVariable));
  return entries.includes(undefined) ? undefined : `{ ${entries.join(', ')} }`;
}

/** The entry of `network` for one variable. Without code, the types and fields are placeholders. */
function entryFor(
  variable: ProposedVariable,
  messages: CodeMessages,
  isOnlyVariable: boolean,
): string | undefined {
  const { name, examples } = variable;
  const type = messages.size === 0 ? name : typeHeldBy(variable, messages);
  if (type === undefined) return undefined;
  const tuple = examples.find(isTuple);
  if (tuple === undefined) return `${keyText(name)}: '${type}'`;

  const items = entriesOf(tuple);
  const [codeMessage] = messages.get(type) ?? [];
  const fields = codeMessage ? payloadOf(codeMessage) : items.map((_, index) => `part${index + 1}`);
  if (fields.length !== items.length) return undefined;
  const translation = `[${fields.map((field) => `m.${field}`).join(', ')}]`;
  const body = isOnlyVariable ? translation : `(m.type === '${type}' ? ${translation} : undefined)`;
  return `${keyText(name)}: (m) => ${body}`;
}

/** A name as the key of an object literal, in quotes if it needs them. */
export function keyText(name: string): string {
  return /^[a-z_]\w*$/i.test(name) ? name : `'${name}'`;
}

/** The type that the variable's name contains, or else the only type with the right size. */
function typeHeldBy(
  { name, examples: [example] }: ProposedVariable,
  messages: CodeMessages,
): string | undefined {
  const typeInName = nearestType(name, [...messages.keys()]);
  // The size of a record says nothing, because either side may have fields that the other lacks.
  if (typeInName !== undefined || example === undefined || fieldsOf(example)) return typeInName;
  // A tuple needs one field of the code for each item, and a plain value needs one field.
  const size = Math.max(1, entriesOf(example).length);
  const typesOfSize = [...messages]
    .filter(([, [codeMessage]]) => codeMessage && payloadOf(codeMessage).length === size)
    .map(([type]) => type);
  return typesOfSize.length === 1 ? typesOfSize[0] : undefined;
}

/** The names of a message's fields, other than those of its envelope. */
function payloadOf(message: Envelope): readonly string[] {
  return Object.keys(message).filter((field) => !envelopeFields.includes(field));
}

function isTuple(value: Value): boolean {
  return typeof value === 'object' && value.tag === Tag.tuple && fieldsOf(value) === undefined;
}

/** The longest type that the variable's name contains, as `M_lock_resp` contains `lock_resp`. */
function nearestType(variable: string, types: readonly string[]): string | undefined {
  const letters = (word: string): string => word.toLowerCase().replace(/[^a-z0-9]/g, '');
  return types
    .filter((type) => letters(variable).includes(letters(type)))
    .sort((a, b) => b.length - a.length)[0];
}

/** The `options` of a scope whose links behave like these queues. Undefined without a queue. */
export function linkText(
  variables: readonly Pick<ProposedVariable, 'shape' | 'indexes'>[],
  isLossy: boolean,
): string | undefined {
  const queues = variables.filter(({ shape }) => shape.container === 'queue');
  if (queues.length === 0) return undefined;
  // A queue that is not indexed by both sender and addressee orders the messages of all senders.
  const inbox = queues.some(({ indexes }) => indexes < 2) ? ', sharedInbox: true' : '';
  return `options: { link: () => ({ order: 'fifo', lossy: ${isLossy}, duplicating: false${inbox} }) }`;
}
