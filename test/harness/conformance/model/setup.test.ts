/** A model's `checks` in each kind of run, the common properties, and recorded costs. */
import { expect, test } from 'vitest';
import { refine } from '../../../../harness/conformance/checks/refine.ts';
import { replay } from '../../../../harness/conformance/checks/replay.ts';
import { soakModel } from '../../../../harness/conformance/checks/soak.ts';
import {
  defineModel,
  defineSettings,
  durableBeforeSent,
  type NodeStep,
  type StepProperty,
  stepProperty,
  timerBounds,
  withSetup,
} from '../../../../harness/model-api.ts';
import { register, registerModel } from '../soak/register.ts';
import { tallyModel } from '../tally-model.ts';
import { tallySpec } from '../tally-spec.ts';

const brief = { buildsReport: false, shrinkTriesMax: 0 };
const failingIn = (wanted: string) => (setup: string) => ({
  stepProperties: [
    stepProperty(
      setup,
      () => true,
      () => setup !== wanted,
    ),
  ],
});

test.each(['fixed', 'drawn', 'refined'])(
  'only the %s scope gets the checks of its setup',
  (bad) => {
    const { replay: scope, refine: small, ...rest } = tallyModel();
    const settings = defineSettings({
      draw: (fc) => fc.constant('drawn'),
      scope: (setup) => ({ protocol: withSetup(scope.protocol, setup) }),
    });
    const model = defineModel({
      ...rest,
      checks: failingIn(bad),
      replay: { ...scope, histories: 3, settings, protocol: withSetup(scope.protocol, 'fixed') },
      refine: { ...small, protocol: withSetup(small.protocol, 'refined') },
    });
    expect(defineModel(model).stepProperties).toHaveLength(1);
    const results = [
      replay(model, tallySpec('replay'), { ...brief, histories: 3 }),
      refine(model, tallySpec('refine'), { ...brief, worldsMax: 50 }),
    ];
    expect(results.flatMap(({ failure }) => failure?.name ?? [])).toEqual([bad]);
  },
);

test('a soak gets the checks of its setup, and never runs without them', () => {
  const checks = failingIn('soaked');
  const model = registerModel(undefined, { cluster: () => withSetup(register(), 'soaked') });
  expect(soakModel({ ...model, checks }, { failFast: true }).failures[0]?.name).toBe('soaked');
  expect(() => soakModel({ ...registerModel(), checks })).toThrow('without withSetup');
});

test('a recorded cost limits the runs of the default seed, unless a bound is stated', () => {
  const recorded = { costs: { messagesPerOperation: 0.5 } };
  const model = { ...registerModel(undefined, { bounds: {} }), recorded };
  expect(soakModel(model, { run: 0 }).failures[0]?.summary).toMatch(
    /^messagesPerOperation: .* the recorded cost of 0.5: .* soak --update$/,
  );
  const bounded = registerModel(undefined, { bounds: { messagesPerOperation: 1 } });
  expect(soakModel({ ...bounded, recorded }, { run: 0 }).failures[0]?.summary).toMatch(
    /is above the bound of 1: .* without faults$/,
  );
  expect(soakModel(model, { run: 0, seed: 3 }).failures).toEqual([]);
  expect(soakModel({ ...registerModel(), recorded }, { run: 0 }).failures).toEqual([]);
});

const persist = { kind: 'persist' };
const send = { kind: 'send', message: { type: 'Ack' } };
const set = (timer: string, ticks: number) => ({ kind: 'setTimer', timer, ticks });
const timers = timerBounds({ retry: 5, lease: [3, 4] });

test.each<[StepProperty, object[], boolean | string]>([
  [durableBeforeSent(), [persist, send], true],
  [durableBeforeSent(), [persist, send, persist], 'Ack is sent first'],
  [durableBeforeSent(), [{ kind: 'complete' }, persist], 'the call completes first'],
  [timers, [set('retry', 0), set('lease', 3), set('other', 99)], true],
  [timers, [set('retry s1', 6)], '"retry s1" is set to 6 ticks, outside of 0 to 5'],
  [timers, [set('lease', 2)], '"lease" is set to 2 ticks, outside of 3 to 4'],
])('common property %#', ({ appliesTo, holds }, effects, result) => {
  const step = { effects } as unknown as NodeStep;
  expect(appliesTo(step) && holds(step)).toBe(result);
});
