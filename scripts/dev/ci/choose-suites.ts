/**
 * Chooses the slow suites that .ci/run leaves to the full suite, because their subject is
 * unchanged. The subject of a suite is all that its tests and its `sources` import.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { protocolNames, root } from '../../repository.ts';
import type { ImportGraph } from './import-graph.ts';

export interface Suite {
  /** The paths of its files begin with one of these. */
  readonly tests: readonly string[];
  /** The same for what it uses without an import: the commands that it runs, and its data. */
  readonly sources: readonly string[];
  /** The files whose change does not start it, although they belong to its subject. */
  readonly except?: RegExp;
}

const protocols = ['specs/', 'impl/', 'models/'];
const commandLine = ['bin/', 'scripts/lockstep.ts'];
/** The commands load models by name, so no import leads to their settings for a real cluster. */
const clusterSettings = protocolNames()
  .map((name) => `models/${name}/run.ts`)
  .filter((path) => existsSync(join(root, path)));

export const slowSuites: readonly Suite[] = [
  {
    tests: ['test/package'],
    sources: [
      ...commandLine,
      'scripts/new',
      'scripts/race/light',
      'harness/lockstep',
      'harness/model-api',
      'concurrent/concurrent',
    ],
  },
  {
    tests: ['test/study/site.test'],
    sources: [
      ...commandLine,
      'test/study/',
      'study/',
      'scripts/study',
      'examples/labs/',
      ...protocols,
    ],
  },
  {
    tests: ['test/study/labs.test', 'test/study/lab-modules.test'],
    sources: ['test/study/drafts/', 'study/', 'examples/labs/'],
  },
  {
    tests: ['test/runtime/', 'test/cli/cluster/'],
    sources: [
      ...commandLine,
      'impl/',
      ...clusterSettings,
      'scripts/cluster/',
      'scripts/run',
      'scripts/call',
      'scripts/test-drive.ts',
    ],
  },
  {
    tests: ['test/cli/test-drive/'],
    sources: [...commandLine, 'scripts/test-drive', 'examples/systems/'],
  },
  {
    tests: ['test/concurrent/', 'test/cli/fuzz-async'],
    sources: [
      ...commandLine,
      'concurrent/',
      'scripts/fuzz',
      'examples/concurrent/',
      'examples/services/',
    ],
  },
  {
    tests: ['test/cli/race/'],
    sources: [...commandLine, 'concurrent/race/', 'scripts/race', 'examples/race/'],
  },
  // The short suite has already run those of the protocols whose own code a change can affect.
  {
    tests: ['test/protocols/'],
    sources: [],
    except: /^(models|test\/protocols|impl(?!\/(runtime|lib)\/))\//,
  },
];

/**
 * The beginnings of the paths of the tests that .ci/run omits when git cannot tell what has
 * changed. That run should take at most 30 minutes on two cores. If it outgrows them, add its
 * slowest files here: `npm run test:all` still runs them.
 */
export const omittedInFreshClone: readonly string[] = [
  'test/cli/cluster/restart-options.test',
  'test/cli/cluster/test-drive.test',
  'test/cli/impure-models.test',
  'test/cli/own-model.test',
  'test/cli/race/answers.test',
  'test/cli/race/findings.test',
  'test/cli/race/following.test',
  'test/cli/race/servers.test',
  'test/cli/test-drive/databases.test',
  'test/cli/test-drive/maelstrom.test',
  'test/cli/test-drive/system.test',
  'test/cli/validate-search.test',
  'test/cli/verify/edited-protocol.test',
  'test/cli/verify/watch.test',
  'test/harness/conformance/requirement-matrix.test',
  'test/study/lab-modules.test',
  'test/study/lab-restarts.test',
  'test/study/labs.test',
];

/**
 * The next slowest files. That run omits them too if verifying the protocols was slow, since it may
 * otherwise exceed 40 minutes.
 */
export const omittedIfSlow: readonly string[] = [
  'test/cli/automatic-mutants.test',
  'test/cli/cluster/run.test',
  'test/cli/fuzz-async.test',
  'test/cli/new.test',
  'test/cli/race/effects.test',
  'test/cli/race/reports.test',
  'test/cli/race/safety.test',
  'test/cli/race/workers.test',
  'test/cli/readme-tables.test',
  'test/cli/supervisor.test',
  'test/cli/verify/mutants-part.test',
  'test/concurrent/databases.test',
  'test/concurrent/examples.test',
  'test/concurrent/fresh-modules.test',
  'test/concurrent/guided.test',
  'test/concurrent/mysql.test',
  'test/concurrent/postgres.test',
  'test/concurrent/real-node.test',
  'test/harness/conformance/mutants/automatic/explore.test',
  'test/harness/tla/parallel/same-outcome.test',
  'test/models/tlc.test',
  'test/package.test',
  'test/study/site.test',
];

/** The dependencies, the configuration, and the helpers that many tests share. */
const everything = /^(package(-lock)?\.json|vitest\.config\.ts|test\/(cli\/)?[\w-]+\.[jt]s)$/;

/** Files that are data of the other tests, or of none. */
const harmless = /^(test|docs|bench|examples|\.github|\.vscode)\//;

export function untouchedSuites(graph: ImportGraph, changed: readonly string[]): readonly Suite[] {
  const subjects = slowSuites.map((suite) => ({ suite, has: subjectOf(graph, suite) }));
  const loaded = graph.loadedBy(['test/', 'scripts/dev/', ...graph.commands()]);
  // A file that nothing is known to load or read may be started by any suite.
  const isUnlisted = (path: string): boolean =>
    !harmless.test(path) && !loaded.has(path) && !subjects.some(({ has }) => has(path));
  if (changed.some((path) => everything.test(path) || isUnlisted(path))) return [];
  return subjects.filter(({ has }) => !changed.some(has)).map(({ suite }) => suite);
}

function subjectOf(
  graph: ImportGraph,
  { tests, sources, except }: Suite,
): (path: string) => boolean {
  const starts = [...tests, ...sources];
  const loaded = graph.loadedBy(starts);
  return (path) =>
    except?.test(path) !== true &&
    (loaded.has(path) || starts.some((start) => path.startsWith(start)));
}
