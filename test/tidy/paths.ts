/**
 * Paths are removed and replaced in one place, which asks for evidence that they are Lockstep's.
 */
import { type Case, type Finding, filesLike, lineAt, type Tree } from './tree.ts';

const removing = ['rm', 'rmdir', 'unlink', 'rename'];
const writing = ['writeFile', 'createWriteStream', 'open', 'truncate', 'copyFile', 'cp'];
/** A module as a whole has all of those functions. */
const whole = ['*', 'default', 'promises'];

/** The functions that other files may import. */
const exceptions: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^scripts\/command\/owned-path\.ts$/, [...removing, ...writing]],
  // A node's own storage, in a folder that it has locked and identified.
  [/^impl\/runtime\//, [...removing, ...writing, ...whole]],
  // The caches, and the build of a checkout. bin/ runs before any TypeScript can be loaded.
  [
    /^(bin\/(program|build|build-concurrent|build-extension)\.js|scripts\/verify\/result-cache\.ts)$/,
    [...removing, ...writing],
  ],
  // Reading, and a scratch file that it has just created.
  [/^harness\/files\.ts$/, ['open', 'writeFile', 'unlink']],
  // The user's specification writes these files, with --allow-write.
  [/^scripts\/engine\/spec-files\.ts$/, ['writeFile']],
  // It appends to the logs of nodes.
  [/^scripts\/test-drive\/system\/processes\.ts$/, ['createWriteStream']],
  // Recorders and benchmarks rewrite tracked files, and fill temporary folders.
  [/^scripts\/dev\//, writing],
  // These replace the functions of node:fs for the code under test.
  [/^concurrent\/(control|services)\//, whole],
  [/^concurrent\/race\/agent\/files\.ts$/, whole],
  // The agent of `race` runs in the user's process. It fills and removes a folder that it has made.
  [/^concurrent\/race\/agent\/file-copies\.ts$/, ['copyFile', 'rm']],
  // A note in the cache.
  [/^concurrent\/services\/databases\/ownership\.ts$/, ['rm', 'writeFile']],
];

const fsImport =
  /^import\s+(?!type\b)([^;]*?)\s+from '(?:node:)?fs(?:\/promises)?';|\b(?:import|require)\('(?:node:)?fs(?:\/promises)?'\)/gm;

function importedNames(clause: string): readonly string[] {
  const named = /\{([^}]*)\}/.exec(clause)?.[1]?.match(/(?<=^|,)\s*\w+/g) ?? [];
  const first = clause.startsWith('{') ? [] : [clause.startsWith('*') ? '*' : 'default'];
  return [...first, ...named.map((name) => name.trim().replace(/Sync$/, ''))];
}

function oneRemover(tree: Tree): readonly Finding[] {
  const sources = /^(bin|concurrent|harness|impl|scripts|study)\/.*\.[jt]s$/;
  return filesLike(tree, sources).flatMap(([path, text]) => {
    const allowed = exceptions.flatMap(([files, names]) => (files.test(path) ? names : []));
    const refused = [...removing, ...writing, ...whole].filter((name) => !allowed.includes(name));
    return [...text.matchAll(fsImport)].flatMap(({ 1: clause = '*', index }) =>
      importedNames(clause)
        .filter((name) => refused.includes(name))
        .map((name) => ({
          path,
          line: lineAt(text, index),
          message: `${name}: use owned-path.ts`,
        })),
    );
  });
}

export const pathsCase: Case = {
  title: 'paths are removed and replaced in one place',
  rule: oneRemover,
  planted: {
    'scripts/run.ts': "import { existsSync, rmSync as clear } from 'node:fs';",
    'scripts/judge.ts': "// Writes.\nimport {\n  writeFile,\n} from 'fs/promises';",
    'scripts/all.ts': "import fs, { promises } from 'node:fs';\nawait import('node:fs');",
    'scripts/dev/bench/bench.ts': "import { unlinkSync, writeFileSync } from 'node:fs';",
  },
  findings: [
    'scripts/run.ts:1: rm: use owned-path.ts',
    'scripts/judge.ts:2: writeFile: use owned-path.ts',
    'scripts/all.ts:1: default: use owned-path.ts',
    'scripts/all.ts:1: promises: use owned-path.ts',
    'scripts/all.ts:2: *: use owned-path.ts',
    'scripts/dev/bench/bench.ts:1: unlink: use owned-path.ts',
  ],
  clean: {
    'scripts/command/owned-path.ts': "import { renameSync, rmSync } from 'node:fs';",
    'scripts/judge.ts':
      "import { appendFileSync, mkdirSync } from 'node:fs';\nimport type fs from 'node:fs';",
  },
};
