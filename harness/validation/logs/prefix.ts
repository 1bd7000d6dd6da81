/**
 * Reads the text before a message: where it may end, the host that it names, and the words that no
 * layout accounts for.
 */
import { dateIn, zoneNames } from './dates.ts';
import type { LogRecord } from './log-records.ts';

const levels = 'TRACE|DEBUG|INFO|NOTICE|WARN|WARNING|ERROR|FATAL|CRITICAL|DBG|INF|WRN|ERR';
/**
 * In plain text, a message begins after a separator, a time, a source position or a level. Redis's
 * levels are signs.
 */
export const delimiter: RegExp = new RegExp(
  String.raw`\t|\s{2,}|(?<!["']):\s|[\]|>]\s|(?<=\s)--?\s|(?<=\.\d{3} )[*#.]\s|:signal-handler \(\d+\)\s|:\d[\d.,]*(?:Z| ?[+-]\d\d(?::?\d\d)?)?\s|(?<=\d )(?:${zoneNames}|[AP]M|(?:UTC|GMT)[+-]\d+)\s|\b(?:${levels})(?::[\w.]+:|\s)`,
  'gi',
);
export const postgresLevel: RegExp =
  /\b(?:LOG|STATEMENT|DETAIL|HINT|CONTEXT|QUERY|DEBUG|INFO|NOTICE|WARNING|ERROR|FATAL|PANIC): {2}(?! )/;
const anyLevel = new RegExp(String.raw`\b(?:${levels}|LOG)\b`, 'i');
const upToLevel = new RegExp(String.raw`^[^:]*?\b(?:${levels}|LOG)\b`);

/**
 * Syslog as in RFC 3164, with a full date, and as in RFC 5424; Docker Compose;
 * `kubectl logs --prefix`.
 */
const hostForms: readonly RegExp[] = [
  /^(?:<\d+>)?[A-Z][a-z]{2} +\d+ [\d:.]+ ([\w.-]+) [^\s:]+: /,
  /^\d{4}-\d\d-\d\dT\S+ ([\w.-]+) [\w./-]+\[\d+\]: /,
  /^<\d+>1 \S+ (\S+) \S+ \S+ \S+ /,
  /^([a-z][\w.-]*) +\| /,
  /^\[pod\/([^/\s]+)\/[^\s\]]+\] /,
];
const onlyLevel = new RegExp(`^(?:${levels})$`, 'i');

function hostIn(text: string): RegExpExecArray | undefined {
  for (const form of hostForms) {
    const found = form.exec(text);
    if (found !== null && !onlyLevel.test(found[1] as string)) return found;
  }
  return undefined;
}

/**
 * The machine or container that wrote the record, if the layout says so. pino and bunyan write
 * `hostname` with `pid`.
 */
export function hostOf({ head, fields, outer }: LogRecord): string | undefined {
  const named = outer?._HOSTNAME ?? (fields.pid === undefined ? undefined : fields.hostname);
  return (
    (head === '' ? undefined : hostIn(head)?.[1]) ?? (typeof named === 'string' ? named : undefined)
  );
}

/**
 * The plain words of a prefix. They may name a logger (`raft:`), or begin the message
 * (`dropping old report:`), in which case the rest is only quoted.
 */
export function leadOf(prefix: string): string {
  if (prefix === '') return '';
  const own = prefix.slice(hostIn(prefix)?.[0].length ?? 0);
  const bare = withoutBrackets(own.replace(dateIn(own)?.text ?? '', '0'));
  return bare
    .replace(upToLevel.test(bare) ? upToLevel : anyLevel, '')
    .split('\t')
    .slice(-1)
    .flatMap((column) => column.split(' '))
    .filter((word) => /^[\p{L}']{2,}[:,;]?$/u.test(word))
    .join(' ');
}

function withoutBrackets(text: string): string {
  let depth = 0;
  return text.replace(/[[\]]|[^[\]]+/g, (part) => {
    depth = Math.max(0, depth + Number(part === '[') - Number(part === ']'));
    return depth > 0 || part === ']' ? ' ' : part;
  });
}

/** Whether a lead has words in a row, which the names of loggers do not. */
export function isProse(lead: string): boolean {
  return /[^:] /.test(lead);
}
