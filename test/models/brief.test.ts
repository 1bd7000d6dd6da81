/** The quick check of every protocol. In CI the other files of this folder run all of it, so it is not repeated there. */
import { describe, expect, test } from 'vitest';
import { historiesShare, quickCheck } from '../../harness/conformance/checks/quick-check.ts';
import { loadFor } from '../../harness/project-paths.ts';
import { isWhole } from '../effort.ts';
import { models } from './models.ts';

// One protocol keeps the quick check itself tested in CI.
const checked = isWhole ? models.slice(0, 1) : models;

for (const model of checked)
  describe(model.name, () => {
    test('scenarios, histories, refine and soak find no fault', async () => {
      const specs = {
        replay: await loadFor(model.project, model.replay.config),
        refine: await loadFor(model.project, model.refine.config),
      };
      const { failure, replayed, refined } = quickCheck(model, specs, { explains: true });
      expect(failure?.report).toBeUndefined();
      expect(refined?.steps).toBeGreaterThan(0);
      expect(refined?.explained).toBe(refined?.steps);
      expect(replayed?.operations).toBeGreaterThanOrEqual(
        (model.evidence.operations * historiesShare) / 2,
      );
      expect(Object.values(replayed?.faults ?? {}).some(({ bitten }) => bitten > 0)).toBe(true);
    });
  });
