/** The proposals of a refusal and of `new --from` rest on values and steps, or are withheld. */
import { beforeAll, describe, expect, test } from 'vitest';
import { replay } from '../../../../harness/conformance/checks/replay.ts';
import { outlineModel } from '../../../../harness/conformance/mapping/proposals/outline.ts';
import { mapByName } from '../../../../harness/conformance/model/by-name.ts';
import { defineModel } from '../../../../harness/conformance/model/define-model.ts';
import { grammarFiles } from '../../../../harness/files.ts';
import { loadSpec } from '../../../../harness/tla/engine.ts';
import { memoryResolver } from '../../../../harness/tla/resolver.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';

beforeAll(() => loadGrammar(grammarFiles));

function specOf(body: string) {
  const text = `---- MODULE M ----\nEXTENDS Naturals, Sequences\nCONSTANT Node\n${body}\n====`;
  const config = { text: 'INIT Init NEXT Next CONSTANT Node = {a, b}', file: 'M.cfg' };
  return loadSpec({ resolver: memoryResolver({ 'M.tla': text }), specPath: 'M.tla', config });
}

function outlineOf(body: string) {
  const { roles, doubts, ...rest } = outlineModel(specOf(body))!;
  const fields = roles.flatMap(({ nodes, fields }) =>
    [...fields.keys()].map((f) => `${nodes}: ${f}`),
  );
  return { ...rest, fields: fields.sort(), doubts: doubts.join('\n') };
}

describe('a new model', () => {
  test('takes the queue between two nodes for the network, whatever the names suggest', () => {
    const outline = outlineOf(String.raw`
VARIABLES txState, txJobs, rxCount, pipe, msgsOffered, rxMsgs
Init == txState = [done |-> 0] /\ txJobs = <<>> /\ rxCount = 0 /\ pipe = <<>> /\ msgsOffered = <<>> /\ rxMsgs = <<>>
Offer == txJobs' = Append(txJobs, 7) /\ msgsOffered' = Append(msgsOffered, 7) /\ UNCHANGED <<txState, rxCount, pipe, rxMsgs>>
Push == /\ txJobs # <<>> /\ txJobs' = Tail(txJobs) /\ pipe' = Append(pipe, Head(txJobs))
        /\ txState' = [done |-> txState.done + 1] /\ UNCHANGED <<rxCount, msgsOffered, rxMsgs>>
Pull == /\ pipe # <<>> /\ pipe' = Tail(pipe) /\ rxCount' = rxCount + 1
        /\ rxMsgs' = Append(rxMsgs, Head(pipe)) /\ UNCHANGED <<txState, txJobs, msgsOffered>>
Next == Offer \/ Push \/ Pull`);
    expect(outline).toMatchObject({ network: "'pipe'", hidden: ['msgsOffered'], doubts: '' });
    expect(outline.fields).toEqual(['rx: rxCount', 'rx: rxMsgs', 'tx: done', 'tx: txJobs']);
    expect(outline.link).toContain('fifo');
  });

  test('takes no set for the network that guards only test for absence', () => {
    const outline = outlineOf(String.raw`
VARIABLES pool, usedMessages, got
Init == pool = {} /\ usedMessages = {} /\ got = {}
Post(n) == n \notin usedMessages /\ usedMessages' = usedMessages \cup {n} /\ pool' = pool \cup {[by |-> n]} /\ UNCHANGED got
Read == \E m \in pool : got' = got \cup {m} /\ UNCHANGED <<pool, usedMessages>>
Next == Read \/ \E n \in Node : Post(n)`);
    expect(outline).toMatchObject({ network: "'pool'", hidden: [] });
    expect(outline.doubts).toMatch(/got records what is received.*which node keeps usedMessages/s);
  });

  test("gives a leader's flags to the leader, and proposes no fault that cannot occur", () => {
    const outline = outlineOf(String.raw`
VARIABLES pc, sent, net
Init == pc = [p \in 0..2 |-> 0] /\ sent = [f \in 1..2 |-> FALSE] /\ net = {}
Ask(f) == ~sent[f] /\ sent' = [sent EXCEPT ![f] = TRUE] /\ net' = net \cup {[to |-> f]} /\ pc' = [pc EXCEPT ![0] = @ + 1]
Hear(f) == [to |-> f] \in net /\ pc' = [pc EXCEPT ![f] = 1] /\ UNCHANGED <<sent, net>>
Next == \E f \in 1..2 : Ask(f) \/ Hear(f)`);
    expect(outline).toMatchObject({ network: "'net'", link: undefined, canReorder: false });
    expect(outline.fields).toEqual(['0: sent']);
  });

  test('makes no field of a flag that stands for a message', () => {
    const outline = outlineOf(String.raw`
VARIABLES wakeMsg, awake
Init == wakeMsg = [n \in Node |-> FALSE] /\ awake = [n \in Node |-> FALSE]
Ring(n) == wakeMsg' = [wakeMsg EXCEPT ![n] = TRUE] /\ UNCHANGED awake
Wake(n) == wakeMsg[n] /\ wakeMsg' = [wakeMsg EXCEPT ![n] = FALSE] /\ awake' = [awake EXCEPT ![n] = TRUE]
Next == \E n \in Node : Ring(n) \/ Wake(n)`);
    expect(outline).toMatchObject({ network: undefined, hidden: [], fields: ['a,b: awake'] });
    expect(outline.doubts).toContain('wakeMsg stands for messages');
  });

  test("tells a node's buffer from the inboxes, and nodes that are strings from fields", () => {
    const outline = outlineOf(String.raw`
VARIABLES clock, tray, msgBuffer
N == {"x", "y"}
Init == clock = [n \in N |-> 0] /\ tray = [n \in N |-> {}] /\ msgBuffer = [n \in N |-> {}]
Tell(n, o) == /\ n # o /\ clock' = [clock EXCEPT ![n] = @ + 1] /\ UNCHANGED msgBuffer
              /\ tray' = [tray EXCEPT ![o] = @ \cup {[from |-> n, at |-> clock[n]]}]
Keep(n) == \E m \in tray[n] : /\ tray' = [tray EXCEPT ![n] = @ \ {m}] /\ UNCHANGED clock
                              /\ msgBuffer' = [msgBuffer EXCEPT ![n] = @ \cup {m}]
Use(n) == \E m \in msgBuffer[n] : /\ msgBuffer' = [msgBuffer EXCEPT ![n] = @ \ {m}] /\ UNCHANGED tray
                                  /\ clock' = [clock EXCEPT ![n] = @ + m.at]
Next == \E n, o \in N : Tell(n, o) \/ Keep(n) \/ Use(n)`);
    expect(outline).toMatchObject({ network: "'tray'", fields: ['x,y: clock', 'x,y: msgBuffer'] });
  });

  test('keeps a record whole if the name of one of its fields is taken', () => {
    const outline = outlineOf(String.raw`
VARIABLES term, vote
Init == term = [n \in Node |-> 0] /\ vote = [n \in Node |-> [term |-> 0]]
Next == \E n \in Node : term' = [term EXCEPT ![n] = @ + 1] /\ vote' = [vote EXCEPT ![n].term = term[n]]`);
    expect(outline.fields).toEqual(['a,b: term', 'a,b: vote']);
  });

  test('says that a set of plain values between nodes may be a shared variable', () => {
    const outline = outlineOf(String.raw`
VARIABLES board, phase
Init == board = {} /\ phase = [n \in Node |-> 0]
Sign(n) == phase[n] = 0 /\ board' = board \cup {n} /\ phase' = [phase EXCEPT ![n] = 1]
Pass(n) == board = Node /\ phase' = [phase EXCEPT ![n] = 2] /\ UNCHANGED board
Next == \E n \in Node : Sign(n) \/ Pass(n)`);
    expect(outline).toMatchObject({ network: undefined, hidden: [], fields: ['a,b: phase'] });
    expect(outline.doubts).toContain('board, which may be a network or a shared variable');
  });
});

describe('a refusal', () => {
  /** Each of `senders` sends the other node up to three notes, which are `record` in TLA+. */
  function run(record: string, { byName = {}, senders = ['a'], extra = {}, faults = [] } = {}) {
    const spec = specOf(String.raw`
VARIABLES count, net, journal
Init == count = [n \in Node |-> 0] /\ net = {} /\ journal = {}
Note(n, o) == /\ n # o /\ count[n] < 3 /\ count' = [count EXCEPT ![n] = @ + 1]
              /\ net' = net \cup {${record}} /\ journal' = journal \cup {n}
Next == \E n, o \in Node : Note(n, o)`);
    const program = (source: string) => ({
      start: () => ({ state: { count: 0, ...extra }, effects: [] }),
      receive: () => undefined,
      input(state: { count: number }, dest: string) {
        const message = { type: 'Note', source, dest, serial: state.count, about: [source] };
        return {
          state: { ...state, count: state.count + 1 },
          effects: [{ kind: 'send', message }],
        };
      },
    });
    const workload = ({ nodes }: { nodes: Map<string, { state: { count: number } }> }) =>
      senders
        .filter((node) => nodes.get(node)!.state.count < (faults.length > 0 ? 1 : 3))
        .map((node) => ({ type: 'input', node, input: node === 'a' ? 'b' : 'a' }));
    const protocol = { name: 'notes', nodes: ['a', 'b'], clients: [], program };
    const scope = { config: 'M.cfg', protocol, workload, faults, histories: 5 } as never;
    const mapping = mapByName({ network: 'net', hidden: ['journal'], ...byName });
    return replay(defineModel({ name: 'notes', replay: scope, mapping }), spec);
  }

  function refusalOf(...args: Parameters<typeof run>): string {
    try {
      return `no refusal, but ${run(...args).verdict}`;
    } catch (error) {
      return (error as Error).message;
    }
  }

  test('proposes the fields whose values agree, in a line that passes', () => {
    const record = '[what |-> "Note", by |-> n, for |-> o, nr |-> count[n], about |-> <<n>>]';
    const text = refusalOf(record, { senders: ['a', 'b'] });
    for (const part of ['what: m.type', 'by: m.source', 'for: m.dest', 'nr: m.serial'])
      expect(text.split('\n').at(-1)).toContain(part);
    expect(text).not.toContain('hidden');
    const byName = new Function(`return {${text.split('\n').at(-1)}}`)();
    expect(run(record, { byName, senders: ['a', 'b'] }).verdict).toBe('ok');
  });

  test('proposes nothing for a field that fits the sender as well as the addressee', () => {
    const text = refusalOf('[type |-> "Note", peer |-> o]', { senders: ['a', 'b'] });
    expect(text).toContain('do not show whether it is m.source or m.dest');
    expect(text).not.toMatch(/hidden|peer: m\./);
  });

  test('proposes to hide a field only if no field of the code could hold it', () => {
    expect(refusalOf('[type |-> "Note", ghost |-> TRUE]')).toContain("['journal', 'Note.ghost']");
    expect(refusalOf('[type |-> "Note", nr |-> count[n] + 10]')).not.toMatch(/hidden|nr: m\./);
    expect(refusalOf('[what |-> "NOTE"]')).not.toContain('hidden');
  });

  test('does not propose to hide a variable that a field resembles', () => {
    const record = '[type |-> "Note"]';
    const byName = { hidden: [] };
    expect(refusalOf(record, { byName, extra: { other: 0 } })).toContain("hidden: ['journal']");
    const text = refusalOf(record, { byName, extra: { journel: [] } });
    expect(text).toContain('journal may be the field journel');
    expect(text).not.toContain('hidden:');
  });

  test('of a fault that cannot occur says to remove it', () => {
    const { verdict, shortfalls } = run('[type |-> "Note"]', { faults: ['reordering'] as never });
    expect(verdict).toBe('vacuous');
    expect(shortfalls).toContainEqual(expect.stringContaining('remove it from `faults`'));
  });
});
