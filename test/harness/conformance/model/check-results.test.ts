/** Every kind of check has the same convention for its result, in replay and in the soak. */
import { describe, expect, test } from 'vitest';
import { replay } from '../../../../harness/conformance/checks/replay.ts';
import { soakModel } from '../../../../harness/conformance/checks/soak.ts';
import { grammarFiles } from '../../../../harness/files.ts';
import { kv, nodeInvariant, scenario, stepProperty } from '../../../../harness/model-api.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { dealerModel, dealerSpec } from '../dealer.ts';
import { registerModel } from '../soak/register.ts';

await loadGrammar(grammarFiles);
const spec = dealerSpec();
const dealer = dealerModel(({ secret }) => secret);
const actions = { ...dealer.mapping.actions, startClock: 'stutter', elapse: 'stutter' } as const;
const scope = { ...dealer.replay, clock: { share: 1 } };

function replayed(fields: object): string | undefined {
  const model = { ...dealer, mapping: { ...dealer.mapping, actions }, replay: scope, ...fields };
  return replay(model, spec, { histories: 5, shrinkTriesMax: 0 }).failure?.story;
}

function soaked(fields: object): string | undefined {
  return soakModel(registerModel(undefined, { ...fields, ticks: 20, bounds: {} }), { run: 0 })
    .failures[0]?.report;
}

const name = 'mine';
const always = () => true;
const both = [replayed, soaked];

type Row = [
  string,
  runs: typeof both,
  ofUndefined: 'passes' | 'refused',
  (check: () => never) => object,
];

const rows: Row[] = [
  [
    'nodeInvariant',
    both,
    'refused',
    (holds) => ({ invariants: [nodeInvariant(name, always, holds)] }),
  ],
  ['violation', both, 'passes', (violation) => ({ invariants: [{ name, violation }] })],
  [
    'stepProperty',
    both,
    'refused',
    (holds) => ({ stepProperties: [stepProperty(name, always, holds)] }),
  ],
  [
    'timed',
    both,
    'passes',
    (step) => ({ timed: [{ name, observe: () => ({ step, advance: step }) }] }),
  ],
  ['condition', both, 'refused', (judge) => ({ condition: { name, judge } })],
  ['settled', [replayed], 'passes', (settled) => ({ replay: { ...scope, settled } })],
  [
    'scenario',
    [replayed],
    'passes',
    (check) => ({ scenarios: [scenario(name).check(always, check)] }),
  ],
  ['wrong', [replayed], 'passes', (wrong) => ({ scenarios: [{ name, events: [], wrong }] })],
  ['at', [soaked], 'refused', (holds) => ({ checks: [{ name, at: 'end', holds }] })],
  ['withinTicks', [soaked], 'refused', (holds) => ({ checks: [{ name, withinTicks: 5, holds }] })],
];

describe.each(rows)('%s', (_, runs, ofUndefined, fieldsWith) => {
  for (const run of runs)
    test(`${run.name}: true passes, false and texts fail, and other results are refused`, () => {
      const reportOf = (result: unknown) => run(fieldsWith(() => result as never));
      expect(reportOf(true)).toBeUndefined();
      expect(reportOf('overdrawn')).toContain('overdrawn');
      for (const result of [false, '']) expect(reportOf(result)).toBeDefined();
      for (const junk of [Promise.resolve(true), 0, null, [], { verdict: 'fine' }, always])
        expect(() => reportOf(junk)).toThrow(/^the check '(mine|settled)' returned/);
      if (ofUndefined === 'passes') expect(reportOf(undefined)).toBeUndefined();
      else expect(() => reportOf(undefined)).toThrow('returned undefined');
    });
});

test('an object whose `apply` returns no list of answers is refused', () => {
  expect(() => soaked({ object: { ...kv, apply: always } })).toThrow('a list of { state, output }');
});

test('a promise does not hide the differences of a compaction', () => {
  const compaction = { normalise: () => Promise.resolve(), why: '' };
  expect(() => soakModel({ ...registerModel(), compaction }, { run: 0 })).toThrow('a promise');
});
