/**
 * The error messages of database servers, without the values that they quote. A quoted value may be
 * a password, or a whole row.
 */

interface ServerError {
  readonly message: string;
  readonly code?: unknown;
}

/** The author of a trigger may put any value into its message, without quotes. */
const raised = 'raised by a trigger or a function';
/** The classes of PostgreSQL's errors that quote only names. A syntax error quotes any token. */
const quotesOnlyNames = /^(0A|23|25|2B|3D|3F|40|42(?!601)|55)/;
/** ER_SIGNAL_NOT_FOUND and ER_SIGNAL_EXCEPTION. */
const signalCodes = [1643, 1644];
/** A missing privilege, a missing table, and a violated check. These quote only names. */
const mysqlNameCodes = [1044, 1142, 1143, 1146, 1227, 1419, 3819, 4025];

/** The apostrophe in a word such as "Can't" begins no quotation. */
const beforeQuotation = (message: string): string =>
  message.replace(/(?!(?<=n)'t )['"`«»„“「{].*/s, '...');

export function postgresErrorText(error: ServerError & { readonly routine?: unknown }): string {
  const { message, code, routine } = error;
  if (/^exec_stmt_(raise|assert)$/.test(String(routine))) return `${code}, ${raised}`;
  const text = message.replace(/: ".*/s, '');
  return quotesOnlyNames.test(String(code)) ? text : beforeQuotation(text);
}

export function mysqlErrorText(code: unknown, message: string): string {
  if (signalCodes.includes(Number(code))) return raised;
  if (mysqlNameCodes.includes(Number(code))) return message;
  const [, key] = /^Duplicate entry .* for key ('[^']*')$/s.exec(message) ?? [];
  return key === undefined ? beforeQuotation(message) : `Duplicate entry ? for key ${key}`;
}

/** MongoDB also gives values without quotes, after a colon. */
export const mongoErrorText = ({ message }: ServerError): string =>
  beforeQuotation(message.replace(/ dup key: .*| ?:.*/s, ''));
