/** The cases in which inferring the actions could accept wrong code, or refuse correct code. */
import { beforeAll, describe, expect, test } from 'vitest';
import { notCheckedRemark } from '../../../../harness/conformance/result/accounts.ts';
import { grammarFiles } from '../../../../harness/files.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { replaySystem, type SmallSystem } from './small-system.ts';

beforeAll(() => loadGrammar(grammarFiles));

describe('a value beyond a range', () => {
  const dial = (range: string, invariant: string, byName = {}) =>
    replaySystem({
      text: String.raw`CONSTANT Top
VARIABLE level
Init == level = 0
Next == \E n \in ${range} : level' = n
TypeOK == level \in 0..2
NotTooHigh == level <= 2`,
      config: `CONSTANT Top = 2 INVARIANTS ${invariant}`,
      programs: { dial: { state: { level: 0 }, input: (_, level) => [{ level }] } },
      inputs: [1, 2, 3].map((level) => ['dial', level]),
      byName: { hidden: [], ...byName },
    });

  test('cuts the run if it violates only the type invariant', () => {
    expect(dial('0..Top', 'TypeOK').verdict).toBe('ok');
  });

  test('is not ok if it violates another invariant', () => {
    const { verdict, shortfalls } = dial('0..Top', 'TypeOK NotTooHigh');
    expect(verdict).toBe('unknown');
    expect(shortfalls.join()).toContain('violates NotTooHigh');
    expect(dial('0..Top', 'TypeOK NotTooHigh', { bounds: [] }).verdict).toBe('violation');
  });

  test('is not ok if the configuration does not choose the range, until the model lists it', () => {
    expect(dial('0..2', 'TypeOK').shortfalls.join()).toContain("bounds: ['0..2']");
    expect(dial('0..2', 'TypeOK', { bounds: ['0..2'] }).verdict).toBe('ok');
    expect(dial('0..2', 'TypeOK', { bounds: [] }).verdict).toBe('violation');
  });
});

describe('a server that takes one job at a time', () => {
  const jobs = (server: SmallSystem['programs'][string]) =>
    replaySystem({
      text: String.raw`VARIABLES sent, job, done, net
Init == sent = 0 /\ job = 0 /\ done = 0 /\ net = {}
Send == sent' = sent + 1 /\ net' = net \cup {[to |-> "server", id |-> sent']} /\ UNCHANGED <<job, done>>
Take(node, m) ==
  /\ job = 0
  /\ job' = m.id /\ net' = net \ {m} /\ UNCHANGED <<sent, done>>
Finish == job # 0 /\ job' = 0 /\ done' = job /\ UNCHANGED <<sent, net>>
Next == Send \/ Finish \/ \E m \in net : Take(m.to, m)`,
      programs: {
        client: {
          state: { sent: 0 },
          input: ({ sent }) => [{ sent: sent + 1 }, { type: 'Job', dest: 'server', id: sent + 1 }],
        },
        server,
      },
      inputs: [
        ['client', 'send'],
        ['server', 'next'],
      ],
      byName: { network: 'net' },
    });

  test('may ignore a job while it is busy, although it could finish and then take the job', () => {
    const result = jobs({
      state: { job: 0, done: 0 },
      input: ({ job, done }) => [{ job: 0, done: job || done }],
      receive: ({ job, done }, { id }) => [{ job: job || id, done }],
    });
    expect(result.verdict).toBe('ok');
    expect(result.eventKinds).toEqual({
      Finish: ['input'],
      Send: ['input'],
      Take: ['deliver Job'],
    });
  });

  test('may store a job and take it later', () => {
    const result = jobs({
      state: { job: 0, done: 0, waiting: [] },
      input: ({ job, done, waiting: [next, ...waiting] }) => [
        { job: next?.id ?? 0, done: job || done, waiting },
      ],
      receive: (server, message) => [{ ...server, waiting: [...server.waiting, message] }],
    });
    expect(result.verdict).toBe('ok');
  });

  test('may not just count a job that it could take', () => {
    const result = jobs({
      state: { job: 0, done: 0, count: 0 },
      receive: (server) => [{ ...server, count: server.count + 1 }],
    });
    expect(result.failure?.summary).toContain('consumes the message');
  });
});

test('the report names the false guard of an action that has a computed argument', () => {
  const result = replaySystem({
    text: String.raw`VARIABLES isOpen, got, net
Init == isOpen = FALSE /\ got = 0 /\ net = {}
Send == net' = {[to |-> "b", id |-> 1]} /\ UNCHANGED <<isOpen, got>>
Take(node, m) == isOpen /\ got' = m.id /\ UNCHANGED <<isOpen, net>>
Next == Send \/ \E m \in net : Take(m.to, m)`,
    programs: {
      a: { state: {}, input: () => [{}, { type: 'Job', dest: 'b', id: 1 }] },
      b: { state: { isOpen: false, got: 0 }, receive: (b, { id }) => [{ ...b, got: id }] },
    },
    inputs: [['a', 'send']],
    byName: { network: 'net' },
  });
  expect(result.failure?.summary).toContain('isOpen is false');
});

test('the report names the wrong effect of an action that is enabled with another choice', () => {
  const result = replaySystem({
    text: String.raw`VARIABLE picked
Init == picked = "none"
Pick == \E color \in {"red", "blue"} : color # "blue" /\ picked' = color
Next == Pick`,
    programs: { a: { state: { picked: 'none' }, input: () => [{ picked: 'blue' }] } },
    inputs: [['a', 'pick']],
    byName: { hidden: [] },
  });
  expect(result.failure?.story).toContain('picked is "red" in the specification');
});

describe('a flag of each node', () => {
  const flags = (nodes: readonly string[], isUp: boolean | null) =>
    replaySystem({
      text: String.raw`VARIABLE isUp
Init == isUp = [n \in {"a", "b"} |-> TRUE]
Next == \E n \in {"a", "b"} : isUp' = [isUp EXCEPT ![n] = FALSE]`,
      programs: Object.fromEntries(
        nodes.map((node) => [node, { state: { isUp }, input: () => [{ isUp: false }] }]),
      ),
      inputs: nodes.map((node) => [node, 'down']),
      byName: { hidden: [] },
    });

  test('is named in the verdict for a node that the configuration lacks', () => {
    expect(notCheckedRemark(flags(['a', 'b', 'c'], true))).toContain('isUp of c');
    expect(notCheckedRemark(flags(['a', 'b'], true))).not.toContain('isUp');
  });

  test('may not start as null where Init has TRUE', () => {
    expect(flags(['a', 'b'], null).verdict).toBe('violation');
  });
});

test('one queue for all senders needs a shared inbox, and the report says so', () => {
  const sender = (id: number) => ({
    state: {},
    input: () => [{}, { type: 'Job', dest: 'server', id }],
  });
  const withInbox = (sharedInbox: boolean) =>
    replaySystem({
      text: String.raw`VARIABLES last, inbox
Init == last = 0 /\ inbox = <<>>
Send(id) == inbox' = Append(inbox, id) /\ UNCHANGED last
Take == inbox # <<>> /\ last' = Head(inbox) /\ inbox' = Tail(inbox)
Next == Take \/ Send(1) \/ Send(2)`,
      programs: {
        a: sender(1),
        b: sender(2),
        server: { state: { last: 0 }, receive: (_, { id }) => [{ last: id }] },
      },
      inputs: ['a', 'b'].map((node) => [node, 'send']),
      byName: { network: 'inbox' },
      faults: ['reordering'],
      options: { link: () => ({ order: 'fifo', lossy: false, duplicating: false, sharedInbox }) },
    });
  expect(withInbox(true).failure).toBeUndefined();
  const { failure } = withInbox(false);
  expect(failure?.story).toContain('sharedInbox: true');
  expect(failure?.story).toContain('at fault: model');
});
