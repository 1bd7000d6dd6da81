/** Keeps credentials out of reports, which end up in the logs and artifacts of a build. */
const secretName =
  /token|secret|pass|pwd|cookie|auth(?!or(?!i[sz]))|session|credential|signature|jwt|otp|salt|hash|nonce|key|code|(^|[^a-z])(sid|sess|pin)($|[^a-z])/i;
/** A shorter secret, such as `1`, would hide unrelated text. */
const secretLengthMin = 4;
/** Long runs of letters and digits: keys, digests, UUIDs and the parts of a JWT. */
const randomText = /[\w+/=-]{20}[\w+/=-]*/g;
/** The password of a URL, which may itself contain `@` or `/`. */
const urlPassword = /(:\/\/[^:/@\s]*:)\S{0,999}@/g;
/** A parameter of a URL or a connection string, a header, or a field of JSON inside a text. */
const nameAndSign = /(?<![\w-])([\w-]+)\\?["']?(?:=|: ?)/g;
const valueAfterSign =
  /"(?:[^"\\]|\\.){0,999}"|'[^']*'|[{[].*|(?:Bearer |Basic |Token )?[^\s&;,}]+/sy;
/** An uncaught error of a driver repeats the server's message, which may quote a stored value. */
const quotedByServer =
  /(?<=Duplicate entry ).*(?= for key)|(?<=dup key: ).*|(?<=(?:syntax for|value for|literal|value)[\w ]{0,40}: )["'].*/gs;

export const isSecretName = (name: string): boolean => secretName.test(name);

export const withoutUrlPassword = (text: string): string => text.replace(urlPassword, '$1***@');

const looksRandom = (run: string): boolean =>
  /\d/.test(run) || run.replace(/[^A-Z]/g, '').length >= 6;

export const withoutRandomText = (text: string): string =>
  text.replace(randomText, (run) => (looksRandom(run) ? '***' : run));

function withoutNamedValues(text: string): string {
  let result = '';
  let end = 0;
  for (const { 0: head, 1: name, index } of text.matchAll(nameAndSign)) {
    const start = index + head.length;
    valueAfterSign.lastIndex = start;
    const isSecret = isSecretName(name!) && !name!.endsWith('Error');
    if (index < end || !isSecret || !valueAfterSign.test(text)) continue;
    result += `${text.slice(end, start)}***`;
    end = valueAfterSign.lastIndex;
  }
  return result + text.slice(end);
}

export function redact(text: string, secrets: readonly string[]): string {
  const withoutKnown = secrets
    .filter(({ length }) => length >= secretLengthMin)
    .sort((first, second) => second.length - first.length)
    .reduce((rest, secret) => rest.replaceAll(secret, '***'), withoutUrlPassword(text));
  return withoutRandomText(withoutNamedValues(withoutKnown.replace(quotedByServer, '***')));
}

function redactValue(name: string, value: unknown, secrets: readonly string[]): unknown {
  if (value === null || value === '*' || typeof value === 'boolean') return value;
  if (isSecretName(name)) return '***';
  if (Array.isArray(value)) return value.map((part) => redactValue('', part, secrets));
  if (typeof value !== 'object') return typeof value === 'string' ? redact(value, secrets) : value;
  // Unlike the name of a column, a key of a JSON value may be data, such as a token.
  return Object.fromEntries(
    Object.entries(value).map(([key, part]) => [
      redact(key, secrets),
      redactValue(key, part, secrets),
    ]),
  );
}

/** A row, without the values of columns that are named like secrets, and without these secrets. */
export function redactRow(row: unknown, secrets: readonly string[]): unknown {
  return Object.fromEntries(
    Object.entries(row as object).map(([column, value]) => [
      withoutUrlPassword(column),
      redactValue(column, value, secrets),
    ]),
  );
}
