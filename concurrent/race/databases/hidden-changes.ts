/**
 * Recognises the statements that lead to a routine which visibly changes the schema. It cannot tell
 * which branch of the routine will run, and does not see SQL that is computed in a variable.
 */
import { mentions } from '../write.ts';
import type { Indirection } from './adapter.ts';

/** Splits SQL into its tokens, without comments. Only a string has a `content`. */
export type Lexer = (sql: string) => readonly { text: string; content?: string | undefined }[];

/** What precedes a string that is run as SQL. */
const beforeCode = /(^| )(do|execute( immediate)?|prepare \S+ from)( (format|concat) \()?$/;
/** The start of the definitions that PostgreSQL prints. */
const header = /^create (or replace (function|procedure)|rule) /;
const modifier =
  'or replace|global|local|temp|temporary|unlogged|unique|fulltext|materialized|foreign|recursive';
const object =
  'tables?|column|index|view|sequence|schema|database|function|procedure|routine|trigger|event|type|domain|extension|policy|rule|role|user|owned';
const definition = new RegExp(
  `(?<![^ ])(create|alter|drop|rename|refresh) ((?:(?:${modifier}) )*)(${object})(?![^ ])(?: if(?: not)? exists)? ?([^;]*)`,
  'g',
);
const removes = /\bdrop (?!default|not null)|^create or replace table/;

/** A name that `format` or a concatenation computes may be that of any table. */
const isKnownName = (name: string): boolean => /^[\w.]+$/.test(name);

/** The tokens in lower case, with `?` for each string that is not code. */
function codeOf(sql: string, lex: Lexer): string {
  const words: string[] = [];
  let isExecuting = false;
  for (const { text, content } of lex(sql)) {
    if (/^(execute|using|;)$/i.test(text)) isExecuting = /^execute$/i.test(text);
    const isBody = words.at(-1) === 'as' && text.startsWith('$');
    const isAppended = isExecuting && words.at(-1)?.endsWith('|') === true;
    if (content === undefined) words.push(text.toLowerCase());
    else if (isBody || isAppended || beforeCode.test(words.slice(-5).join(' ')))
      words.push(';', codeOf(content, lex), ';');
    else words.push('?');
  }
  return words.join(' ').replace(header, '').replaceAll(' . ', '.');
}

interface Change {
  readonly verb: string;
  /** The objects that it changes. For an index or a trigger, that is the table. */
  readonly targets: readonly string[];
  readonly isTemporary: boolean;
  readonly isRemoval: boolean;
}

function changesIn(code: string): readonly Change[] {
  const unquoted = code.replace(/(["`])(.*?)\1/g, (_, __, name) => name.replace(/\W/g, '_'));
  return [...unquoted.matchAll(definition)].map(([text, verb, modifiers, kind, rest]) => {
    const [, table] = /index|trigger/.test(kind!) ? rest!.split(/(?:^| )on /) : [];
    const parts = table === undefined && verb === 'drop' ? rest!.split(' , ') : [table ?? rest!];
    const names = parts.map((part) => part.split(' ')[0]!);
    return {
      verb: verb!,
      targets: names.map((name) => name.replace('pg_temp.', '')),
      isTemporary: modifiers!.includes('temp') || names.every((one) => one.startsWith('pg_temp.')),
      isRemoval: removes.test(text),
    };
  });
}

/** Whether the code may run the definition. A column may have the name of a routine. */
function leadsTo(code: string, { name, isOnChange, verbs }: Indirection): boolean {
  if (!mentions(code, name)) return false;
  if (!verbs) return !isOnChange;
  const isUpsert = verbs.includes('update') && /\bdo update\b/i.test(code);
  const writing = `${verbs}|merge${isUpsert ? '|insert' : ''}`;
  const uses =
    verbs === 'call'
      ? /^\S+$|(?<=\bcall )[^\s(]+|(?<=^|[\s(])(?<!\binto )[^\s(]+(?= ?\()/gi
      : new RegExp(`(?<=\\b(?:${writing})(?: into| from| table)?(?: only)? )[^\\s(]+`, 'gi');
  return (code.match(uses) ?? []).some((used) => mentions(used, name));
}

/** The changes in the definitions of one database. */
export class HiddenChanges {
  readonly #lex: Lexer;
  #all: readonly Indirection[] = [];
  readonly #changesByText = new Map<string, readonly (Change & { routine: string })[]>();

  constructor(lex: Lexer) {
    this.#lex = lex;
  }

  /** Replaces the definitions, and returns them. */
  remember(all: readonly Indirection[]): readonly Indirection[] {
    this.#all = all;
    this.#changesByText.clear();
    return all;
  }

  /**
   * See `Adapter.lastingEffectOf`. A statement that the original has sent too may lead to a change
   * such as `create table if not exists`, which has left the schema as it was. But it may not lead
   * to a removal, because a repetition may take another branch, and no restore would undo the loss.
   */
  of(text: string, original: readonly string[]): string | undefined {
    const changes = this.#changesBehind(text);
    if (changes.length === 0) return undefined;
    const temporaries = [...changes, ...original.flatMap((one) => this.#changesOf(one))].flatMap(
      ({ verb, isTemporary, targets }) =>
        verb === 'create' && isTemporary ? targets.filter(isKnownName) : [],
    );
    const found = changes.find(
      ({ isTemporary, targets, isRemoval }) =>
        !isTemporary &&
        !targets.every((name) => temporaries.includes(name)) &&
        (isRemoval || !original.includes(text)),
    );
    return found && `the schema (a possible ${found.verb.toUpperCase()} in ${found.routine})`;
  }

  #changesOf(text: string): readonly Change[] {
    return [...changesIn(codeOf(text, this.#lex)), ...this.#changesBehind(text)];
  }

  #changesBehind(text: string): readonly (Change & { routine: string })[] {
    const known = this.#changesByText.get(text);
    if (known !== undefined) return known;
    const reached = new Map<Indirection | undefined, string>([[undefined, text]]);
    for (const code of reached.values())
      for (const one of this.#all)
        if (!reached.has(one) && leadsTo(code, one)) reached.set(one, codeOf(one.sql, this.#lex));
    const changes = [...reached].flatMap(([one, code]) =>
      one ? changesIn(code).map((change) => ({ ...change, routine: one.name })) : [],
    );
    this.#changesByText.set(text, changes);
    return changes;
  }
}
