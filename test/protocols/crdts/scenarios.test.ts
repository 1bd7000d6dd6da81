/**
 * The famous failures, each with its whole trace in a file; `npx vitest run -u` rewrites. Replay checks their results, and that
 * the specification allows each step.
 */
import { expect, test } from 'vitest';
import type { Move } from '../../../harness/conformance/scenario.ts';
import { scenarios } from '../../../models/crdts/scenarios.ts';
import { Stage } from './stage.ts';

const files = ['old-backup', 'counting-in-a-new-life', 'add-wins', 'wrong-clocks', 'interleaving'];

test.each(files.map((file, index) => [scenarios[index]!.name, file, scenarios[index]!] as const))(
  '%s',
  async (_, file, { events, wrong }) => {
    const stage = new Stage().play(...(events as readonly Move[]));
    expect(wrong({ world: stage.world, steps: stage.steps })).toBe(undefined);
    await expect(stage.trace()).toMatchFileSnapshot(`scenarios/${file}.txt`);
  },
);
