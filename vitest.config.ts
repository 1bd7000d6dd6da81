import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, parseCLI, type TestSpecification } from 'vitest/node';
import { workerFlags } from './bin/v8-flags.js';
import { isCi } from './scripts/verify/is-ci.ts';
import { ProgressByProtocol } from './test/progress.ts';
import { listedIn, unselectedProtocols } from './test/selected-protocols.ts';
import { verifiedProtocols } from './test/verified-protocols.ts';

// UPDATE=1 rewrites the scenario files; RESULTS names a file for the results as JSON, for .ci/run.
const { UPDATE, RESULTS } = process.env;

const unitTestsOf = (protocol: string) => `test/protocols/${protocol}/**/*.test.ts`;

/** The short suite checks every protocol, and runs the unit tests of those that have changed. */
const shortSuite = (verified: readonly string[]) => [
  'test/models/protocols.test.ts',
  ...verified.map(unitTestsOf),
];

/**
 * Starts the tests that run every protocol first. Vitest starts short files last, and these are
 * short but slow.
 */
class CatalogueFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) =>
      /\/test\/(models|study)\/[^/]+$/.test(moduleId) ? 0 : 1;
    return (await super.sort(files)).sort((one, other) => rank(one) - rank(other));
  }
}

export default defineConfig(({ mode }) => {
  // The test processes inherit these. See test/effort.ts.
  if (mode === 'all') Object.assign(process.env, { CI: 'true', NIGHTLY: '1' });
  const namesFiles =
    parseCLI(['vitest', ...process.argv.slice(2)], { allowUnknownOptions: true }).filter.length > 0;
  const isShort = !isCi() && !namesFiles;
  if (isShort) process.env.WHOLE = '1';
  // .ci/run has run the short suite before.
  const exclude =
    mode === 'rest' ? shortSuite(listedIn('VERIFY') ?? []) : unselectedProtocols.map(unitTestsOf);
  const reporters = isShort ? ['minimal', new ProgressByProtocol()] : ['default'];
  return {
    test: {
      include: isShort ? shortSuite(verifiedProtocols) : ['test/**/*.test.ts'],
      exclude,
      setupFiles: ['test/setup.ts'],
      pool: 'forks',
      execArgv: [
        ...workerFlags,
        '--import',
        new URL('test/read-typescript.js', import.meta.url).href,
      ],
      // Modules are Node's own: where each import is looked up in an object, as Vite's are,
      // everything takes a third longer.
      experimental: { viteModuleRunner: false, nodeLoader: false },
      // The modules are loaded once for all files of a process, which takes a third of the time;
      // see test/setup.ts.
      isolate: false,
      // Tests are bound by the processor and share nothing.
      maxWorkers: availableParallelism(),
      sequence: { sequencer: CatalogueFirst },
      // In the short suite, a job is ready whenever a worker process becomes free.
      maxConcurrency: isShort ? availableParallelism() + 1 : 2,
      testTimeout: 300_000,
      hookTimeout: 300_000,
      // The default of one second would be a timing assertion.
      expect: { poll: { timeout: 60_000 } },
      update: UPDATE === '1',
      reporters: [...reporters, ...(RESULTS === undefined ? [] : ['json'])],
      ...(RESULTS === undefined ? {} : { outputFile: { json: RESULTS } }),
    },
  };
});
