/**
 * Normalises the replies of real systems to the form that the objects expect. Redis replies to a
 * write with "OK", to a membership test with 1 or 0, and gives a count as a string. Compared
 * verbatim, such replies would cause false violations.
 */
import type { History, Operation } from '../history.ts';
import { contentKey } from '../plain.ts';
import { shortened } from '../report-text.ts';
import { lineText } from '../whereabouts.ts';
import { type FormatProblem, type Parsed, problemsMax } from './format-problem.ts';
import { type Vocabulary, type Word, wordFor } from './vocabulary.ts';

/**
 * A reply that is invalid for its operation is a parse error. If the object expects no result, the
 * reply is ignored, with one note for each type of operation.
 */
export function withPlainReplies(history: History, vocabulary: Vocabulary): Parsed<History> {
  const problems: FormatProblem[] = [];
  const notesByType = new Map<string, string>();
  const value = history.map((operation): Operation => {
    const { input, outcome, output = null, file, line = 1 } = operation;
    if (outcome !== 'ok') return operation;
    const word = wordFor(vocabulary, operation);
    const { type } = input as { readonly type: string };
    const reply = plainReply(word, output);
    if (reply === output) return operation;
    const description = (): string => `${type} returned ${shortened(contentKey(output))}`;
    const isInvalid = reply === undefined;
    if (isInvalid && problems.length < problemsMax) {
      const message = `${description()}${expectations[word.reply ?? 'none']}`;
      problems.push({ line, ...(file !== undefined && { file }), message });
    }
    const isIgnored = reply === null && word.answer === 'nothing';
    if (isIgnored && !notesByType.has(type)) {
      const place = lineText({ line, ...operation });
      notesByType.set(type, `${place}: ${description()}; the replies to ${type} are not checked`);
    }
    return { ...operation, output: reply };
  });
  return problems.length > 0
    ? { ok: false, problems }
    : { ok: true, value, notes: [...notesByType.values()] };
}

/** The end of the message for an invalid reply, by the kind of reply that was expected. */
const expectations = {
  none: '; an operation that was refused has the outcome "fail"',
  ignored: '',
  flag: ', not true, false, 1 or 0',
  count: ', not a whole number',
  token: ', not a whole number, or null for a refusal',
};

/** The output that the object expects for this reply, or `undefined` if the reply is invalid. */
function plainReply({ answer, reply }: Word, output: unknown): unknown {
  switch (reply) {
    case 'ignored':
      return null;
    case 'flag':
      if (output === 0 || output === 1) return output === 1;
      if (typeof output === 'boolean') return output;
      // The flag is optional for an operation such as `add`, whose other replies are ignored.
      return answer === 'nothing' ? null : undefined;
    case 'count':
      // A counter that was never added to is an absent key.
      return output === null ? 0 : wholeNumber(output);
    case 'token':
      return output === null || output === false ? null : wholeNumber(output);
    default:
      if (answer !== 'nothing') return output;
      // A write that returns false was probably refused, so that reply must not be ignored.
      return output === false ? undefined : null;
  }
}

function wholeNumber(output: unknown): number | undefined {
  const number = typeof output === 'string' && /^-?\d+$/.test(output) ? Number(output) : output;
  return Number.isSafeInteger(number) ? (number as number) : undefined;
}
