/**
 * The output of `npm test`: a line for each protocol as soon as it has been checked, and what was
 * left out.
 */
import type { Reporter, TestSuite } from 'vitest/node';
import { selectedProtocols } from './selected-protocols.ts';
import { knowsChanges, verifiedProtocols } from './verified-protocols.ts';

export class ProgressByProtocol implements Reporter {
  #done = 0;

  /** test/models/protocols.test.ts has one suite for each model, under its name. */
  onTestSuiteResult(suite: TestSuite): void {
    const { name, module } = suite;
    if (!module.moduleId.endsWith('/models/protocols.test.ts')) return;
    if (suite.state() === 'skipped') return;
    const count = `${++this.#done}/${module.children.size}`.padStart(5);
    const effort = verifiedProtocols.includes(name.replace(/\/textbook$/, ''))
      ? 'verify'
      : 'quick ';
    console.log(`${count}  ${suite.ok() ? 'ok    ' : 'FAILED'}  ${effort}  ${name}`);
  }

  onTestRunEnd(): void {
    const quick = selectedProtocols.length - verifiedProtocols.length;
    const lines = [
      !knowsChanges && 'This is not a git checkout, so no protocol counts as changed.',
      verifiedProtocols.length > 0 &&
        `Changed, and checked by all of verify and the unit tests: ${verifiedProtocols.join(', ')}.`,
      quick > 0 &&
        `Unchanged, and given the quick check: ${quick} of ${selectedProtocols.length} protocols. That is a sample, and misses rare faults.`,
      quick > 0 &&
        'To check them and their textbook versions in full, as after a change of shared code: npm run verify',
      'To run every test, those of the harness too: npm run test:all',
    ];
    console.log(`\n${lines.filter(Boolean).join('\n')}`);
  }
}
