/** The output of the short suite: a line for each protocol as soon as its specification and its code have been checked. */
import type { Reporter, TestSuite } from 'vitest/node';
import { selectedProtocols } from './selected-protocols.ts';

/** These files have one suite for each protocol, under its name. */
const checks = /\/test\/models\/(check|brief)\.test\.ts$/;
const checkCount = 2;

export class ProgressByProtocol implements Reporter {
  readonly #results = new Map<string, readonly boolean[]>();
  #done = 0;

  onTestSuiteResult(suite: TestSuite): void {
    const { name, module } = suite;
    if (!checks.test(module.moduleId) || !selectedProtocols.includes(name)) return;
    if (suite.state() === 'skipped') return;
    const results = [...(this.#results.get(name) ?? []), suite.ok()];
    this.#results.set(name, results);
    if (results.length < checkCount) return;
    const count = `${++this.#done}/${selectedProtocols.length}`.padStart(5);
    console.log(`${count}  ${results.every(Boolean) ? 'ok    ' : 'FAILED'}  ${name}`);
  }

  onTestRunEnd(): void {
    console.log(
      '\nThis was the short suite. It samples each model, and may leave rare properties and faults unchecked. The full suite is npm run test:all.',
    );
  }
}
