/**
 * Decides which packages are rolled back. A repetition reaches nothing outside its process but the
 * database. So only the memory of the database's packages must move on with a race, as a driver's
 * mirrors its connection. Any other package may hold jobs, unless it is known not to.
 */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathOf } from '../source-maps.ts';

/** Whom a package works for. A library such as lodash may work for `both`. */
export type Role = 'service' | 'database' | 'both' | 'unwatched';

/** The real functions, which are saved at the start because a test may mock them. */
const fs = { existsSync, readFileSync, realpathSync };

/** Drivers, pools and query libraries. Their memory mirrors the connections, and holds no jobs. */
const databasePackages = [
  /^(pg|postgres|mysql2?|mariadb|mongodb|bson)$/,
  /^pg-(copy-streams|cursor|native|pool|protocol|query-stream|types)$/,
  /^((generic|lightning|sequelize)-pool|tarn)$/,
  /^(drizzle-orm|knex|kysely|mongoose|objection|pg-promise|sequelize|slonik|typeorm)$/,
  /^([@.]?prisma|@mikro-orm|@sequelize|@slonik)(\/|$)/,
];
/**
 * Web frameworks, test runners, compilers, large libraries that only compute, and those that follow
 * a context through callbacks. They hold no jobs, and watching them takes time.
 */
const tools = [
  /^(express|fastify|koa|next|@hapi\/hapi|@nestjs\/core)$/,
  /^(ava|c8|chai|mocha|nyc|sinon|supertest|tap|vite|vitest|jest(-.*)?|@(jest|vitest)\/.*)$/,
  /^(acorn|ts-jest|ts-node|tsx|typescript|@swc\/core|@babel\/(?!runtime).*)$/,
  /^(ajv|class-(transformer|validator)|graphql|joi|validator|yup|zod)$/,
  /^(bcryptjs|bluebird|core-js|date-fns|jsonwebtoken|luxon|moment)$/,
  /^(cls-hooked|continuation-local-storage|@opentelemetry\/context-async-hooks)$/,
];
const importedName = /\b(?:require|import|from)\s*\(?['"]((?:@[\w.-]+\/)?\w[\w.-]*)['"/]/g;
const runtimeFields = ['dependencies', 'optionalDependencies'];

/** The folders of the packages that each kind of code needs, directly or through others. */
const neededBy = {
  service: new Set<string>(),
  database: new Set<string>(),
  tools: new Set<string>(),
};
type User = keyof typeof neededBy;

const manifests = new Map<string, Record<string, object | undefined>>();
const notedFiles = new Set<string>();
const projects = new Set<string>();
/** The packages that have opened a connection to the database. */
const foundDrivers = new Set<string>();

/** The folder of the package that a file belongs to. */
export const packageOf = (file: string): string | undefined =>
  /^.*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(file)?.[0];

/** The packages that these fields of the folder's `package.json` name, if it has such a file. */
function namesIn(folder: string, fields: readonly string[]): readonly string[] {
  if (!manifests.has(folder))
    try {
      manifests.set(folder, JSON.parse(fs.readFileSync(join(folder, 'package.json'), 'utf8')));
    } catch {
      manifests.set(folder, {});
    }
  return fields.flatMap((field) => Object.keys(manifests.get(folder)?.[field] ?? {}));
}

const ancestorsOf = (folder: string): readonly string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...ancestorsOf(dirname(folder))];

/** The folders of these packages, seen from a folder. A workspace's is a part of the project. */
function foldersOf(names: readonly string[], folder: string): readonly string[] {
  const places = ancestorsOf(folder).map((above) => join(above, 'node_modules'));
  return names.flatMap((name) => {
    const place = places.find((one) => fs.existsSync(join(one, name)));
    return (place && packageOf(pathOf(fs.realpathSync(join(place, name))))) ?? [];
  });
}

const dependenciesOf = (folder: string, fields: readonly string[]): readonly string[] =>
  foldersOf(namesIn(folder, fields), folder);

/** The role of a package that does not depend on which code needs it. */
function fixedRoleOf(folder: string): User | undefined {
  const name = folder.replace(/.*\/node_modules\//, '');
  if (databasePackages.some((pattern) => pattern.test(name))) return 'database';
  return tools.some((pattern) => pattern.test(name)) ? 'tools' : undefined;
}

function need(folder: string, user: User): void {
  if (neededBy[user].has(folder)) return;
  neededBy[user].add(folder);
  for (const one of dependenciesOf(folder, runtimeFields)) needUnlessFixed(one, user);
}

function needUnlessFixed(folder: string, user: User): void {
  if (fixedRoleOf(folder) === undefined) need(folder, user);
}

function noteProject(folder: string): void {
  if (projects.has(folder)) return;
  projects.add(folder);
  for (const one of dependenciesOf(folder, [...runtimeFields, 'devDependencies']))
    needUnlessFixed(one, 'service');
}

/** A file may import a package that no manifest of the project names. */
function noteOwnFile(file: string): void {
  ancestorsOf(dirname(file)).forEach(noteProject);
  const text = fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : '';
  const names = new Set([...text.matchAll(importedName)].map(([, name]) => name!));
  for (const one of foldersOf([...names], dirname(file))) needUnlessFixed(one, 'service');
}

/** Must be called for all files that the process has loaded, before a role is asked for. */
export function noteFile(file: string): void {
  if (notedFiles.has(file)) return;
  notedFiles.add(file);
  const folder = packageOf(file);
  if (folder === undefined) return noteOwnFile(file);
  const role = fixedRoleOf(folder);
  if (role !== undefined) need(folder, role);
}

/** Must be called with the file that opens a connection to the database. */
export function noteDriverFile(file: string): void {
  const folder = packageOf(file);
  if (folder === undefined) return;
  foundDrivers.add(folder);
  need(folder, 'database');
}

export function roleOf(folder: string): Role {
  const isOfService = neededBy.service.has(folder) && !foundDrivers.has(folder);
  if (neededBy.database.has(folder) && !isOfService) return 'database';
  if (neededBy.tools.has(folder) && !isOfService) return 'unwatched';
  return neededBy.database.has(folder) ? 'both' : 'service';
}
