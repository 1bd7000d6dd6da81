/** Correct programs that the rules against doing too little must accept, and their buggy twins. */
import { beforeAll, describe, expect, test } from 'vitest';
import { defineMapping, orStutter } from '../../../../harness/conformance/model/mapping.ts';
import { grammarFiles } from '../../../../harness/files.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { replaySystem, type SmallSystem } from './small-system.ts';

beforeAll(() => loadGrammar(grammarFiles));

describe('a client that asks a server', () => {
  const ask = { type: 'Ask', dest: 'server' };
  const asking = (fairness: string, resends: boolean) =>
    replaySystem({
      text: String.raw`VARIABLES isWaiting, isServed, net
vars == <<isWaiting, isServed, net>>
Init == isWaiting = FALSE /\ isServed = FALSE /\ net = {}
Request == [type |-> "Ask"]
Ask == ~isWaiting /\ isWaiting' = TRUE /\ net' = {Request} /\ UNCHANGED isServed
Resend == isWaiting /\ net' = net \cup {Request} /\ UNCHANGED <<isWaiting, isServed>>
Serve == Request \in net /\ isServed' = TRUE /\ UNCHANGED <<isWaiting, net>>
Forget == isServed /\ isServed' = FALSE /\ UNCHANGED <<isWaiting, net>>
Crash == Forget
Next == Ask \/ Resend \/ Serve \/ Crash
Spec == Init /\ [][Next]_vars ${fairness}`,
      behaviour: 'SPECIFICATION Spec',
      programs: {
        client: {
          state: { isWaiting: false },
          input: ({ isWaiting }) => [{ isWaiting: true }, ...(isWaiting && !resends ? [] : [ask])],
        },
        server: { state: { isServed: false }, receive: () => [{ isServed: true }] },
      },
      inputs: [['client', 'ask']],
      faults: ['loss'],
      byName: { network: 'net' },
    });

  test('takes Resend by sending the same message again, and need not take a helper of Crash', () => {
    expect(asking('', true).shortfalls).toEqual([]);
    expect(asking('', false).shortfalls.join()).toContain('no history covered Resend.');
  });

  test('is not owed an answer to a request that was lost', () => {
    expect(asking(String.raw`/\ WF_vars(Serve)`, false).failure).toBeUndefined();
  });
});

describe('a server that adds when a message that is not compared asks it to', () => {
  const adding = (byName: SmallSystem['byName']) =>
    replaySystem({
      text: String.raw`VARIABLES total, log
Init == total = 0 /\ log = 0
Add == total' = total + 1 /\ log' = total'
Spec == Init /\ [][Add]_<<total, log>> /\ WF_total(Add)`,
      behaviour: 'SPECIFICATION Spec',
      programs: {
        client: { state: {}, input: () => [{}, { type: 'Add', dest: 'server' }] },
        server: {
          state: { total: 0, log: 0 },
          receive: ({ total }) => [{ total: total + 1, log: total + 1 }],
        },
      },
      inputs: [['client', 'add']],
      byName,
      model: { fairness: { retransmits: true } },
    });

  test.each([{}, { hidden: ['log'] }])('need not go on after the workload, with %j', (byName) => {
    expect(adding(byName).failure?.story).toBeUndefined();
  });
});

describe('a node that starts one round', () => {
  const rounds = (fair: string) =>
    replaySystem({
      text: String.raw`VARIABLES round, net
vars == <<round, net>>
Init == round = 0 /\ net = {[type |-> "Go"]}
First == round = 0 /\ net # {} /\ round' = 1 /\ UNCHANGED net
Another == round > 0 /\ round' = round + 1 /\ UNCHANGED net
Next == First \/ Another
Spec == Init /\ [][Next]_vars /\ WF_vars(${fair})`,
      behaviour: 'SPECIFICATION Spec',
      programs: {
        a: { state: {}, sends: [{ type: 'Go', dest: 'b' }] },
        b: { state: { round: 0 }, receive: () => [{ round: 1 }] },
      },
      inputs: [],
      byName: { network: 'net' },
    });

  test('owes another only if that action has its own fairness', () => {
    expect(rounds('Next').failure).toBeUndefined();
    expect(rounds('Another').failure?.name).toBe('fair Another');
  });
});

test('a lost message is not owed an answer because a hidden inbox has taken it', () => {
  const result = replaySystem({
    text: String.raw`VARIABLES isServed, inbox, net
vars == <<isServed, inbox, net>>
Init == isServed = FALSE /\ inbox = {} /\ net = {[type |-> "Ask"]}
Deliver == net # {} /\ inbox' = net /\ net' = {} /\ UNCHANGED isServed
Serve == inbox # {} /\ isServed' = TRUE /\ UNCHANGED <<inbox, net>>
Next == Deliver \/ Serve
Spec == Init /\ [][Next]_vars /\ WF_vars(Serve)`,
    behaviour: 'SPECIFICATION Spec',
    programs: {
      client: { state: {}, sends: [{ type: 'Ask', dest: 'server' }] },
      server: { state: { isServed: false }, receive: () => [{ isServed: true }] },
    },
    inputs: [],
    faults: ['loss'],
    histories: 40,
    byName: { network: 'net', hidden: ['inbox'] },
  });
  expect(result.failure?.story).toBeUndefined();
});

test('a hidden node need not take its actions, even if they are fair', () => {
  const result = replaySystem({
    text: String.raw`VARIABLE mood
Init == mood = [n \in {"a", "f"} |-> "calm"]
Wake(n) == mood[n] = "calm" /\ mood' = [mood EXCEPT ![n] = "awake"]
Lie(n) == mood' = [mood EXCEPT ![n] = "lying"]
Next == Lie("f") \/ \E n \in {"a", "f"} : Wake(n)
Spec == Init /\ [][Next]_mood /\ \A n \in {"a", "f"} : WF_mood(Wake(n))`,
    behaviour: 'SPECIFICATION Spec',
    programs: {
      a: { state: { mood: 'calm' }, receive: () => [{ mood: 'awake' }] },
      f: { state: { mood: 'calm' }, sends: [{ type: 'Ring', dest: 'a' }] },
    },
    inputs: [],
    byName: { hidden: ['f'] },
  });
  expect([result.failure?.story, result.shortfalls]).toEqual([undefined, []]);
});

test('a step is not owed if only a choice that is not fair remains after a loss', () => {
  const result = replaySystem({
    text: String.raw`VARIABLES isDone, net
vars == <<isDone, net>>
Init == isDone = FALSE /\ net = {[type |-> "Vote"]}
Finish(by) == (by = "vote" => net # {}) /\ isDone' = TRUE /\ UNCHANGED net
Next == \E by \in {"vote", "luck"} : Finish(by)
Spec == Init /\ [][Next]_vars /\ WF_vars(Finish("vote"))`,
    behaviour: 'SPECIFICATION Spec',
    programs: {
      voter: { state: {}, sends: [{ type: 'Vote', dest: 'chair' }] },
      chair: { state: { isDone: false }, receive: () => [{ isDone: true }] },
    },
    inputs: [],
    faults: ['loss'],
    histories: 40,
    byName: { network: 'net' },
  });
  expect(result.failure?.story).toBeUndefined();
});

describe('a mapping that is written out', () => {
  const mapping = defineMapping({
    module: 'Small',
    abstraction: ({ nodes, network }) => ({
      isAsked: network.everSent.length > 0,
      isServed: nodes.get('server')?.state !== false,
    }),
    actions: {
      input: ({ before }) => (before.network.everSent.length > 0 ? [] : ['Ask']),
      deliver: () => orStutter(['Serve']),
    },
  });
  const ask = { type: 'Ask', dest: 'server' };
  const shortfalls = (resends: boolean, untaken = {}) =>
    replaySystem({
      text: String.raw`VARIABLES isAsked, isServed
Init == isAsked = FALSE /\ isServed = FALSE
Ask == ~isAsked /\ isAsked' = TRUE /\ UNCHANGED isServed
Resend == isAsked /\ isAsked' = TRUE /\ UNCHANGED isServed
Serve == isAsked /\ ~isServed /\ isServed' = TRUE /\ UNCHANGED isAsked
Forget == isServed /\ isServed' = FALSE /\ UNCHANGED isAsked
Crash == Forget
Done == isServed /\ UNCHANGED <<isAsked, isServed>>
Next == Ask \/ Resend \/ Serve \/ Crash \/ Done`,
      programs: {
        client: { state: false, input: (has) => (has && !resends ? undefined : [true, ask]) },
        server: { state: false, receive: () => [true] },
      },
      inputs: [['client', 'ask']],
      byName: {},
      model: { mapping, ...untaken },
    }).shortfalls.join();

  test('needs no failure action, no action that writes nothing, and no rule for a resend', () => {
    expect(shortfalls(true)).toBe('');
  });

  test('must take the other actions, unless the model lists them', () => {
    const line = "`evidence: { untaken: { Resend: 'the reason' } }`";
    expect(shortfalls(false)).toContain(line);
    expect(shortfalls(false, { evidence: { untaken: { Resend: 'a test' } } })).toBe('');
  });
});

describe.each([{}, { fairness: {} }])('fairness, in a model with %j', (model) => {
  // The message Note comes too early, so the counter misses it in every run.
  const countingOnce = (config: string) =>
    replaySystem({
      text: String.raw`VARIABLE total
Init == total = 0
Add == total' = total + 1
IsSmall == total < 1
Spec == Init /\ [][Add]_total /\ WF_total(Add)`,
      behaviour: 'SPECIFICATION Spec',
      programs: {
        counter: {
          state: { total: 0 },
          sends: [{ type: 'Note', dest: 'counter' }],
          receive(state, { type }) {
            if (type === 'Add') return [{ total: 1 }];
            return state.total > 0 ? [{ total: 2 }] : [state, { type: 'Add', dest: 'counter' }];
          },
        },
      },
      inputs: [],
      byName: {},
      histories: 2,
      model,
      config,
    });

  test('is vacuous if every run has missed a message that is not compared', () => {
    const { verdict, shortfalls } = countingOnce('');
    expect([verdict, ...shortfalls]).toEqual(['vacuous', expect.stringContaining('fairness')]);
  });

  test('is also vacuous beyond a constraint', () => {
    expect(countingOnce('CONSTRAINT IsSmall').verdict).toBe('vacuous');
  });
});
