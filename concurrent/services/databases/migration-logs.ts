/**
 * Recognises the tables in which migration tools list what they have applied. An application may
 * have its own table `migrations`, so that name is not enough: the columns must be a tool's too.
 */

const toolNames =
  /(^|\.)"?(_*((knex|prisma|drizzle|kysely|schema|mikro_orm|typeorm)_|pg)migrations?(_lock)?|flyway_schema_history|databasechangelog(lock)?|sequelizemeta)"?$/i;
const genericNames = /(^|\.)"?_*migrations?(_lock)?"?$/i;

/** Columns that describe a migration or the tool's lock. All names are without underscores. */
const toolColumns =
  /^((migration|file)?name|migration(time|block)?|version|batch|(file)?hash|checksum|md5|(run|ran|applied|executed)(at|on)|applytime|islocked)$/i;
/** Columns that tools have too, but that do not show what a table is for. */
const commonColumns = /^(id|index|v|timestamp|(created|updated)at|state|up|down)$/i;

export const mayBeMigrationLog = (name: string): boolean =>
  toolNames.test(name) || genericNames.test(name);

export function isMigrationLog(name: string, columns: readonly string[]): boolean {
  if (!genericNames.test(name)) return toolNames.test(name);
  const telling = columns
    .map((column) => column.replaceAll('_', ''))
    .filter((column) => !commonColumns.test(column));
  return telling.length > 0 && telling.every((column) => toolColumns.test(column));
}

/** The same decision for a table whose rows have been read as objects. */
export function holdsMigrationLog(name: string, rows: readonly unknown[]): boolean {
  if (!mayBeMigrationLog(name)) return false;
  return isMigrationLog(name, [...new Set(rows.flatMap((row) => Object.keys(Object(row))))]);
}
