/**
 * Replay and refine use one configuration. If it gives no evidence, the other configurations decide
 * the blame.
 */
import { expect, it } from 'vitest';
import { refine } from '../../../../harness/conformance/checks/refine.ts';
import type { CheckResult } from '../../../../harness/conformance/result/result.ts';
import { cases } from '../../../effort.ts';
import { tally } from '../tally.ts';
import { clients, type Parts, tallyModel } from '../tally-model.ts';
import { type SpecOptions, tallySpec } from '../tally-spec.ts';

const counts = { distinct: 32, generated: 65, depth: 7 };

/** The blame, given this result for the check of `MCTally.cfg`. */
function guiltyWith(
  parts: Parts,
  planted: SpecOptions,
  checked: Partial<CheckResult>,
  recorded = counts,
) {
  const configs = [{ file: 'MCTally.cfg', expect: { verdict: 'ok' as const, ...recorded } }];
  const rest = { module: 'Tally', exitCode: 0, seconds: 0, properties: [] };
  const check = (config: string) => ({
    config,
    verdict: 'ok' as const,
    ...counts,
    ...rest,
    ...checked,
  });
  const model = tallyModel({ ...parts, model: { configs } });
  return refine(model, tallySpec('refine', planted), { check }).failure?.guilty;
}

const stricter = { find: 'm.id > last[m.source]', replace: 'm.id > last[m.source] + 1' };
const laxer = { find: '  /\\ last[c] = open[c].id\n' };
const breaks = { verdict: 'violation', violated: 'AnswersProp' } as const;

const harmless = [
  ['forbids a step that harms nobody', stricter],
  ['allows a step that harms nobody', laxer],
] as const;

it.each(harmless.slice(0, cases(2, 1)))(
  'a specification that %s is blamed by its other configurations',
  (_, planted) => {
    expect(guiltyWith({}, planted, breaks)).toEqual({
      party: 'specification',
      reason: 'the specification alone violates AnswersProp in MCTally.cfg',
    });
    const changed = guiltyWith({}, planted, { distinct: 31 });
    expect(changed?.party).toBe('undecided');
    expect(changed?.reason).toContain('has changed since its counts were recorded (MCTally.cfg');
    expect(guiltyWith({}, planted, {}, {} as never)?.reason).not.toContain('has changed');
  },
);

it('code with an inconsistent client history is blamed, whatever the specification does', () => {
  const protocol = tally(clients, {
    server: (honest) => ({
      receive: (state, message) => honest.receive({ ...state, last: new Map() }, message),
    }),
  });
  expect(guiltyWith({ protocol }, {}, breaks)?.party).toBe('implementation');
});
