/**
 * The rules from which the tables of a model's fields are built. Node runs TypeScript without
 * checking types.
 */
import { nearest } from '../../../lib/suggestions.ts';

export type Fields = Readonly<Record<string, unknown>>;

/** A field that its section's table lacks. validate.ts decides what becomes of it. */
export interface UnknownField {
  readonly name: string;
  readonly section: Fields;
  readonly path: string;
  readonly table: Table;
}

export interface Findings {
  readonly problems: string[];
  readonly unknown: UnknownField[];
}

export interface Rule {
  /** As in `it must be ...`. */
  readonly wanted: string;
  readonly accepts: (value: unknown) => boolean;
  /** Checks the contents of an accepted value. */
  readonly inspect?: (value: never, path: string, found: Findings) => void;
  readonly isRequired?: boolean;
  /** The fields of a section. */
  readonly table?: Table;
  /**
   * The rules of its items or alternatives, each with an example of its key. The test of all fields
   * follows them.
   */
  readonly parts?: readonly (readonly [key: string, rule: Rule])[];
}

type KeyOfAny<Union> = Union extends unknown ? keyof Union : never;

export type Table<Section = Fields> = Readonly<Record<KeyOfAny<Section>, Rule>>;

export function applyRule(rule: Rule, value: unknown, path: string, found: Findings): void {
  if (rule.accepts(value)) rule.inspect?.(value as never, path, found);
  else if (value === undefined) found.problems.push(`has no ${path}; it must be ${rule.wanted}`);
  else found.problems.push(`has a ${path} that is not ${rule.wanted}${hintFor(value, path)}`);
}

/** Whether the rule finds no problem in the value. */
export function conforms(rule: Rule, value: unknown): boolean {
  const found: Findings = { problems: [], unknown: [] };
  applyRule(rule, value, '', found);
  return found.problems.length + found.unknown.length === 0;
}

/**
 * A bundler may append a number to the name of a function, and an anonymous one is named after its
 * field.
 */
function hintFor(value: unknown, path: string): string {
  const name = typeof value === 'function' ? value.name.replace(/\d+$/, '') : '';
  return name === '' || path.endsWith(`.${name}`) ? '' : `; ${name} is a function: write ${name}()`;
}

/** The known name of which this one is a misspelling. */
export function meantBy(name: string, known: readonly string[]): string | undefined {
  const letters = (word: string): string => [...word.toLowerCase()].sort().join('');
  const stem = (word: string): string => word.replace(/^(is|max|min)|(Max|Min|Ticks)$/g, '');
  return (
    known.find((each) => letters(each) === letters(name)) ??
    nearest(name, known)[0] ??
    known.find((each) => letters(stem(each)) === letters(stem(name)))
  );
}

export const required = (rule: Rule): Rule => ({ ...rule, isRequired: true });

export const anything: Rule = { wanted: 'a value', accepts: (value) => value !== undefined };
export const text: Rule = { wanted: 'a text', accepts: (value) => typeof value === 'string' };
export const flag: Rule = {
  wanted: 'true or false',
  accepts: (value) => typeof value === 'boolean',
};

export const number: Rule = {
  wanted: 'a number',
  accepts: (value) => typeof value === 'number',
  inspect(value: number, path, { problems }) {
    if (!(value >= 0)) problems.push(`has a ${path} of ${value}; it must be at least 0`);
  },
};

export const callback: Rule = {
  wanted: 'a function',
  accepts: (value) => typeof value === 'function',
  inspect(value: { readonly [Symbol.toStringTag]?: string }, path, { problems }) {
    if (value[Symbol.toStringTag]?.startsWith('Async'))
      problems.push(`has an async function as ${path}; it must be synchronous`);
  },
};

export const anyObject: Rule = {
  wanted: 'an object',
  accepts: (value) =>
    typeof value === 'object' &&
    value !== null &&
    !(Symbol.iterator in value || value instanceof Promise),
};

export function oneOf(names: readonly string[]): Rule {
  return {
    wanted: names.length === 1 ? `'${names[0]}'` : 'a name',
    accepts: text.accepts,
    inspect(name: string, path, { problems }) {
      if (names.includes(name)) return;
      const meant = meantBy(name, names);
      const hint = meant === undefined ? '' : `; did you mean "${meant}"?`;
      const known = names.join(', ');
      problems.push(`has ${JSON.stringify(name)} in ${path}, which is not one of: ${known}${hint}`);
    },
  };
}

/** The first rule that accepts the value applies. */
export function either(...rules: readonly Rule[]): Rule {
  const ruleFor = (value: unknown) => rules.find(({ accepts }) => accepts(value));
  return {
    wanted: [...new Set(rules.map(({ wanted }) => wanted))].join(' or '),
    parts: rules.map((rule) => ['', rule]),
    accepts: (value) => ruleFor(value) !== undefined,
    inspect: (value, path, found) => ruleFor(value)?.inspect?.(value, path, found),
  };
}

export function listOf(item: Rule): Rule {
  return {
    wanted: 'a list',
    accepts: Array.isArray,
    parts: [['0', item]],
    inspect(items: readonly unknown[], path, found) {
      for (const [at, each] of items.entries()) applyRule(item, each, `${path}[${at}]`, found);
    },
  };
}

/** An object whose keys are data, such as the names of actions or of faults. */
export function recordOf(item: Rule, key: Rule = text): Rule {
  return {
    ...anyObject,
    parts: [['key', item]],
    inspect(record: Fields, path, found) {
      for (const [name, value] of Object.entries(record)) {
        applyRule(key, name, path, found);
        if (value !== undefined) applyRule(item, value, `${path}.${name}`, found);
      }
    },
  };
}

/** An object of the user's own, such as a protocol. It may have further fields. */
export function objectWith<Section>(table: Partial<Table<Section>>): Rule {
  const rules = Object.entries(table as Table);
  return {
    ...anyObject,
    inspect(fields: Fields, path, found) {
      for (const [name, rule] of rules)
        if (rule.isRequired || fields[name] !== undefined)
          applyRule(rule, fields[name], `${path}.${name}`, found);
    },
  };
}

/**
 * An object of the user's own, in which a further field is refused if it is a misspelling of one
 * that is absent.
 */
export function openSection<Section>(table: Table<Section>): Rule {
  const known = objectWith<Section>(table);
  const rules: Table = table;
  return {
    ...anyObject,
    inspect(fields: Fields, path, found) {
      known.inspect?.(fields as never, path, found);
      const names = namesIn(fields);
      for (const name of names.filter((each) => !Object.hasOwn(rules, each))) {
        const absent = Object.keys(rules).filter((each) => !(each in fields));
        const meant = handlerMeantBy(name, absent);
        if (meant === undefined || !rules[meant]?.accepts(fields[name])) continue;
        // A field that one of the object's own functions uses is its helper.
        const use = new RegExp(`\\b${name}\\b`);
        const usesIt = (each: string): boolean =>
          each !== name && typeof fields[each] === 'function' && use.test(String(fields[each]));
        if (!names.some(usesIt))
          found.problems.push(`has an unknown field ${path}.${name}; did you mean ${meant}?`);
      }
    },
  };
}

/** The fields that are identifiers, and the methods of an instance of a class. */
function namesIn(fields: Fields): readonly string[] {
  const prototype: object | null = Object.getPrototypeOf(fields);
  const isPlain = prototype === null || prototype === Object.prototype;
  const methods = isPlain ? [] : Object.getOwnPropertyNames(prototype);
  return [...Object.keys(fields), ...methods].filter(
    (name) => /^\w+$/.test(name) && name !== 'constructor',
  );
}

/** Other libraries name their handlers `onTimeout` or `handleTimeout`. */
function handlerMeantBy(name: string, known: readonly string[]): string | undefined {
  return meantBy(name.replace(/^(on|handle)(?=[A-Z])/, ''), known);
}

/**
 * An object with these fields. `problemOf` checks how they go together, and continues
 * `has a <path> that`.
 */
export function section<Section>(
  table: Table<Section>,
  problemOf?: (fields: Fields) => string | undefined,
): Rule {
  const known = objectWith<Section>(table);
  return {
    ...anyObject,
    table,
    inspect(fields: Fields, path, found) {
      known.inspect?.(fields as never, path, found);
      for (const name of Object.keys(fields))
        if (!Object.hasOwn(table, name) && fields[name] !== undefined)
          found.unknown.push({ name, section: fields, path, table });
      const problem = problemOf?.(fields);
      if (problem !== undefined) found.problems.push(`has a ${path} that ${problem}`);
    },
  };
}

export const texts: Rule = listOf(text);
export const textsByName: Rule = recordOf(text);
