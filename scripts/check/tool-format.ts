/**
 * The syntax of TLC's `-tool` output: message frames, times and source locations. Editors match
 * these texts with regular expressions, so their punctuation is part of the format.
 */
import { basename } from 'node:path';
import type { Span } from '../../harness/tla/api.ts';
import { plain, print } from '../command/output.ts';
import { codes } from '../tlc/messages.ts';

/**
 * The codes of tlc2.output.EC that `check` writes. Editors reject a code that TLC does not have.
 */
export const toolCodes = {
  ...codes,
  assumptionEvaluationFailed: 2105,
  assertionFailed: 2132,
  starting: 2185,
  finished: 2186,
  mode: 2187,
  simulationMode: 2188,
  computingInitial: 2189,
  initialComputed: 2190,
  checkingTemporal: 2192,
  coverageStart: 2201,
  coverageEnd: 2202,
  simulationProgress: 2209,
  expressionCoverage: 2221,
  postconditionFalse: 2404,
  postconditionEvaluationFailed: 2405,
  actionCoverage: 2772,
  initialCoverage: 2773,
  propertyCoverage: 2774,
  constraintCoverage: 2778,
  variableCoverage: 2779,
} as const;

export type MessageName = keyof typeof toolCodes;

const severities = { none: 0, error: 1, warning: 3, state: 4 } as const;

/** Writes one message. A single write keeps it whole if Ctrl-C terminates the search. */
export function printMessage(
  name: MessageName,
  text: string,
  severity: keyof typeof severities = 'none',
): void {
  const code = toolCodes[name];
  const start = `@!@!@STARTMSG ${code}:${severities[severity]} @!@!@`;
  print(`${start}\n${escaped(text)}\n@!@!@ENDMSG ${code} @!@!@`);
}

/** Writes text between messages, as the parser and PrintT do. */
export function printText(text: string): void {
  print(escaped(text));
}

/** A string of the specification must not open or close a message. */
function escaped(text: string): string {
  return plain(text).replaceAll('@!@!@', '@!@!\\x40');
}

/** The local time, as `2024-01-31 09:05:00`. */
export function timestamp(): string {
  const now = new Date();
  const local = new Date(now.getTime() - now.getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, 19).replace('T', ' ');
}

/** The form of a location that editors turn into a link in an error message. */
export function linkedLocation({ file, line, column, endLine, endColumn }: Span): string {
  const module = identifier(basename(file, '.tla'));
  return `line ${line}, column ${column} to line ${endLine}, column ${endColumn} in ${module}`;
}

/** Editors expect only letters, digits and underscores, but an action may be an infix operator. */
export function identifier(name: string): string {
  return name.replace(/\W/g, '_');
}
