/** Every way of running twice detects an implementation that keeps state outside its nodes. */
import { describe, expect, it } from 'vitest';
import { refine } from '../../../../harness/conformance/checks/refine.ts';
import { replay } from '../../../../harness/conformance/checks/replay.ts';
import { tally } from '../tally.ts';
import { clients, tallyMapping, tallyModel } from '../tally-model.ts';
import { tallySpec } from '../tally-spec.ts';

/** A module-level counter makes the server ignore messages after a while. */
function deafAfter(messages: number) {
  let count = 0;
  return tally(clients, {
    server: (honest) => ({
      receive(state, message) {
        count += 1;
        return count > messages ? undefined : honest.receive(state, message);
      },
    }),
  });
}

/** Replies carry an extra number, from a counter that never repeats. */
function numbering() {
  let count = 0;
  return tally(clients, {
    server: (honest) => ({
      receive(state, message) {
        count += 1;
        const step = honest.receive(state, message);
        const effects = step?.effects.map((effect) =>
          effect.kind === 'send' ? { ...effect, message: { ...effect.message, count } } : effect,
        );
        return step === undefined ? undefined : ({ ...step, effects } as never);
      },
    }),
  });
}

describe('hidden nondeterminism', () => {
  it('is not reported for deterministic code', () => {
    const result = replay(tallyModel(), tallySpec('replay'), { histories: 60, twice: true });
    expect(result.failure).toBeUndefined();
    expect(refine(tallyModel(), tallySpec('refine'), { twice: true }).verdict).toBe('ok');
  });

  it('is detected when one input gives two results', () => {
    const model = tallyModel({ protocol: numbering() });
    const { verdict, failure } = replay(model, tallySpec('replay'), { histories: 60 });
    expect([verdict, failure?.kind]).toEqual(['violation', 'nondeterminism']);
    expect(failure?.guilty?.party).toBe('implementation');
  });

  it('is also detected by refine, on request', () => {
    const model = tallyModel({ protocol: numbering() });
    const { failure } = refine(model, tallySpec('refine'), { worldsMax: 200, twice: true });
    expect(failure?.kind).toBe('nondeterminism');
  });

  it('is detected by a second run even if each handler call repeats its result', () => {
    const honest = tallyModel();
    // With an even number, both calls of a handler agree, and only the second run differs from the first.
    const model = tallyModel({
      protocol: deafAfter(200),
      model: { replay: { ...honest.replay, protocol: deafAfter(200), settled: () => undefined } },
    });
    const once = replay(model, tallySpec('replay'), { histories: 40 });
    expect(once.failure).toBeUndefined();
    const again = { ...model, replay: { ...model.replay, protocol: deafAfter(200) } };
    const { failure } = replay(again, tallySpec('replay'), { histories: 40, twice: true });
    expect(failure).toMatchObject({ kind: 'nondeterminism', events: expect.any(Array) });
    expect(failure?.summary).toContain('the same events diverged');
  });
});

describe('a mapping whose cached values are wrong', () => {
  const twice = (abstraction: typeof tallyMapping.abstraction) =>
    replay(tallyModel({ mapping: { ...tallyMapping, abstraction } }), tallySpec('replay'), {
      histories: 20,
      twice: true,
    }).failure;

  it('is reported if it refills the collections that it has returned', () => {
    let kept: Record<string, unknown> | undefined;
    const failure = twice((world) => {
      const state = tallyMapping.abstraction(world);
      kept ??= state;
      for (const [client, open] of state.open as Map<string, unknown>)
        (kept.open as Map<string, unknown>).set(client, open);
      return kept;
    });
    expect(failure?.kind).toBe('inconsistent check');
    expect(failure?.summary).toContain('gave two values of open');
  });

  it('is reported, instead of the code, if it carries a value from one run to the next', () => {
    let total = 0;
    const abstraction: typeof tallyMapping.abstraction = (world) => {
      const state = tallyMapping.abstraction(world);
      total = Math.max(total, state.total as number);
      return { ...state, total };
    };
    const model = tallyModel({ mapping: { ...tallyMapping, abstraction } });
    const { failure } = replay(model, tallySpec('replay'), { histories: 20 });
    expect(failure?.summary).toContain('gave two values of total');
  });

  it('is not confused with one that remembers its results', () => {
    const known = new WeakMap();
    const failure = twice((world) => {
      if (!known.has(world)) known.set(world, tallyMapping.abstraction(world));
      return known.get(world);
    });
    expect(failure).toBeUndefined();
  });
});
