import { describe, expect, it } from 'vitest';
import { readTrace } from '../../../../harness/validation/trace/trace.ts';
import { validate } from '../../../../harness/validation/trace/validate.ts';
import { tallySpec } from '../../conformance/tally-spec.ts';

const spec = tallySpec('replay');
const byClient = (value: unknown) => ({ '#map': ['c1', 'c2'].map((client) => [client, value]) });

/** As recorded before the tally had `crashes`. */
const header = {
  trace: 'lockstep',
  version: 1,
  protocol: 'tally',
  module: 'Tally',
  config: 'MCTally.cfg',
  unmentioned: 'unchanged',
  initial: {
    total: 0,
    last: byClient(0),
    open: byClient({ id: 0, busy: false }),
    requests: { '#set': [] },
  },
};
const crash = { action: 'Crash', event: { type: 'crash', node: 'server' } };
const call = {
  action: 'Call',
  args: ['c1'],
  state: { 'open[c1]': { id: 1, busy: true }, requests: { '#set': [{ source: 'c1', id: 1 }] } },
  event: { type: 'call', node: 'c1', operation: 'add' },
};

function verdictOf(lines: readonly object[], of = spec) {
  return validate(of, readTrace(lines.map((line) => JSON.stringify(line)).join('\n'), of)).verdict;
}

describe('a variable that a trace never mentions', () => {
  it('is unknown in a recorded trace', () => {
    expect(verdictOf([header, crash, call])).toBe('ok');
  });

  it('may change in a line that was recorded as a stutter', () => {
    const callsAfterCrash = tallySpec('replay', {
      find: '~open[c].busy',
      replace: '~open[c].busy /\\ crashes = 1',
    });
    expect(verdictOf([header, { ...crash, action: 'stutter' }, call], callsAfterCrash)).toBe('ok');
    expect(verdictOf([header, call], callsAfterCrash)).toBe('violation');
  });

  it('does not excuse a change of a recorded variable', () => {
    const { requests: _, ...state } = call.state;
    expect(verdictOf([header, { ...call, state }])).toBe('violation');
  });

  it('stays unchanged in a trace that was written by other means', () => {
    const { module: _, ...shorter } = header;
    expect(verdictOf([shorter, crash])).toBe('violation');
    expect(verdictOf([header, { action: 'Crash' }])).toBe('violation');
    expect(verdictOf([header, { ...crash, event: 'line 7 of server.log' }])).toBe('violation');
  });
});
