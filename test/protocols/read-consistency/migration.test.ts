/** Records of version 0.1.0 become Raft's log, also where the replicas had committed different parts of it. */
import { expect, test } from 'vitest';
import { reboot } from '../../../harness/conformance/moves.ts';
import { after } from '../../../models/read-consistency/moves.ts';
import {
  all,
  keptByR2,
  readsThenWrite,
  records,
  upgraded,
} from '../../../models/read-consistency/old-records.ts';
import { replicas } from '../../../models/read-consistency/scopes.ts';

test.each([0, 1, 2])('all replicas show the committed writes alike, after %i restarts', (count) => {
  // The first restart comes before the first sync.
  const restarts = [replicas.flatMap(reboot), [all, ...replicas.flatMap(reboot)]].slice(0, count);
  const { history } = after(upgraded(), ...restarts.flat(), ...readsThenWrite);
  expect(history.map(({ outcome }) => outcome?.type === 'ok' && outcome.output)).toEqual([
    ...replicas.map(() => ({ at: 4, values: ['b'] })),
    { at: 5 },
  ]);
});

test("the old records are dropped only once Raft's files are durable", () => {
  expect(keptByR2(after(upgraded(), ...reboot('r2')))).toEqual(records.get('r2'));
  expect(keptByR2(after(upgraded(), all, ...reboot('r2')))).toEqual(['migrated to Raft']);
});
