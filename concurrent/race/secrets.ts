/** Keeps credentials out of reports, which end up in the logs and artifacts of a build. */
const secretName =
  /token|secret|pass|pwd|cookie|auth(?!or(?!i[sz]))|session|credential|signature|jwt|otp|salt|hash|nonce|key|code|(^|[^a-z])(sid|sess|pin)($|[^a-z])/i;
/** A shorter secret, such as `1`, would hide unrelated text. */
const secretLengthMin = 4;
/** Long runs of letters and digits: keys, digests, UUIDs and the parts of a JWT. */
const randomText = /[\w+/=-]{20,}/g;

export const isSecretName = (name: string): boolean => secretName.test(name);

export function redact(text: string, secrets: readonly string[]): string {
  return secrets
    .filter(({ length }) => length >= secretLengthMin)
    .sort((one, other) => other.length - one.length)
    .reduce((rest, secret) => rest.replaceAll(secret, '***'), text)
    .replace(randomText, (run) => (/\d|([A-Z].*){6}/.test(run) ? '***' : run));
}

/** A row, without the values of columns that are named like secrets, and without these secrets. */
export function redactRow(value: unknown, secrets: readonly string[], name = ''): unknown {
  if (value === null || value === '*' || typeof value === 'boolean') return value;
  if (isSecretName(name)) return '***';
  if (Array.isArray(value)) return value.map((part) => redactRow(part, secrets));
  if (typeof value !== 'object') return typeof value === 'string' ? redact(value, secrets) : value;
  return Object.fromEntries(
    Object.entries(value).map(([key, part]) => [key, redactRow(part, secrets, key)]),
  );
}
