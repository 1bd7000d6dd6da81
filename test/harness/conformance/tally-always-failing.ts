/** The tally with a condition that always fails, so that every mutant appears to be killed. */
import { patch } from '../../../harness/conformance/model/mutant.ts';
import { tallyModel } from './tally-model.ts';

export const model = tallyModel({
  model: {
    replay: { ...tallyModel().replay, settled: () => 'nothing is ever good enough' },
    mutants: [
      {
        name: 'changes nothing',
        source: 'this test',
        code: [
          patch('test/harness/conformance/tally.ts', 'handle', 'id < last.id', 'id <= last.id - 1'),
        ],
      },
    ],
  },
});
