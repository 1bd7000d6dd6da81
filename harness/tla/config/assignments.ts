/** Parses the CONSTANTS section: values for constants, and definition overrides. */
import type { Identifier } from '../syntax/ast.ts';
import type { Assignment, ConfigValue, Override } from './entries.ts';
import type { Reader } from './reader.ts';
import type { Token } from './tokens.ts';

interface Target {
  readonly constants: Assignment[];
  readonly overrides: Override[];
}

/** A hint for users who write an expression as a value. */
function hintOn(token: Token | undefined): string | undefined {
  if (token?.kind !== 'symbol' || /^[,)}]$/.test(token.text)) return undefined;
  if (token.text === '=') return 'assign a value with a single =';
  return 'a value is a number, a string, TRUE, FALSE, a name or a set of values; define others in the module: N <- MyN';
}

/** Reads `name = value` and `name <- name` up to the next section. */
export function readAssignments(reader: Reader, target: Target): void {
  while (atTarget(reader)) {
    if (reader.peek()?.kind === 'symbol' && !reader.gives(1) && reader.peek(1)?.text !== '(') {
      reader.fail('another constant', hintOn(reader.peek()));
      return;
    }
    const name = reader.identifier();
    const args = reader.accept('(') ? readValues(reader, ')') : [];
    if (args === undefined) return;
    const isOverride = args.length === 0 && reader.accept('<-');
    if (!isOverride && !reader.accept('=')) {
      reader.fail('=', reader.capitalsFor(name.name));
      return;
    }
    const module = readModule(reader);
    if (module === 'failed') return;
    const scope = module === undefined ? {} : { module };
    if (isOverride) {
      const other = reader.name(`the name of a definition that replaces ${name.name}`);
      if (other === undefined) return;
      target.overrides.push({ name, target: other, ...scope });
    } else {
      const value = readValue(reader);
      if (value === undefined) return;
      target.constants.push({ name, args, value, ...scope });
    }
  }
}

/** A name, or the symbol of an operator, as in `+ <- Plus`. */
function atTarget(reader: Reader): boolean {
  const token = reader.peek();
  if (reader.atName()) return true;
  return token?.kind === 'symbol' && !/^[=,{}[\]()]$|^<-$/.test(token.text);
}

function readModule(reader: Reader): Identifier | undefined | 'failed' {
  if (!reader.accept('[')) return undefined;
  const module = reader.name('the name of a module');
  if (module === undefined) return 'failed';
  if (reader.accept(']')) return module;
  reader.fail(']', hintOn(reader.peek()));
  return 'failed';
}

/**
 * As in TLC, the last entry for a name wins. Both kinds are retained, because `<-` takes precedence
 * over `=`.
 */
export function lastOfEach<Entry extends Assignment | Override>(
  entries: readonly Entry[],
): Entry[] {
  const last = new Map<string, Entry>();
  for (const entry of entries) {
    const key = keyOf(entry);
    last.delete(key);
    last.set(key, entry);
  }
  return [...last.values()];
}

function keyOf({ name, module, ...rest }: Assignment | Override): string {
  return `${name.name} ${module?.name ?? ''} ${'args' in rest ? rest.args.map(textOf).join() : ''}`;
}

/** Formats a value in configuration syntax. */
export function textOf(value: ConfigValue): string {
  switch (value.kind) {
    case 'number':
      return value.digits;
    case 'string':
      return `"${value.value}"`;
    case 'boolean':
      return value.value ? 'TRUE' : 'FALSE';
    case 'modelValue':
      return value.name;
    case 'computed':
      return '(computed)';
    case 'set':
      return `{${value.items.map(textOf).join(', ')}}`;
  }
}

/** The same nesting limit as in a module. */
const depthMax = 200;

/** `depth`: the number of enclosing brackets. No other entry can begin inside one. */
function readValue(reader: Reader, depth = 0): ConfigValue | undefined {
  const token = reader.peek();
  if (token?.kind === 'number') {
    return {
      kind: 'number',
      digits: BigInt(token.text).toString(),
      span: reader.span(reader.take()),
    };
  }
  if (token?.kind === 'string') {
    // TLC does not process escapes here.
    const value = token.text.slice(1, -1);
    return { kind: 'string', value, span: reader.span(reader.take()) };
  }
  if (token?.text === 'TRUE' || token?.text === 'FALSE')
    return { kind: 'boolean', ...boolean(reader) };
  if (token?.text === '{') return readSet(reader, depth);
  if (depth > 0 && (token === undefined || /^[,=(){}[\]]$/.test(token.text))) {
    reader.fail('a value');
    return undefined;
  }
  const name = depth > 0 ? reader.identifier() : reader.name('a value', hintOn(token));
  return name === undefined ? undefined : { kind: 'modelValue', ...name };
}

function boolean(reader: Reader) {
  return reader.boolean() as NonNullable<ReturnType<Reader['boolean']>>;
}

function readSet(reader: Reader, depth: number): ConfigValue | undefined {
  if (depth >= depthMax) {
    reader.fail(`sets nested at most ${depthMax} deep`);
    return undefined;
  }
  const { start } = reader.take();
  const items = readValues(reader, '}', depth + 1);
  const end = reader.peek(-1)?.end ?? start;
  return items === undefined
    ? undefined
    : { kind: 'set', items, span: reader.source.span(start, end) };
}

/** Values with commas between them, up to and including the closing bracket. */
function readValues(reader: Reader, closing: string, depth = 1): ConfigValue[] | undefined {
  const values: ConfigValue[] = [];
  if (reader.accept(closing)) return values;
  for (;;) {
    const value = readValue(reader, depth);
    if (value === undefined) return undefined;
    values.push(value);
    if (reader.accept(closing)) return values;
    if (reader.peek()?.text !== ',') {
      reader.fail(`, or ${closing}`, hintOn(reader.peek()));
      return undefined;
    }
    reader.take();
  }
}
