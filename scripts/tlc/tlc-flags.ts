/**
 * Parses TLC's flags, such as `-workers 4`, `-config M.cfg` and `-dump dot,colorize graph`. They
 * are case-insensitive and may come before or after the specification. Their meaning is defined in
 * check-flags.ts for `check`, and by TLC itself for `tlc`.
 */
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';

/** The type of a flag's argument. */
type Kind = 'size' | 'number' | 'workers' | 'share' | 'word' | 'file' | 'formula' | 'codes';

interface Flag {
  readonly takes?: Kind;
  /** An optional word before the flag's argument, or after a flag without one. */
  readonly maybe?: RegExp;
  /** A format is required before the argument. */
  readonly format?: true;
}

const simulationSettings = /^(file|num|stats|sched)=/;

/** The flags of release 1.7.4, followed by those of later releases. */
const table = {
  '-aril': { takes: 'number' },
  '-checkpoint': { takes: 'share' },
  '-cleanup': {},
  '-config': { takes: 'file' },
  '-continue': {},
  '-coverage': { takes: 'number' },
  '-deadlock': {},
  '-debug': {},
  '-depth': { takes: 'number' },
  '-dfid': { takes: 'number' },
  '-difftrace': {},
  '-dump': { takes: 'file', maybe: /^dot(,\w+)*$/i },
  '-fp': { takes: 'number' },
  '-fpbits': { takes: 'number' },
  '-fpmem': { takes: 'share' },
  '-generateSpecTE': { maybe: /^nomonolith$/ },
  '-gzip': {},
  '-lncheck': { takes: 'word' },
  '-maxSetSize': { takes: 'number' },
  '-metadir': { takes: 'file' },
  '-modelcheck': {},
  '-nowarning': {},
  '-recover': { takes: 'file' },
  '-seed': { takes: 'number' },
  '-simulate': { maybe: simulationSettings },
  '-terse': {},
  '-tool': {},
  '-userFile': { takes: 'file' },
  '-view': {},
  '-workers': { takes: 'workers' },
  '-debugger': { maybe: /^(port=\d+|nosuspend|nohalt)(,|$)/ },
  '-dumpTrace': { takes: 'file', format: true },
  '-generate': { maybe: simulationSettings },
  '-inv': { takes: 'formula' },
  '-invlevel': { takes: 'number' },
  '-loadTrace': { takes: 'file', format: true },
  '-messagesAsErrors': { takes: 'codes' },
  '-noGenerateSpecTE': {},
  '-noGenerateSpecTEBin': {},
  '-noTE': {},
  '-noTEBin': {},
  '-postCondition': { takes: 'word' },
  '-suppressMessages': { takes: 'codes' },
  '-teSpecOutDir': { takes: 'file' },
} as const satisfies Readonly<Record<string, Flag>>;

/**
 * The sizes of Java's heap and stack, and its system properties. The value is part of the word, as
 * in `-Xmx8g`. A property is told from `-Deadlock` by its `=`.
 */
const javaFlag = /^(-Xmx|-Xms|-Xss|-XX:|-D[\w.-]+=)(.*)$/;

export type FlagName = keyof typeof table | '-Xmx' | '-Xms' | '-Xss' | '-XX:' | `-D${string}=`;

/** With the value `StateDeque`, TLC searches depth-first. */
export const queueProperty = '-Dtlc2.tool.queue.IStateQueue=';

export const isForJava = ({ name }: TypedFlag): boolean => javaFlag.test(name);

/** A parsed flag, under TLC's spelling of its name. */
export interface TypedFlag {
  readonly name: FlagName;
  /** The word before the argument, such as `dot,colorize` or `json`. */
  readonly format?: string;
  readonly value?: string;
}

/** The flags that release 1.7.4 does not know. */
const later = Object.keys(table).slice(Object.keys(table).indexOf('-debugger'));

export const isLater = ({ name }: TypedFlag): boolean => later.includes(name);

const names = new Map(
  (Object.keys(table) as (keyof typeof table)[]).map((name) => [name.toLowerCase(), name] as const),
);

const shapes: Readonly<Record<Kind, { readonly of: RegExp; readonly words: string }>> = {
  number: { of: /^-?\d+$/, words: 'a whole number' },
  size: { of: /^\d+[kmgt]?$/i, words: 'a size without a space, such as 512m or 8g' },
  workers: { of: /^(\d+|auto)$/i, words: "a whole number, or 'auto'" },
  share: { of: /^\d*\.?\d+$/, words: 'a number' },
  word: { of: /./, words: 'a word' },
  formula: { of: /\S/, words: 'a formula' },
  codes: { of: /^\d+( *, *\d+)*$/, words: 'message codes, separated by commas' },
  file: { of: /./, words: 'a file' },
};

export interface Read {
  /** The remaining arguments, in order. */
  readonly words: readonly string[];
  readonly flags: readonly TypedFlag[];
}

/**
 * Extracts TLC's flags from a command line. Throws CommandError for a missing or invalid argument.
 */
export function readTlcFlags(typed: readonly string[]): Read {
  const words: string[] = [];
  const flags: TypedFlag[] = [];
  for (let i = 0; i < typed.length; i++) {
    const word = typed[i] as string;
    const [, sized, size = ''] = javaFlag.exec(word) ?? [];
    if (sized !== undefined) {
      if (!/[=:]$/.test(sized)) refuseUnfit(sized as FlagName, 'size', size, false);
      flags.push({ name: sized as FlagName, value: size });
      continue;
    }
    const name = names.get(word.toLowerCase());
    if (name === undefined) {
      words.push(word);
      // The value of one of Lockstep's options may look like a flag.
      if (isOwnWithValue(word)) words.push(...typed.slice(++i, i + 1));
      continue;
    }
    const { flag, wordsTaken } = readFlag(name, typed.slice(i + 1, i + 3));
    flags.push(flag);
    i += wordsTaken;
  }
  return { words, flags };
}

/** Reads the format and the argument of a flag from the words that follow it. */
function readFlag(
  name: keyof typeof table,
  [next, afterNext]: readonly string[],
): { readonly flag: TypedFlag; readonly wordsTaken: number } {
  const { takes, maybe, format }: Flag = table[name];
  const hasFormat = format === true || (next !== undefined && maybe?.test(next) === true);
  const flag = hasFormat && next !== undefined ? { name, format: next } : { name };
  const formatWords = hasFormat ? 1 : 0;
  if (takes === undefined) return { flag, wordsTaken: formatWords };
  const value = hasFormat ? afterNext : next;
  refuseUnfit(name, takes, value, format === true);
  return { flag: { ...flag, value: value as string }, wordsTaken: formatWords + 1 };
}

/** An expression may begin with a minus. */
function isOwnWithValue(word: string): boolean {
  return word === '--inv' || word === '--inductive' || word === '--const';
}

function refuseUnfit(name: FlagName, kind: Kind, value: string | undefined, after: boolean): void {
  const { of, words } = shapes[kind];
  if (value !== undefined && of.test(value)) return;
  const found = value === undefined ? '' : `, not ${JSON.stringify(value)}`;
  throw new CommandError(
    exitCodes.usage,
    `${name} takes ${after ? 'a format and ' : ''}${words}${found}`,
    after ? `For example: ${name} json trace.json` : undefined,
  );
}

/** The flag as command-line arguments. */
export function wordsOf({ name, format, value }: TypedFlag): readonly string[] {
  if (isForJava({ name })) return [name + value];
  return [name, format, value].filter((word) => word !== undefined);
}

/** Does the flag name a file or folder? */
export function namesFile({ name }: TypedFlag): boolean {
  return (table as Readonly<Record<string, Flag>>)[name]?.takes === 'file';
}
