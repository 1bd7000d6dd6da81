import { expect, it } from 'vitest';
import { bind } from '../../../../harness/conformance/mapping/session.ts';
import { histories } from '../../../../harness/conformance/replay/histories.ts';
import { type Planted, tally } from '../tally.ts';
import { clients, tallyModel } from '../tally-model.ts';
import { tallySpec } from '../tally-spec.ts';

/** The server does not deduplicate requests. */
const forgets: Planted = {
  server: (honest) => ({
    receive: (state, message) => honest.receive({ ...state, last: new Map() }, message),
  }),
};

it('generated histories are checked only on request', () => {
  const model = tallyModel({ protocol: tally(clients, forgets) });
  const session = bind(tallySpec('replay'), model.mapping, model.replay);
  const wrong = (judged: boolean) =>
    [...histories(model, session, { histories: 60, judged })].filter(({ found }) => found);
  expect(wrong(false)).toEqual([]);
  expect(wrong(true).length).toBeGreaterThan(0);
});
