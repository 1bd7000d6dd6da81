/**
 * A forbidden step gets its report even if the configuration allows more steps than can be listed.
 */
import { expect, test } from 'vitest';
import { replay } from '../../../../harness/conformance/checks/replay.ts';
import { defineMapping } from '../../../../harness/conformance/model/mapping.ts';
import { loadSpec } from '../../../../harness/tla/engine.ts';
import { memoryResolver } from '../../../../harness/tla/resolver.ts';
import { input, modelOf, retransmitter, type Sender } from '../timed/fixtures.ts';

/**
 * The report for a mapping that calls `Send` a stuttering step. One input counts as `sends` of
 * them.
 */
function reportWith(values: string, sends = 1) {
  const text = `---- MODULE Wide ----
EXTENDS Naturals
VARIABLES next, other
Init == next = 1 /\\ other = 0
Send == next' = next + 1 /\\ UNCHANGED other
Next == Send \\/ \\E value \\in ${values} : other' = value /\\ UNCHANGED next
====`;
  const spec = loadSpec({
    resolver: memoryResolver({ 'Wide.tla': text }),
    specPath: 'Wide.tla',
    config: { text: 'INIT Init\nNEXT Next', file: 'Wide.cfg' },
  });
  const mapping = defineMapping({
    module: 'Wide',
    abstraction: ({ nodes }) => ({
      next: 1 + sends * ((nodes.get('a') as { state: Sender }).state.next - 1),
      other: 0,
    }),
    actions: { input: () => [] },
  });
  const model = modelOf(retransmitter(), [input('a', 'send')], { histories: 2 }, []);
  return replay({ ...model, mapping, replay: { ...model.replay, config: 'Wide.cfg' } }, spec)
    .failure?.story;
}

test('Next has a billion successors', () => {
  expect(reportWith('1..1000000000')).toContain('It would have been allowed as Send');
});

test('a sequence of actions is found among thousands of successors', () => {
  expect(reportWith('1..3000', 3)).toMatch(/as\s+Send,\s+then\s+Send,\s+then\s+Send/);
});

test('Next ranges over an infinite set', () => {
  expect(reportWith('Nat')).toContain('allows in this state cannot be listed');
});
