/**
 * SQLite is refused: it runs inside the process, so there is no connection on which to hold a
 * statement back.
 */

export const sqliteAdvice =
  'It runs inside the process, where no statement can be held back. ' +
  "If the application's settings can choose PostgreSQL or MySQL, as with knex, Sequelize, TypeORM or Prisma, test it on that.";

export const isSqlite = (url: string): boolean =>
  /^(sqlite3?|file|libsql):|^:memory:$/i.test(url) ||
  (!url.includes('://') && /\.(db|sqlite3?)$/.test(url));

/** Whether a stack trace, or the path of an addon, belongs to a driver of SQLite. */
export const isInSqlite = (text: string): boolean =>
  /node_modules[\\/](sqlite3|better-sqlite3|libsql|@libsql|@vscode[\\/]sqlite3)[\\/]/.test(text);
