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
  type Policy,
  passwordName,
  redactKnown,
  tokenName,
  withoutNamedValues,
} from './race/secrets.ts';

/** A marker, or what is left of it in a text that was cut. */
const marker = /\*\*\*#[\da-z]{0,4}/g;
/** The markers of the secrets that were seen last, from the oldest. */
const markers = new Map<string, string>();
const markersMax = 10_000;
let markerCount = 0;
let knownSecrets: readonly string[] = [];

/** The results for recent texts, because the runs of a check show the same values many times. */
const results = new Map<string, string>();
const resultsMax = 1000;
const rememberedLengthMax = 10_000;
/** A long text is searched in pieces, since a word of megabytes can overflow a pattern's stack. */
const piece = /.{1,100000}/gs;

const quotation = /^(\\?["'`])(.*?)(\1?)$/s;
const quotationInList = /"(?:[^"\\]|\\.)*"?|'(?:[^'\\]|\\.)*'?/g;
/** A word without quotes that is a keyword, a parameter, a column, a call or a pattern. */
const expression =
  /^(null|undefined|true|false|default|\$\d+|(.* )?\?( .*)?|[a-z]\w*\.[a-z_]+|\w+\(.*|([{<]|\.\+).*)$/is;
/** A replay token looks like a key, but must stay whole. */
const replayOption = /(\breplay: '[\w-]+')/;
const longWord = longWords('-_');

/** Must be called when a check begins, because a host has its own `process.env`. */
export function readKnownSecrets(): void {
  results.clear();
  knownSecrets = environmentSecrets().toSorted((first, second) => second.length - first.length);
}

function markerOf(secret: string): string {
  const found =
    markers.get(secret) ?? `***#${(markerCount++ % 36 ** 4).toString(36).padStart(4, '0')}`;
  markers.delete(secret);
  markers.set(secret, found);
  if (markers.size > markersMax) markers.delete(markers.keys().next().value!);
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
  if (passwordName.test(name.replace(/(?<=[a-z])(?=[A-Z])|\W/g, '_'))) return value.length >= 3;
  if (tokenName.test(name)) return value.length >= 6 && Number.isNaN(Number(value));
  return (value.match(/[a-z\d]{8}[a-z\d]*/gi) ?? []).some((run) => /\d\D/.test(run));
}

/** The value of a field or a column, or its marker. */
export const hideValue = (name: string, value: string): string =>
  isCredential(name, value) ? markerOf(value) : value;

/** The same for a value as a text writes it, with or without quotes. */
export function hideLiteral(name: string, text: string): string {
  if (text.startsWith('[')) return text.replace(quotationInList, (one) => hideLiteral(name, one));
  const [, opening, value = '', closing] = quotation.exec(text) ?? [];
  if (opening !== undefined) return opening + hideValue(name, value) + closing;
  const [first = ''] = text.split(/[ +]/);
  const isColumn = first === name || (/^[a-z]+(_[a-z]+)+$/.test(first) && isSecretName(first));
  return isColumn || expression.test(text) ? text : hideValue(name, text);
}

const onlyCredentials: Policy = ({ name, sign, value }) => {
  // "Invalid token: expired" is a sentence, and `otp:ann` is a key of Redis.
  const isProse = sign === ': ' && /^[a-z]+\.?$/.test(value) && tokenName.test(name);
  return [isProse || sign === ':' ? value : hideLiteral(name, value)];
};

/** Replaces each secret with its marker. */
export function hideSecrets(text: string): string {
  if (text.length > rememberedLengthMax) return text.replace(piece, withMarkers);
  if (results.size >= resultsMax) results.clear();
  if (!results.has(text)) results.set(text, withMarkers(text));
  return results.get(text)!;
}

function withMarkers(text: string): string {
  const unnamed = knownSecrets.reduce(
    (rest, secret) => rest.replaceAll(secret, () => markerOf(secret)),
    withoutNamedValues(redactKnown(text, []), onlyCredentials),
  );
  return unnamed.replace(longWord, (word) => (isRandom(word) ? markerOf(word) : word));
}

/** Replaces each secret with a digit, which a pattern for the text takes for any value. */
export const blurSecrets = (text: string): string =>
  hideSecrets(text).replace(marker, '0').replaceAll('***', '0');

/**
 * Returns the function that finishes each text of one report. A secret that has a name in one of
 * the texts is also hidden in the others, unless it is short, or an ordinary word or number.
 */
export function redactorOf(texts: readonly string[]): (text: string) => string {
  const used = new Set(texts.flatMap((text) => hideSecrets(text).match(marker) ?? []));
  const secrets = [...markers]
    .filter(([secret, found]) => used.has(found) && /^(?![a-z]+$|\d+$).{6}/s.test(secret))
    .sort(([first], [second]) => second.length - first.length);
  // `redactKnown` finds the forms of a secret that are quoted or cut.
  const known = [...environmentSecrets(), ...secrets.flatMap(([one]) => (one[10] ? one : []))];
  const numbers = new Map<string, number>();
  const numbered = (found: string): string => {
    if (!used.has(found)) return '***';
    if (!numbers.has(found)) numbers.set(found, numbers.size + 1);
    return `***${numbers.get(found)}`;
  };
  const hideWord = (text: string, [secret, found]: readonly [string, string]): string =>
    text.includes(secret)
      ? text.replace(new RegExp(`(?<!\\w)${secret.replace(/\W/g, '\\$&')}(?!\\w)`, 'g'), found)
      : text;
  const redact = (text: string): string =>
    redactKnown(secrets.reduce(hideWord, hideSecrets(text)), known).replace(marker, numbered);
  return (text) =>
    text
      .split(replayOption)
      .map((part, at) => (at % 2 === 0 ? redact(part) : part))
      .join('');
}

/** Finishes a text that stands alone. */
export const redacted = (text: string): string => redactorOf([text])(text);
