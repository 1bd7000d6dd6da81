/** A page gives no advice that needs an edit of the model. */
import { beforeAll, expect, test } from 'vitest';
import { grammarFiles } from '../../harness/files.ts';
import { loadGrammar } from '../../harness/tla/syntax/grammar.ts';
import { labFolder } from '../../scripts/new/lab-files.ts';
import { type Edit, edited, solutionOf } from './lab-answers.ts';
import { grade, modelAdvice } from './lab-grade.ts';

beforeAll(() => loadGrammar(grammarFiles));

test.each<[RegExp, Edit]>([
  [
    /copies of one Reply/,
    ['this.missing.delete(source)', 'this.missing.delete([...this.missing][0])'],
  ],
  [/settling is unfinished/, ['this.missing.delete(source)', "this.begin('Query', empty)"]],
])('a lab says %s, and nothing about its model', async (summary, edit) => {
  const lab = labFolder('lab-register');
  const result = await grade(lab, edited(solutionOf(lab, 0), [edit]), { shrinkTriesMax: 0 });
  expect(result.words).toMatch(summary);
  expect(JSON.stringify(result)).not.toMatch(modelAdvice);
});
