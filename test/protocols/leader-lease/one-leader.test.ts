/**
 * One leader at a time: the check finds two leaders where clocks were steady, and reports nothing
 * where a process paused. Without that exception the condition is more than leases can guarantee,
 * and a generated history shows it.
 */
import { expect, test } from 'vitest';
import { arrive, loseAll, timer } from '../../../harness/conformance/model/moves.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { leaderLease } from '../../../impl/leader-lease/leader-lease.ts';
import type { Protocol } from '../../../impl/protocol.ts';
import { jobs, mapping } from '../../../models/leader-lease/mapping.ts';
import { model } from '../../../models/leader-lease/model.ts';
import { leadersOf, oneLeader } from '../../../models/leader-lease/steady-clocks.ts';
import { acquire } from '../../../models/leader-lease/workload.ts';
import { brokenByChance } from '../../generated-history.ts';
import { PlainStage } from '../../stage.ts';

const leaseEnds = { type: 'timer', node: 'store', timer: jobs } as const;
const nodes = { store: 'store', storage: 'storage', clients: ['alice', 'bob'] };
const honest = leaderLease(nodes);
/** More than leases can promise. */
const whateverClocksDo = oneLeader(Number.POSITIVE_INFINITY);
/** The store gives each lease for half the time that its clients count with. */
const tooShort: Protocol = {
  ...honest,
  program: (node) =>
    (node === 'store' ? leaderLease({ ...nodes, beats: 1 }) : honest).program(node),
};

/** Alice leads for a beat. Her renewal is lost, and the store gives the lease to Bob. */
function takeover(protocol: Protocol): PlainStage {
  const stage = new PlainStage(createWorld(protocol, { strict: true }), mapping);
  const lead = (client: string) => [acquire(client), ...arrive('Look', 'Free', 'Claim', 'Granted')];
  stage.play(...lead('alice'), timer('alice', 'beat jobs'), loseAll, leaseEnds, ...lead('bob'));
  expect(leadersOf(stage.world, 'jobs')).toEqual(['alice', 'bob']);
  return stage;
}

test('two leaders are no violation if the clock of the first one was too slow', () => {
  expect(oneLeader().judge(takeover(honest)).verdict).toBe('ok');
  expect(whateverClocksDo.judge(takeover(honest)).verdict).toBe('violation');
});

test('two leaders are a violation if no clock can be blamed', () => {
  expect(oneLeader().judge(takeover(tooShort))).toEqual({
    verdict: 'violation',
    broken: 'mutual exclusion',
    words: 'alice and bob both lead "jobs"',
  });
});

test('with arbitrary clocks there can be two leaders: a generated history shows it', () => {
  expect(brokenByChance(model.replay, whateverClocksDo)).toBe('mutual exclusion');
});
