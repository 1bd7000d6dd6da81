/** How the values of a MySQL table become text and return, and the checksum that proves it. */
import { bytesColumn, quoted, type Rows } from './mysql-admin.ts';
import type { Column, Table } from './mysql-schema.ts';
import { savedRowsMax } from './server.ts';

const binaryTypes = /binary|blob|geom|point|linestring|polygon|vector/;
const numberTypes = /^((tiny|small|medium|big)?int|bit|float|double|year)$/;
/** Well below the smallest usual `max_allowed_packet`. */
const insertLengthMax = 1 << 18;
/** A longer value is sent in parts, because its literal may be twice as long as the value. */
const literalLengthMax = 1 << 16;

/** The server prints only six digits of a float. */
const expressionOf = ({ name, type }: Column): string =>
  quoted(name) + ({ bit: ' + 0', float: ' + 0e0' }[type] ?? '');

/** The server's `hex()` would return NULL for a value above half of `max_allowed_packet`. */
export const selected = (column: Column): string =>
  binaryTypes.test(column.type) ? `${quoted(column.name)} as ${bytesColumn}` : expressionOf(column);

/** The query for the bytes of a table's values. */
export const sizeQuery = ({ name, columns }: Table): string =>
  `select coalesce(sum(${columns.map((one) => `ifnull(length(${quoted(one.name)}), 0)`).join(' + ')}), 0) from ${quoted(name)}`;

/** It needs an `sql_mode` without NO_BACKSLASH_ESCAPES. */
export const stringLiteral = (text: string): string => `'${text.replace(/['\\]/g, '\\$&')}'`;

function literalOf({ type }: Column, value: string | null): string {
  if (value === null) return 'null';
  if (binaryTypes.test(type)) return `x'${value}'`;
  return numberTypes.test(type) ? value : stringLiteral(value);
}

/** Yields the statements that put a long value into variables, and returns its expression. */
function* inVariables({ type }: Column, value: string, prefix: string): Generator<string, string> {
  const isBinary = binaryTypes.test(type);
  const hex = isBinary ? value : Buffer.from(value).toString('hex');
  const parts: string[] = [];
  for (let at = 0; at < hex.length; at += insertLengthMax) {
    parts.push(`${prefix}_${parts.length}`);
    yield `set ${parts.at(-1)} = x'${hex.slice(at, at + insertLengthMax)}'`;
  }
  return isBinary ? `concat(${parts})` : `convert(concat(${parts}) using utf8mb4)`;
}

export function* insertsOf({ name, columns }: Table, rows: Rows): Generator<string> {
  const stored = [...columns.entries()].filter(([, { isGenerated }]) => !isGenerated);
  const head = `insert into ${quoted(name)} (${stored.map(([, one]) => quoted(one.name))}) values `;
  let values = '';
  for (const [index, row] of rows.entries()) {
    const literals: string[] = [];
    let hasVariable = false;
    for (const [at, column] of stored) {
      const value = row[at] ?? null;
      const isLong = value !== null && value.length > literalLengthMax;
      hasVariable ||= isLong;
      literals.push(
        isLong ? yield* inVariables(column, value, `@lockstep${at}`) : literalOf(column, value),
      );
    }
    values += `,(${literals})`;
    if (!hasVariable && values.length < insertLengthMax && index < rows.length - 1) continue;
    yield head + values.slice(1);
    values = '';
  }
}

/**
 * MySQL's binary JSON has decimals and dates, which its text cannot tell from floats and strings.
 * They show in its size, and in a comparison with its own text.
 */
function digestOf(column: Column): string {
  const value = expressionOf(column);
  const digest = `sha2(${column.type === 'vector' ? `hex(${value})` : value}, 256)`;
  if (column.type !== 'json') return `ifnull(${digest}, '')`;
  const size = `json_storage_size(${value}) /*!80002 - json_storage_free(${value}) */`;
  return `concat_ws(' ', ${digest}, ${size}, ${value} = cast(cast(${value} as char) as json))`;
}

/** The table in a FROM clause, with the past rows that a system-versioned table keeps. */
export const withHistory = ({ name, isVersioned }: Table): string =>
  quoted(name) + (isVersioned ? ' for system_time all' : '');

/** The checksum begins with the number of rows, and does not depend on their order. */
export function checksumQuery(table: Table): string {
  const digests = table.columns.filter(({ isVirtual }) => !isVirtual).map(digestOf);
  const hash = `cast(conv(left(sha2(concat_ws(',', ${digests}), 256), 15), 16, 10) as unsigned)`;
  return `select concat(count(*), ' ', ifnull(sum(hash), 0))
    from (select ${hash} as hash from ${withHistory(table)} limit ${savedRowsMax + 1}) t`;
}

export const emptyChecksum = '0 0';

/** A number with more digits than a double holds stays a text. */
export function plainOf({ type }: Column, value: string | null): unknown {
  return value !== null && numberTypes.test(type) && value.length < 16 ? Number(value) : value;
}
