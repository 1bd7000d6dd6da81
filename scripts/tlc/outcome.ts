/**
 * Converts TLC's messages and exit code into one plain result. The two must agree: exit code 0
 * without the success message is `unknown`, never `ok`.
 */
import type { CheckResult } from '../../harness/conformance/api.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { verdictOf } from '../command/verdict-codes.ts';
import { codes, type TlcMessage } from './messages.ts';

export interface TlcResult extends CheckResult {
  readonly version: string;
  /** The warnings and errors, as TLC wrote them. */
  readonly messages: readonly TlcMessage[];
  /** What the specification itself printed. */
  readonly printed: readonly string[];
  /** The warnings of TLC and the parser, as printed without `-tool`. */
  readonly warnings: readonly string[];
}

export interface TlcRun {
  readonly config: string;
  readonly module: string;
  readonly messages: readonly TlcMessage[];
  /** Lines outside of messages. */
  readonly lines: readonly string[];
  /** The process's exit code; null if a signal killed it. */
  readonly exitCode: number | null;
  readonly seconds: number;
}

export function outcomeOf(run: TlcRun): TlcResult {
  const { messages } = run;
  const exitCode = exitCodeOf(run);
  const verdict = searchVerdict(exitCode, messages);
  const failed = verdict !== 'ok';
  const error = failed ? errorText(run) : '';
  const report = failed ? traceTextOf(messages) : '';
  const violated = violatedName(messages);
  const traceLength = traceLengthOf(messages);
  return {
    config: run.config,
    module: run.module,
    verdict,
    exitCode: verdict === 'unknown' && exitCode === exitCodes.ok ? exitCodes.unknown : exitCode,
    ...countsOf(messages),
    seconds: run.seconds,
    properties: [],
    ...(violated === undefined ? {} : { violated }),
    ...(traceLength === 0 ? {} : { traceLength }),
    ...(error === '' ? {} : { error }),
    ...(report === '' ? {} : { story: report }),
    version: textOf(messages, codes.version).replace(/^TLC2 Version /, ''),
    messages: messages.filter(({ severity }) => severity !== 'none' && severity !== 'state'),
    printed: run.lines.filter((line) => !isOfSany(line) && !parserWarning.test(line)),
    warnings: warningsOf(run),
  };
}

/**
 * As the engine's result has it: an evaluation error is a finding, which `reported` calls an error.
 */
function searchVerdict(exitCode: number, messages: readonly TlcMessage[]): CheckResult['verdict'] {
  if (exitCode === exitCodes.ok && !has(messages, codes.success)) return 'unknown';
  const verdict = verdictOf(exitCode);
  if (verdict !== 'error') return verdict;
  return exitCode < exitCodes.parse ? 'violation' : 'unknown';
}

/** TLC reports these as errors of the specification. */
const exhaustion = /\b(StackOverflow|OutOfMemory)Error\b/;
const isExhaustion = ({ severity, text }: TlcMessage): boolean =>
  (severity === 'error' || severity === 'bug') && exhaustion.test(text);

const parserWarning = /^!! WARNING: */;

function warningsOf({ messages, lines }: TlcRun): readonly string[] {
  const ofParser = lines.filter((line) => parserWarning.test(line));
  const ofTlc = messages.filter(({ severity }) => severity === 'warning');
  const texts = [
    ...ofParser.map((line) => line.replace(parserWarning, '')),
    ...ofTlc.map(({ text }) => text.replace(/\n\(Use the -nowarning option.*\)$/, '')),
  ];
  return [...new Set(texts.map((text) => text.trim()))];
}

function has(messages: readonly TlcMessage[], code: number): boolean {
  return messages.some((message) => message.code === code);
}

function textOf(messages: readonly TlcMessage[], code: number): string {
  return messages.findLast((message) => message.code === code)?.text ?? '';
}

// TLC 1.7.4 exits with 255 in two cases that have their own codes: a .cfg that does not parse, and
// an undefined application of a standard operator (Head(<<>>)), where another evaluation error (1 =
// "a") gives 75 or 76.
function exitCodeOf({ exitCode, messages }: TlcRun): number {
  if (exitCode === null) return exitCodes.system;
  if (exitCode !== exitCodes.ok && messages.some(isExhaustion)) return exitCodes.system;
  if (exitCode !== exitCodes.tlcError) return exitCode;
  if (messages.some(({ code }) => isConfigError(code))) return exitCodes.config;
  if (messages.some(({ code }) => isMemoryError(code))) return exitCodes.system;
  if (has(messages, codes.behaviorSoFar)) return exitCodes.evaluation;
  return exitCodes.tlcError;
}

function isConfigError(code: number): boolean {
  return (code >= 5001 && code <= 5006) || (code >= 2222 && code <= 2237) || code === 2280;
}

function isMemoryError(code: number): boolean {
  return (
    code === codes.outOfMemory ||
    code === codes.outOfMemoryInitial ||
    code === codes.outOfMemoryLiveness ||
    code === codes.stackOverflow
  );
}

/** Numbers in TLC's messages have thousands separators in some versions and locales. */
function numberIn(text: string, pattern: RegExp): number | undefined {
  const digits = pattern.exec(text)?.[1]?.replaceAll(/[^\d]/g, '');
  return digits === undefined || digits === '' ? undefined : Number(digits);
}

export interface Counts {
  readonly distinct: number;
  readonly generated: number;
  readonly depth: number;
}

// A search that a temporal property stops reports no depth; its last progress report has it, in
// parentheses.
function countsOf(messages: readonly TlcMessage[]): Counts {
  const progress = textOf(messages, codes.progress);
  const others = [codes.depthFirstStats, codes.simulationStats].map((code) =>
    textOf(messages, code),
  );
  const stats = textOf(messages, codes.stats) || progress || others.join('');
  const depth =
    numberIn(textOf(messages, codes.searchDepth), /search is ([\d.,]+?)\.?$/) ??
    numberIn(progress, /^Progress\(([\d.,]+)\)/);
  return { ...countsIn(stats), depth: depth ?? 0 };
}

/** `5 states generated, 4 distinct states found, 0 states left on queue.` */
export function countsIn(text: string): Omit<Counts, 'depth'> {
  return {
    generated: numberIn(text, /([\d.,]+) states generated/) ?? 0,
    distinct: numberIn(text, /([\d.,]+) distinct states found/) ?? 0,
  };
}

/** How many states are still on TLC's queue, from a progress message. */
export function queueIn(text: string): number {
  return numberIn(text, /([\d.,]+) states left on queue/) ?? 0;
}

// TLC 1.7.4 does not name a violated temporal property, and for a conjunction it gives only the
// line of the false conjunct. In both cases there is no name.
function violatedName(messages: readonly TlcMessage[]): string | undefined {
  const name = violatedText(messages);
  return name === undefined || /^line \d+, col \d+ /.test(name) ? undefined : name;
}

function violatedText(messages: readonly TlcMessage[]): string | undefined {
  for (const { code, text } of messages) {
    switch (code) {
      case codes.deadlock:
        return 'Deadlock';
      case codes.invariantViolated:
      case codes.invariantViolatedInitially:
        return /^Invariant (.+?) is violated/.exec(text)?.[1];
      case codes.actionPropertyViolated:
        return /^Action property (.+?) is violated/.exec(text)?.[1];
      case codes.propertyViolatedInitially:
        return /^Property (.+?) is violated/.exec(text)?.[1];
      case codes.assumptionFalse:
        return 'Assumption';
    }
  }
  return undefined;
}

function traceLengthOf(messages: readonly TlcMessage[]): number {
  const states = messages.filter(({ code }) => code === codes.state).length;
  if (states > 0) return states;
  const initial =
    has(messages, codes.invariantViolatedInitially) ||
    has(messages, codes.propertyViolatedInitially);
  return initial ? 1 : 0;
}

// Messages that only introduce a failure and do not describe it.
const frames: readonly number[] = [codes.behaviorSoFar, codes.counterExample, codes.general];

// SANY reports parse errors outside any message. All other errors are in messages.
function errorText({ messages, lines, exitCode }: TlcRun): string {
  const errors = messages.filter(({ severity }) => severity === 'error' || severity === 'bug');
  if (has(messages, codes.parsingFailed)) return sanyText(lines);
  const exhausted = errors.find(isExhaustion);
  // The message has a stack trace of a thousand lines.
  if (exhausted !== undefined) {
    const [name] = exhaustion.exec(exhausted.text)!;
    return `TLC failed with a ${name}: raise -Xss or -Xmx, as in -Xss64m, or look for endless recursion`;
  }
  const inner = messages.filter(({ code }) => code >= 5001 && code <= 5006);
  const specific = errors.filter(
    ({ code, cause }) => !frames.includes(code) || cause !== undefined,
  );
  const texts =
    inner.length > 0
      ? [...inner, ...specific.filter(({ code }) => !frames.includes(code))]
      : specific;
  const shown = texts.length > 0 ? texts : errors;
  if (shown.length > 0)
    return shown.flatMap(({ text, cause = [] }) => [text.trim(), cause].flat()).join('\n');
  if (exitCode === null) return 'TLC was killed by a signal';
  return lines
    .filter((line) => !isOfSany(line))
    .slice(-20)
    .join('\n')
    .trim();
}

function isOfSany(line: string): boolean {
  return /^(Parsing file|Semantic processing of module|tla2sany\.)/.test(line);
}

function sanyText(lines: readonly string[]): string {
  return lines
    .filter((line) => !isOfSany(line))
    .filter((line) => !/^(\*\*\* Abort messages|Fatal errors while parsing)/.test(line))
    .join('\n')
    .replaceAll(/\n{3,}/g, '\n\n')
    .trim();
}

/** The behaviour, as TLC prints it: `1: <Initial predicate>` and the variables under it. */
function traceTextOf(messages: readonly TlcMessage[]): string {
  return messages
    .filter(
      ({ code }) => code === codes.state || code === codes.stuttering || code === codes.backToState,
    )
    .map(({ text }) => text.trim())
    .join('\n\n');
}
