/**
 * The mark of a test's database: a line of its comment. It has the name and the id, so a copy is
 * not marked.
 */
import type { Client } from 'pg';

const query = `select format('Lockstep: tests may reset %s (%s).', datname, oid) as mark, quote_ident(datname) as name,
    coalesce(shobj_description(oid, 'pg_database'), '') as comment
  from pg_database where datname = current_database()`;

export async function readMark(admin: Client): Promise<{ identity: string; isMarked: boolean }> {
  const [{ mark, comment }] = (await admin.query(query)).rows;
  const cluster = await admin.query('select system_identifier as id from pg_control_system()').then(
    ({ rows }) => rows[0].id,
    () => '',
  );
  return { identity: `${cluster} ${mark}`, isMarked: comment.includes(mark) };
}

/** Rejects unless the user owns the database. */
export async function writeMark(admin: Client): Promise<void> {
  const [{ mark, name, comment }] = (await admin.query(query)).rows;
  const text = admin.escapeLiteral(comment === '' ? mark : `${comment}\n${mark}`);
  if (!comment.includes(mark)) await admin.query(`comment on database ${name} is ${text}`);
}
