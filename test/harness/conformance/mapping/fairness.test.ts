/** Fairness is checked however a run ends, or else the verdict says that it was not. */
import { beforeAll, describe, expect, test } from 'vitest';
import { defineMapping } from '../../../../harness/conformance/model/mapping.ts';
import { grammarFiles } from '../../../../harness/files.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { replaySystem, type SmallSystem } from './small-system.ts';

beforeAll(() => loadGrammar(grammarFiles));

const behaviour = 'SPECIFICATION Spec';

/** A server gets two requests. With `serves: 1`, it ignores the second one. */
const text = (beat: string, guard = 'TRUE') => String.raw`VARIABLES beats, served, net
vars == <<beats, served, net>>
Init == beats = 0 /\ served = 0 /\ net = {[type |-> "Ask", id |-> id] : id \in 1..2}
Beat == ${beat} /\ UNCHANGED <<served, net>>
Serve(m) == ${guard} /\ m.id = served + 1 /\ served' = m.id /\ UNCHANGED <<beats, net>>
Next == Beat \/ \E m \in net : Serve(m)
Spec == Init /\ [][Next]_vars /\ WF_vars(\E m \in net : Serve(m))
Early == beats < 1
EarlyAndFew == \A n \in {1} : beats < n /\ served <= n`;

const serving = (serves: number, next: (beats: number) => number | undefined) => ({
  behaviour,
  programs: {
    client: { state: {}, sends: [1, 2].map((id) => ({ type: 'Ask', dest: 'server', id })) },
    server: {
      state: { beats: 0, served: 0 },
      timers: { beat: 1 },
      timeout: (state) => [{ ...state, beats: next(state.beats) ?? state.beats }],
      receive: (state, { id }) =>
        id <= serves && id === state.served + 1 ? [{ ...state, served: id }] : undefined,
    },
  } satisfies SmallSystem['programs'],
  inputs: [],
  histories: 3,
  settleEventsMax: 40,
  byName: { network: 'net' },
});
const counting = "beats' = beats + 1";
const once = (beats: number) => (beats < 1 ? 1 : undefined);

describe('code that rests only beyond a constraint', () => {
  const beyond = (serves: number, constraint: string) =>
    replaySystem({ ...serving(serves, once), text: text(counting), config: constraint });

  test('owes its fair actions there', () => {
    const { verdict, accounts } = beyond(2, 'CONSTRAINT Early');
    expect(verdict).toBe('ok');
    expect(accounts).toContainEqual(expect.objectContaining({ kind: 'fairness', count: 3 }));
    expect(beyond(1, 'CONSTRAINT Early').failure?.name).toBe('fair Serve');
  });

  test('may stop at another limit of the constraint', () => {
    expect(beyond(1, 'CONSTRAINT EarlyAndFew').verdict).toBe('ok');
  });
});

describe('code that counts for ever', () => {
  const forEver = (serves: number, more = {}) =>
    replaySystem({ ...serving(serves, (beats) => beats + 1), text: text(counting), ...more });

  test('passes if no action stays owed, and is undecided otherwise', () => {
    expect(forEver(2).verdict).toBe('ok');
    const { verdict, shortfalls } = forEver(1);
    expect(verdict).toBe('unknown');
    expect(shortfalls[0]).toContain("`fairness: { waived: { Serve: 'the reason' } }`");
    expect(forEver(1, { model: { fairness: { waived: { Serve: 'a test' } } } }).verdict).toBe('ok');
  });

  test('need not take an action that is disabled again and again', () => {
    expect(forEver(1, { text: text(counting, '(served = 0 \\/ beats % 7 # 3)') }).verdict).toBe(
      'ok',
    );
  });

  test('may leave the action to a slow timer', () => {
    const { verdict } = replaySystem({
      text: String.raw`VARIABLES beats, sweeps
Init == beats = 0 /\ sweeps = 0
Beat == beats' = beats + 1 /\ UNCHANGED sweeps
Sweep == sweeps = 0 /\ beats > 200 /\ sweeps' = 1 /\ UNCHANGED beats
Spec == Init /\ [][Beat \/ Sweep]_<<beats, sweeps>> /\ WF_sweeps(Sweep)`,
      behaviour,
      programs: {
        node: {
          state: { beats: 0, sweeps: 0 },
          timers: { beat: 1, sweep: 100_000 },
          timeout: ({ beats, sweeps }, timer) => [
            timer === 'beat' ? { beats: beats + 1, sweeps } : { beats, sweeps: +(beats > 200) },
          ],
        },
      },
      inputs: [],
      histories: 1,
      byName: {},
    });
    expect(verdict).toBe('ok');
  });

  test('is vacuous if every run goes beyond a bound, unless the model accepts that', () => {
    const bounded = {
      text: `CONSTANT MaxBeats\n${text(`beats < MaxBeats /\\ ${counting}`)}`,
      config: 'CONSTANT MaxBeats = 20',
      byName: { network: 'net', bounds: ['MaxBeats'] },
    };
    const { verdict, shortfalls } = forEver(2, bounded);
    const line = '`evidence: { fairness: false }`';
    expect([verdict, ...shortfalls]).toEqual(['vacuous', expect.stringContaining(line)]);
    expect(forEver(2, { ...bounded, model: { evidence: { fairness: false } } }).verdict).toBe('ok');
  });
});

describe('code that repeats a cycle', () => {
  const cycling = (guard: string, cleans: boolean, fairness = 'WF_isClean(Clean)') =>
    replaySystem({
      text: String.raw`VARIABLES phase, isClean
Init == phase = 0 /\ isClean = FALSE
Turn == phase' = 1 - phase /\ UNCHANGED isClean
Clean == ${guard} /\ ~isClean /\ isClean' = TRUE /\ UNCHANGED phase
Soil == isClean /\ isClean' = FALSE /\ UNCHANGED phase
Spec == Init /\ [][Turn \/ Clean \/ Soil]_<<phase, isClean>> /\ ${fairness}`,
      behaviour,
      programs: {
        node: {
          state: { phase: 0, isClean: false },
          timers: { turn: 1 },
          timeout: ({ phase }) => [{ phase: 1 - phase, isClean: cleans }],
        },
      },
      model: { evidence: { untaken: { Soil: 'it keeps a condition from covering all actions' } } },
      inputs: [],
      byName: {},
    });

  test('must take an action that is enabled throughout the cycle, and no other', () => {
    expect(cycling('TRUE', true).verdict).toBe('ok');
    expect(cycling('TRUE', false).failure?.summary).toContain(
      'repeats a cycle, and the fair action Clean',
    );
    for (const phase of [0, 1]) expect(cycling(`phase = ${phase}`, false).failure).toBeUndefined();
  });

  test.each([0, 1])('must take a strongly fair action that is enabled in phase %i', (phase) => {
    const strongly = (guard: string) => cycling(guard, false, 'SF_isClean(Clean)');
    expect(strongly(`phase = ${phase}`).failure?.summary).toMatch(/Clean.* again and again/);
    expect(strongly('phase = 2').failure).toBeUndefined();
  });

  test('satisfies a condition by taking any of its actions', () => {
    const either = (guard: string) =>
      String.raw`WF_<<phase, isClean>>((${guard} /\ Turn) \/ Clean)`;
    expect(cycling('TRUE', false, either('TRUE')).failure).toBeUndefined();
    expect(cycling('TRUE', false, either('FALSE')).failure?.name).toBe('fair Clean');
  });

  test('satisfies the fairness of Next with a heartbeat', () => {
    const { verdict } = replaySystem({
      ...serving(1, (beats) => 1 - beats),
      text: text("beats' = 1 - beats").replace(/WF_vars.*/, 'WF_vars(Next)'),
    });
    expect(verdict).toBe('ok');
  });
});

describe('two nodes that should take turns for ever', () => {
  const idle = { state: { phase: 0 } };
  const busy = {
    ...idle,
    timers: { turn: 1 },
    timeout: ({ phase }) => [{ phase: 1 - phase }],
  } satisfies SmallSystem['programs'][string];
  const turning = (b: SmallSystem['programs'][string], fairness: string) =>
    replaySystem({
      text: String.raw`VARIABLES phase
Node == {"a", "b"}
Init == phase = [n \in Node |-> 0]
Turn(n) == phase' = [phase EXCEPT ![n] = 1 - @]
Next == \E n \in Node : Turn(n)
Spec == Init /\ [][Next]_phase /\ ${fairness}`,
      behaviour,
      programs: { a: busy, b },
      inputs: [],
      histories: 3,
      byName: {},
    });

  test('must both move if each has its own condition', () => {
    const each = String.raw`\A n \in Node : WF_phase(Turn(n))`;
    expect(turning(busy, each).verdict).toBe('ok');
    expect(turning(idle, each).failure?.summary).toMatch(/fair action Turn\("?b"?\)/);
    expect(turning(idle, String.raw`WF_phase(\E n \in Node : Turn(n))`).verdict).toBe('ok');
  });

  test('are not counted as checked if only a hidden variable tells who has moved', () => {
    const { verdict, shortfalls } = replaySystem({
      text: String.raw`VARIABLES phase, last
Init == phase = 0 /\ last = 1
Turn(n) == phase' = 1 - phase /\ last' = n
Next == \E n \in 1..3 : Turn(n)
Spec == Init /\ [][Next]_<<phase, last>> /\ \A n \in 1..3 : WF_phase(Turn(n))`,
      behaviour,
      programs: { node: busy },
      inputs: [],
      histories: 3,
      byName: { hidden: ['last'] },
    });
    expect([verdict, ...shortfalls]).toEqual(['vacuous', expect.stringContaining('only inferred')]);
  });
});

describe('a request with two answers', () => {
  const answering = (fairness: string, types: readonly string[]) =>
    replaySystem({
      text: String.raw`VARIABLES gets, net
Init == gets = 0 /\ net = {[type |-> "Get"]}
Answer(type) == gets' = gets /\ net' = net \cup {[type |-> type]}
Long(m) == m.type = "Get" /\ Answer("Page")
Short(m) == m.type = "Get" /\ Answer("Same")
Next == \E m \in net : Long(m) \/ Short(m)
Spec == Init /\ [][Next]_net /\ WF_net(\E m \in net : ${fairness})`,
      behaviour,
      programs: {
        client: { state: {}, sends: [{ type: 'Get', dest: 'server' }] },
        server: {
          state: { gets: 0 },
          receive: (state) => [state, ...types.map((type) => ({ type, dest: 'client' }))],
        },
      },
      inputs: [],
      byName: { network: 'net' },
    });

  test.each(['Long(m) \\/ Short(m)', 'Long(m)'])('is owed each one that %s enables', (fair) => {
    expect(answering(fair, ['Same']).failure?.name).toBe('fair Long');
    expect(answering(fair, ['Same', 'Page']).verdict).toBe('ok');
  });
});

describe.each([{}, { fairness: {} }])('a written mapping with a hidden variable and %j', (more) => {
  const steps = (stepsMax: number) =>
    replaySystem({
      text: String.raw`VARIABLES done, secret
Init == done = 0 /\ secret = 0
Step == done < 2 /\ done' = done + 1 /\ secret' \in 1..2
Spec == Init /\ [][Step]_<<done, secret>> /\ WF_done(Step)`,
      behaviour,
      programs: {
        node: {
          state: 0,
          timers: { step: 1 },
          timeout: (done) => (done < stepsMax ? [done + 1] : undefined),
        },
      },
      inputs: [],
      byName: {},
      model: {
        ...more,
        mapping: defineMapping({
          module: 'Small',
          hidden: ['secret'],
          abstraction: ({ nodes }) => ({ done: nodes.get('node')?.state }),
          actions: { timer: () => ['Step'] },
        }),
      },
    });

  test('is checked too', () => {
    expect(steps(2).verdict).toBe('ok');
    expect(steps(1).failure?.name).toBe('fair Step');
  });
});
