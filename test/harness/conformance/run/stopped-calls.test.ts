/** A failure says whether a call was stopped, because such a run must not be repeated unwatched. */
import { beforeAll, expect, test } from 'vitest';
import { input } from '../../../../harness/conformance/model/moves.ts';
import { scenario } from '../../../../harness/conformance/model/scenario.ts';
import { grammarFiles } from '../../../../harness/files.ts';
import { StoppedError } from '../../../../harness/lib/supervised.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { replaySystem } from '../mapping/small-system.ts';

beforeAll(() => loadGrammar(grammarFiles));

function failureOf(error: Error, isScripted: boolean) {
  const receive = () => {
    throw error;
  };
  const moves = [input('node', 'go'), 'settle' as const, input('node', 'go')];
  return replaySystem({
    text: 'VARIABLE total\nInit == total = 0\nNext == UNCHANGED total',
    programs: {
      node: {
        state: { total: 0 },
        input: (state) => [state, { type: 'Go', dest: 'node' }],
        receive,
      },
    },
    inputs: isScripted ? [] : [['node', 'go']],
    byName: {},
    model: { scenarios: isScripted ? [scenario('go twice').play(...moves)] : [] },
  }).failure;
}

test.each([false, true])('only a stopped call marks its failure (scenario: %s)', (isScripted) => {
  expect(failureOf(new StoppedError('did not return'), isScripted)?.stopped).toBe(true);
  const ordinary = failureOf(new Error('StoppedError: a text of the user'), isScripted);
  expect([ordinary?.summary, ordinary?.stopped]).toEqual([expect.any(String), undefined]);
});
