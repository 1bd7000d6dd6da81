/** Keeps credentials out of reports, which end up in the logs and artifacts of a build. */

/** The names whose values are secrets however they look. */
export const passwordName =
  /passw|passphrase|pwd|secret(?!ar)|credential|cookie|jwt|cv[vc]|card.?(num|no$)|credit.?card|social.?security|(^|[^a-z])((t?otp|pin|pw|ssn|pan|iban)($|[^a-z])|(pass|auth|authorization)(_?(code|header))?$)/i;
export const tokenName = /token|(api|access|private|signing|encryption).?key/i;
/** The other names of columns, fields and headers that suggest a secret. `author` does not. */
const doubtfulName =
  /pass|auth(?!or(?!i[sz]))|session|signature|otp|salt|hash|nonce|key|code|(^|[^a-z])(sid|sess)($|[^a-z])/i;
/** A name that only describes a secret, such as `tokenType` or `password_policy`. */
const describing = /_(type|status|policy)$/i;
/** Those of environment variables, which are fewer: `PWD` and `XDG_SESSION_TYPE` hold no secret. */
const secretVariable =
  /(token|secret|password|passwd|passphrase|apikey)(_\w+)?$|(^|_)(pass|pw|key|credentials?|salt)$|_pwd$/i;
/** A variable of such a name that says where a secret is, or how it is used. */
const settingVariable = /_(file|path|dir|url|name|type|header|ttl|length|expir\w+)$/i;
/** Values of such variables that protect nothing, and are ordinary words or numbers of a report. */
const placeholder =
  /^(.{0,3}|\d{4,5}|true|false|none|null|test(ing)?|secret|pass(word)?|token|root|admin|user|postgres|mysql|redis|mongo|example)$/is;
/** The shortest start of a secret that is hidden if a report has cut the rest off. */
const startLengthMin = 6;
/** The shortest known secret that is hidden. A shorter one, such as `1`, would hide other text. */
const secretLengthMin = 4;
/** The pattern for a JWT, or for a long run of letters, digits and these signs, such as a key. */
export const longWords = (signs: string): RegExp =>
  new RegExp(`\\beyJ[${signs}\\w.+-]+|[${signs}A-Za-z\\d+]{20}[${signs}A-Za-z\\d+]*`, 'g');
const randomText = longWords('-_/=');
/** The paths and names of tests in a command must stay. They consist of short words. */
const randomWord = RegExp(`[\\da-f]{8}(-[\\da-f]{4}){3}-[\\da-f]{12}|${longWords('').source}`, 'g');
/** The password of a URL, which may itself contain `@` or `/`. */
const urlPassword = /(:\/\/[^:/@\s]*:)\S{0,999}@/g;
/** A name with its sign, as in a URL, a connection string, a header, JSON or SQL. */
export const nameAndSign =
  /(?<![\w-])([\w-]+)((?:\\{0,7}["'] ?)?: ?|\\{0,7}["']? ?(?:=>|\|->|=) ?)/g;
/** The value that follows: a list, a quotation or a word. */
const valueAfterSign =
  /^(?:\[[^\]]{0,9999}|\\{1,7}".*?(?:\\"|$)|"(?:[^"\\\n]|\\.){0,9999}"?|'(?:[^'\\\n]|\\.|''){0,9999}'?|`[^`\n]*`?|(?:Bearer |Basic |Token )?[^\s&;,"')}\]]*)/;
/** An element of XML, and a field of a multipart form. The groups are head, name and value. */
const enclosedValues: readonly RegExp[] = [
  /(<(?:\w+:)?([\w.-]+)(?:\s[^<>]*)?>(?:<!\[CDATA\[)?)([^<]+?)(?=(?:\]\]>)?<\\?\/(?:\w+:)?\2>)/g,
  /(form-data; name="([\w.[\]-]+)"\r\n\r\n)([^\r]+)/g,
];
/** The field that names the field `value` beside it, as in `{"name":"password","value":"x"}`. */
const namingField = /^(name|key|field)$/i;
/** How far from a value such a field is looked for. */
const pairLengthMax = 200;
/** A stored value in a server's error message, which an uncaught error of a driver repeats. */
export const quotedByServer =
  /(?<=Duplicate entry )'(?:.*(?= for key)|.*)|(?<=dup key: ).*|(?<=Key \([^()]{1,200}\)=)[^\n]*|(?<=(?:syntax for|value for|literal|value)[\w ]{0,40}: )["'].*/gs;

/** Separates the words of a name such as `userPin` with `_`. */
export const wordsOf = (name: string): string => name.replace(/(?<=[a-z])(?=[A-Z])|\W/g, '_');

export function isSecretName(name: string): boolean {
  const words = wordsOf(name);
  if (describing.test(words)) return false;
  return [passwordName, tokenName, doubtfulName].some((pattern) => pattern.test(words));
}

/** For names that are often data or markup, such as `keyboard`, `Secret Santa` or HTML's `code`. */
const isCredentialName = (name: string): boolean =>
  /^[\w.[\]-]+$/.test(name) && [passwordName, tokenName].some((one) => one.test(wordsOf(name)));

type Field = readonly [name: string, value: unknown];

/** The name by which a field is judged: its own, or the name that a field beside it gives. */
function nameAmong(name: string, fields: () => readonly Field[]): string {
  if (name.toLowerCase() !== 'value') return name;
  const names = fields().flatMap(([key, value]) => (namingField.test(key) ? [value] : []));
  return names.filter((one) => typeof one === 'string').find(isCredentialName) ?? name;
}

/** The fields with a quoted word in the object or tag around the value that begins at `start`. */
function fieldsAround(text: string, start: number): readonly Field[] {
  const before = text.slice(Math.max(0, start - pairLengthMax), start);
  const after = text.slice(start, start + pairLengthMax).replace(valueAfterSign, '');
  const around = `${before.split(/[{}<>]/).at(-1)} ${after.split(/[{}<>]/, 1)[0]}`;
  return [...around.matchAll(nameAndSign)].map(({ 0: head, 1: name = '', index }) => [
    name,
    /^\\*["']([\w.[\]-]+)\\*["']/.exec(around.slice(index + head.length))?.[1],
  ]);
}

export const withoutUrlPassword = (text: string): string => text.replace(urlPassword, '$1***@');

/** Whether a long run of characters has a digit or many capitals, unlike an ordinary name. */
export const looksRandom = (run: string): boolean =>
  /\d/.test(run) || run.replace(/[^A-Z]/g, '').length >= 6;

export const withoutRandomText = (text: string, pattern = randomText): string =>
  text.replace(pattern, (run) => (looksRandom(run) ? '***' : run));

type NamedValue = Readonly<Record<'name' | 'sign' | 'value' | 'after', string>>;
/** Returns what a report shows of a value, and how many characters it leaves out after it. */
export type Policy = (found: NamedValue) => readonly [shown: string, omitted?: number];

/** A policy gets an enclosed value in quotes, because the value is neither code nor prose. */
function withoutEnclosedValues(text: string, policy: Policy): string {
  const hide = (whole: string, head: string, name: string, content: string): string => {
    const value = content.trim();
    if (value === '' || !isCredentialName(name)) return whole;
    const [shown] = policy({ name, sign: '=', value: `"${value}"`, after: '' });
    return head + content.replace(value, () => shown.replace(/^"|"$/g, ''));
  };
  return enclosedValues.reduce((rest, pattern) => rest.replace(pattern, hide), text);
}

/** Applies the policy to each value whose name suggests a secret, as in `token=abc`. */
export function withoutNamedValues(given: string, policy: Policy): string {
  const text = withoutEnclosedValues(given, policy);
  let result = '';
  let copiedUpTo = 0;
  for (const { 0: head, 1: own = '', 2: sign = '', index } of text.matchAll(nameAndSign)) {
    const start = index + head.length;
    const name = nameAmong(own, () => fieldsAround(text, start));
    if (start < copiedUpTo || !isSecretName(name) || name.endsWith('Error')) continue;
    const [value] = valueAfterSign.exec(text.slice(start))!;
    const end = start + value.length;
    const [shown, omitted = 0] = policy({ name, sign, value, after: text.slice(end) });
    if (shown === value && omitted === 0) continue;
    result += text.slice(copiedUpTo, start) + shown;
    copiedUpTo = end + omitted;
  }
  return result + text.slice(copiedUpTo);
}

/** The parts of a quotation, whose quotes are escaped if it is inside a string of JSON. */
export const quotation = /^(\\{0,7}["'`])(.*?)(\1?)$/s;

/** The passwords and tokens that a text names and encloses, in quotes or in tags. */
export function enclosedSecrets(text: string): readonly string[] {
  const secrets: string[] = [];
  withoutNamedValues(text, ({ name, value }) => {
    const [, , content, closing] = quotation.exec(value) ?? [];
    if (closing && isCredentialName(name)) secrets.push(content!);
    return [''];
  });
  return secrets;
}

/** Hides a word to its end, and all that follows a bracket or a quotation that is not closed. */
const everyValue: Policy = ({ sign, value, after }) => {
  if (/^(["']).*(?<!\\)\1$/.test(value) && !/^\w/.test(after)) return ['***'];
  const omitted = /^[{["']/.test(value) ? after.length : after.search(/[\s&;,}]|$/);
  // In a shell, `KEY= npm test` sets an empty variable.
  return sign === '= ' || value.length + omitted === 0 ? [value] : ['***', omitted];
};

/** The values of the environment variables that are named like secrets. */
export function environmentSecrets(env: NodeJS.ProcessEnv = process.env): readonly string[] {
  return Object.entries(env)
    .filter(([name]) => secretVariable.test(name) && !settingVariable.test(name))
    .flatMap(([, value = '']) => (placeholder.test(value) ? [] : [value]));
}

function withoutSecret(text: string, secret: string): string {
  const parts = text.replaceAll(secret, '***').split('...');
  const withoutStart = (part: string): string => {
    for (let length = Math.min(secret.length, part.length); length >= startLengthMin; length--)
      if (part.endsWith(secret.slice(0, length))) return `${part.slice(0, -length)}***`;
    return part;
  };
  return [...parts.slice(0, -1).map(withoutStart), parts.at(-1)].join('...');
}

/** Hides the secrets, also as JSON, a URL or SQL quotes them, and the password of any URL. */
export function redactKnown(text: string, secrets = environmentSecrets()): string {
  const forms = secrets
    .filter(({ length }) => length >= secretLengthMin)
    .flatMap((secret) => [
      secret,
      JSON.stringify(secret).slice(1, -1),
      encodeURIComponent(Buffer.from(secret).toString()),
      secret.replaceAll("'", "''"),
    ]);
  return [...new Set(forms)]
    .sort((first, second) => second.length - first.length)
    .reduce(withoutSecret, withoutUrlPassword(text));
}

/** Hides the given secrets, and everything else in the text that looks like a credential. */
export function redact(text: string, secrets: readonly string[], random = randomText): string {
  const withoutKnown = redactKnown(text, secrets).replace(quotedByServer, '***');
  return withoutRandomText(withoutNamedValues(withoutKnown, everyValue), random);
}

/** Whether the word after this flag is a secret. curl's `-u` takes `name:password`. */
function takesSecret(flag: string, value: string): boolean {
  if (flag === '-u' || flag === '--user') return value.includes(':');
  return /^--?[\w-]+$/.test(flag) && isSecretName(flag) && !value.startsWith('-');
}

/** A flag with the word that follows it, inside a script for a shell. */
const flagAndValue = /(?<=(?:^|\s)(--?[\w-]+)\s+)(?:'[^']*'|"(?:[^"\\]|\\.)*"|\\.|\S)+/g;
/** A variable with its value, which may have quoted parts, inside a script for a shell. */
const variableAndValue = /(?<=(?:^|\s)([\w-]+)=)(?:'[^']*'|"(?:[^"\\]|\\.)*"|\\.|\S)+/g;
/** The name in a word that is `NAME=value` or a header. */
const leadingName = /^([\w-]+)(=|: ?)/;

/** The clients of databases, each with its password in a word and the word before that one. */
const clientPasswords: readonly (readonly [client: RegExp, password: RegExp])[] = [
  // In `mysql -p app`, the last word is a database. `-p3306:3306` belongs to Docker.
  [/^(mysql[a-z_]*|mariadb(-[a-z]+)*|mariabackup)$/, /(?<=\0-p)(?![\d.]+:[\d:]+$).+/s],
  [/^mongo(sh|dump|restore|import|export)$/, /(?<=\0-p|^-p\0(?!-)).+/s],
  [/^(redis|valkey)-cli$/, /(?<=^-a\0).+/s],
];
/** A word of a script for a shell, or a sign that ends a command. */
const shellWord = /\\\n|(?:'[^']*'?|"(?:[^"\\]|\\.)*"?|\\.|[^\s;&|()`])+|[;&|()`\n]/g;

/**
 * Returns a function that takes the words of a command in their order, and hides the password of a
 * database's client. Its flag is one letter, which means something else to other programs.
 */
function clientPasswordHider(): (word: string) => string {
  let password: RegExp | undefined;
  let previous = '';
  return (word) => {
    const before = previous;
    previous = word;
    const isFirst = /^(-c|[;&|(`\n]*)$/.test(before);
    // Later in a command, a path such as `test/mysql` is no program.
    const program = word.replace(isFirst ? /^.*[/\\]/ : /^.*bin[/\\]/, '').replace(/\.exe$/, '');
    if (/^[;&|()`\n]+$/.test(word)) password = undefined;
    const [secret] = password?.exec(`${before}\0${word}`) ?? [];
    if (secret !== undefined) return `${word.slice(0, -secret.length)}***`;
    password = clientPasswords.find(([client]) => client.test(program))?.[1] ?? password;
    // A word may itself be a script, with or without quotes.
    const hidden = (script: string): string => script.replace(shellWord, clientPasswordHider());
    if (/^('[^']*'|"(?:[^"\\]|\\.)*")$/s.test(word))
      return word[0] + hidden(word.slice(1, -1)) + word[0];
    return word.match(shellWord)?.[0] === word ? word : hidden(word);
  };
}

/** Hides the credentials in the words of a command. A word may be a whole script for a shell. */
export function redactCommand(words: readonly string[]): readonly string[] {
  return words.map(clientPasswordHider()).map((word, at) => {
    const before = words[at - 1] ?? '';
    if (takesSecret(before, word)) return '***';
    // In `npm run auth:test`, the last word is no header.
    if (/^[\w-]+(:[\w-]+)+$/.test(word) && before === 'run') return word;
    const [head, name = ''] = leadingName.exec(word) ?? [];
    // Only in a script does a space end the value.
    if (isSecretName(name) && before !== '-c') return `${head}***`;
    const script = word
      .replace(flagAndValue, (value, flag) => (takesSecret(flag, value) ? '***' : value))
      .replace(variableAndValue, (value, variable) => (isSecretName(variable) ? '***' : value));
    return redact(script, [], randomWord);
  });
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
      redactValue(
        nameAmong(key, () => Object.entries(value)),
        part,
        secrets,
      ),
    ]),
  );
}

/** A row, without the values of columns that are named like secrets, and without these secrets. */
export function redactRow(row: unknown, secrets: readonly string[]): unknown {
  return Object.fromEntries(
    Object.entries(row as object).map(([column, value]) => [
      withoutUrlPassword(column),
      redactValue(
        nameAmong(column, () => Object.entries(row as object)),
        value,
        secrets,
      ),
    ]),
  );
}
