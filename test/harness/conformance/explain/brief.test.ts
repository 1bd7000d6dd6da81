/**
 * The brief report: what it says first, which steps it shows, and the limits of the work behind it.
 */
import { describe, expect, it } from 'vitest';
import { replay, replayEvents } from '../../../../harness/conformance/checks/replay.ts';
import { sameData } from '../../../../harness/conformance/model/compared.ts';
import type { Model } from '../../../../harness/conformance/model/model.ts';
import { stepProperty } from '../../../../harness/conformance/model/step-property.ts';
import { briefReport } from '../../../../harness/conformance/report/brief.ts';
import type { Failure } from '../../../../harness/conformance/result/result.ts';
import { Investigation } from '../../../../harness/conformance/shrink/investigation.ts';
import type { Event } from '../../../../harness/simulation/event.ts';
import { type Planted, type Server, server, tally } from '../tally.ts';
import { clients, tallyMapping, tallyModel } from '../tally-model.ts';
import { type SpecOptions, tallySpec } from '../tally-spec.ts';

/** The server does not deduplicate requests. */
const forgets: Planted = {
  server: (honest) => ({
    receive: (state, message) =>
      honest.receive(
        {
          ...state,
          last: new Map([...state.last].filter(([client]) => client !== message.source)),
        },
        message,
      ),
  }),
};
const broken = tallyModel({ protocol: tally(clients, forgets) });

const call: Event = { type: 'call', node: 'c1', operation: 'add' };
const deliver = {
  type: 'deliver',
  message: { type: 'Add', source: 'c1', dest: 's', id: 1 },
} as Event;
const retry: Event = { type: 'timer', node: 'c1', timer: 'retry' };

/** The lines of the brief report for these events, without the side at fault. */
function briefOf(
  model: Model,
  events: readonly Event[],
  planted: SpecOptions = {},
): readonly string[] {
  const investigation = new Investigation({ seconds: 0 });
  const failure = replayEvents(model, tallySpec('replay', planted), events, { investigation });
  return briefReport(failure as Failure).split('\n');
}

describe('what went wrong', () => {
  it("is the action's own conjunct, with its arguments and what it reads from the state", () => {
    const planted = {
      find: 'Handle(m) ==\n  /\\ m \\in requests\n  /\\ m.id > last[m.source]',
      replace:
        'After(c, n) == n > last[c]\nIsNew(c, n) == After(c, n)\nHandle(m) ==\n  /\\ m \\in requests\n  /\\ IsNew(m.source, m.id)',
    };
    expect(briefOf(broken, [call, deliver, retry, deliver], planted).slice(0, 5)).toEqual([
      'The specification does not allow this step as Handle([id |-> 1, source |-> c1]): IsNew(c1, 1) is',
      'false.',
      '  n > last[c] is false',
      '  n = 1',
      '  last[c1] = 1',
    ]);
  });

  it('has both values of an update', () => {
    const planted = { find: '![m.source] = m.id]', replace: '![m.source] = m.id + 1]' };
    expect(briefOf(tallyModel(), [call, deliver], planted)).toContain(
      "  last'[c1]: 2 in the specification, 1 in the code",
    );
  });

  it('has the values of a violated invariant', () => {
    expect(briefOf(tallyModel(), [call, deliver], { invariant: 'Few' }).slice(0, 3)).toEqual([
      'Invariant Few is false in a state that the code reaches.',
      '  total < 1 is false',
      '  total = 1',
    ]);
  });

  const withProperty = (holds: (before: Server, after: Server) => boolean): readonly string[] => {
    const property = stepProperty<Server>(
      'it',
      ({ node }) => node === server,
      ({ before, after }) => holds(before, after),
    );
    return briefOf({ ...tallyModel(), stepProperties: [property] }, [call, deliver]).slice(1, 4);
  };

  it('has both values that a property compared', () => {
    expect(withProperty((_, after) => sameData([after.total], [7]))).toEqual([
      '  Its last comparison failed:',
      '    left   [1]',
      '    right  [7]',
    ]);
  });

  it('has the change of the state if the property failed after a comparison that held', () => {
    const [first] = withProperty(
      (before, after) => !sameData(1, 2) && sameData(1, 1) && after.total === before.total,
    );
    expect(first).toBe('  state.total: 0 before, 1 after');
  });
});

const rowsOf = (lines: readonly string[]) => lines.filter((line) => /^ ?\d+ {2}/.test(line));

it('a run of 60 events is shown whole, with the fields that each step changed', () => {
  const lines = briefOf(broken, [call, deliver, ...Array(57).fill(retry), deliver]);
  expect(rowsOf(lines)).toHaveLength(60);
  expect(lines.join('\n')).toMatch(/busy: false -> true.*total: 0 -> 1.*total: 1 -> 2/s);
  expect(lines.join('\n')).not.toContain('not shown');
});

it('a failure of `settled` shows the steps of settling, and the final states', () => {
  const model = tallyModel();
  const lines = briefOf({ ...model, replay: { ...model.replay, settled: () => 'no' } }, [call]);
  expect(lines.join('\n')).toMatch(
    /The faults stop.*total: 0 -> 1.*The final states:.* s: \{.*total: 1/s,
  );
});

it('of the actions of one event, the last one that changed the wrong variable is named', () => {
  const actions = { ...tallyMapping.actions, call: () => [['Call', 'c1'], ['Crash']] as const };
  const abstraction: typeof tallyMapping.abstraction = (world) => ({
    ...tallyMapping.abstraction(world),
    crashes: world.history.length,
  });
  const model = tallyModel({ mapping: { ...tallyMapping, actions, abstraction } });
  const text = briefOf(model, [call], { find: '@.id + 1', replace: '@.id + 2' }).join(' ');
  expect(text).toMatch(/as Call\(c1\) \(action 1 of.*2 in the specification, 1 in the code/);
});

it('of a longer run 60 events are shown, among them its call and its last step', () => {
  const lines = briefOf(broken, [
    call,
    deliver,
    ...Array.from({ length: 60 }, () => retry),
    deliver,
  ]);
  expect(rowsOf(lines)).toHaveLength(60);
  expect(lines.filter(({ length }) => length > 100)).toEqual([]);
  expect(lines.join('\n')).toMatch(
    /^63 events, of which \d+ are not shown:\n.*\n 0 +c1 +call add/m,
  );
  expect(rowsOf(lines).at(-1)).toMatch(/^62 .*NOT ALLOWED/);
});

describe('an investigation', () => {
  /** On a clock that advances by a second whenever it is read. */
  function investigated(seconds: number) {
    const shown: Failure[] = [];
    let now = 0;
    const onFailure = (failure: unknown) => shown.push(failure as Failure);
    const investigation = new Investigation({ seconds, clock: () => 1000 * now++, onFailure });
    const failure = replay(broken, tallySpec('replay'), { investigation }).failure as Failure;
    return { failure, shown, now };
  }

  it('shows the failure before it is shrunk, and each one that it shows can be replayed', () => {
    const { failure, shown } = investigated(1e9);
    const first = shown[0] as Failure;
    const last = shown.at(-1) as Failure;
    expect(first.events.length).toBeGreaterThan(4);
    expect([first.unshrunk, last.unshrunk, failure.unshrunk]).toEqual([
      'unfinished',
      undefined,
      undefined,
    ]);
    expect([last.events, failure.guilty?.party]).toEqual([failure.events, 'implementation']);
    expect(briefOf(broken, first.events)).toEqual(briefReport(first).split('\n'));
  });

  it('ends when its time is over, and says that shrinking did not finish', () => {
    const { failure, now } = investigated(10);
    expect(failure.unshrunk).toBe('unfinished');
    expect(now).toBeLessThan(100);
  });

  it('without time neither shrinks nor blames', () => {
    const { failure, shown } = investigated(0);
    expect([failure.unshrunk, failure.guilty, failure.events]).toEqual([
      'skipped',
      undefined,
      shown[0]?.events,
    ]);
  });
});

it('the mapping is not blamed for a step that another action allows, if it names other such steps rightly', () => {
  // A wrong entry for one client looks like code that takes the wrong action for that client.
  const actions = { ...tallyMapping.actions, call: () => ['Call', 'c2'] as const };
  const model = tallyModel({ mapping: { ...tallyMapping, actions } });
  expect(replayEvents(model, tallySpec('replay'), [call])?.guilty).toEqual({
    party: 'undecided',
    reason: expect.stringContaining('as Call(c1): either the code takes the wrong action'),
  });
});
