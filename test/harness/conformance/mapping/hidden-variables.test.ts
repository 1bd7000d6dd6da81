import { describe, expect, it } from 'vitest';
import { refine } from '../../../../harness/conformance/checks/refine.ts';
import { replay } from '../../../../harness/conformance/checks/replay.ts';
import { bind } from '../../../../harness/conformance/mapping/session.ts';
import { inferred } from '../../../../harness/conformance/model/mapping.ts';
import { input } from '../../../../harness/conformance/model/moves.ts';
import { grammarFiles } from '../../../../harness/files.ts';
import { applyDetailed } from '../../../../harness/simulation/apply.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { dealerModel, dealerSpec, mapping } from '../dealer.ts';
import { tallyMapping, tallyModel } from '../tally-model.ts';
import { tallySpec } from '../tally-spec.ts';

await loadGrammar(grammarFiles);
const honest = dealerModel(({ secret }) => secret);

describe('a mapping that hides a variable', () => {
  it('passes, because the engine tracks the states that explain the run', () => {
    const { verdict, actions } = replay(honest, dealerSpec());
    expect(verdict).toBe('ok');
    expect(actions.Show).toBeGreaterThan(10);
  });

  it('narrows the candidates with each event, and finds a second card without a draw', () => {
    const cheat = dealerModel(({ secret, shown }) => secret + shown.length);
    const { failure } = replay(cheat, dealerSpec());
    const show = { type: 'input', node: 'dealer', input: 'show' };
    expect(failure).toMatchObject({ kind: 'step', name: 'Show', events: [show, show] });
  });

  it('reports the number of candidate states, and the steps tried from each', () => {
    const beyond = dealerModel(({ secret }) => secret + 4);
    const { failure } = replay(beyond, dealerSpec());
    expect(failure?.events).toHaveLength(1);
    expect(failure?.story).toContain(
      '4 states explain the run up to here; the steps tried from there:\n' +
        '    with secret = 1: Show makes shown {1}, not + 5  - 1\n',
    );
    expect(failure?.story).toContain('with secret = 4: Show makes');
  });

  it('violates an invariant only if it is false for all hidden values', () => {
    expect(replay(honest, dealerSpec('INVARIANT FewInv')).verdict).toBe('ok');
    const all = dealerModel(({ shown }) => shown.length + 1);
    const cycling = {
      ...all.mapping,
      actions: { input: () => [['Draw', inferred], ['Show']] as never },
    };
    const { failure } = replay({ ...all, mapping: cycling }, dealerSpec('INVARIANT FewInv'));
    expect(failure).toMatchObject({ kind: 'invariant', name: 'FewInv' });
  });

  it('reports an evaluation error with the events that lead to it', () => {
    const { failure } = replay(honest, dealerSpec('INVARIANT UndefinedInv'));
    expect(failure).toMatchObject({ kind: 'exception', events: [{ input: 'show' }] });
    expect(failure?.story).toContain('specification threw EvaluationError');
  });

  it.each([
    ['is impossible', 9, 'Draw'],
    ['contradicts a later step', 4, 'Show'],
  ])('fails if a named action changes only that variable, and %s', (_, card, name) => {
    const actions: typeof mapping.actions = {
      input: ({ event }) => (event.input === 'draw' ? ['Draw', card] : ['Show']),
    };
    const model = dealerModel(() => 1, { mapping: { ...mapping, actions } });
    expect(replay(model, dealerSpec()).failure).toMatchObject({ kind: 'step', name });
  });

  it.each([
    ['one state', "secret' = c", "secret' \\in 1..1000000000", 'Draw gives one state 50000'],
    ['an infinite set', "secret' = c", "secret' \\in Nat", 'infinite set Nat'],
    ['all candidates', "secret' = c", "secret' \\in 1..1000", 'Draw has 200000 steps'],
    ['Init', 'secret \\in Card', 'secret \\in 1..1000000000', 'Init has 200000 states'],
  ])('is unknown if the variable has too many values in %s', (_, find, many, reason) => {
    const spec = dealerSpec('', (module) => module.replace(find, many));
    const draws = { ...honest.replay, workload: () => [input('dealer', 'draw')], eventsMax: 4 };
    const { verdict, shortfalls } = replay({ ...honest, replay: draws }, spec, { histories: 2 });
    expect([verdict, shortfalls[0]]).toEqual(['unknown', expect.stringContaining(reason)]);
  });

  it('is rejected if it hides all the others too', () => {
    const blind = { ...mapping, hidden: ['secret', 'shown'], abstraction: () => ({}) };
    expect(() => bind(dealerSpec(), blind, honest.replay)).toThrow('hides every variable');
  });

  it('is rejected for a mapped or unknown variable, and by checks that need the whole state', () => {
    const hiding =
      (...hidden: string[]) =>
      () =>
        bind(dealerSpec(), { ...mapping, hidden }, honest.replay);
    expect(hiding('secret', 'shown')).toThrow('shown is both hidden and in the abstraction');
    expect(hiding('secret', 'nothing')).toThrow('nothing in the abstraction is not a variable');
    expect(hiding()).toThrow(/variable secret of Dealer, .* is missing/);
    expect(() => refine(honest, dealerSpec())).toThrow('hides secret');
  });
});

describe('an argument that is left open', () => {
  const leaving = (rule: unknown) => ({
    ...tallyMapping,
    actions: { ...tallyMapping.actions, call: () => rule as never },
  });

  it('is inferred so that the step is allowed', () => {
    const session = bind(tallySpec('refine'), leaving(['Call', inferred]), tallyModel().refine);
    const step = applyDetailed(session.initial, { type: 'call', node: 'c2', operation: 'add' });
    const answer = session.explains(step as never);
    expect(answer).toMatchObject({ kind: 'actions', actions: [{ name: 'Call' }] });
    expect(answer.kind === 'actions' && answer.actions[0]?.args).toHaveLength(1);
  });

  it('works in replay and refine, and is a question mark in a report', () => {
    const model = { ...tallyModel(), mapping: leaving(['Call', inferred]) };
    expect(replay(model, tallySpec('replay')).verdict).toBe('ok');
    expect(refine(model, tallySpec('refine'))).toEqual(
      expect.objectContaining({
        verdict: 'ok',
        explained: refine(tallyModel(), tallySpec('refine')).explained,
      }),
    );
    const wrong = { ...tallyModel(), mapping: leaving(['Handle', inferred]) };
    expect(replay(wrong, tallySpec('replay'), { shrinkTriesMax: 20 }).failure?.story).toContain(
      'Handle(?)',
    );
  });
});
