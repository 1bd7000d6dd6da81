/** The protocols that the slow tests of every protocol cover: all of them, or those listed in `ONLY`, such as `ONLY=raft,tcp`. */
import { existsSync, readdirSync } from 'node:fs';

// Vitest bundles its configuration at every start, and scripts/repository.ts would bring the whole harness.
const models = new URL('../models/', import.meta.url);
const all = readdirSync(models)
  .filter((name) => existsSync(new URL(`${name}/model.ts`, models)))
  .sort();
const selected = process.env.ONLY?.split(',') ?? all;
const unknown = selected.filter((name) => !all.includes(name));
if (unknown.length > 0) throw new Error(`ONLY lists unknown protocols: ${unknown.join(', ')}`);

export const selectedProtocols: readonly string[] = selected;
export const unselectedProtocols = all.filter((name) => !selected.includes(name));
