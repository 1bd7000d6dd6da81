/**
 * Prints the slowest test files and `N passed, N failed, N skipped` from files of vitest's JSON
 * results, and fails where the numbers do: a test file that could not be loaded counts as one
 * failure, and no test at all is a failure too.
 */
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';

const [, , ...files] = process.argv;
const tally = { passed: 0, failed: 0, skipped: 0 };
const times = [];
const kinds = {
  passed: 'passed',
  failed: 'failed',
  skipped: 'skipped',
  pending: 'skipped',
  todo: 'skipped',
  disabled: 'skipped',
};

for (const file of files)
  try {
    const { testResults } = JSON.parse(readFileSync(file, 'utf8'));
    for (const { name, status, assertionResults, startTime, endTime } of testResults) {
      times.push({ name: relative('.', name), seconds: (endTime - startTime) / 1000 });
      for (const test of assertionResults) tally[kinds[test.status] ?? 'failed'] += 1;
      const failedTest = assertionResults.some((test) => test.status === 'failed');
      if (status === 'failed' && !failedTest) tally.failed += 1;
    }
  } catch (error) {
    console.error(`no results in ${file}: ${error.message}`);
    tally.failed += 1;
  }
console.log('\nThe slowest test files:');
for (const { name, seconds } of times.sort((a, b) => b.seconds - a.seconds).slice(0, 20))
  console.log(`${seconds.toFixed(0).padStart(5)} s  ${name}`);
const { passed, failed, skipped } = tally;
if (passed === 0 && failed === 0) console.error('no test has run');
console.log(`${passed} passed, ${failed} failed, ${skipped} skipped`);
process.exitCode = failed > 0 || passed === 0 ? 1 : 0;
