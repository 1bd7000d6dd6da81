/** The replay configuration lets any amount of time pass in one step, so a state has too many successors to list. */
import { expect, test } from 'vitest';
import { replay } from '../../../harness/conformance/replay/replay.ts';
import { loadFor } from '../../../harness/home.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';

test('a forbidden step gets its report', async () => {
  const model = await locateModel('clock-sync');
  const spec = await loadFor(model.home, model.replay.config);
  const actions = { ...model.mapping.actions, timer: () => [] };
  const { failure } = replay({ ...model, mapping: { ...model.mapping, actions } }, spec);
  expect(failure?.kind).toBe('step');
  expect(failure?.events[0]?.type).toBe('startClock');
  expect(failure?.story).toContain('It would have been allowed as Poll');
  expect(failure?.guilty?.party).toBe('mapping');
});
