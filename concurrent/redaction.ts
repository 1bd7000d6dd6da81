/**
 * Applies the rules of race/secrets.ts to the reports of checks. Most values of a check are
 * generated, and explain the failure, so a name such as `token` hides only a value that could be a
 * credential. Before a text is shortened, each secret in it is replaced by a marker of fixed
 * length. A report then numbers its markers, so that equal secrets look equal, and others do not.
 */
import {
  environmentSecrets,
  isSecretName,
  longWords,
  looksRandom,
  nameAndSign,
  type Policy,
  passwordName,
  quotation,
  quotedByServer,
  redactKnown,
  tokenName,
  withoutNamedValues,
  wordsOf,
} from './race/secrets.ts';

/** A marker, or what is left of it in a text that was cut. */
const marker = /\*\*\*#[\da-z]{0,4}/g;
/** The markers of the secrets that were seen last, from the oldest. */
const markers = new Map<string, string>();
const markersMax = 10_000;
let markerCount = 0;
/** Whether a ULID among them has had only ordinary names. One without a name may be a session's. */
const isOrdinaryUlid = new Map<string, boolean>();
/** The secrets of the test's environment and of its hosts' environments, from the longest. */
let knownSecrets: readonly string[] = [];
let testSecrets: readonly string[] = [];
/** The hosts' secrets, from the oldest. They need a limit, since each run may generate new ones. */
const hostSecrets = new Set<string>();
const hostSecretsMax = 200;

/** The results for recent texts, because the runs of a check show the same values many times. */
const results = new Map<string, string>();
const resultsMax = 1000;
const rememberedLengthMax = 10_000;
/** A long text is searched in pieces, since a word of megabytes can overflow a pattern's stack. */
const pieceLength = 100_000;
/** How far from the end of a piece a secret that spans it, or its name, is looked for. */
const borderLength = 10_000;

const quotationInList = /"(?:[^"\\]|\\.)*"?|'(?:[^'\\]|\\.)*'?/g;
/** A word without quotes that is a keyword, a parameter, a column, a call or a pattern. */
const expression =
  /^(null|undefined|true|false|default|\$\d+|(.* )?\?( .*)?|[a-z]\w*\.[a-z_]+|\w+\(.*|([{<]|\.\+).*)$/is;
/** A replay token looks like a key, but must stay whole. */
const replayOption = /(\breplay: '[\w-]+')/;
const longWord = longWords('-_');
/** A ULID begins with its time. The digits 0 and 1 do not occur in a key in Base32. */
const ulid = /^0[0-3][\dA-HJKMNP-TV-Z]{24}$/;
const namedUlid = new RegExp(`${nameAndSign.source}\\\\?["']?(?:Bearer )?(0\\w{25})\\b`, 'g');
/** A name and a value that says who holds a lock. `token winter-27` could be a password. */
const holder =
  /(^|_)(lock|lease|fenc(e|ing)|owner)_?token [a-z]{1,12}([-_:]\d{1,3})+$|^\w+ (client|worker|node|owner|token)[-_:]?\d{1,3}$/i;
/** A name and the start of a calculation, as in `tokens = capacity - used`. */
const calculation = /^\w*[Tt]oken(s\w* \(*[a-z_]+|s? \(*[\d.]+) [-+*/] /;

function updateKnownSecrets(): void {
  results.clear();
  knownSecrets = [...testSecrets, ...hostSecrets].sort((one, other) => other.length - one.length);
}

/** Must be called when a check begins, because a host has its own `process.env`. */
export function readKnownSecrets(): void {
  testSecrets = environmentSecrets();
  hostSecrets.clear();
  updateKnownSecrets();
}

/** Must be called with the variables that a host gets or sets. */
export function addKnownSecrets(env: NodeJS.ProcessEnv): void {
  for (const secret of environmentSecrets(env).map(String)) {
    const isNew = !hostSecrets.delete(secret);
    hostSecrets.add(secret);
    if (hostSecrets.size > hostSecretsMax) hostSecrets.delete([...hostSecrets][0]!);
    if (isNew) updateKnownSecrets();
  }
}

function markerOf(secret: string): string {
  const found =
    markers.get(secret) ?? `***#${(markerCount++ % 36 ** 4).toString(36).padStart(4, '0')}`;
  markers.delete(secret);
  markers.set(secret, found);
  if (markers.size <= markersMax) return found;
  const [oldest = ''] = markers.keys();
  for (const map of [markers, isOrdinaryUlid]) map.delete(oldest);
  return found;
}

/** Whether a word is a key or a digest, and not a UUID, an ObjectId, bytes or a function's name. */
function isRandom(word: string): boolean {
  if (/^(eyJ(.{17}|.{8,}\..)|[rs]k_(live|test)_|sk-|gh[oprsu]_|xox[a-z]-|glpat-)/.test(word))
    return true;
  return (word.slice(0, 9999).match(/[a-z\d+]{20,}/gi) ?? []).some(
    (run) =>
      !/^(\d+|[\da-f]{20,24}|0x.*)$/.test(run) &&
      looksRandom(run) &&
      run.replace(/[A-Z]?[a-z]{3,}/g, '').length > run.length / 3,
  );
}

function isCredential(name: string, text: string): boolean {
  // A value that was shortened has been judged before.
  const [value = ''] = text.split('...');
  if (!isSecretName(name) || name.endsWith('Error') || value.startsWith('***')) return false;
  const words = wordsOf(name);
  if (passwordName.test(words)) return value.length >= 3;
  if (tokenName.test(name))
    return value.length >= 6 && Number.isNaN(Number(value)) && !holder.test(`${words} ${value}`);
  return (value.match(/[a-z\d]{8}[a-z\d]*/gi) ?? []).some((run) => /\d\D/.test(run));
}

/** The value of a field or a column, or its marker. */
export function hideValue(name: string, value: string): string {
  if (name === '' || !ulid.test(value)) return isCredential(name, value) ? markerOf(value) : value;
  // Only the whole report tells whether a ULID may be shown.
  isOrdinaryUlid.set(value, !isSecretName(name) && isOrdinaryUlid.get(value) !== false);
  return markerOf(value);
}

/** The same for a value as a text writes it, with or without quotes. */
export function hideLiteral(name: string, text: string): string {
  if (text.startsWith('[')) return text.replace(quotationInList, (one) => hideLiteral(name, one));
  const [, opening, value = '', closing] = quotation.exec(text) ?? [];
  if (opening !== undefined) return opening + hideValue(name, value) + closing;
  const [first = ''] = text.split(/[ +]/);
  const isColumn = first === name || (/^[a-z]+(_[a-z]+)+$/.test(first) && isSecretName(first));
  const isExpression = expression.test(text) || calculation.test(`${name} ${text}`);
  return isColumn || isExpression ? text : hideValue(name, text);
}

/** The value of a field, as in `password: { old: 'one', new: 'two' }`. */
const quotedField = /(?<=: ?)(\\{0,7}["']).*?\1/g;

const onlyCredentials: Policy = ({ name, sign, value, after }) => {
  if (value.startsWith('{') && /passw/i.test(name)) {
    const [fields] = /^\{[^{}]*/.exec(value + after.slice(0, 999))!;
    const shown = fields.replace(quotedField, (one) => hideLiteral(name, one));
    return [shown, fields.length - value.length];
  }
  // "Invalid token: expired" is a sentence.
  const isProse = sign === ': ' && /^[a-z]+\.?$/.test(value) && tokenName.test(name);
  const isCalculation = calculation.test(`${name} ${value}${after.slice(0, 3)}`);
  // `otp:ann` and `'otp:'` are a key of Redis and its prefix, but `otp:"123"` is GraphQL.
  const isKey = sign === ':' && !/^\\*["'][^\s,:)}\]]/.test(value);
  return [isProse || isCalculation || isKey ? value : hideLiteral(name, value)];
};

/** Whether a cut at this place leaves each secret whole, and together with its name. */
function maySplit(text: string, at: number): boolean {
  const left = text.slice(at - borderLength, at);
  const right = text.slice(at, at + borderLength);
  return right === '' || withMarkers(left) + withMarkers(right) === withMarkers(left + right);
}

function* piecesOf(text: string): Generator<string> {
  for (let start = 0; start < text.length; ) {
    let end = start + pieceLength;
    // A secret may be longer than a piece, so the attempts have a limit.
    for (let left = 20; left > 0 && !maySplit(text, end); left--) end += 997;
    yield text.slice(start, end);
    start = end;
  }
}

/** Replaces each secret with its marker. */
export function hideSecrets(text: string): string {
  if (text.length > rememberedLengthMax) return [...piecesOf(text)].map(withMarkers).join('');
  if (results.size >= resultsMax) results.clear();
  if (!results.has(text)) results.set(text, withMarkers(text));
  return results.get(text)!;
}

function withMarkers(text: string): string {
  for (const [, name = '', , value = ''] of text.matchAll(namedUlid)) hideValue(name, value);
  const unnamed = knownSecrets.reduce(
    (rest, secret) => rest.replaceAll(secret, () => markerOf(secret)),
    withoutNamedValues(redactKnown(text, []), onlyCredentials),
  );
  return unnamed.replace(longWord, (word) => (isRandom(word) ? markerOf(word) : word));
}

/** Replaces each secret with a digit, which a pattern for the text takes for any value. */
export const blurSecrets = (text: string): string =>
  hideSecrets(text).replace(marker, '0').replaceAll('***', '0');

const isId = (value: string) => isOrdinaryUlid.get(value) && !knownSecrets.includes(value);

/** A secret that other text may equal by chance: a word or a number. */
const ordinary = /^([a-z]+|\d+|[A-Za-z]{1,5}|[^A-Za-z]{1,5})$/;

type Marked = readonly [secret: string, marker: string];

/** Replaces the secret where it is a whole word, and not the end of a marker. */
function hideWord(text: string, [secret, found]: Marked): string {
  if (!text.includes(secret)) return text;
  const word = new RegExp(`(?<!\\w|\\*#)${secret.replace(/\W/g, '\\$&')}(?!\\w)`, 'g');
  return text.replace(word, found);
}

/** The secrets for `redactKnown`, which finds the forms that are quoted or cut, even in a word. */
const longOf = (secrets: readonly Marked[]): readonly string[] =>
  secrets.flatMap(([secret]) => (secret.length > 10 ? secret : []));

/**
 * Returns the function that finishes each text of one report. A secret that has a name in one of
 * the texts is also hidden in the others. An ordinary word or number is hidden only where a
 * server's error quotes a value.
 */
export function redactorOf(texts: readonly string[]): (text: string) => string {
  const used = new Set(texts.flatMap((text) => hideSecrets(text).match(marker) ?? []));
  const all = [...markers]
    .filter(([, found]) => used.has(found))
    .sort(([first], [second]) => second.length - first.length);
  const secrets = all.filter(([secret]) => !ordinary.test(secret));
  const ids = new Map(secrets.flatMap(([one, found]) => (isId(one) ? [[found, one]] : [])));
  const known = [...environmentSecrets(), ...knownSecrets, ...longOf(secrets)];
  const numbers = new Map<string, number>();
  const numbered = (found: string): string => {
    if (!used.has(found)) return '***';
    if (ids.has(found)) return ids.get(found)!;
    if (!numbers.has(found)) numbers.set(found, numbers.size + 1);
    return `***${numbers.get(found)}`;
  };
  const hideQuoted = (value: string): string =>
    redactKnown(all.reduce(hideWord, value), longOf(all));
  const redact = (text: string): string => {
    const marked = secrets.reduce(hideWord, hideSecrets(text)).replace(quotedByServer, hideQuoted);
    return redactKnown(marked, known).replace(marker, numbered);
  };
  return (text) =>
    text
      .split(replayOption)
      .map((part, at) => (at % 2 === 0 ? redact(part) : part))
      .join('');
}

/** Finishes a text that stands alone. */
export const redacted = (text: string): string => redactorOf([text])(text);
