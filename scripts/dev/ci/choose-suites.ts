/**
 * Chooses the slow suites that .ci/run leaves to the full suite, because their subject is
 * unchanged.
 */

export interface Suite {
  /** The paths of its files begin with one of these. */
  readonly tests: readonly string[];
  /** The same for the files that it is about. */
  readonly sources: readonly string[];
}

const protocols = ['specs/', 'impl/', 'models/'];

export const slowSuites: readonly Suite[] = [
  {
    tests: ['test/package'],
    sources: [
      'bin/',
      'scripts/new',
      'scripts/race/light',
      'harness/lockstep',
      'harness/model-api',
      'concurrent/concurrent',
    ],
  },
  {
    tests: ['test/study/site.test'],
    sources: ['test/study/', 'study/', 'scripts/site', ...protocols],
  },
  {
    tests: ['test/study/labs.test', 'test/study/lab-modules.test'],
    sources: ['test/study/lab', 'study/', 'examples/labs/'],
  },
  {
    tests: ['test/runtime/', 'test/cli/cluster/'],
    sources: ['impl/', 'scripts/cluster/', 'scripts/run', 'scripts/call'],
  },
  {
    tests: ['test/cli/test-drive/'],
    sources: ['scripts/test-drive', 'harness/consistency/', 'examples/systems/'],
  },
  {
    tests: ['test/concurrent/', 'test/cli/fuzz-async', 'test/cli/race/'],
    sources: [
      'concurrent/',
      'harness/consistency/',
      'harness/validation/',
      'scripts/fuzz',
      'scripts/race',
      'examples/concurrent/',
      'examples/services/',
      'examples/race/',
    ],
  },
  // The short suite has already run those of the protocols that a change can affect.
  { tests: ['test/protocols/'], sources: ['impl/runtime/', 'impl/lib/', 'test/figures/'] },
];

/** The dependencies, the configuration, and the helpers that many tests share. */
const everything = /^(package(-lock)?\.json|vitest\.config\.ts|test\/(cli\/)?[\w-]+\.[jt]s)$/;

export function untouchedSuites(changed: readonly string[]): readonly Suite[] {
  if (changed.some((path) => everything.test(path))) return [];
  const isTouched = (start: string): boolean => changed.some((path) => path.startsWith(start));
  return slowSuites.filter(({ tests, sources }) => ![...tests, ...sources].some(isTouched));
}
