/**
 * The fault "restart with other options" finds an option that is declared changeable, but decides
 * what records mean.
 */
import { expect, test } from 'vitest';
import { replay, replayEvents } from '../../../../harness/conformance/checks/replay.ts';
import { defineSettings } from '../../../../harness/conformance/model/define-model.ts';
import type { Model } from '../../../../harness/conformance/model/model.ts';
import { variationProblem } from '../../../../harness/conformance/run/stored-variation.ts';
import { inVariation } from '../../../../harness/conformance/run/variation.ts';
import { withOptions } from '../../../../impl/lib/option-classes.ts';
import type { Effect, Protocol } from '../../../../impl/protocol.ts';
import { parseRun, textOfRun } from '../../../../scripts/replay/failure-file.ts';
import { tally } from '../tally.ts';
import { clients, tallyModel } from '../tally-model.ts';
import { tallySpec } from '../tally-spec.ts';

type Options = { readonly format: number; readonly batch: number };

/**
 * The server skips records of another format, so it is correct with any one format. `batch` has no
 * effect.
 */
function formatted({ format }: Options): Protocol {
  const stamped = (effect: Effect): Effect =>
    effect.kind === 'persist'
      ? { ...effect, record: { ...(effect.record as object), format } }
      : effect;
  return tally(clients, {
    server: ({ start, receive }) => ({
      start: (self, records, files) =>
        start(
          self,
          records.filter((record) => (record as Options).format === format),
          files,
        ),
      receive(state, message) {
        const step = receive(state, message);
        return step && { ...step, effects: step.effects.map(stamped) };
      },
    }),
  });
}

function modelWith(changeable: readonly (keyof Options)[]): Model {
  const fixed = (['format', 'batch'] as const).filter((name) => !changeable.includes(name));
  const protocolFor = (options: Options) =>
    withOptions(formatted(options), options, { fixed, changeable });
  const settings = defineSettings({
    draw: (fc) => fc.record({ format: fc.constantFrom(1, 2), batch: fc.constantFrom(1, 8) }),
    scope: (options) => ({ protocol: protocolFor(options) }),
  });
  const model = tallyModel({ protocol: protocolFor({ format: 1, batch: 1 }) });
  const evidence = { operations: 0, effectiveFaults: {} };
  return { ...model, evidence, replay: { ...model.replay, histories: 80, settings } };
}

const spec = tallySpec('replay');

test('only changeable options change, and they are reported', () => {
  const { verdict, depth } = replay(modelWith(['batch']), spec);
  expect([verdict, depth?.restarts?.options]).toEqual(['ok', ['batch']]);
});

test('an option that is wrongly changeable is a violation, and its stored list repeats it', () => {
  const model = modelWith(['batch', 'format']);
  const { failure } = replay(model, spec);
  expect(failure?.kind).toBe('consistency');
  const stored = parseRun(textOfRun({ events: [], ...failure }), 'the test');
  const formats = [stored.setting, stored.restartSetting].map((each) => (each as Options).format);
  expect(formats.sort()).toEqual([1, 2]);
  expect(variationProblem(model, stored)).toBeUndefined();
  expect(replayEvents(inVariation(model, stored), spec, stored.events)?.kind).toBe('consistency');
  expect(variationProblem(modelWith(['batch']), stored)).toContain('restartSetting must change');
});
