/** A crash and its restart are two steps, between which the other nodes may act. */
import { beforeAll, describe, expect, test } from 'vitest';
import { fuzz } from '../../../../harness/conformance/checks/fuzz.ts';
import { showAction } from '../../../../harness/conformance/mapping/dictionary.ts';
import { runOnce, startRun } from '../../../../harness/conformance/run/run.ts';
import { stageOf } from '../../../../harness/conformance/run/stage.ts';
import { grammarFiles } from '../../../../harness/files.ts';
import type { Event } from '../../../../harness/simulation/event.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { loadSystem, replaySystem, type SmallSystem } from './small-system.ts';

beforeAll(() => loadGrammar(grammarFiles));

interface Epoch {
  readonly epoch: number;
}

const crash = (node: string): Event => ({ type: 'crash', node });
const restart = (node: string): Event => ({ type: 'restart', node });
const input = (node: string): Event => ({ type: 'input', node, input: 'go' });

function edited(system: SmallSystem, from: string | RegExp, to: string): SmallSystem {
  expect(system.text).toMatch(from);
  return { ...system, text: system.text.replace(from, to) };
}

function runOn(system: SmallSystem, events: readonly Event[]) {
  const { model, spec } = loadSystem(system);
  const { session, checks } = stageOf(model, spec);
  return runOnce(session, checks, events, false, 'scripted');
}

/** For each step, its actions. The list ends with `refused` if the specification refuses a step. */
function verdictsOn(system: SmallSystem, events: readonly Event[], checkedBefore = 0): string[] {
  const { model, spec } = loadSystem(system);
  const { session, checks } = stageOf(model, spec);
  const prefix = runOnce(session, checks, events.slice(0, checkedBefore), false, 'scripted').steps;
  const run = startRun(session, checks, prefix);
  for (const event of events.slice(checkedBefore))
    if (run.found === undefined) expect(run.take(event, 'scripted')).toBe(true);
  return run
    .finish(false)
    .explained.slice(checkedBefore)
    .map((answer) => {
      if (answer.kind === 'forbidden') return 'refused';
      return answer.kind === 'stutter' ? '' : answer.actions.map(({ name }) => name).join();
    });
}

/** What the module says about `live`: initially, when tm is up, in a crash and in a restart. */
const styles = {
  'a function': [
    '[n \\in {p, tm} |-> TRUE]',
    'live[tm]',
    '[live EXCEPT ![tm] = FALSE]',
    '[live EXCEPT ![tm] = TRUE]',
  ],
  'a set': ['{p, tm}', 'tm \\in live', 'live \\ {tm}', 'live \\cup {tm}'],
  'a flag': ['TRUE', 'live', 'FALSE', 'TRUE'],
} as const;

describe.each(Object.entries(styles))('with %s for the nodes that are up', (_, formulas) => {
  const [initial, isUp, crashed, restarted] = formulas;

  /** When tm restarts, it forgets that it was busy, begins an epoch, and tells p. */
  const system = (guard: string, type = 'Hello'): SmallSystem => ({
    text: `CONSTANTS p, tm
VARIABLES acts, busy, epoch, live, messages
IsUp == ${isUp}
Init == acts = 0 /\\ busy = FALSE /\\ epoch = 0 /\\ live = ${initial} /\\ messages = {}
Act == ${guard} /\\ acts' = acts + 1 /\\ UNCHANGED <<busy, epoch, live, messages>>
Work == IsUp /\\ busy' = TRUE /\\ UNCHANGED <<acts, epoch, live, messages>>
Crash == IsUp /\\ live' = ${crashed} /\\ busy' = FALSE /\\ UNCHANGED <<acts, epoch, messages>>
NewEpoch == ~IsUp /\\ epoch' = epoch + 1 /\\ UNCHANGED <<acts, busy, live, messages>>
Restart ==
  /\\ ~IsUp /\\ live' = ${restarted} /\\ UNCHANGED <<acts, busy, epoch>>
  /\\ messages' = messages \\cup {[type |-> "Hello", source |-> tm, dest |-> p, epoch |-> epoch]}
Next == Act \\/ Work \\/ Crash \\/ NewEpoch \\/ Restart`,
    config: 'CONSTANTS p = p tm = tm',
    programs: {
      p: { state: { acts: 0 }, input: ({ acts }) => [{ acts: acts + 1 }] },
      tm: {
        state: { busy: false, epoch: 0 },
        input: (state) => [{ ...state, busy: true }],
        restart: ({ epoch }) => [
          { busy: false, epoch: epoch + 1 },
          { type, dest: 'p', epoch: epoch + 1 },
        ],
      },
    },
    inputs: [],
    faults: ['crash'],
    byName: { includesRestartMessages: true },
  });
  const outage = [input('tm'), crash('tm'), input('p'), restart('tm')];

  test('an action that needs a node to be down explains a step only during the outage', () => {
    expect(verdictsOn(system('~IsUp'), [...outage, input('p')])).toEqual([
      'Work',
      'Crash',
      'Act',
      'NewEpoch,Restart',
      'refused',
    ]);
  });

  test('an action that needs a node to be up does not explain a step during the outage', () => {
    expect(verdictsOn(system('IsUp'), outage)).toEqual(['Work', 'Crash', 'refused']);
  });

  test('the messages of a restart do not exist before it', () => {
    expect(verdictsOn(system('messages # {}'), outage)).toEqual(['Work', 'Crash', 'refused']);
    expect(verdictsOn(system('messages = {}'), outage)).not.toContain('refused');
  });

  test('a wrong message of the restart is refused at the restart', () => {
    expect(verdictsOn(system('TRUE', 'Bye'), outage)).toEqual(['Work', 'Crash', 'Act', 'refused']);
  });

  test('a crash in the middle of a step begins an outage too', () => {
    const events = [{ ...input('tm'), crashAfter: 1 }, input('p'), restart('tm')];
    const keepsBusy = edited(system('~IsUp'), "/\\ busy' = FALSE /\\", "/\\ busy' = busy /\\");
    const tm = { ...keepsBusy.programs.tm!, restart: (saved: object) => [saved] };
    const silent = edited(keepsBusy, /messages' = .*/, 'UNCHANGED messages');
    // A flag belongs to tm only if the crash or the restart may change one of its fields.
    const owned = edited(
      silent,
      'UNCHANGED <<acts, busy, epoch>>',
      "epoch' = epoch + 0 /\\ UNCHANGED <<acts, busy>>",
    );
    expect(verdictsOn({ ...owned, programs: { ...owned.programs, tm } }, events)).toEqual([
      'Work,Crash',
      'Act',
      'Restart',
    ]);
  });

  describe('if Restart begins the epoch', () => {
    const base = system('TRUE');
    const withoutHello = edited(
      base,
      /messages' = .*/,
      "epoch' = epoch + 1 /\\ UNCHANGED messages",
    );
    const inRestart = edited(
      edited(withoutHello, 'UNCHANGED <<acts, busy, epoch>>', 'UNCHANGED <<acts, busy>>'),
      ' \\/ NewEpoch',
      '',
    );
    const restartingAs = (restart: (saved: Epoch) => readonly object[]): SmallSystem => ({
      ...inRestart,
      programs: { ...base.programs, tm: { ...base.programs.tm!, restart } },
    });

    test.each([
      ['skips an epoch', ({ epoch }: Epoch) => [{ busy: false, epoch: epoch + 2 }]],
      ['stays in its epoch', ({ epoch }: Epoch) => [{ busy: false, epoch }]],
    ])('a restart that %s is refused as that action, after its crash', (_, restart) => {
      const { explained } = runOn(restartingAs(restart), outage);
      expect(explained[1]).toMatchObject({ actions: [{ name: 'Crash' }] });
      expect(explained[3]).toMatchObject({ kind: 'forbidden', actions: [{ name: 'Restart' }] });
    });
  });

  test('the report does not propose a crash that has not happened', () => {
    const silent = edited(system('~IsUp'), /messages' = .*/, 'UNCHANGED messages');
    const { failure } = replaySystem({ ...silent, inputs: [['p', 'go']], faults: [] });
    expect(failure?.guilty?.reason).not.toMatch(/Crash/);
    expect(failure?.kind).toBe('step');
  });

  test('a run that continues after checked steps knows that a node is down', () => {
    expect(verdictsOn(system('~IsUp'), outage, 2)).toEqual(['Act', 'NewEpoch,Restart']);
  });
});

describe('three nodes that may be down at the same time', () => {
  const nodes = ['a', 'b', 'c'];
  const forget = "count' = [count EXCEPT ![n] = 0] /\\ total' = total - count[n]";
  const keep = 'UNCHANGED <<count, total>>';
  const hello = `messages' = messages \\cup {[type |-> "Hello", source |-> n, dest |-> n]}`;
  const reset = "role' = [role EXCEPT ![n] = 0]";
  const twoActions = (inCrash: string, inRestart: string): string => `
Crash(n) == n \\notin down /\\ down' = down \\cup {n} /\\ UNCHANGED messages /\\ ${inCrash}
Restart(n) == n \\in down /\\ down' = down \\ {n} /\\ ${hello} /\\ ${inRestart}
Fault(n) == Crash(n) \\/ Restart(n)`;

  /** The model computes `total` from the fields of all nodes. */
  const system = (faults: string, countAfterRestart = 0): SmallSystem => ({
    text: `CONSTANT N
VARIABLES count, role, total, down, messages
Init == count = [n \\in N |-> 0] /\\ role = count /\\ total = 0 /\\ down = {} /\\ messages = {}
Inc(n) ==
  /\\ n \\notin down /\\ count' = [count EXCEPT ![n] = @ + 1] /\\ total' = total + 1
  /\\ role' = [role EXCEPT ![n] = 1] /\\ UNCHANGED down
  /\\ messages' = messages \\cup {[type |-> "Count", source |-> n, dest |-> n, n |-> count[n]]}
${faults}
Next == \\E n \\in N : Inc(n) \\/ Fault(n)`,
    config: 'CONSTANT N = {a, b, c}',
    programs: Object.fromEntries(
      nodes.map((dest) => [
        dest,
        {
          state: { count: 0, role: 0 },
          input: ({ count }) => [
            { count: count + 1, role: 1 },
            { type: 'Count', dest, n: count },
          ],
          restart: () => [
            { count: countAfterRestart, role: 0 },
            { type: 'Hello', dest },
          ],
        },
      ]),
    ),
    inputs: nodes.map((node) => [node, 'go']),
    faults: ['crash', 'crash in the middle of a step'],
    crashesMax: 4,
    histories: 60,
    byName: {
      includesRestartMessages: true,
      variables: {
        total: (world) =>
          [...world.nodes.values()].reduce((sum, { state }) => sum + Object(state).count, 0),
      },
    },
  });

  test("a refused restart is not blamed on another node's restart", () => {
    const correct = system(twoActions(`${keep} /\\ role' = role`, `${forget} /\\ ${reset}`));
    const stays = { ...correct.programs.b!, restart: (saved: object) => [{ ...saved, role: 2 }] };
    const silent = edited(correct, hello, 'UNCHANGED messages');
    const wrong = { ...silent, programs: { ...correct.programs, b: stays } };
    const { explained } = runOn(wrong, [input('b'), crash('b'), restart('b')]);
    const blamed = explained.at(-1);
    expect(blamed?.kind === 'forbidden' && blamed.actions.map(showAction)).toEqual(['Restart(b)']);
  });

  test("a refused crash is not blamed on a handler's action", () => {
    const noCrash = system(
      "Fault(n) == role' = [role EXCEPT ![n] = 0] /\\ UNCHANGED <<count, total, down, messages>>",
    );
    const computed = { ...noCrash.byName.variables, down: () => new Set() };
    const lossy = { ...noCrash, byName: { ...noCrash.byName, variables: computed } };
    const { explained } = runOn(lossy, [input('b'), crash('b')]);
    expect(explained.at(-1)).toMatchObject({ kind: 'forbidden', actions: [] });
  });

  test('the refusal of an interrupted step does not claim that another node has restarted', () => {
    const correct = system(twoActions(`${forget} /\\ ${reset}`, `${keep} /\\ role' = role`));
    const { model, spec } = loadSystem({ ...correct, text: correct.text.replace('@ + 1', '2') });
    const { session, checks } = stageOf(model, spec);
    const events = [crash('a'), { ...input('b'), crashAfter: 2 }];
    const last = runOnce(session, checks, events, false, 'scripted').explained.at(-1);
    const down = last?.kind === 'forbidden' && last.after[spec.variables.indexOf('down')];
    expect(down).toEqual(spec.toValue(new Set(['a'])));
  });

  describe.each([
    [
      'the crash resets all fields',
      twoActions(`${forget} /\\ ${reset}`, `${keep} /\\ role' = role`),
    ],
    [
      'the restart resets all fields',
      twoActions(`${keep} /\\ role' = role`, `${forget} /\\ ${reset}`),
    ],
    ['each resets some fields', twoActions(`${forget} /\\ role' = role`, `${keep} /\\ ${reset}`)],
  ])('if %s', (_, faults) => {
    test('correct code passes in random runs and in the fuzzer', async () => {
      expect(replaySystem(system(faults)).failure).toBeUndefined();
      const { model, spec } = loadSystem(system(faults));
      const { failure, counts } = await fuzz(model, spec, { events: 3000, seed: 1 });
      expect([failure, counts.unjudged]).toEqual([undefined, 0]);
    });

    test('code that restarts with a negative count fails', () => {
      expect(replaySystem(system(faults, -1)).verdict).toBe('violation');
    });

    test('the actions of all steps form one behaviour of the specification', () => {
      const { model, spec } = loadSystem(system(faults));
      const { session, checks } = stageOf(model, spec);
      const run = startRun(session, checks);
      const script = [input('a'), input('b'), crash('a'), crash('b'), input('c'), restart('a')];
      const rest = [input('a'), crash('c'), restart('b'), input('b'), restart('c')];
      for (const event of [...script, ...rest]) expect(run.take(event, 'scripted')).toBe(true);
      const { explained, found, world } = run.finish(false);
      expect(found).toBeUndefined();
      let state = session.stateOf(session.initial);
      for (const answer of explained) {
        if (answer.kind !== 'actions') continue;
        expect(answer.path[0]).toEqual(state);
        for (const next of answer.path.slice(1)) {
          expect(spec.successors(state).map((each) => each.state)).toContainEqual(next);
          state = next;
        }
      }
      expect(state).toEqual(session.stateOf(world));
    });
  });
});
