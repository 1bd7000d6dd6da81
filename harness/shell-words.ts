/**
 * Quotes the commands that Lockstep prints for the user to repeat.
 *
 * On Windows, one line must run in cmd.exe and in PowerShell. Both accept double quotes, but no
 * spelling of a quote inside a word works in both, and each expands characters that the other
 * leaves alone. Lockstep therefore writes such a word in an escaped form, which its own command
 * line reads back: `{"a":"5%"}` becomes `"escaped:{'a':'5~0025'}"`.
 */
import { printable } from './printable.ts';

/** `windows` stands for both cmd.exe and PowerShell. */
export type Shell = 'posix' | 'windows';

const escapedPrefix = 'escaped:';

/** Joins the words of a command, or of a part of a command, and quotes those that need it. */
export function commandLine(words: readonly string[], shell: Shell): string {
  if (shell === 'windows') return words.map(quotedForWindows).join(' ');
  return words
    .map((word) => quotedForPosix(word.startsWith(escapedPrefix) ? escaped(word) : word))
    .join(' ');
}

/**
 * Like `commandLine`, for a program other than Lockstep, which would not read an escaped word. If
 * Windows needs such a word, the line is for a POSIX shell, and says so.
 */
export function foreignCommandLine(words: readonly string[], shell: Shell): string {
  if (shell === 'windows' && !words.some(needsEscapeOnWindows)) return commandLine(words, shell);
  const line = words.map(quotedForPosix).join(' ');
  return shell === 'posix' ? line : `${line}  # in a POSIX shell, such as Git Bash`;
}

/** The word that `commandLine` was given, from the word that the shell has passed on. */
export function unescapedWord(word: string): string {
  if (!word.startsWith(escapedPrefix)) return word;
  return word
    .slice(escapedPrefix.length)
    .replaceAll("'", '"')
    .replace(/~([\da-f]{4})/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
}

function quotedForPosix(word: string): string {
  if (/^[\w@%+=:,./-]+$/.test(word)) return word;
  if (printable(word) === word) return `'${word.replaceAll("'", "'\\''")}'`;
  const bytes = (text: string): string =>
    Array.from(
      new TextEncoder().encode(text),
      (byte) => `\\${byte.toString(8).padStart(3, '0')}`,
    ).join('');
  return `$'${word.replace(/[^\w ./-]+/g, bytes)}'`;
}

/**
 * PowerShell splits a flag at a dot or a colon, and removes a bare `--` from the arguments of
 * npx.ps1, so those words are quoted too.
 */
const bareOnWindows = /^(?:--?\w[\w-]*|[\w./][\w+=:./-]*)$/;

/**
 * What double quotes do not protect: quotes, including the typographic ones that PowerShell
 * accepts, the characters that start an expansion, and a backslash before the closing quote.
 * Windows PowerShell also drops an empty word.
 */
const unsafeInQuotes = /["\u201c-\u201e$`%\t]|\\$|^$/;

/**
 * PowerShell passes a word without spaces to a batch file, such as npx.cmd, without its quotes.
 * cmd.exe would then read `x>3` as a redirection.
 */
const unsafeWithoutQuotes = /^(?!.* ).*[<>&|^]/s;

function needsEscapeOnWindows(word: string): boolean {
  return (
    unsafeInQuotes.test(word) ||
    unsafeWithoutQuotes.test(word) ||
    printable(word) !== word ||
    word.startsWith(escapedPrefix)
  );
}

function quotedForWindows(word: string): string {
  if (needsEscapeOnWindows(word)) return `"${escaped(word)}"`;
  return bareOnWindows.test(word) ? word : `"${word}"`;
}

/**
 * A double quote becomes an apostrophe. Other unsafe characters become `~` and their UTF-16 code.
 */
function escaped(word: string): string {
  const code = (unit: string): string => `~${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  const quotable = word.replace(/[^ -}]|['$`%\\!#]/g, code).replaceAll('"', "'");
  const isUnsafe = unsafeWithoutQuotes.test(word);
  return escapedPrefix + (isUnsafe ? quotable.replace(/[<>&|^]/g, code) : quotable);
}
