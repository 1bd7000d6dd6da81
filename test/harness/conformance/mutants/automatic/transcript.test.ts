/** The histories are skipped for a mutant only if nothing that they ask of it can tell it from the unmutated code. */
import { expect, test } from 'vitest';
import { defineSettings } from '../../../../../harness/conformance/define-model.ts';
import {
  baselineOf,
  type Protocols,
} from '../../../../../harness/conformance/mutants/automatic/baseline.ts';
import { createNewHistories } from '../../../../../harness/conformance/mutants/automatic/new-histories.ts';
import { createTranscript } from '../../../../../harness/conformance/mutants/automatic/transcript.ts';
import type { Protocol } from '../../../../../impl/protocol.ts';
import { tally } from '../../tally.ts';
import { clients, tallyModel } from '../../tally-model.ts';
import { tallySpec } from '../../tally-spec.ts';

const withProgram = (changes: object): Protocol => {
  const own = tally(clients);
  return { ...own, program: (node) => ({ ...own.program(node), ...changes }) };
};
const keepAll = (_: string, records: unknown[]) => records;
const correct = () => withProgram({ compacted: keepAll });

const settings = defineSettings({
  draw: (fc) => fc.constantFrom(1, 2),
  scope: () => ({ protocol: correct() }),
});
const base = tallyModel({ protocol: correct() });
const model = { ...base, replay: { ...base.replay, settings } };
const baseline = baselineOf(model, { replay: tallySpec('replay'), refine: tallySpec('refine') });

const copy = (): Protocols => ({
  refine: { ...base.refine.protocol },
  replay: correct(),
  inSetting: correct,
});
const histories = createNewHistories(baseline, { histories: 12, control: copy() });
const inSecondSetting = (other: () => Protocol): Protocols => ({
  ...copy(),
  inSetting: (setting) => (setting === 2 ? other() : correct()),
});

test('another copy of the code is alike', () => {
  expect(histories.areAlikeFor(copy())).toBe(true);
});

test.each([
  ['a handler', () => withProgram({ compacted: keepAll, receive: () => undefined })],
  ['its compaction', () => withProgram({ compacted: () => [] })],
  ['the functions that it has', () => tally(clients)],
  ['its nodes', () => ({ ...correct(), clients: [] })],
  ['throwing', () => JSON.parse('')],
])('a mutant that differs in one setting is not alike: %s', (_, other) => {
  expect(histories.areAlikeFor(inSecondSetting(other))).toBe(false);
});

test('nothing is alike if the unmutated code fails', () => {
  const broken = inSecondSetting(() => withProgram({ receive: () => undefined }));
  expect(createNewHistories(baseline, { histories: 12, control: broken }).areAlikeFor(broken)).toBe(
    false,
  );
});

test.each([
  ['a Map', (keys: string[]) => new Map(keys.map((key) => [key, 0]))],
  ['a Set', (keys: string[]) => new Set(keys)],
  ['an object', (keys: string[]) => Object.fromEntries(keys.map((key) => [key, 0]))],
])('the order of %s counts, because a later step may iterate over it', (_, collect) => {
  const inOrder = (keys: string[]): Protocols => ({
    ...copy(),
    replay: withProgram({ compacted: () => [collect(keys)] }),
  });
  const { recording, matches } = createTranscript(inOrder(['a', 'b']));
  recording.replay.program(clients[0] as string).compacted?.('', []);
  expect([matches(inOrder(['a', 'b'])), matches(inOrder(['b', 'a']))]).toEqual([true, false]);
});

test('nothing matches a transcript that has overflowed', () => {
  const { recording, matches } = createTranscript(copy(), 1);
  const compact = (node: string) => recording.replay.program(node).compacted?.(node, []);
  compact(clients[0] as string);
  expect(matches(copy())).toBe(true);
  compact(clients[1] as string);
  expect(matches(copy())).toBe(false);
});
