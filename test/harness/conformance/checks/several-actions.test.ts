/** The report of a step of the code that is several actions of the specification. */
import { expect, it } from 'vitest';
import { replay } from '../../../../harness/conformance/checks/replay.ts';
import { tallyMapping, tallyModel } from '../tally-model.ts';
import { tallySpec } from '../tally-spec.ts';

it('says which list the mapping must return', () => {
  const replace = String.raw`Open(c) == /\ ~open[c].busy /\ open[c].id < CallsMax
           /\ open' = [open EXCEPT ![c] = [id |-> @.id + 1, busy |-> TRUE]]
           /\ UNCHANGED <<total, last, requests, crashes>>
Send(c) == /\ open[c].busy /\ UNCHANGED <<total, last, open, crashes>>
           /\ requests' = requests \cup {[source |-> c, id |-> open[c].id]}
Next ==
  \/ \E c \in Client : Open(c) \/ Send(c)`;
  const find = 'Next ==\n  \\/ \\E c \\in Client : Call(c)';
  const model = tallyModel({
    mapping: {
      ...tallyMapping,
      actions: { ...tallyMapping.actions, call: ({ node }) => ['Open', node] },
    },
  });
  const { failure } = replay(model, tallySpec('replay', { find, replace }), {});
  expect(failure?.guilty?.reason).toMatch(/as Open\(c1\), then Send\(c1\)\..*list.*rule `call`/);
});
