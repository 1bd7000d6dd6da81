/**
 * Reads `configs/former-names.json`, which keeps the names of released configurations working. `renamed` maps a former name to
 * the current one, and `removed` to the configuration that comes closest.
 */
import { InputError } from './home-error.ts';
import { JsonError, parseJson } from './json.ts';

type Table = Readonly<Record<string, Readonly<Record<string, unknown>> | undefined>> | null;

/** The current name of a renamed configuration. Throws InputError if it was removed, or if the table is not JSON. */
export function currentConfig(name: string, text: string, file: string): string | undefined {
  const table = tableIn(text, file);
  const [renamed, successor] = [table?.renamed?.[name], table?.removed?.[name]];
  if (typeof successor === 'string')
    throw new InputError('absent', `${name} was removed; its successor is ${successor}`);
  return typeof renamed === 'string' ? renamed : undefined;
}

function tableIn(text: string, file: string): Table {
  try {
    return parseJson(text) as Table;
  } catch (error) {
    if (!(error instanceof JsonError)) throw error;
    const { line, column, message } = error;
    throw new InputError('no text', `${file}:${line}:${column}: not JSON: ${message}`);
  }
}
