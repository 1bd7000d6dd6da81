/** Recognises the SQL statements that may change a schema, before they reach the server. */

const definition =
  /(?:^|; ?)(alter|comment|create|do|drop|grant|import|reassign|refresh|rename|revoke)\b/i;
/** The checksums of a database do not cover these objects of its server. */
const definitionOnServer =
  /(?:^|; ?)(?:alter|create|drop) (?:or replace )?(database|group|role|server|subscription|system|tablespace|user)\b/i;

/**
 * `Adapter.lastingEffectOf` for SQL. A statement that may change the schema is allowed only if the
 * original request has sent it too, and has left the schema as it was. An example is `create table
 * if not exists`.
 */
export function schemaChangeOf(text: string, original: readonly string[]): string | undefined {
  const [, object] = definitionOnServer.exec(text) ?? [];
  if (object !== undefined) return `the server (${object.toUpperCase()})`;
  const [, keyword] = definition.exec(text) ?? [];
  // What a refresh writes depends on the rows, which differ between repetitions.
  if (/^refresh$/i.test(keyword ?? '')) return 'a materialized view';
  if (keyword === undefined || original.includes(text)) return undefined;
  return `the schema (${keyword.toUpperCase()})`;
}
