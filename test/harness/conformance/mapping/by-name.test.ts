/** A model without a mapping: variables are the nodes' fields, and actions are inferred. */
import { beforeAll, describe, expect, it } from 'vitest';
import { refine } from '../../../../harness/conformance/checks/refine.ts';
import {
  checkRecorded,
  replay,
  replayEvents,
} from '../../../../harness/conformance/checks/replay.ts';
import { mapByName } from '../../../../harness/conformance/model/by-name.ts';
import { defineModel } from '../../../../harness/conformance/model/define-model.ts';
import type { Mapping } from '../../../../harness/conformance/model/mapping.ts';
import { notCheckedRemark } from '../../../../harness/conformance/result/accounts.ts';
import { grammarFiles } from '../../../../harness/files.ts';
import type { Event } from '../../../../harness/simulation/event.ts';
import type { World, WorldOptions } from '../../../../harness/simulation/world.ts';
import { loadSpec } from '../../../../harness/tla/engine.ts';
import { memoryResolver } from '../../../../harness/tla/resolver.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import type { Effect, Program, Step } from '../../../../impl/protocol.ts';

beforeAll(() => loadGrammar(grammarFiles));

const election = String.raw`---- MODULE Election ----
CONSTANTS Voter, chair, None
VARIABLES voted, ballots, winner, messages
Ballot(v) == [type |-> "Ballot", source |-> v, dest |-> chair]
Init == voted = [v \in Voter |-> FALSE] /\ ballots = {} /\ winner = None /\ messages = {}
Vote(v) ==
  /\ voted[v] = FALSE
  /\ voted' = [voted EXCEPT ![v] = TRUE] /\ messages' = messages \cup {Ballot(v)}
  /\ UNCHANGED <<ballots, winner>>
Count(v) ==
  /\ Ballot(v) \in messages /\ winner = None
  /\ ballots' = ballots \cup {v} /\ UNCHANGED <<voted, winner, messages>>
Close ==
  /\ ballots = Voter
  /\ winner' = "yes" /\ ballots' = {} /\ UNCHANGED <<voted, messages>>
Restart == ballots' = {} /\ UNCHANGED <<voted, winner, messages>>
Next == Close \/ Restart \/ \E v \in Voter : Vote(v) \/ Count(v)
====`;

function specOf(...changes: readonly (readonly [string | RegExp, string])[]) {
  const text = changes.reduce((all, [find, other]) => all.replaceAll(find, other), election);
  const constants = 'Voter = {v1, v2} chair = chair None = None';
  const config = { text: `INIT Init NEXT Next CONSTANTS ${constants}`, file: 'Election.cfg' };
  const resolver = memoryResolver({ 'Election.tla': text });
  return loadSpec({ resolver, specPath: 'Election.tla', config });
}

interface Voter {
  readonly self: string;
  readonly voted: boolean;
}

interface Chair {
  readonly ballots: ReadonlySet<string>;
  readonly winner: string | null;
}

interface Parts {
  readonly quorum?: number;
  readonly sendsFirst?: boolean;
  /** The chair keeps only the latest ballot. */
  readonly forgets?: boolean;
  readonly mapping?: Mapping;
  readonly options?: WorldOptions;
  readonly extra?: object;
}

const persist: Effect = { kind: 'persist', record: 'yes' };

function modelOf({ quorum = 2, sendsFirst, forgets, mapping, options = {}, extra }: Parts = {}) {
  function vote({ self, voted }: Voter): Step<Voter> | undefined {
    if (voted) return undefined;
    const send: Effect = { kind: 'send', message: { type: 'Ballot', source: self, dest: 'chair' } };
    return {
      state: { self, voted: true },
      effects: sendsFirst ? [send, persist] : [persist, send],
    };
  }
  function close(state: Chair): Step<Chair> | undefined {
    if (state.ballots.size < quorum) return undefined;
    return { state: { ...state, ballots: new Set(), winner: 'yes' }, effects: [persist] };
  }
  const voter: Program<Voter> = {
    start: (self, records) => ({ state: { self, voted: records.length > 0 }, effects: [] }),
    receive: () => undefined,
    input: vote,
  };
  const chair: Program<Chair> = {
    start: (_, records) => ({
      state: { ballots: new Set(), winner: records.length > 0 ? 'yes' : null, ...extra },
      effects: [],
    }),
    receive(before, { source }) {
      if (before.winner !== null) return undefined;
      const state = { ...before, ballots: new Set([...(forgets ? [] : before.ballots), source]) };
      return close(state) ?? { state, effects: [] };
    },
  };
  const program = (node: string) => (node === 'chair' ? chair : voter);
  const protocol = { name: 'election', nodes: ['chair', 'v1', 'v2'], clients: [], program };
  const workload = ({ nodes }: World) =>
    ['v1', 'v2'].filter((node) => nodes.get(node)?.records.length === 0).map(votes);
  const faults = ['crash', 'crash in the middle of a step'] as const;
  return defineModel({
    name: 'election',
    replay: { config: 'Election.cfg', protocol, workload, faults, options, histories: 20 },
    ...(mapping && { mapping }),
  });
}

const votes = (node: string): Event => ({ type: 'input', node, input: 'vote' });
const arrives = (source: string): Event => ({
  type: 'deliver',
  message: { type: 'Ballot', source, dest: 'chair' },
});
const failureOf = (parts: Parts, events: readonly Event[], spec = specOf()) =>
  replayEvents(modelOf(parts), spec, events, { settles: false });

function refined(spec = specOf(), config = 'Election.cfg') {
  const model = modelOf();
  const { histories: _, eventsMax: __, ...scope } = model.replay;
  const small = { ...scope, options: { network: 'set' }, crashesMax: 1, worldsMax: 999 } as const;
  return refine(
    defineModel({
      ...model,
      mapping: mapByName(),
      replay: { ...model.replay, config },
      refine: small,
    }),
    spec,
  );
}

describe('variables', () => {
  it('come from the fields and the network, and the result says so, and what was left out', () => {
    const result = replay(modelOf(), specOf());
    expect(result.verdict).toBe('ok');
    expect(result.variables).toEqual({
      voted: 'a function from v1, v2 to the field',
      ballots: 'the field of chair',
      winner: 'the field of chair',
      messages: 'all messages sent',
    });
    expect(notCheckedRemark(result)).toBe('not checked: configs');
  });

  it('of a single node are functions if Init says so', () => {
    const spec = specOf(
      ['/\\ winner = None /\\ messages', '/\\ winner = [c \\in {chair} |-> None] /\\ messages'],
      ['messages /\\ winner = None', 'messages /\\ winner[chair] = None'],
      [`winner' = "yes"`, `winner' = [winner EXCEPT ![chair] = "yes"]`],
    );
    expect(replay(modelOf(), spec)).toMatchObject({
      verdict: 'ok',
      variables: { winner: 'a function from chair to the field' },
    });
  });

  it('that match nothing are refused, with the candidates', () => {
    expect(() => replay(modelOf(), specOf(['ballots', 'ballot']))).toThrow(
      /field ballot \(Election.tla:3:\d+\); did you mean ballots\?[\s\S]*ballots \(chair\), self \(v1, v2\)/,
    );
  });

  it('can be given one at a time, and then see the state that a crashed node would recover', () => {
    const result = (world: World) => (world.nodes.get('chair')!.state as Chair).winner;
    const model = modelOf({ mapping: mapByName({ variables: { result } }) });
    expect(replay(model, specOf(['winner', 'result'])).verdict).toBe('ok');
    expect(() => replay(model, specOf())).toThrow('`variables` has result, which is not one of');
  });

  it('take an object with model values as keys for a function', () => {
    const spec = specOf(
      ['winner, messages\n', 'winner, messages, seats\n'],
      ['Init == ', 'Init == seats = [v \\in Voter |-> <<None>>] /\\ '],
    );
    expect(
      failureOf({ extra: { seats: { v1: [null], v2: [undefined] } } }, [], spec),
    ).toBeUndefined();
    expect(failureOf({ extra: { seats: { v1: [null], v2: [] } } }, [], spec)?.kind).toBeDefined();
  });

  it('never guess what `messages` is', () => {
    expect(() => replay(modelOf({ extra: { messages: [] } }), specOf())).toThrow(
      'messages could be the messages sent, or the field of chair',
    );
    const link = () => ({ order: 'fifo', lossy: false, duplicating: false }) as const;
    expect(failureOf({ options: { link } }, [votes('v1')])?.summary).toContain('a FIFO link');
  });
});

describe('actions', () => {
  it('are found for every step of the code, and cover every edge', () => {
    const { verdict, edges, realised } = refined();
    expect([verdict, realised]).toEqual(['ok', edges]);
    expect(edges).toBeGreaterThan(10);
  });

  it('that make the same change are covered together', () => {
    const twin =
      "Reset == ballots' = {} /\\ UNCHANGED <<voted, winner, messages>>\nNext == Reset \\/";
    expect(refined(specOf(['Next ==', twin])).verdict).toBe('ok');
  });

  it('are named after the function that ran, if none allows the step', () => {
    expect(failureOf({ quorum: 1 }, [votes('v1'), arrives('v1')])?.summary).toMatch(
      /as Close .*or as any other action: ballots = Voter is false/,
    );
  });

  it('of other nodes do not explain a step', () => {
    // v2 could vote, be counted and withdraw, after which only the chair would have changed.
    const withdraw = String.raw`Withdraw(v) ==
  /\ voted' = [voted EXCEPT ![v] = FALSE] /\ messages' = messages \ {Ballot(v)}
  /\ UNCHANGED <<ballots, winner>>
Next == (\E v \in Voter : Withdraw(v)) \/`;
    const spec = specOf(['Next ==', withdraw]);
    expect(failureOf({ quorum: 1 }, [votes('v1'), arrives('v1')], spec)?.name).toBe('Close');
  });

  it('that change no variable are named as not checked', () => {
    const read = 'Read(w) == w = winner /\\ UNCHANGED <<voted, ballots, winner, messages>>';
    const spec = specOf(['Next ==', `${read}\nNext == Read("yes") \\/`]);
    expect(notCheckedRemark(replay(modelOf(), spec))).toContain('Read (it changes no variable)');
  });

  it('that change no variable are named until a rule has had them checked', () => {
    const read = 'Read(w) == w = "yes" /\\ UNCHANGED <<voted, ballots, winner, messages>>';
    const spec = specOf(['Next ==', `${read}\nNext == Read("yes") \\/`]);
    const remarkWith = (actions: Mapping['actions']) =>
      notCheckedRemark(replay(modelOf({ mapping: mapByName({ actions }) }), spec));
    expect(remarkWith({ input: ({ node }) => ['Vote', node] })).toContain('Read (it changes no');
    expect(remarkWith({ restart: () => ['Read', 'yes'] })).toBe('not checked: configs');
  });

  it('may be eight in any order', () => {
    const spec = specOf(
      ['CONSTANTS', 'EXTENDS Naturals\nCONSTANTS'],
      ['winner, messages\n', 'winner, messages, seats\n'],
      ['Init == ', 'Init == seats = {} /\\ '],
      ['  /\\ UNCHANGED <<ballots, winner>>', '  /\\ UNCHANGED <<ballots, winner, seats>>'],
      [
        /Next == .*/g,
        String.raw`Seat(n) == seats' = seats \cup {n} /\ UNCHANGED <<voted, ballots, winner, messages>>
Next == (\E v \in Voter : Vote(v)) \/ \E n \in 1..8 : Seat(n)`,
      ],
    );
    const seats = ({ nodes }: World) =>
      new Set(nodes.get('v1')?.crashes ? [1, 2, 3, 4, 5, 6, 7, 8] : []);
    const mapping = mapByName({ variables: { seats } });
    expect(failureOf({ mapping }, [{ type: 'crash', node: 'v1' }], spec)).toBeUndefined();
  });

  it('may change a variable several times and then restore it', () => {
    const detour = String.raw`Pass == /\ winner' = CASE winner = None -> "a" [] winner = "a" -> "b" [] OTHER -> "c"
        /\ UNCHANGED <<voted, ballots, messages>>
Take == winner = "c" /\ winner' = None /\ ballots' = {CHOOSE v \in Voter : voted[v]} /\ UNCHANGED <<voted, messages>>
Next == Pass \/ Take \/ \E v \in Voter : Vote(v)`;
    const events = [votes('v1'), arrives('v1')];
    expect(failureOf({}, events, specOf([/Next == .*/g, detour]))).toBeUndefined();
  });

  const withSeats = (actions: string, count: number) => {
    const spec = specOf(
      ['winner, messages\nBallot', 'winner, messages, seats\nBallot'],
      ['CONSTANTS', 'EXTENDS Integers\nCONSTANTS'],
      ['Init ==', 'Init == seats = 0 /\\'],
      [/Next == .*/g, 'Next == Seat'],
      [
        'Restart ==',
        `Seat == ${actions} /\\ UNCHANGED <<voted, ballots, winner, messages>>\nRestart ==`,
      ],
    );
    const seats = ({ nodes }: World) => (nodes.get('v1')?.crashes ? count : 0);
    const model = modelOf({ mapping: mapByName({ variables: { seats } }) });
    return checkRecorded(model, spec, [{ type: 'crash', node: 'v1' }]);
  };

  it('may be many, and may wrap a counter around', () => {
    expect(withSeats(`seats' = seats + 1`, 300)).toEqual({});
    expect(withSeats(`seats' = (IF seats = 20 THEN 0 - 5 ELSE seats + 1)`, -5)).toEqual({});
  });

  it('are refused if they can only move further beyond the new value', () => {
    expect(withSeats(`seats' = seats + 2`, 7).failure?.kind).toBe('step');
  });

  it('are unknown, and no violation, if their search is cut', () => {
    const { failure, unjudged } = withSeats(`seats' = seats + 1`, 5000);
    expect(failure).toBeUndefined();
    expect(unjudged).toMatch(/reached its limit/);
  });

  it('are held to a rule where the model has one', () => {
    const mapping = mapByName({ actions: { input: () => ['Vote', 'v1'] } });
    expect(failureOf({ mapping }, [votes('v1'), arrives('v1')])).toBeUndefined();
    expect(failureOf({ mapping }, [votes('v2')])?.summary).toContain('as Vote(v1)');
  });
});

it('a scope for refine that is made from the missing one uses the mapping of the model', () => {
  const model = modelOf();
  const scope = { ...model.refine, config: 'Election.cfg', faults: [], worldsMax: 999 };
  expect(refine(defineModel({ ...model, refine: scope }), specOf()).explained).toBeGreaterThan(0);
});

it('refine counts its steps for the module, whatever the configuration of replay is called', () => {
  expect(notCheckedRemark(refined(specOf(), 'MCElectionReplay.cfg'))).not.toMatch(/specification/);
});

describe('a crash', () => {
  const interrupted = [{ ...votes('v1'), crashAfter: 1 }];

  it('between the record and the message is the whole action', () => {
    expect(failureOf({}, interrupted)).toBeUndefined();
  });

  it('between the message and the record is refused', () => {
    expect(failureOf({ sendsFirst: true }, interrupted)?.story).toMatch(/voted\[v1\]/);
  });

  it('delivers no message that it has cut off, even if the network keeps all messages', () => {
    const model = modelOf({ options: { network: 'set' } });
    const settled = ({ nodes }: World) =>
      (nodes.get('chair')!.state as Chair).winner !== null || 'no winner';
    const patient = defineModel({ ...model, replay: { ...model.replay, settled } });
    const failureAfter = (crashAfter: number) =>
      replayEvents(patient, specOf(), [{ ...votes('v1'), crashAfter } as Event, votes('v2')]);
    expect(failureAfter(2)).toBeUndefined();
    expect(failureAfter(1)?.summary).toBe('after the faults stopped: no winner');
  });

  it('has an action that explains no handler', () => {
    expect(replay(modelOf({ forgets: true }), specOf()).failure?.story).toContain(
      'If Restart is no failure, add `failures: []` to `mapByName`.',
    );
  });

  it('has an action that is named beside the verdict if its name does not give it away', () => {
    const spec = specOf(['Restart ==', 'Forget =='], ['\\/ Restart', '\\/ Forget']);
    expect(notCheckedRemark(replay(modelOf({ forgets: true }), spec))).toContain(
      'Forget (it explains both crashes and other steps)',
    );
  });

  it('that has a rule keeps its action from explaining a handler', () => {
    const mapping = mapByName({
      actions: { crash: ({ node }) => (node === 'chair' ? ['Restart'] : []) },
    });
    const events = [votes('v1'), arrives('v1'), votes('v2'), arrives('v2')];
    expect(failureOf({ mapping }, events)).toBeUndefined();
    expect(failureOf({ mapping, forgets: true }, events)?.kind).toBe('step');
  });

  it('that loses a field needs an action that loses the variable', () => {
    const events = [votes('v1'), arrives('v1'), { type: 'crash', node: 'chair' } as const];
    expect(failureOf({}, events)).toBeUndefined();
    expect(failureOf({}, events, specOf(['\\/ Restart', '']))?.story).toMatch(/ballots/);
  });
});
