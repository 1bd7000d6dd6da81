import { describe, expect, it } from 'vitest';
import { refine, refineEvents } from '../../../../harness/conformance/checks/refine.ts';
import type { Model } from '../../../../harness/conformance/model/model.ts';
import { uncoveredWords } from '../../../../harness/conformance/refine/scope-words.ts';
import { nodeInvariant, withSetup } from '../../../../harness/model-api.ts';
import { type Server, tally } from '../tally.ts';
import { clients, type Parts, tallyMapping, tallyModel } from '../tally-model.ts';
import { fairTallySpec, type SpecOptions, tallySpec } from '../tally-spec.ts';

function run(parts: Parts = {}, planted: SpecOptions = {}) {
  return refine(tallyModel(parts), tallySpec('refine', planted));
}

/** A model whose refine scope is changed. */
function scoped(change: Partial<Model['refine']>): Parts {
  return { model: { refine: { ...tallyModel().refine, ...change } } };
}

const forgets = tally(clients, {
  server: (honest) => ({
    receive: (state, message) => honest.receive({ ...state, last: new Map() }, message),
  }),
});

/** The server stores a string where a number is expected, and keeps a separate total. */
function garbling(totalOf: (total: number) => number) {
  return tally(clients, {
    server: (honest) => ({
      receive(state, message) {
        const step = honest.receive(state, message);
        if (step === undefined) return undefined;
        const { total, last } = step.state;
        const words = [...last].map(([client, known]) => [client, { ...known, id: 'none' }]);
        const garbled = { total: totalOf(total), last: new Map(words as never) };
        return { ...step, state: garbled as typeof state };
      },
    }),
  });
}

describe('a correct implementation', () => {
  it('takes only steps of the spec, and all of them', () => {
    const { seconds: _, ...result } = run();
    // Four stages of each client and a crash or none: 32 states; the counts are regression anchors.
    expect(result).toEqual({
      accounts: expect.any(Array),
      verdict: 'ok',
      config: 'MCTallyRefine.cfg',
      scope: {
        nodes: ['s', 'c1', 'c2'],
        faults: ['crash', 'crash in the middle of a step'],
        crashesMax: 1,
      },
      worlds: 80,
      specStates: 32,
      steps: 344,
      explained: 344,
      edges: 64,
      realised: 64,
      excused: 0,
      missing: [],
    });
  });

  it('is explored to the same result twice', () => {
    const first = run();
    const second = run();
    expect({ ...first, seconds: 0 }).toEqual({ ...second, seconds: 0 });
  });

  it('is unknown when there are more worlds than may be visited', () => {
    const result = refine(tallyModel(), tallySpec('refine'), { worldsMax: 20 });
    expect(result.verdict).toBe('unknown');
    expect(result.missing).toEqual([]);
  });

  it('is not confused with code that does nothing', () => {
    const result = run(scoped({ workload: () => [], faults: [] }));
    expect(result).toMatchObject({ verdict: 'violation', steps: 0, edges: 3, realised: 0 });
  });
});

describe('symmetric nodes', () => {
  const symmetric = [clients];

  it('lose no edge if arguments are compared', () => {
    const result = run(scoped({ symmetric, comparesArguments: true }));
    expect(result).toMatchObject({ verdict: 'ok', realised: result.edges });
  });

  it('reduce the worlds without losing any edge', () => {
    const whole = run();
    const reduced = run(scoped({ symmetric }));
    expect(reduced).toMatchObject({ verdict: 'ok', missing: [] });
    expect(reduced.explained).toBe(reduced.steps);
    expect(reduced.realised).toBe(reduced.edges);
    // Of 80 worlds, the symmetric ones remain, and one of each other pair.
    expect(reduced.worlds).toBeLessThan(whole.worlds);
    expect(reduced.worlds).toBeGreaterThanOrEqual(whole.worlds / 2);
  });

  it('show the same bug', () => {
    const { failure } = run(scoped({ symmetric, protocol: forgets }));
    expect(failure).toMatchObject({ kind: 'step', name: 'Handle' });
  });

  it('are refused if the code treats one of them differently', () => {
    const partial = tally(clients, {
      server: (honest) => ({
        receive: (state, message) =>
          message.source === 'c2' ? undefined : honest.receive(state, message),
      }),
    });
    expect(() => run(scoped({ symmetric, protocol: partial }))).toThrow(
      'the model declares nodes symmetric, but they are not: with c1 as c2, c2 as c1, the code takes different steps',
    );
  });

  it('are refused if the workload uses only one of them', () => {
    const { refine: honest } = tallyModel();
    const workload: typeof honest.workload = (world) => honest.workload(world).slice(0, 1);
    expect(() => run(scoped({ symmetric, workload }))).toThrow('the code takes different steps');
  });

  it('are refused if the abstraction distinguishes them', () => {
    const mapping = {
      ...tallyMapping,
      abstraction: (world: Parameters<typeof tallyMapping.abstraction>[0]) => ({
        ...tallyMapping.abstraction(world),
        last: new Map(clients.map((client) => [client, client === 'c1' ? 1 : 0])),
      }),
    };
    expect(() => run({ mapping, ...scoped({ symmetric }) })).toThrow('the abstract state differs');
  });
});

describe('a behaviour that the spec does not have', () => {
  it('is found by a shortest path, and counted', () => {
    const result = run({ protocol: forgets });
    expect(result.verdict).toBe('violation');
    expect(result.explained).toBeLessThan(result.steps);
    expect(result.failure).toMatchObject({ kind: 'step', name: 'Handle' });
    expect(result.failure?.events.map(({ type }) => type)).toEqual(['call', 'deliver', 'deliver']);
    expect(result.failure?.guilty?.party).toBe('implementation');
  });

  it('ends the search at once with failFast', () => {
    const all = run({ protocol: forgets });
    const first = refine(tallyModel({ protocol: forgets }), tallySpec('refine'), {
      failFast: true,
    });
    expect(first.failure).toEqual(all.failure);
    expect(first.worlds).toBeLessThan(all.worlds);
  });

  it('is blamed on the code if it ends in an evaluation error of the spec', () => {
    const garbles = garbling((total) => total + 4);
    const result = run({ protocol: garbles });
    expect(result.failure).toMatchObject({
      kind: 'step',
      name: 'Handle',
      guilty: { party: 'implementation' },
    });
    expect(result.explained).toBeLessThan(result.steps);
  });

  it('is not blamed on a spec that can evaluate every state but that of the code', () => {
    const { failure } = run({ protocol: garbling((total) => total) });
    expect(failure).toMatchObject({ kind: 'exception', guilty: { party: 'implementation' } });
    expect(failure?.story).toContain('The specification can evaluate its own steps');
  });

  it('is reproduced by its events', () => {
    const { failure } = run({ protocol: forgets });
    const model = tallyModel({ protocol: forgets });
    const again = refineEvents(model, tallySpec('refine'), failure?.events ?? []);
    expect(again).toEqual(failure);
    expect(refineEvents(tallyModel(), tallySpec('refine'), failure?.events ?? [])).toBeUndefined();
  });
});

describe('a behaviour that the code does not have', () => {
  const oneClient = scoped({
    workload: (world) =>
      tallyModel()
        .refine.workload(world)
        .slice(0, 1)
        .filter((event) => 'node' in event && event.node === 'c1'),
  });

  it('is found, and reported with its source state', () => {
    const result = run(oneClient);
    expect(result).toMatchObject({ verdict: 'violation', steps: expect.any(Number) });
    expect(result.explained).toBe(result.steps);
    expect(result.realised).toBeLessThan(result.edges);
    expect(result.failure).toMatchObject({ kind: 'uncovered', name: 'Call', events: [] });
    expect(result.failure?.summary).toContain('allows Call(c2)');
    expect(result.missing[0]).toMatchObject({
      action: 'Call',
      args: '(c2)',
      instead: 'an event maps to Call in this state, but leads to a different state',
    });
  });

  it('is accepted when the model waives it', () => {
    const waived = { Call: { edges: 8, why: 'the second client stays silent here' } };
    const { model } = oneClient;
    const excusing = { ...(model?.refine as Model['refine']), waived };
    const result = run({ model: { refine: excusing } });
    expect(result.failure?.summary).toBeUndefined();
    expect(result).toMatchObject({ verdict: 'ok', missing: [] });
    expect(result.excused).toBe(result.edges - result.realised);
  });

  it('is not waived if the number of edges differs', () => {
    const waived = { Call: { edges: 7, why: 'one of them is new' } };
    const result = run({
      model: { refine: { ...(oneClient.model?.refine as Model['refine']), waived } },
    });
    expect(result.verdict).toBe('violation');
    expect(result.failure?.summary).toContain('waives 7 edges of Call');
  });

  it('must not be waived if the code covers it', () => {
    const result = run(scoped({ waived: { Finish: { edges: 1, why: 'nobody answers' } } }));
    expect(result.verdict).toBe('violation');
    expect(result.failure?.summary).toContain(
      'waives 1 edge of Finish (nobody answers), but none is uncovered',
    );
  });

  it('is blamed on the spec if it leads to a violated invariant', () => {
    const result = run({}, { find: '  /\\ m.id > last[m.source]\n', replace: '' });
    expect(result.failure).toMatchObject({ kind: 'uncovered', name: 'Handle' });
    expect(result.failure?.guilty).toMatchObject({ party: 'specification' });
  });

  it('is not blamed on code that breaks the checks of this scope only in another', () => {
    const { refine: scope } = tallyModel(oneClient);
    const checks = ({ callsMax }: { callsMax: number }) => ({
      invariants: [
        nodeInvariant<Server>(
          'calls are bounded',
          (state) => 'last' in state,
          ({ last }) => [...last.values()].every(({ id }) => id <= callsMax),
        ),
      ],
    });
    const upTo = (callsMax: number) => withSetup(tally(clients), { callsMax });
    const model = { checks, refine: { ...scope, protocol: upTo(1) } };
    expect(run({ protocol: upTo(3), model }).failure?.guilty?.advice).toContain('only allowed');
  });

  it('is left undecided if no property decides', () => {
    expect(run(oneClient).failure?.guilty).toMatchObject({
      party: 'undecided',
      reason: expect.stringContaining('no property forbids or requires'),
      advice: expect.stringContaining('waived: { Call: { edges: 8,'),
    });
  });
});

describe('if only fair steps are required', () => {
  const fairly = ({ model, ...parts }: Parts, fair: string) =>
    refine(
      tallyModel({ ...parts, model: { ...model, requiredSteps: 'fair' } }),
      fairTallySpec('refine', fair),
    );
  const calls = tallyModel().refine.workload;
  const byFirst = (event: object) => 'node' in event && event.node === 'c1';
  const onlyFirst = scoped({ workload: (world) => calls(world).filter(byFirst) });

  it('a step that the code omits is a note', () => {
    const result = fairly(onlyFirst, 'Finish(c)');
    expect(result).toMatchObject({ verdict: 'ok', missing: [] });
    expect(result.optional).toEqual({ Call: result.edges - result.realised });
    expect(uncoveredWords(result, String)).toEqual([`${result.excused} optional (Call)`]);
  });

  it('a scope without fairness says that it has not looked for a stall', () => {
    const result = run({ model: { ...onlyFirst.model, requiredSteps: 'fair' } });
    expect(uncoveredWords(result, String)).toEqual([
      `${result.excused} optional (Call)`,
      `${result.excused} not checked for a stall`,
    ]);
  });

  it('a fair step that the code never takes is a violation, unless its action is waived', () => {
    expect(fairly(onlyFirst, 'Call(c)').failure?.summary).toContain(
      'the code stalls: the fair action Call(c2) stays enabled',
    );
    const fairness = { waived: { Call: 'the workload ends' } };
    expect(fairly({ model: { ...onlyFirst.model, fairness } }, 'Call(c)').verdict).toBe('ok');
  });

  it('a fair step may wait for other steps', () => {
    const inTurn = scoped({
      workload: (world) =>
        calls(world).filter((event) => byFirst(event) || world.history.length > 0),
    });
    const result = fairly(inTurn, 'Call(c)');
    expect(result.failure?.summary).toBeUndefined();
    expect(result.optional?.Call).toBeGreaterThan(0);
  });
});

describe('refine also', () => {
  it('checks every invariant in every state', () => {
    const result = run({}, { invariant: 'SmallInv' });
    expect(result.failure).toMatchObject({ kind: 'invariant', name: 'SmallInv' });
    expect(result.failure?.events).toHaveLength(4);
  });

  it('checks the initial state', () => {
    const mapping = {
      ...tallyMapping,
      abstraction: (world: Parameters<typeof tallyMapping.abstraction>[0]) => ({
        ...tallyMapping.abstraction(world),
        crashes: 1,
      }),
    };
    expect(run({ mapping }).failure).toMatchObject({ kind: 'initial', events: [] });
  });

  it('stops at the constraints of the configuration', () => {
    const result = run({}, { config: 'CONSTRAINT Few' });
    expect(result.verdict).toBe('ok');
    expect(result.worlds).toBeLessThan(run().worlds);
  });

  it('reports a program that throws', () => {
    const throwing = tally(clients, {
      server: () => ({
        receive() {
          throw new RangeError('no such client');
        },
      }),
    });
    expect(run({ protocol: throwing }).failure).toMatchObject({
      kind: 'exception',
      guilty: { party: 'implementation' },
    });
  });

  it('reports a mapping that names an unknown action', () => {
    const mapping = {
      ...tallyMapping,
      actions: { ...tallyMapping.actions, call: () => ['Begin'] as const },
    };
    expect(run({ mapping }).failure).toMatchObject({
      kind: 'exception',
      guilty: { party: 'mapping' },
    });
  });
});
