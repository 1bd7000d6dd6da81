/** Single-decree Paxos under load and lasting faults. */
import { expect, test } from 'vitest';
import { soakModel } from '../../../harness/conformance/checks/soak.ts';
import { singleDecreePaxos } from '../../../impl/paxos/paxos.ts';
import { manyInstances } from '../../../models/lib/many-instances.ts';
import { model } from '../../../models/paxos/model.ts';
import { singleDecreeSoak } from '../../../models/paxos/single-decree-soak.ts';
import { partLines } from '../../../scripts/verify/protocol-report.ts';
import { isWhole } from '../../effort.ts';

/** The model's properties are about the store. */
const withoutStore = { ...model, invariants: [], stepProperties: [], timed: [] };

test.runIf(isWhole)('the soak of single-decree Paxos meets its bounds', () => {
  const result = soakModel({ ...withoutStore, soak: singleDecreeSoak });
  expect(result.verdict, partLines('soak', result).join('\n')).toBe('ok');
});

test('the soak fails if a proposer gives up after its first ballot', () => {
  const nodes = { acceptors: ['a1', 'a2', 'a3'], proposers: ['p1', 'p2', 'p3'] };
  const cluster = () =>
    manyInstances(singleDecreePaxos({ ...nodes, attemptsMax: 1 }), nodes.proposers);
  const soak = { ...singleDecreeSoak, cluster, runs: 1 };
  const result = soakModel({ ...withoutStore, soak });
  expect(result.verdict).toBe('violation');
});
