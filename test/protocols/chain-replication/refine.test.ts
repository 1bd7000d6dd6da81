/** The refinement scope with retirements detects a planted fault. The models' suite checks that it passes otherwise. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Model } from '../../../harness/conformance/model.ts';
import { refine } from '../../../harness/conformance/refine/refine.ts';
import { mapping } from '../../../models/chain-replication/mapping.ts';
import { model } from '../../../models/chain-replication/model.ts';
import { loadSpecFile } from '../../../scripts/engine/engine.ts';
import { isWhole } from '../../effort.ts';

const folder = join(import.meta.dirname, '../../../specs/chain-replication');
const scope = model.refineAlso?.[1] as Model['refine'];

test.runIf(isWhole)(
  'a step under a wrong name is found',
  async () => {
    const spec = await loadSpecFile(
      join(folder, 'MCChainReplication.tla'),
      join(folder, 'configs', scope.config),
    );
    const misnamed = {
      ...mapping,
      actions: { ...mapping.actions, input: () => ['RemoveServer', 'b'] as const },
    };
    const { verdict, failure } = refine({ ...model, mapping: misnamed, refine: scope }, spec, {
      failFast: true,
    });
    expect([verdict, failure?.name]).toEqual(['violation', 'RemoveServer']);
  },
  120_000,
);
