/**
 * The protocols that the slow tests of every protocol cover: all of them, or those listed in
 * `ONLY`, such as `ONLY=raft,tcp`.
 */
import { existsSync, readdirSync } from 'node:fs';

// Vitest bundles its configuration at every start, so this file imports none of the sources.
const models = new URL('../models/', import.meta.url);
const all = readdirSync(models)
  .filter((name) => existsSync(new URL(`${name}/model.ts`, models)))
  .sort();

/** The protocols that an environment variable lists, if it is set. */
export function listedIn(variable: 'ONLY' | 'VERIFY'): readonly string[] | undefined {
  const listed = process.env[variable]?.split(',').filter((name) => name !== '');
  const unknown = listed?.filter((name) => !all.includes(name)) ?? [];
  if (unknown.length > 0)
    throw new Error(`${variable} lists unknown protocols: ${unknown.join(', ')}`);
  return listed;
}

export const selectedProtocols: readonly string[] = listedIn('ONLY') ?? all;
if (selectedProtocols.length === 0) throw new Error('ONLY lists no protocol');
export const unselectedProtocols = all.filter((name) => !selectedProtocols.includes(name));
