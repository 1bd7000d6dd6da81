/** The tally's model with a soak, which alone checks the duration of the retry timer. */
import { within } from '../../../harness/conformance/model/timed/bounds.ts';
import { type Client, tally } from './tally.ts';
import { clients, tallyModel } from './tally-model.ts';

const repeated = within<Client>('a request is answered or repeated within 5 ticks', {
  pending: ({ busy }) => busy,
  closes: ({ event }) => event.type === 'timer',
  ticks: 5,
});

export const model = tallyModel({
  model: {
    soak: {
      cluster: () => tally(clients),
      load: () => 'add',
      timed: [repeated],
      bounds: {},
      ticks: 60,
      runs: 2,
    },
  },
});
