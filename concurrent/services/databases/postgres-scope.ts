/**
 * Finds the SQL that can change another database of a PostgreSQL server. A connection is confined
 * to its database, except for `dblink`, foreign tables, and the statements on a whole database.
 */
import { anyDatabase } from './server.ts';
import { statementsOf } from './sql-text.ts';

/**
 * SQL whose target is known only when it runs. The pattern also matches within a string, which may
 * be executed as dynamic SQL. It is valid in JavaScript and in PostgreSQL.
 */
export const remoteSql = String.raw`(^|\W)(dblink(_exec|_connect|_connect_u)?"?\s*\(|create\s+foreign\s+table\s|import\s+foreign\s+schema\s)`;
const remotePattern = new RegExp(remoteSql, 'i');

/** The databases that the SQL may change besides that of its connection. */
export function otherDatabases(sql: string): readonly string[] {
  if (remotePattern.test(sql)) return [anyDatabase];
  if (!/\bdatabase\b/i.test(sql)) return [];
  return statementsOf(sql).flatMap((tokens) => {
    const head = tokens.slice(0, 4).map(({ word }) => word);
    const [words] = /^(drop|alter) database( if exists)?\b/.exec(head.join(' ')) ?? [];
    const name = words === undefined ? undefined : tokens[words.split(' ').length];
    if (name === undefined) return [];
    return name.text.startsWith('"') ? name.text.slice(1, -1).replaceAll('""', '"') : name.word;
  });
}
