/** The options of `lockstep race`, and the commands that a report offers. */
import { isSecretName, redact, withoutUrlPassword } from '../../concurrent/race/secrets.ts';
import { command } from '../command/output.ts';

export interface RaceOptions {
  readonly database?: string;
  readonly disposable?: boolean;
  readonly seconds: number;
  readonly only?: readonly string[];
  readonly accept?: readonly string[];
  readonly acceptTable?: readonly string[];
  readonly json?: boolean;
}

/** curl's `-u` takes `name:password`. */
function takesSecret(flag: string, value: string): boolean {
  if (flag === '-u' || flag === '--user') return value.includes(':');
  return /^--[\w-]+$/.test(flag) && isSecretName(flag) && !value.startsWith('-');
}

/** A password in a URL, and the value of a flag or a variable that is named like a secret. */
function withoutSecrets(word: string, at: number, words: readonly string[]): string {
  if (takesSecret(words[at - 1] ?? '', word)) return '***';
  return withoutUrlPassword(word)
    .replace(/(?<=(?:^|\s)(--?[\w-]+)\s+)('[^']*'|"[^"]*"|\S+)/g, (value, flag) =>
      takesSecret(flag, value) ? '***' : value,
    )
    .replace(
      /([\w-]+)(=|: )((?:Bearer |Basic |Token )?[^\s&'"=]+)(?![^\s&]*=\w)/g,
      (all, name, sign) => (isSecretName(name) ? `${name}${sign}***` : all),
    )
    .replace(/\beyJ[\w.-]+/g, (token) => redact(token, [token]));
}

/** The command line with these flags. */
export function commandWith(
  words: readonly string[],
  { database, disposable, acceptTable = [] }: RaceOptions,
  flags: readonly string[],
): string {
  const usual = [
    ...(database === undefined ? [] : ['--database', database]),
    ...(disposable ? ['--disposable'] : []),
  ].map(withoutSecrets);
  const tables = acceptTable.flatMap((table) => ['--accept-table', table]);
  return command(
    'npx',
    'lockstep',
    'race',
    ...usual,
    ...tables,
    ...flags,
    '--',
    ...words.map(withoutSecrets),
  );
}
