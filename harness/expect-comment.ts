/** The comment `\* EXPECT ...`, in which a configuration states its expected result. */
import type { Expected } from './conformance/result/expectation.ts';
import { ProjectFileError } from './project-file-error.ts';

export interface ExpectComment {
  /** Absent for `EXPECT ok` without a number of states. */
  readonly expected?: Expected;
  /** The root module: a name or a path, without `.tla`. */
  readonly module?: string;
  readonly thoroughOnly?: true;
}

const comment = /^\s*\\\*\s*EXPECT\b(.*)$/gm;
/** A comment that was probably meant as one. Ignoring it could leave a result unchecked. */
const attempt = /[\\(]\*+[ \t]*(?:EXPECT\b|[Ee]\w{3,7}:? violation of\b)/;
const attemptAtOk = /[\\(]\*+[ \t]*[Ee]\w{3,7}:? (?:ok|OK)\b/;
const passing = /^ok(?: with (\d+(?:,\d{3})*) (?:distinct )?states?)?$/;
const failing = /^violation of (\S+)(?: in (\d+) states?)?$/;

/**
 * Undefined if the text has no such comment. Throws ProjectFileError for a malformed one.
 * `isOkImplied`: the configuration must pass even without a comment, so a misspelt `ok` is
 * harmless.
 */
export function expectComment(
  text: string,
  path: string,
  isOkImplied = false,
): ExpectComment | undefined {
  const found = validComment(text);
  if (found !== undefined) return found;
  const isAttempted = attempt.test(text) || (!isOkImplied && attemptAtOk.test(text));
  if (!isAttempted && text.search(comment) < 0) return undefined;
  const forms = '"EXPECT ok [with <n> states]" or "EXPECT violation of <property> [in <n> states]"';
  throw new ProjectFileError(
    `${path} may have one comment ${forms}, optionally followed by ", module <name>" and ", thorough only", on a line that starts with \\*`,
  );
}

/** Undefined if the text has no such comment, several, or a malformed one. */
export function validComment(text: string): ExpectComment | undefined {
  const [line, second] = text.matchAll(comment);
  return line === undefined || second !== undefined ? undefined : parse(line[1] ?? '');
}

function parse(line: string): ExpectComment | undefined {
  const [result = '', ...clauses] = line
    .trim()
    .replace(/\s+/g, ' ')
    .split(/, |,(?=[a-z])/);
  const module = clauses.map((each) => /^module (.+?)(?:\.tla)?$/.exec(each)?.[1]).find(Boolean);
  const thoroughOnly = clauses.includes('thorough only');
  if (clauses.length !== Number(module !== undefined) + Number(thoroughOnly)) return undefined;
  const more = { ...(module && { module }), ...(thoroughOnly && { thoroughOnly }) };
  const [, violation, states] = failing.exec(result) ?? [];
  if (violation !== undefined)
    return { expected: { violation, ...(states && { states: Number(states) }) }, ...more };
  const [isOk, count] = passing.exec(result) ?? [];
  if (isOk === undefined) return undefined;
  if (count === undefined) return more;
  const distinct = Number(count.replaceAll(',', ''));
  return { expected: { verdict: 'ok', distinct, onlyDistinct: true }, ...more };
}

/** The text of a configuration, with another length of its expected counterexample. */
export function withStatedLength(text: string, states: number): string {
  return text.replace(comment, (line) => line.replace(/ in \d+ state/, ` in ${states} state`));
}
