/** The options of `lockstep race`, and the commands that a report offers. */
import { isSecretName, redact } from '../../concurrent/race/secrets.ts';
import { command } from '../command/output.ts';

export interface RaceOptions {
  readonly database?: string;
  readonly disposable?: boolean;
  readonly seconds: number;
  readonly only?: readonly string[];
  readonly accept?: readonly string[];
  readonly json?: boolean;
}

/** A password in a URL, and the value of a flag or a variable that is named like a secret. */
function withoutSecrets(word: string, at: number, words: readonly string[]): string {
  const flag = /^--([\w-]+)$/.exec(words[at - 1] ?? '')?.[1];
  if (flag !== undefined && isSecretName(flag) && !word.startsWith('-')) return '***';
  return word
    .replace(/(:\/\/[^:/@\s]*:)\S*@/g, '$1***@')
    .replace(/([\w-]+)(=|: )((?:Bearer |Basic )?[^\s&'"=]+)(?![^\s&]*=\w)/g, (all, name, sign) =>
      isSecretName(name) ? `${name}${sign}***` : all,
    )
    .replace(/\beyJ[\w.-]+/g, (token) => redact(token, [token]));
}

/** The command line with these flags. */
export function commandWith(
  words: readonly string[],
  { database, disposable }: RaceOptions,
  flags: readonly string[],
): string {
  const usual = [
    ...(database === undefined ? [] : ['--database', database]),
    ...(disposable ? ['--disposable'] : []),
  ].map(withoutSecrets);
  return command('npx', 'lockstep', 'race', ...usual, ...flags, '--', ...words.map(withoutSecrets));
}
