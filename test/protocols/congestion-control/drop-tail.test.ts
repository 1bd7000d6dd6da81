import { expect, test } from 'vitest';
import { soakModel } from '../../../harness/conformance/checks/soak.ts';
import { model } from '../../../models/congestion-control/model.ts';
import { soak } from '../../../models/congestion-control/soak.ts';

test('with drop tail, the soak meets every bound but the one on starvation', () => {
  const draw = soak.draw as NonNullable<typeof soak.draw>;
  const withDropTail: typeof soak = {
    ...soak,
    draw: (fc) => draw(fc).map((drawn) => ({ ...drawn, dropPolicy: 'tail' })),
    bounds: { ...soak.bounds, starvationTicks: { waived: 'drop tail can lock a sender out' } },
  };
  const { verdict, failures } = soakModel({ ...model, soak: withDropTail });
  expect(failures.map(({ summary }) => summary)).toEqual([]);
  expect(verdict).toBe('ok');
});
