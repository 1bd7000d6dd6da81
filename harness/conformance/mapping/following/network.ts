/**
 * Relates the messages of the code to those in the network variables of a specification. Every
 * field of the specification's message must agree with the code's, unless the model hides it.
 * Fields that only the code has are its own business, like the other fields of a node.
 */
import type { Envelope } from '../../../../impl/protocol.ts';
import type { Spec, State } from '../../../tla/spec.ts';
import { codeOf, intern } from '../../../tla/values/intern.ts';
import { recordOf } from '../../../tla/values/make.ts';
import { Tag, type Value } from '../../../tla/values/value.ts';
import { activate } from '../../../tla/variants.ts';
import type { ByName, MessageChoice, MessageForm } from '../../model/mapping.ts';
import { callModel } from '../dictionary.ts';
import {
  envelopeOf,
  envelopePartOf,
  fieldsOf,
  filterSets,
  messagesIn,
  type NetworkShape,
  type PlacedMessage,
} from '../network-shape.ts';
import { Aligner, type Conventions, nameOfValue } from './alignment.ts';
import { hiddenFieldsOf } from './variable-origins.ts';

export interface NetworkVariable {
  readonly name: string;
  readonly index: number;
  readonly shape: NetworkShape;
  readonly form: MessageForm | undefined;
}

/** A message of the specification in its container, without hidden fields. It is interned. */
export interface Entry extends PlacedMessage {
  readonly id: number;
  readonly variable: NetworkVariable;
  /** Equal for the entries of one container. */
  readonly container: string;
  readonly type: string | undefined;
}

/** One way in which a message of the code differs from an entry. */
export interface Mismatch {
  /**
   * `missing`: the code has no such field. `form`: the entry is no record, and needs a function.
   */
  readonly kind: 'variable' | 'channel' | 'type' | 'field' | 'missing' | 'form';
  readonly field: string;
}

type Fields = Readonly<Record<string, unknown>>;

/** The lists of entries are dropped at this number, to bound the memory of long replays. */
const listsMax = 20_000;

export class Network {
  readonly variables: readonly NetworkVariable[];
  readonly #spec: Spec;
  readonly #byName: ByName;
  readonly #conventions: Conventions;
  readonly #aligner: Aligner;
  readonly #nodes: readonly Value[];
  readonly #entries = new Map<string, Map<Value, Entry | undefined>>();
  readonly #lists: readonly Map<Value, readonly Entry[]>[];
  readonly #matches = new WeakMap<Envelope, Map<Entry, boolean>>();
  #count = 0;

  constructor(
    variables: readonly NetworkVariable[],
    context: { spec: Spec; byName: ByName; conventions: Conventions; nodes: readonly string[] },
  ) {
    this.variables = variables;
    this.#spec = context.spec;
    this.#byName = context.byName;
    this.#conventions = context.conventions;
    this.#aligner = new Aligner(context.conventions);
    this.#nodes = context.nodes.map((node) => context.conventions.valueOf(node));
    this.#lists = variables.map(() => new Map());
  }

  /** One entry for each copy of each message, except those of hidden types. */
  entriesIn(state: State): readonly Entry[] {
    const lists = this.variables.map((variable, at) => {
      const value = state[variable.index] as Value;
      const known = this.#lists[at] as Map<Value, readonly Entry[]>;
      if (known.size === listsMax) known.clear();
      const list =
        known.get(value) ??
        messagesIn(variable.shape, value).flatMap((placed) => this.#entry(variable, placed) ?? []);
      known.set(value, list);
      return list;
    });
    return lists.length === 1 ? (lists[0] as readonly Entry[]) : lists.flat();
  }

  /** The state without these entries, which must be in sets. */
  without(state: State, entries: ReadonlySet<Entry | undefined>): State {
    activate(this.#spec);
    return state.map((value, index) => {
      const variable = this.variables.find((each) => each.index === index);
      if (variable?.shape.container !== 'set') return value;
      return filterSets(value, (placed) => !entries.has(this.#entry(variable, placed)));
    });
  }

  isChanged(from: State, to: State): boolean {
    return this.variables.some(({ index }) => from[index] !== to[index]);
  }

  /** Whether messages of this type are compared. */
  isCompared({ type }: Envelope): boolean {
    return this.variables.length > 0 && !this.#byName.hidden?.includes(type);
  }

  /** The variables in which the model places this message. Throws ModelError. */
  variablesOf(message: Envelope): readonly NetworkVariable[] {
    return this.variables.filter((variable) => contentOf(variable, message) !== undefined);
  }

  matches(message: Envelope, entry: Entry): boolean {
    const known = this.#matches.get(message) ?? new Map<Entry, boolean>();
    this.#matches.set(message, known);
    const isMatch = known.get(entry) ?? this.mismatches(message, entry).length === 0;
    known.set(entry, isMatch);
    return isMatch;
  }

  /** Throws ModelError if a function of the model throws, or returns what TLA+ lacks. */
  mismatches(message: Envelope, entry: Entry): readonly Mismatch[] {
    const content = contentOf(entry.variable, message);
    if (content === undefined) return [{ kind: 'variable', field: entry.variable.name }];
    return callModel(`the translation of ${message.type} for ${entry.variable.name}`, () => [
      ...(this.#isOnChannel(message, entry) ? [] : [{ kind: 'channel', field: '' } as const]),
      ...this.#contentMismatches(message, content, entry),
    ]);
  }

  #contentMismatches(message: Envelope, content: unknown, entry: Entry): readonly Mismatch[] {
    const fields = fieldsOf(entry.message);
    const isObject = Object.getPrototypeOf(content ?? 0) === Object.prototype;
    if (isObject && fields !== undefined)
      return [...fields].flatMap(([field, value]): Mismatch[] => {
        const part = envelopePartOf(field);
        const isOwn = Object.hasOwn(content as Fields, field);
        if (!isOwn && part === undefined) return [{ kind: 'missing', field }];
        const plain = isOwn ? (content as Fields)[field] : message[part as keyof Envelope];
        return this.#agrees(plain, value)
          ? []
          : [{ kind: part === 'type' ? part : 'field', field }];
      });
    if (content !== message) return this.#agrees(content, entry.message) ? [] : [wrongContent];
    const { type, source: _, dest: __, ...rest } = message;
    const [payload = type, ...more] = Object.values(rest);
    if (more.length === 0 && this.#agrees(payload, entry.message)) return [];
    const isTuple = typeof entry.message === 'object' && entry.message.tag === Tag.tuple;
    const needsFunction = more.length > 0 || (isTuple && !Array.isArray(payload));
    return [needsFunction ? { kind: 'form', field: '' } : wrongContent];
  }

  #agrees(plain: unknown, value: Value): boolean {
    return this.#aligner.align(this.#conventions.valueOf(plain), value) === value;
  }

  /** An index that is a string and no node, as in `msgs.prepare`, is the type of the message. */
  #isOnChannel(message: Envelope, { channel, variable: { form } }: Entry): boolean {
    if (channel.length === 0) return true;
    const isType = (key: Value): boolean =>
      !this.#nodes.includes(key) && nameOfValue(key) === message.type;
    const given = typeof form === 'object' && 'channel' in form ? form.channel(message) : undefined;
    const keys = given === undefined ? channel.filter((key) => !isType(key)) : channel;
    const ends = given ?? [message.source, message.dest].slice(2 - keys.length);
    return keys.length === ends.length && keys.every((key, at) => this.#agrees(ends[at], key));
  }

  #entry(variable: NetworkVariable, { channel, message }: PlacedMessage): Entry | undefined {
    const container = `${variable.index} ${channel.map(codeOf)}`;
    const known = this.#entries.get(container) ?? new Map<Value, Entry | undefined>();
    this.#entries.set(container, known);
    if (known.has(message)) return known.get(message);
    const type = nameOfValue(envelopeOf({ channel, message }).type);
    const visible = this.#withoutHiddenFields(message, variable, type);
    const entry =
      type !== undefined && this.#byName.hidden?.includes(type)
        ? undefined
        : (known.get(visible) ?? {
            ...{ id: this.#count++, variable, container, channel, type },
            message: visible,
          });
    known.set(message, entry).set(visible, entry);
    return entry;
  }

  #withoutHiddenFields(message: Value, { name, form }: NetworkVariable, type?: string): Value {
    const choice = choiceOf(form);
    const owners = [name, type ?? [], typeof choice === 'function' ? [] : (choice ?? [])].flat();
    const hidden = owners.flatMap((owner) => hiddenFieldsOf(this.#byName, owner));
    const fields = hidden.length === 0 ? undefined : fieldsOf(message);
    if (fields === undefined) return message;
    activate(this.#spec);
    return intern(recordOf(Object.fromEntries([...fields].filter(([f]) => !hidden.includes(f)))));
  }
}

const wrongContent: Mismatch = { kind: 'field', field: 'the content' };

export function choiceOf(form: MessageForm | undefined): MessageChoice | undefined {
  return typeof form === 'object' && 'channel' in form ? form.message : form;
}

/**
 * What the message is in this variable: itself, its translation, or undefined if it is not there.
 */
function contentOf({ name, form }: NetworkVariable, message: Envelope): unknown {
  const choice = choiceOf(form);
  if (typeof choice === 'function') return callModel(`network.${name}`, () => choice(message));
  return choice === undefined || [choice].flat().includes(message.type) ? message : undefined;
}
