/** The reader of journals skips only what a crash has cut off. */
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Input, Journal, readJournal } from '../../impl/runtime/journal.ts';
import { temporaryFolder } from './temporary-folder.ts';

const restart: Input = { type: 'restart', node: 'a' };
const call: Input = { type: 'call', node: 'a', operation: 'tab\t, separators \u2028\u2029\n' };

/** Strings are appended as they are. */
function readBack(...parts: readonly (Input | string)[]): readonly Input[] {
  const folder = temporaryFolder();
  const journal = new Journal(folder);
  for (const input of parts) {
    if (typeof input === 'string') appendFileSync(join(folder, 'journal'), input);
    else journal.begin({ at: 0, input });
  }
  journal.close();
  return readJournal(folder).map(({ input }) => input);
}

test('a step may hold any text, and a crash may cut off a line', () => {
  expect(readBack(restart, call, '\n{"at', restart, '\n{')).toEqual([restart, call, restart]);
});

test.each(['\n{"at', '\n{"at\t1;', '\n{}\t1;x'])('the damaged line %j is named', (line) => {
  expect(() => readBack(restart, line, call)).toThrow(/journal:3 is damaged/);
});
