/**
 * A step counts only if it is a step of Next, or stutters: in every command that compares code with
 * a specification.
 */
import { fc, test } from '@fast-check/vitest';
import { describe, expect, it } from 'vitest';
import { drive } from '../../../../harness/conformance/checks/drive.ts';
import { refine } from '../../../../harness/conformance/checks/refine.ts';
import { checkRecorded, replay } from '../../../../harness/conformance/checks/replay.ts';
import { specGraph } from '../../../../harness/conformance/drive/spec-graph.ts';
import { bind } from '../../../../harness/conformance/mapping/session.ts';
import { histories } from '../../../../harness/conformance/replay/histories.ts';
import { check } from '../../../../harness/tla/check.ts';
import type { State } from '../../../../harness/tla/spec.ts';
import { readTrace } from '../../../../harness/validation/trace/trace.ts';
import { validate } from '../../../../harness/validation/trace/validate.ts';
import { cases } from '../../../effort.ts';
import { tallyMapping, tallyModel } from '../tally-model.ts';
import { type SpecOptions, tallySpec, tallyText } from '../tally-spec.ts';

const honestNext = tallyText.slice(tallyText.indexOf('Next =='), tallyText.indexOf('RECURSIVE'));
const disjuncts = {
  call: String.raw`\E c \in Client : Call(c)`,
  handle: String.raw`\E m \in requests : Handle(m)`,
  finish: String.raw`\E c \in Client : Finish(c)`,
  crash: 'Crash',
};

/** The tally with some disjuncts of Next replaced, and with further definitions before Next. */
function withNext(changed: Partial<typeof disjuncts>, definitions = ''): SpecOptions {
  const lines = Object.values({ ...disjuncts, ...changed }).filter((line) => line !== '');
  const next = lines.map((line) => `  \\/ ${line}`).join('\n');
  const first = String.raw`First == CHOOSE c \in Client : TRUE`;
  return { find: honestNext, replace: `${first}\n${definitions}\nNext ==\n${next}\n\n` };
}

const model = tallyModel();
const hiding = tallyModel({
  mapping: {
    ...tallyMapping,
    hidden: ['last'],
    abstraction(world) {
      const { last: _, ...seen } = tallyMapping.abstraction(world);
      return seen;
    },
  },
});
const quick = { histories: 30, shrinkTriesMax: 0 };
const everyVariable = '<<total, last, open, requests, crashes>>';

const round = [
  { action: 'Call', args: ['c1'] },
  { action: 'Call', args: ['c2'] },
  { action: 'Handle', args: [{ source: 'c1', id: 1 }] },
  { action: 'Handle', args: [{ source: 'c2', id: 1 }] },
  { action: 'Finish', args: ['c1'] },
  { action: 'Finish', args: ['c2'] },
];

function validated(options: SpecOptions, lines: readonly object[] = round, header = {}) {
  const spec = tallySpec('replay', options);
  const all = [{ trace: 'lockstep', version: 1, ...header }, ...lines];
  const text = all.map((line) => JSON.stringify(line)).join('\n');
  return validate(spec, readTrace(text, spec, 'run.ndjson'));
}

describe.each([
  {
    what: 'lacks the disjunct',
    options: withNext({ finish: '' }),
    summary: 'Next has no disjunct for Finish',
    inTrace: 'the next-state relation has no disjunct for it',
  },
  {
    what: 'has a guard that is false',
    options: withNext({ finish: String.raw`total > 9 /\ \E c \in Client : Finish(c)` }),
    summary: 'total > 9 is false in Next',
    inTrace: 'total > 9',
  },
  {
    what: 'has a bound that leaves the argument out',
    options: withNext({ finish: String.raw`\E c \in {First} : Finish(c)` }),
    summary: String.raw`c \in {First} is false in Next`,
    inTrace: String.raw`c \in {First}`,
  },
  {
    what: 'has such a bound outside of a definition',
    options: withNext({ finish: String.raw`\E d \in {First} : End(d)` }, 'End(e) == Finish(e)'),
    summary: String.raw`d \in {First} is false in Next`,
    inTrace: String.raw`d \in {First}`,
  },
  {
    what: 'gives the action another argument',
    options: withNext({ finish: 'Finish(First)' }),
    summary: 'c = c2 is false in Next',
    inTrace: 'c = c2',
  },
  {
    what: 'asks for a change that the action does not make',
    options: withNext({ finish: String.raw`\E c \in Client : <<Finish(c)>>_total` }),
    summary: 'is false in Next',
    inTrace: 'Finish(c1) is not enabled',
  },
  {
    what: 'takes the definition that the configuration puts in place of the action',
    options: {
      ...withNext({}, String.raw`Late(c) == total > 9 /\ UNCHANGED ${everyVariable}`),
      config: 'CONSTANT Finish <- Late',
    },
    summary: 'total > 9 is false',
    inTrace: 'total > 9',
  },
])('a step is refused where Next $what', ({ options, summary, inTrace }) => {
  const refused = { verdict: 'violation', failure: { kind: 'step', name: 'Finish' } };
  const silent = { buildsReport: false };

  it('by replay, and in the steps of a real run', () => {
    const spec = tallySpec('replay', options);
    const result = replay(model, spec, { ...quick, ...silent });
    expect(result).toMatchObject(refused);
    expect(result.failure?.summary).toContain(summary);
    const { failure } = checkRecorded(model, spec, result.failure?.events ?? [], silent);
    expect(failure?.summary).toContain(summary);
  });

  it('by replay with a hidden variable', () => {
    const result = replay(hiding, tallySpec('replay', options), { ...quick, ...silent });
    expect(result).toMatchObject(refused);
    expect(result.failure?.summary).toContain(summary);
  });

  it('by refine and drive', () => {
    const replaySpec = tallySpec('replay', options);
    const refineSpec = tallySpec('refine', options);
    expect(refine(model, refineSpec, silent)).toMatchObject(refused);
    expect(drive(model, { replaySpec, refineSpec }, silent)).toMatchObject(refused);
  });

  it('by validate', () => {
    const { verdict, failure } = validated(options);
    expect(verdict).toBe('violation');
    expect(failure?.story).toContain(inTrace);
  });
});

describe('a step is allowed', () => {
  it.each([
    [
      'takes it through an operator argument',
      withNext({ finish: 'Any(Finish)' }, String.raw`Any(A(_)) == \E c \in Client : A(c)`),
    ],
    [
      'bounds it by an infinite set',
      withNext({ handle: String.raw`\E m \in [source : Client, id : Nat] : Handle(m)` }),
    ],
    [
      'computes its argument',
      withNext({ finish: String.raw`\E p \in Client \X {1} : Finish(p[1])` }),
    ],
  ])('where Next %s', (_, options) => {
    const { failure, events } = replay(model, tallySpec('replay', options), quick);
    expect([failure, events > 100]).toEqual([undefined, true]);
    expect(validated(options).verdict).toBe('ok');
  });

  it('where the action leaves a variable to a conjunct beside it in Next', () => {
    const bump = "Bump == crashes' = crashes + 1";
    const crash = String.raw`Bump /\ UNCHANGED <<total, last, open, requests>>`;
    const lines = [{ action: 'Bump', state: { crashes: 1 } }];
    expect(validated(withNext({ crash }, bump), lines).verdict).toBe('ok');
  });
});

describe('validate', () => {
  it.each(['unknown', 'unchanged'])(
    'refuses a helper operator as a step (unmentioned: %s)',
    (unmentioned) => {
      const options = withNext({}, `Inflate == total' = total + 5`);
      const lines = [{ action: 'Inflate', state: { total: 5 } }];
      expect(validated({ ...options, invariant: 'TRUE' }, lines, { unmentioned })).toMatchObject({
        verdict: 'violation',
        failure: { kind: 'rejected', line: 2 },
      });
    },
  );

  it('names the bound, and not an evaluation error, for an argument that the action has no value for', () => {
    const { failure } = validated({}, [{ action: 'Call', args: ['node-7'] }]);
    expect(failure?.kind).toBe('rejected');
    expect(failure?.story).toContain(String.raw`c \in Client`);
  });
});

describe('an action property of the configuration', () => {
  const options = {
    ...withNext({}, `AtMostTwoProp == [][total' <= 2]_total`),
    config: 'PROPERTY AtMostTwoProp',
  };

  it.each([
    ['whole', model],
    ['partial', hiding],
  ])('is checked on every step of a replay with a %s mapping', (_, mapped) => {
    const { verdict, failure } = replay(mapped, tallySpec('replay', options), quick);
    expect([verdict, failure?.name, failure?.guilty?.party]).toEqual([
      'violation',
      'AtMostTwoProp',
      'specification',
    ]);
    expect(failure?.story).toContain(`total' <= 2`);
  });
});

it('drive checks the first state of the edge cover against Init', () => {
  const refineSpec = tallySpec('refine', { find: 'crashes = 0', replace: 'crashes = 1' });
  const result = drive(model, { replaySpec: tallySpec('replay'), refineSpec });
  expect(result).toMatchObject({ verdict: 'violation', failure: { kind: 'initial' } });
});

const guards = fc.constantFrom(
  'TRUE',
  'TRUE',
  'total < 1',
  'total > 0',
  'crashes = 0',
  "total' < 2",
);
const bounds = fc.constantFrom(
  'Client',
  'Client',
  '{First}',
  String.raw`{d \in Client : last[d] = total}`,
);

/** Many ways to write a disjunct that takes `action(c)` for some clients in some states. */
function disjunctOf(action: (client: string) => string) {
  return fc
    .tuple(bounds, guards)
    .chain(([bound, guard]) =>
      fc.constantFrom(
        '',
        String.raw`\E c \in ${bound} : ${action('c')} /\ ${guard}`,
        String.raw`(\E c \in ${bound} : ${action('c')}) /\ ${guard}`,
        String.raw`\E c, e \in ${bound} : IF c = e THEN ${action('c')} /\ ${guard} ELSE FALSE`,
        String.raw`\E c \in ${bound}, e \in {First} : ${action('c')} \/ (${action('e')} /\ ${guard})`,
        String.raw`\E e \in ${bound} : LET c == e IN ${action('c')}`,
        String.raw`\E c \in Client : CASE c \in ${bound} -> ${action('c')} [] OTHER -> ${action('First')}`,
      ),
    );
}

const relations = fc.record(
  {
    call: disjunctOf((c) => `Call(${c})`),
    handle: disjunctOf((c) => `Handle([source |-> ${c}, id |-> 1])`),
    finish: disjunctOf((c) => `Finish(${c})`),
  },
  { requiredKeys: [] },
);

test.prop([relations, fc.nat()], { numRuns: cases(150, 25), seed: 1 })(
  'replay accepts a run exactly as far as it is a path in the graph that check explores',
  (changed, seed) => {
    const spec = tallySpec('refine', { ...withNext(changed), config: 'CHECK_DEADLOCK FALSE' });
    const small = tallyModel({
      model: { replay: { ...model.refine, histories: 1, eventsMax: 20 } },
    });
    const session = bind(spec, small.mapping, small.replay);
    const { edges } = specGraph(spec, session.states, 10_000);
    expect(check(spec.specification).distinct).toBe(edges.size);
    const isEdge = (from: State | undefined, to: State) =>
      from === to ||
      [...(edges.get(from as State)?.values() ?? [])].some(({ target }) => target === to);
    for (const run of histories(small, session, { seed, histories: 4, judged: true })) {
      expect(edges.has(session.stateOf(run.initial))).toBe(true);
      for (const [index, { before, after }] of run.steps.entries()) {
        const from = session.stateOf(before);
        const to = session.stateOf(after);
        const answer = run.explained[index];
        if (answer?.kind === 'forbidden') {
          if (answer.actions.length === 1) expect(isEdge(from, to)).toBe(false);
          continue;
        }
        const path = answer?.kind === 'actions' ? answer.path : [from, to];
        expect([path[0], path.at(-1)]).toEqual([from, to]);
        expect(path.slice(1).every((state, i) => isEdge(path[i], state))).toBe(true);
      }
    }
  },
);
