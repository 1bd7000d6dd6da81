/** An automatic mutant is a reloaded copy of the code. That alone must not count as a kill. */
import { expect, test, vi } from 'vitest';
import { defineSettings } from '../../../../../harness/conformance/model/define-model.ts';
import { stepProperty } from '../../../../../harness/conformance/model/step-property.ts';
import {
  baselineOf,
  type Protocols,
} from '../../../../../harness/conformance/mutants/automatic/baseline.ts';
import { createCodeMutantChecker } from '../../../../../harness/conformance/mutants/automatic/check-code-mutant.ts';
import { recordCalls } from '../../../../../harness/conformance/mutants/automatic/recorded-calls.ts';
import type { Protocol } from '../../../../../impl/protocol.ts';
import { tally } from '../../tally.ts';
import { clients, tallyModel } from '../../tally-model.ts';
import { tallySpec } from '../../tally-spec.ts';

const protocol = tally(clients);
const known = new WeakSet([protocol]);
const settings = defineSettings({
  draw: (fc) => fc.constant('only'),
  scope() {
    const drawn = tally(clients);
    known.add(drawn);
    return { protocol: drawn };
  },
});
const isKnown = stepProperty(
  'the model finds its protocol by identity',
  () => true,
  ({ world }) => known.has(world.protocol),
);
const base = tallyModel({ protocol });
const model = { ...base, stepProperties: [isKnown], replay: { ...base.replay, settings } };
const baseline = baselineOf(model, { replay: tallySpec('replay'), refine: tallySpec('refine') });
const calls = recordCalls(baseline, { worlds: 20, histories: 2 });

const onFailure = vi.fn();
const options = { histories: 12, newWorlds: 20, onFailure };
const statusOf = (mutant: Protocols, control?: Protocols) =>
  createCodeMutantChecker(baseline, calls, { ...options, control }).check(mutant).status;
const copyWith = (inSetting: () => Protocol): Protocols => ({
  refine: { ...base.refine.protocol },
  replay: { ...protocol },
  inSetting,
});

test('a copy of the code is not killed in a drawn setting', () => {
  expect(statusOf(copyWith(() => tally(clients)))).toBe('alike');
});

test('a failure that the reloaded, unmutated code has too is not a kill', () => {
  const deaf = copyWith(() => {
    const own = tally(clients);
    return { ...own, program: (node) => ({ ...own.program(node), receive: () => undefined }) };
  });
  expect([statusOf(deaf), statusOf(deaf, deaf)]).toEqual(['killed', 'faulty']);
  // The model's own programs pass, so nothing is reported about the protocol.
  expect(onFailure).not.toHaveBeenCalled();
});

test.each([
  ['the same initial world', {}],
  ['another initial world', { extra: true }],
])('an uncovered edge that the reloaded code has too is not a kill, with %s', (_, extra) => {
  const ignoring = tally(clients, {
    server: (honest) => ({
      receive: () => undefined,
      start(...args) {
        const { state, effects } = honest.start(...args);
        return { state: { ...state, ...extra }, effects };
      },
    }),
  });
  const deaf = { refine: ignoring, replay: ignoring };
  const worlds = model.refine.worldsMax;
  const all = recordCalls(baseline, { worlds, histories: 0 });
  const outcomeOf = (control: Protocols) =>
    createCodeMutantChecker(baseline, all, { histories: 2, newWorlds: worlds, control }).check(
      deaf,
    );
  expect(outcomeOf(copyWith(() => tally(clients)))).toEqual({
    status: 'killed',
    killedBy: 'refine: uncovered Handle',
  });
  expect(outcomeOf(deaf).status).toBe('faulty');
});

test('an exception that the reloaded code throws too is an error, not a kill', () => {
  const throwing = {
    ...protocol,
    program() {
      throw new RangeError('no program');
    },
  };
  const broken = { ...copyWith(() => tally(clients)), refine: throwing };
  expect(
    statusOf(
      broken,
      copyWith(() => tally(clients)),
    ),
  ).toBe('killed');
  expect(() => statusOf(broken, broken)).toThrow('no program');
});
