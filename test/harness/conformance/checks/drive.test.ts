import { describe, expect, it } from 'vitest';
import { type DriveOptions, drive } from '../../../../harness/conformance/checks/drive.ts';
import { refine } from '../../../../harness/conformance/checks/refine.ts';
import { replayEvents } from '../../../../harness/conformance/checks/replay.ts';
import { tally } from '../tally.ts';
import { clients, type Parts, tallyMapping, tallyModel } from '../tally-model.ts';
import { type SpecOptions, tallySpec } from '../tally-spec.ts';

function run(parts: Parts = {}, planted: SpecOptions = {}, options: DriveOptions = {}) {
  const replaySpec = tallySpec('replay', planted);
  const refineSpec = tallySpec('refine', planted);
  return drive(tallyModel(parts), { replaySpec, refineSpec }, options);
}

const forgets = tally(clients, {
  server: (honest) => ({
    receive: (state, message) => honest.receive({ ...state, last: new Map() }, message),
  }),
});

describe('an implementation that can do all that its spec allows', () => {
  it('covers every edge of the graph without exploring every world', () => {
    const { verdict, cover } = run();
    expect(verdict).toBe('ok');
    // The graph of refine: the counts are regression anchors.
    expect(cover).toMatchObject({ states: 32, edges: 64, taken: 64, unreached: 0, untaken: [] });
    const { worlds } = refine(tallyModel(), tallySpec('refine'));
    expect(cover?.worlds).toBeLessThan(worlds);
  });

  it('takes rare actions in random walks when the graph is too large', () => {
    const { walks } = run();
    expect(walks.never).toEqual([]);
    expect(Object.keys(walks.actions)).toEqual(['Call', 'Crash', 'Finish', 'Handle']);
    expect(walks.taken).toBeGreaterThan(50);
    expect(walks.operations).toBeGreaterThan(15);
  });

  it('covers the edges with the mapping of the refine scope, if that has its own', () => {
    const model = tallyModel();
    const mapping = { ...tallyMapping, actions: {} };
    const own = { ...model, mapping, refine: { ...model.refine, mapping: tallyMapping } };
    const specs = { replaySpec: tallySpec('replay'), refineSpec: tallySpec('refine') };
    expect(drive(own, specs, { walks: 1 }).cover).toMatchObject({ edges: 64, taken: 64 });
  });

  it('gives the same result twice', () => {
    expect({ ...run(), seconds: 0 }).toEqual({ ...run(), seconds: 0 });
    expect(run({}, {}, { seed: 7 }).walks).not.toEqual(run().walks);
  });

  it('is unknown when the limit on worlds is reached', () => {
    const { verdict, cover } = run({}, {}, { worldsMax: 3 });
    expect([verdict, cover?.untaken]).toEqual(['unknown', []]);
  });
});

describe('an edge that the code cannot take', () => {
  it('is reported if no event maps to it', () => {
    // This spec can undo an addition, which the code never does.
    const subtract = String.raw`
Subtract ==
  /\ total > 0
  /\ total' = total - 1
  /\ UNCHANGED <<last, open, requests, crashes>>

Next ==
  \/ Subtract`;
    const { verdict, cover, walks, failure } = run({}, { find: '\nNext ==', replace: subtract });
    expect([verdict, failure?.kind, failure?.name]).toEqual(['violation', 'uncovered', 'Subtract']);
    expect(failure?.story).toContain(
      'no event maps to it; no event in any explored state mapped to Subtract',
    );
    expect(failure?.events.map(({ type }) => type)).toEqual(['call', 'deliver']);
    expect(cover?.untaken[0]).toMatchObject({ action: 'Subtract', why: 'no event maps to it' });
    expect(cover?.unreached).toBeGreaterThan(0);
    expect(walks.never[0]).toMatchObject({ action: 'Subtract', why: 'no event maps to it' });
    expect(walks.actions.Subtract?.taken).toBe(0);
  });

  it('is reported with the difference if its event leads to another state', () => {
    const either = { find: "total' = total + 1", replace: "total' \\in {total + 1, total + 2}" };
    const { verdict, cover } = run({}, either);
    expect(verdict).toBe('violation');
    expect(cover?.untaken[0]).toMatchObject({
      action: 'Handle',
      why: 'led elsewhere',
      instead: expect.stringMatching(
        /^deliver Add c. -> s led to a different state .*: total is 1, not 2$/,
      ),
    });
  });

  it('is reported if the code ignores its event', () => {
    const deaf = tally(clients, {
      server: (honest) => ({
        receive: (state, message) =>
          message.source === 'c2' ? undefined : honest.receive(state, message),
      }),
    });
    const { cover } = run({ protocol: deaf });
    expect(cover?.untaken[0]).toMatchObject({
      action: 'Handle',
      why: 'not enabled',
      instead: expect.stringContaining('deliver Add c2 -> s is Handle('),
    });
  });

  it('is reported if the workload never triggers it, although it triggers others of its action', () => {
    const { refine: scope } = tallyModel();
    const workload: typeof scope.workload = (world) =>
      scope.workload(world).filter((event) => 'node' in event && event.node === 'c1');
    const silent = { model: { refine: { ...scope, workload } } };
    expect(run(silent).cover?.untaken[0]).toMatchObject({
      action: 'Call',
      args: '(c2)',
      why: 'not enabled',
      events: [],
    });
    const excused = {
      refine: { ...scope, workload, waived: { Call: { edges: 1, why: 'c2 stays silent' } } },
    };
    const { verdict, cover } = run({ model: excused });
    expect([verdict, cover?.untaken]).toEqual(['ok', []]);
    expect(cover?.excused).toBeGreaterThan(0);
  });

  it('does not end the search if its waiver covers fewer edges than are open', () => {
    const waiver = { edges: 1, why: 'every edge out of the initial state has a waived action' };
    const scope = { ...tallyModel().refine, waived: { Call: waiver, Crash: waiver } };
    const { verdict, cover } = run({ model: { refine: scope } });
    expect([verdict, cover?.unreached]).toEqual(['ok', 0]);
  });
});

describe('a bug of the code', () => {
  it('is found by edge coverage, with a report', () => {
    const { verdict, failure, cover } = run({ protocol: forgets });
    expect([verdict, cover?.untaken]).toEqual(['violation', []]);
    expect(failure).toMatchObject({ kind: 'step', name: 'Handle' });
    expect(failure?.events.map(({ type }) => type)).toEqual(['call', 'deliver', 'deliver']);
  });

  it('is also found by a walk, and replay reproduces its events', () => {
    const model = tallyModel({ protocol: forgets });
    const { verdict, failure, walks } = drive(model, { replaySpec: tallySpec('replay') });
    expect(verdict).toBe('violation');
    expect(walks.walks).toBeLessThan(6);
    const again = replayEvents(model, tallySpec('replay'), failure?.events ?? []);
    expect(again?.summary).toBe(failure?.summary);
  });

  it('is reported for a mapping that names an unknown action', () => {
    const mapping = {
      ...tallyMapping,
      actions: { ...tallyMapping.actions, call: () => ['Begin'] as const },
    };
    expect(run({ mapping }).failure).toMatchObject({
      kind: 'exception',
      guilty: { party: 'mapping' },
      summary: expect.stringContaining('names Begin, which is not an action of Tally'),
    });
  });
});
