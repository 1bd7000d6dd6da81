import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { transform } from 'sucrase';
import { expect, onTestFinished, test } from 'vitest';
import { filesFromSpecification } from '../../scripts/new/from-specification.ts';

test('new --from proposes the network, the history variables and a program for each role', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'new-from-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'Votes.tla');
  writeFileSync(
    path,
    String.raw`---- MODULE Votes ----
CONSTANT Voter
VARIABLES voted, open, msgs, past
Init == voted = [v \in Voter |-> FALSE] /\ open = TRUE /\ msgs = {} /\ past = {}
Next == \E v \in Voter : /\ open /\ voted' = [voted EXCEPT ![v] = TRUE] /\ UNCHANGED open
                         /\ msgs' = msgs \cup {[from |-> v]} /\ past' = past \cup {v}
====`,
  );
  await expect(filesFromSpecification('votes', path)).rejects.toThrow('Votes.cfg is missing');
  writeFileSync(join(folder, 'Votes.cfg'), 'INIT Init NEXT Next CONSTANT Voter = {v1, v2}');
  const files = await filesFromSpecification('votes', path);
  expect(Object.keys(files)).toContain('votes/Votes.tla');
  expect(files['votes/model.ts']).toMatch(/network: 'msgs',\s+hidden: \['past'\]/);
  expect(files['votes/votes.ts']).toMatch(/of v1, v2\..*voted: false.*of main\..*open: true/s);
});

test('the strings of a specification stay text in the programs', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'new-from-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'Lamps.tla');
  writeFileSync(
    path,
    String.raw`---- MODULE Lamps ----
EXTENDS TLC
Node == {"rooms/*/desk", "hall\n'"}
VARIABLES self, last
Init == self = [n \in Node |-> FALSE] /\ last = ("a\nb" :> 0)
Next == \/ \E n \in Node : self' = [self EXCEPT ![n] = ~@] /\ UNCHANGED last
        \/ last["a\nb"] = 0 /\ last' = ("a\nb" :> 1) /\ UNCHANGED self
====`,
  );
  writeFileSync(join(folder, 'Lamps.cfg'), 'INIT Init NEXT Next');
  const files = await filesFromSpecification('lamps', path);
  for (const name of ['lamps/lamps.ts', 'lamps/model.ts'])
    expect(() => transform(files[name] ?? '', { transforms: ['typescript'] })).not.toThrow();
  expect(files['lamps/lamps.ts']).not.toMatch(/self,\s+self:/);
  expect(files['lamps/model.ts']).not.toMatch(/^b/m);
});
