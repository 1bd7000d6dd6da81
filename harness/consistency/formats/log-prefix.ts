/**
 * Strips logger prefixes, such as a time, a level or a container name, from events or operations:
 *
 *     app-1  | 12:00:01 INFO {"process":0,"type":"invoke","f":"read","value":null}
 *
 * Other log lines are blanked, not removed, so that line numbers in messages stay correct. A line
 * that may be a damaged record is kept, and the parser refuses it.
 */

/** A map that begins with one of the usual fields. The group runs to the end of the line. */
const record = /(?:^|\s)(\{\s*[:"](?:process|type|index|time|f|value|input|invoke|fault)\b.*)$/;
/** The fields that mark a record, in any order, and even inside a quoted string. */
const fields = [/[:"](process|ClientId)\b/, /[:"](invoke|ok|fail|info|outcome|Call)\b/];
/** A record that ends within the name of its first field. */
const cutOff = /\{\s*[:"]\w*$/;
/** Whether a text has prefixes is decided from this many characters. */
const sampleLength = 1 << 16;

export function withoutPrefixes(text: string): string {
  const start = text.slice(0, sampleLength);
  const beginsWithData = /^\s*[[({#;]/.test(start);
  if (beginsWithData || !start.split('\n').some((line) => record.test(line.trimEnd()))) return text;
  return text.split('\n').map(recordIn).join('\n');
}

export function mentionsRecord(text: string): boolean {
  return fields.every((field) => field.test(text));
}

/** The record in a line, or the empty string if the line is an ordinary log message. */
function recordIn(untrimmed: string): string {
  const line = untrimmed.trimEnd();
  const matched = record.exec(line)?.[1] ?? '';
  if (!losesPartOfRecord(line, matched)) return matched;
  // Everything from the first map on is kept, so that the parser reads it or reports it.
  return line.slice(Math.max(0, line.search(/\{\s*[:"]/)));
}

/**
 * Whether a record, or a part of one, would be dropped with the text before `matched`. The match
 * may be a map inside the record, or a second record on the line, or it may be empty.
 */
function losesPartOfRecord(line: string, matched: string): boolean {
  const prefix = line.slice(0, line.length - matched.length);
  if (mentionsRecord(prefix)) return true;
  if (mentionsRecord(line) && !mentionsRecord(matched)) return true;
  return matched === '' && cutOff.test(line);
}
