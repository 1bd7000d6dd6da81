/**
 * Scenarios on the store of three replicas, checked step by step against LeaderLease.tla and SteadyClocks.tla. The model's own
 * scenarios begin with a store of one node, so these run in a variant of it.
 */
import { expect, test } from 'vitest';
import { defineModel } from '../../../harness/conformance/define-model.ts';
import {
  arrive,
  arriveAndDie,
  crash,
  cut,
  loseAll,
  timer,
  work,
} from '../../../harness/conformance/moves.ts';
import { failingScenario } from '../../../harness/conformance/replay/play-scenario.ts';
import { stageOf } from '../../../harness/conformance/replay/stage.ts';
import { scenario } from '../../../harness/conformance/scenario.ts';
import { loadFor } from '../../../harness/home.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { leaderLease } from '../../../impl/leader-lease/leader-lease.ts';
import { leading } from '../../../models/leader-lease/checks.ts';
import { model } from '../../../models/leader-lease/model.ts';
import { beats } from '../../../models/leader-lease/moves.ts';
import { clients, nodes, replicas, smallRaft } from '../../../models/leader-lease/settings.ts';
import { acquire, release, write } from '../../../models/leader-lease/workload.ts';
import { withStoppedClocks } from '../../../models/lib/raft-group.ts';

const protocol = withStoppedClocks(leaderLease({ ...nodes, clients, replicas, raft: smallRaft }));
const all = work(...protocol.nodes);
const aliceLeads = [all, timer('store', 'election'), all, acquire('alice'), all];
const failover = [timer('store3', 'election'), loseAll, timer('store2', 'election'), all];
const renewal = [...beats('alice'), all];

const scenarios = [
  scenario('the leader of the store crashes, and Alice keeps her lease and her token')
    .from("etcd: a new leader's lessor refreshes all leases")
    .play(aliceLeads, crash('store'), failover, renewal, renewal, renewal)
    .play(acquire('bob'), all, write('alice', 1, 'a'), all)
    .check(leading('alice acquire 1, bob acquire null, alice write true', 'alice')),
  scenario('Alice reaches only a deposed leader of the store, so she stops before Bob leads')
    .from('Ongaro 2014, section 6.4: a deposed leader must not answer from its own state')
    .play(aliceLeads, cut(['store', 'alice'], replicas), cut(replicas, ['store', 'alice']))
    .play(failover, renewal, renewal, renewal, timer('store2', 'lease jobs'), all)
    .play(acquire('bob'), all, write('bob', 2, 'b'), all)
    .check(leading('alice acquire 1, bob acquire 2, bob write true', 'bob')),
  scenario('Alice crashes when her claim has gone to one replica, and Bob waits for the expiry')
    .from('a crash between the copies of a request')
    .play(all, timer('store', 'election'), all, acquire('alice'), arrive('Look store'))
    .play(work('store', ...replicas), arriveAndDie('Free', 3))
    .play(all, acquire('bob'), all, timer('store', 'lease jobs'), all, acquire('bob'), all)
    .check(leading('alice acquire unknown, bob acquire null, bob acquire 2', 'bob')),
  scenario('Alice crashes when her release has gone to one replica, and Bob leads at once')
    .from('a crash between the copies of a request')
    .play(aliceLeads, { ...release('alice', 1), crashAfter: 3 } as Event, all, acquire('bob'), all)
    .check(leading('alice acquire 1, alice release unknown, bob acquire 2', 'bob')),
];

const variant = defineModel({ ...model, replay: { ...model.replay, protocol }, scenarios });
const paths = { specs: 'specs/leader-lease', libraries: ['specs/lib'] };

test.each(scenarios)('$name', async (one) => {
  const { session, checks } = stageOf(variant, await loadFor(paths, variant.replay.config));
  expect(failingScenario(session, checks, [one])?.found).toBeUndefined();
});
