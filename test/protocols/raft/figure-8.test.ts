/**
 * The bug of figure 8 violates the invariants that the paper names, although a crash has erased the
 * commit index.
 */

import { expect, test } from 'vitest';
import { bind } from '../../../harness/conformance/mapping/session.ts';
import type { Model } from '../../../harness/conformance/model/model.ts';
import { createModuleGraph } from '../../../harness/conformance/mutants/module-graph.ts';
import { applyPatches, loadCompiler } from '../../../harness/conformance/mutants/patch.ts';
import { moduleHost } from '../../../harness/files.ts';
import { crash, createWorld, type Move } from '../../../harness/model-api.ts';
import { loadFor } from '../../../harness/project-paths.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';
import { root } from '../../../scripts/repository.ts';
import { isWhole } from '../../effort.ts';

test.runIf(isWhole)(
  'counting the copies of an old entry violates Leader Completeness and State Machine Safety',
  async () => {
    const { project, mutants, scenarios } = await locateModel('raft');
    const { code = [], demonstration } =
      mutants.find(({ source }) => source.includes('figure 8')) ?? {};
    const { events } = scenarios?.find(({ name }) => name === demonstration) ?? {};
    const host = moduleHost(root);
    const patched = applyPatches(code, (file) => host.read(file), await loadCompiler());
    const loaded = await createModuleGraph(host).load('models/raft/model.ts', patched);
    const { mapping, replay } = (loaded as { model: Model }).model;
    const { world } = playedOrThrow(createWorld(replay.protocol, replay.options), events as Move[]);
    const session = bind(await loadFor(project, replay.config), mapping, replay);
    expect(session.violatedInvariant(session.stateOf(world))).toBe('LeaderCompletenessInv');
    const leaderless = playedOrThrow(world, [crash('s2')]).world;
    expect(session.violatedInvariant(session.stateOf(leaderless))).toBe('StateMachineSafetyInv');
  },
);
