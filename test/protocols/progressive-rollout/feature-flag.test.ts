/** Flags beside their specification, FeatureFlag.tla: every step of the one is a step of the other. */

import { expect, test } from 'vitest';
import { giveUpAfter, isFree } from '../../../harness/conformance/clients.ts';
import type { Model } from '../../../harness/conformance/model.ts';
import { type RefineOptions, refine } from '../../../harness/conformance/refine/refine.ts';
import { replay } from '../../../harness/conformance/replay/replay.ts';
import { locateConfig } from '../../../harness/files.ts';
import type { World } from '../../../harness/simulation/world.ts';
import { send } from '../../../impl/lib/effects.ts';
import type { Board } from '../../../impl/progressive-rollout/board.ts';
import type { HostProgram } from '../../../impl/progressive-rollout/host.ts';
import type { HostStep } from '../../../impl/progressive-rollout/host-state.ts';
import type { Message } from '../../../impl/progressive-rollout/message.ts';
import type { NodeId, Program, Protocol } from '../../../impl/protocol.ts';
import { flag, flagMapping } from '../../../models/progressive-rollout/flag-mapping.ts';
import { flagScenarios } from '../../../models/progressive-rollout/flag-scenarios.ts';
import { model } from '../../../models/progressive-rollout/model.ts';
import { refined } from '../../../models/progressive-rollout/scopes.ts';
import { open, showTo, turnOff } from '../../../models/progressive-rollout/workload.ts';
import { loadSpecFile } from '../../../scripts/engine/engine.ts';
import { rootModule, specFolder } from '../../../scripts/repository.ts';
import { isWhole } from '../../effort.ts';

async function specOf(config: string) {
  const path = locateConfig(`${specFolder(model.name)}/${config}`);
  return loadSpecFile(rootModule(path), path);
}

const users = ['alice', 'bob'];

/** The switch is thrown late, or nobody would see anything. */
function pagesAndFlags(world: World) {
  const { notice } = (world.nodes.get('share')?.state ?? {}) as Partial<Board>;
  const share = notice?.table.get(flag) ?? 0;
  return [
    ...users.filter((user) => isFree(world, user)).map((user) => open(user)),
    share < 90 ? showTo(share + 8) : turnOff(),
    ...giveUpAfter(world, 40),
  ];
}

test.runIf(isWhole)(
  'in random runs every step that concerns a flag is one of the specification',
  async () => {
    const config = 'MCFeatureFlagReplay.cfg';
    const shares = Array.from({ length: 101 }, (_, percent) => percent);
    const { settings: _settings, ...fixed } = model.replay;
    const flags: Model = {
      ...model,
      mapping: flagMapping({ users, shares }),
      replay: { ...fixed, config, outside: pagesAndFlags },
      evidence: { ...model.evidence, operations: 100 },
      scenarios: flagScenarios,
    };
    const result = replay(flags, await specOf(config));
    expect(result.failure?.story).toBeUndefined();
    expect(result.shortfalls).toEqual([]);
  },
);

/** A host that does not count its pages, and a user that asks once: this network never forgets a message. */
function small(user: NodeId, host: HostProgram): Protocol {
  const uncounted = (step: HostStep): HostStep =>
    step && { ...step, state: { ...step.state, served: 0, failed: 0 } };
  const asking: Program<object, Message> = {
    start: (source) => ({
      state: {},
      effects: [send({ type: 'Open', source, dest: 'h1', number: 0, user, flag })],
    }),
    receive: () => undefined,
  };
  const programs = new Map<NodeId, ReturnType<Protocol['program']>>([
    ['h1', { ...host, timeout: (state, timer) => uncounted(host.timeout?.(state, timer)) }],
    [user, asking],
  ]);
  return {
    ...refined,
    nodes: [...refined.nodes, user],
    program: (node) => programs.get(node) ?? refined.program(node),
  };
}

async function compare(host: HostProgram, options: RefineOptions = {}) {
  const config = 'MCFeatureFlagRefine.cfg';
  const flags: Model = {
    ...model,
    // Bob is in bucket 32: the first share does not reach him, and the second one does.
    mapping: flagMapping({ users: ['bob'], shares: [0, 20, 100] }),
    refine: {
      config,
      protocol: small('bob', host),
      options: { network: 'set' },
      worldsMax: 20_000,
      faults: ['crash'],
      crashesMax: 1,
      crashable: ['h1'],
      outside: () => [showTo(20), showTo(100), turnOff()],
    },
  };
  return refine(flags, await specOf(config), options);
}

const host = refined.program('h1') as HostProgram;

test.runIf(isWhole)(
  'in a small world the code takes every step of the specification, and no others',
  async () => {
    const result = await compare(host);
    expect(result.failure?.story).toBeUndefined();
    expect(result).toMatchObject({ verdict: 'ok', worlds: 11_456, specStates: 300, edges: 888 });
  },
);

test('a host that believes what it has heard last is noticed', async () => {
  const gullible: HostProgram = {
    ...host,
    receive: (state, message) =>
      host.receive(
        message.type === 'Board'
          ? { ...state, memory: { ...state.memory, [message.board]: new Map() } }
          : state,
        message,
      ),
  };
  const result = await compare(gullible, { failFast: true, buildsReport: false });
  expect(result.failure).toMatchObject({ kind: 'step', name: 'Learn' });
});
