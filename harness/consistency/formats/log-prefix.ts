/**
 * Strips logger prefixes, such as a time, a level or a container name, from events or operations:
 *
 *     app-1  | 12:00:01 INFO {"process":0,"type":"invoke","f":"read","value":null}
 *
 * Other log lines are blanked, not removed, so that line numbers in messages stay correct. A line
 * that may be a damaged record is kept, and the parser refuses it.
 */

const record = /(?:^|\s)(\{\s*[:"](?:process|type|index|time|f|value|input|invoke|fault)\b.*)$/;
/** The fields that mark a record, in any order, and even inside a quoted string. */
const fields = [/[:"](process|ClientId)\b/, /[:"](invoke|ok|fail|info|outcome|Call)\b/];
/** A record that ends within the name of its first field. */
const cutOff = /\{\s*[:"]\w*$/;
const beginning = 1 << 16;

export function withoutPrefixes(text: string): string {
  const start = text.slice(0, beginning);
  if (/^\s*[[({#;]/.test(start) || !start.split('\n').some((line) => record.test(line.trimEnd())))
    return text;
  return text.split('\n').map(recordIn).join('\n');
}

export function mentionsRecord(text: string): boolean {
  return fields.every((field) => field.test(text));
}

function recordIn(whole: string): string {
  const line = whole.trimEnd();
  const usual = record.exec(line)?.[1] ?? '';
  // The usual match may be only a part: a map inside the record, or a second record on the line.
  const rest = line.slice(0, line.length - usual.length);
  const isOdd = mentionsRecord(rest) || (mentionsRecord(line) && !mentionsRecord(usual));
  if (!isOdd && (usual !== '' || !cutOff.test(line))) return usual;
  return line.slice(Math.max(0, line.search(/\{\s*[:"]/)));
}
