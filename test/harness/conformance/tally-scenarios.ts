/** The tally with scenarios, as a module of its own: a mutant's hint may name one. */
import { patch } from '../../../harness/conformance/model/mutant.ts';
import { tallyModel } from './tally-model.ts';

const call = { type: 'call', node: 'c1', operation: 'add' } as const;
const crash = { type: 'crash', node: 's' } as const;
const restart = { type: 'restart', node: 's' } as const;
const scenario = { source: 'this test', wrong: () => undefined };

export const model = tallyModel({
  model: {
    scenarios: [
      { ...scenario, name: 'one addition', events: [call, 'settle'] },
      { ...scenario, name: 'one addition, late', events: [crash, restart, call, 'settle'] },
      { ...scenario, name: 'never content', events: [], wrong: () => 'nobody asked' },
    ],
    mutants: [
      {
        name: 'counts twice',
        source: 'this test',
        code: [
          patch(
            'test/harness/conformance/tally.ts',
            'apply',
            '{ total: total + 1',
            '{ total: total + 2',
          ),
        ],
      },
    ],
  },
});
