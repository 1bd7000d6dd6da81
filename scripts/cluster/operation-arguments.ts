/**
 * Parses operations from the command line: `put x 1` is `{ type: 'put', key: 'x', value: '1' }`.
 * The operation types and their fields are inferred from the model's workload. Any other operation
 * can be given as JSON.
 */
import { JsonError, parseJson } from '../../harness/json.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';

type Fields = Readonly<Record<string, unknown>>;
type Typed = Fields & { readonly type: string };

function isTyped(operation: unknown): operation is Typed {
  return typeof (operation as Partial<Typed> | null)?.type === 'string';
}

/** The command-line arguments for this operation. */
export function wordsOf(operation: unknown): readonly string[] {
  if (!isTyped(operation)) return [JSON.stringify(operation)];
  const { type, ...fields } = operation;
  const values = Object.values(fields);
  const last = values.at(-1);
  const words = values.slice(0, -1).map(wordOf);
  if (isTexts(last)) return [type, ...words, ...last];
  if (isNamedTexts(last))
    return [type, ...words, ...Object.entries(last).map(([name, text]) => `${name}=${text}`)];
  return [type, ...words, ...(values.length === 0 ? [] : [wordOf(last)])];
}

function wordOf(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

function isTexts(value: unknown): value is readonly string[] {
  return (
    Array.isArray(value) && value.length > 0 && value.every((each) => typeof each === 'string')
  );
}

function isNamedTexts(value: unknown): value is Readonly<Record<string, string>> {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  return 'type' in value ? false : isTexts(Object.values(value));
}

/** The first example of each operation type, in order. */
export function kindsOf(examples: readonly unknown[]): readonly unknown[] {
  const kinds = new Map(examples.toReversed().map((each) => [kindOf(each), each]));
  return [...new Set(examples.map(kindOf))].map((kind) => kinds.get(kind));
}

export function kindOf(operation: unknown): string | undefined {
  return isTyped(operation) ? operation.type : undefined;
}

export function isJson(words: readonly string[]): boolean {
  return words.length === 1 && /^\s*[[{]/.test(words[0] ?? '');
}

/** Throws CommandError if the arguments match no example. */
export function operationOf(words: readonly string[], examples: readonly unknown[]): unknown {
  const [type = '', ...rest] = words;
  if (isJson(words)) return jsonOf(type, 'the operation');
  const alike = examples.filter(isTyped).filter((each) => each.type === type);
  if (alike[0] === undefined) throw refusal(`there is no operation ${type}`, examples);
  const names = Object.keys(alike[0]).filter((name) => name !== 'type');
  const last = alike[0][names.at(-1) ?? ''];
  const isOpen = isTexts(last) || isNamedTexts(last);
  const wanted = names.length;
  if (isOpen ? rest.length < wanted : rest.length !== wanted)
    throw refusal(`${type} takes ${names.join(', ') || 'nothing'}`, alike);
  const fields = names.map((name, index) => {
    if (isOpen && index === wanted - 1) return [name, restOf(rest.slice(index), last)];
    const known = alike.map((each) => each[name]);
    return [name, fieldOf(rest[index] as string, known, name)];
  });
  return { type, ...Object.fromEntries(fields) };
}

function restOf(words: readonly string[], example: unknown): unknown {
  if (Array.isArray(example)) return words;
  return Object.fromEntries(
    words.map((word) => {
      const [, name, text] = /^([^=]*)=(.*)$/s.exec(word) ?? [];
      if (name === undefined)
        throw new CommandError(exitCodes.usage, `${word} is not of the form name=text`);
      return [name, text];
    }),
  );
}

/**
 * Text where the model's examples have text, else JSON. Examples that only have `null`, such as the
 * expected value of a first compare-and-set, do not show the type: there a word is text, unless it
 * is a JSON string in quotes.
 */
function fieldOf(word: string, known: readonly unknown[], name: string): unknown {
  if (word === 'null' && known.includes(null)) return null;
  const isText = known.every((value) => value === null)
    ? !/^".*"$/s.test(word)
    : known.some((value) => typeof value === 'string');
  return isText ? word : jsonOf(word, name);
}

function jsonOf(word: string, what: string): unknown {
  try {
    return parseJson(word);
  } catch (error) {
    if (!(error instanceof JsonError)) throw error;
    throw new CommandError(exitCodes.usage, `${what} must be JSON: ${error.message}`);
  }
}

function refusal(message: string, examples: readonly unknown[]): CommandError {
  const like = kindsOf(examples).map((example) => wordsOf(example).join(' '));
  return new CommandError(exitCodes.usage, message, `For example: ${like.join('; ')}`);
}
