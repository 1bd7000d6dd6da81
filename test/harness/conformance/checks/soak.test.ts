import { describe, expect, test } from 'vitest';
import { soakModel } from '../../../../harness/conformance/checks/soak.ts';
import { nodeInvariant } from '../../../../harness/conformance/model/node-invariant.ts';
import { defineSoak, type SoakScope } from '../../../../harness/conformance/model/soak-scope.ts';
import { stepProperty } from '../../../../harness/conformance/model/step-property.ts';
import { within } from '../../../../harness/conformance/model/timed/bounds.ts';
import { checkBySoak } from '../../../../harness/conformance/mutants/soak-mutant.ts';
import { sameData, timeOf } from '../../../../harness/model-api.ts';
import { soakLines } from '../../../../scripts/soak/soak-report.ts';
import { reproducePart } from '../../../../scripts/verify/reproduce.ts';
import { type Bug, bounds, register, registerModel, type Server } from '../soak/register.ts';

const soaked = (bug?: Bug, changes?: Partial<SoakScope>) => soakModel(registerModel(bug, changes));
const violated = (bug?: Bug, changes?: Partial<SoakScope>) =>
  soaked(bug, changes).failures.map(({ name }) => name);

test('correct code meets every bound', () => {
  const result = soaked();
  expect(result.verdict, soakLines(result, 0).join('\n')).toBe('ok');
  expect(result.bounds.map(({ name, status }) => [name, status])).toEqual(
    Object.keys(bounds).map((name) => [name, 'met']),
  );
  expect(result.checked).toEqual(['finalReads', 'compaction', 'linearizability']);
});

test('a bound may depend on the scaled length of a phase', () => {
  const recoveryTicks = (_: unknown, phaseTicks: number) => phaseTicks;
  const model = registerModel(undefined, { ticks: 80, bounds: { recoveryTicks } });
  expect(soakModel(model, { scale: 2, runs: 1 }).bounds[0]).toMatchObject({ limit: 160 });
});

test("a step property reads the node's clocks from the world", () => {
  let last = { monotonic: 0, wall: 0 };
  const cluster = () => {
    const protocol = register();
    const server = protocol.program('s');
    const receive: typeof server.receive = (state, message, now) => {
      last = now ?? last;
      return server.receive(state, message);
    };
    const program = (node: string) =>
      node === 's' ? { ...server, receive } : protocol.program(node);
    return { ...protocol, program, readsClock: true };
  };
  const seesSameTime = stepProperty(
    'the world has the time that the handler got',
    ({ node, event }) => node === 's' && event.type === 'deliver',
    ({ world }) => sameData(timeOf(world, 's'), last),
  );
  expect(violated(undefined, { cluster, stepProperties: [seesSameTime] })).toEqual([]);
  expect(last.wall).toBeGreaterThan(last.monotonic);
});

describe('a violation', () => {
  test.each<[Bug, string, RegExp]>([
    ['retries late', 'recoveryTicks', /Timers:[\s\S]*wait in \S+ of 150/],
    [
      'waits for all mirrors',
      'failoverTicks',
      /no success for \d+ ticks during "node down \(m\d\)"/,
    ],
    ['ignores bob', 'starvationTicks', /bob had no success[\s\S]*Last steps of bob/],
    ['ignores bob', 'errorRate', /calls ended in an error without faults/],
    ['waits for all mirrors', 'errorRateWithFault', /late during "node down/],
    ['chatters', 'messagesPerOperation', /Gossip +\d+ messages/],
    ['waits for all mirrors', 'messagesPerOperationWithFault', /Copy +\d+ messages/],
    ['chatters', 'bytesPerOperation', /bytes for \d+ successes/],
    ['waits for all mirrors', 'bytesPerOperationWithFault', /during and after "node down/],
    ['chatters', 'messagesPerTickInOutage', /during "node isolated/],
    ['chatters', 'messagesPerTickAtRest', /40 messages in 80 ticks at rest/],
    ['never retries', 'openCallsAtRest', /Last calls of the waiting clients:\n.*\n.* open/],
    ['leaks', 'stateGrowth', /What grew:\n +s seen /],
    ['never compacts', 'diskGrowth', /What grew:\n +s Value /],
    ['forgets writes', 'linearizability', /get/],
    ['compacts wrongly', 'compaction', /node s starts differently[\s\S]*state.value/],
    ['throws', 'exception', /s: the program threw Error: out of range/],
    ['ignores bob', 'finalReads', /1 reads remain/],
  ])('by a server or client that %s is reported as %s', (bug, name, explanation) => {
    const stated = Object.entries(bounds).filter(([bound]) => bound === name);
    const { verdict, failures } = soaked(bug, { bounds: Object.fromEntries(stated) });
    expect(verdict).toBe('violation');
    expect(failures.find((failure) => failure.name === name)?.report).toMatch(explanation);
  });

  test('is reduced, and its run alone gives the same report', () => {
    const model = registerModel('waits for all mirrors');
    const result = soakModel(model, { seed: 5 });
    const [failure] = result.failures;
    expect(failure?.report).toMatch(/which it does not need: loss, .*crash/);
    expect(soakModel(model, { seed: 5, run: failure?.run }).failures[0]).toEqual(failure);
    expect(reproducePart('soak', 'register', result)).toBe(
      'npx lockstep soak register --seed 5 --run 1',
    );
  });

  test('kills a mutant only if the unmutated code passes', () => {
    const mutated = registerModel('leaks');
    const unmutated = registerModel();
    const cluster = () => JSON.parse('{');
    expect(checkBySoak({ mutated, unmutated }).killedBy).toBe('soak: stateGrowth');
    const unbuildable = registerModel(undefined, { cluster });
    expect(checkBySoak({ mutated: unbuildable, unmutated }).killedBy).toBe('soak: exception');
    expect(() => checkBySoak({ mutated: unbuildable, unmutated: unbuildable })).toThrow();
    expect(checkBySoak({ mutated, unmutated: mutated }).error).toMatch('unmutated');
    expect(checkBySoak({ mutated: unmutated, unmutated })).toEqual({ killed: false, histories: 0 });
  });
});

test('a bound is waived, not stated, or narrowed to some fields', () => {
  const stateGrowth = { factor: 1.5, except: { seen: 'an audit trail' } };
  const result = soaked('leaks', { bounds: { stateGrowth, diskGrowth: { waived: 'a log' } } });
  expect(result.verdict).toBe('ok');
  expect(result.bounds.slice(-3)).toMatchObject([
    { name: 'openCallsAtRest', status: 'not stated', measured: 0 },
    { name: 'stateGrowth', status: 'met' },
    { name: 'diskGrowth', status: 'waived', reason: 'a log' },
  ]);
});

test('each run draws a setting, which bounds may follow', () => {
  const soak = defineSoak({
    ...(registerModel().soak as Pick<SoakScope, 'load' | 'ticks'>),
    draw: (fc) => fc.record({ isLeaky: fc.boolean() }),
    cluster: ({ isLeaky }) => register(isLeaky ? 'leaks' : undefined),
    bounds: { stateGrowth: ({ isLeaky }) => (isLeaky ? 1.25 : 1) },
    runs: 8,
  });
  const [failure] = soakModel({ ...registerModel(), soak }).failures;
  expect(failure).toMatchObject({
    setting: { isLeaky: true },
    summary: expect.stringContaining('bound of 1.25'),
  });
});

test('invariants, timed properties, checks and the condition are checked', () => {
  const isSmall = (state: Server | undefined) => (state?.seen.length ?? 0) < 20;
  const changes: Partial<SoakScope> = {
    bounds: {},
    runs: 1,
    invariants: [nodeInvariant<Server>('invariant', (_, node) => node === 's', isSmall)],
    stepProperties: [
      stepProperty<Server>(
        'step',
        ({ node }) => node === 's',
        ({ after }) => isSmall(after),
      ),
    ],
    timed: [
      {
        name: 'timed',
        observe: () => ({
          step: ({ node, after }) =>
            node !== 's' || isSmall(after as Server) ? undefined : 'large',
          advance: () => undefined,
        }),
      },
    ],
    checks: [
      {
        name: 'within',
        withinTicks: 20,
        holds: ({ state, now }) => isSmall(state('s')) && now % 20 > 0,
      },
      ...(['always', 'end of load', 'rest', 'end'] as const).map((at) => ({
        name: at,
        at,
        holds: ({ state }: { state: (node: string) => Server | undefined }) => isSmall(state('s')),
      })),
    ],
    condition: {
      name: 'condition',
      judge: ({ world }) =>
        isSmall(world.nodes.get('s')?.state as Server)
          ? { verdict: 'ok' }
          : { verdict: 'violation', broken: 'Small', words: 'large' },
    },
  };
  expect(violated(undefined, changes)).toEqual([]);
  expect(violated('leaks', changes).toSorted()).toEqual([
    'always',
    'condition',
    'end',
    'end of load',
    'invariant',
    'rest',
    'step',
    'timed',
    'within',
  ]);
});

test('a deadline allows for a hung node, and for faults if it needs the network', () => {
  const answered = (needsNetwork: boolean) =>
    within('answered', {
      ticks: 16,
      needsNetwork,
      opens: ({ event }) => event.type === 'call',
      closes: ({ effects }) => effects.some(({ kind }) => kind === 'complete'),
    });
  const base = { bounds: {}, survives: [], runs: 2 };
  const hung = { recoversFrom: [{ kind: 'hung node', among: ['alice'] } as const] };
  expect(violated(undefined, { ...base, ...hung, timed: [answered(false)] })).toEqual([]);
  const slow = {
    faults: { kinds: [] },
    recoversFrom: [{ kind: 'slow node', delayTicks: 20, among: ['s'] } as const],
  };
  expect(violated('retries late', { ...base, ...slow, timed: [answered(false)] })).toEqual([
    'answered',
  ]);
  const result = soaked('retries late', { ...base, ...slow, timed: [answered(true)] });
  expect(result).toMatchObject({ verdict: 'ok', checked: expect.arrayContaining(['answered']) });
});

test('an exception in a property is blamed on the model, by the name of the property', () => {
  const applies = () => true;
  const fails = (): never => {
    throw new RangeError('no such key');
  };
  expect(() => soaked(undefined, { invariants: [nodeInvariant('a', applies, fails)] })).toThrow(
    /^the invariant 'a' threw RangeError.*no such key/,
  );
  expect(() => soaked(undefined, { stepProperties: [stepProperty('b', applies, fails)] })).toThrow(
    /^the step property 'b' threw RangeError.*no such key/,
  );
});

test('a property that never applies is listed as not checked', () => {
  const invariants = [
    nodeInvariant(
      'idle',
      () => false,
      () => false,
    ),
  ];
  expect(soaked(undefined, { invariants, runs: 1 }).notChecked).toEqual(['idle: it never applied']);
});

test('a property that only the soak checks must be decided', () => {
  const open = within('open', { pending: () => true, ticks: 1e6 });
  const invariants = [nodeInvariant('open', () => false, Boolean)];
  const shortfalls = (fields: object, changes: Partial<SoakScope> = {}) => {
    const calm = { survives: [], recoversFrom: [], faults: { kinds: [] }, bounds: {}, runs: 1 };
    return soakModel({ ...registerModel(undefined, { ...calm, ...changes }), ...fields })
      .shortfalls;
  };
  const vacuous = ['only the soak checks "open", and it never applied or was never decided'];
  expect(shortfalls({}, { timed: [open] })).toEqual(vacuous);
  expect(shortfalls({}, { invariants })).toEqual(vacuous);
  expect(shortfalls({ timed: [open] })).toEqual(vacuous);
  expect(shortfalls({ timed: [open] }, { timed: [] })).toEqual(vacuous);
  // Replay is vacuous for these.
  const replay = { ...registerModel().replay, clock: { share: 1 } };
  expect(shortfalls({ timed: [open], replay })).toEqual([]);
  expect(shortfalls({ invariants })).toEqual([]);
});

test('an open-loop arrival that finds no free client is an error', () => {
  const open = (arrivalTicks: number) => ({ arrivalTicks, bounds: { errorRate: 0 }, runs: 1 });
  expect(violated(undefined, open(5))).toEqual([]);
  expect(violated(undefined, open(0.5))).toEqual(['errorRate']);
});

test('an expected refusal is no error, but its client still starves', () => {
  const expecting = (reason: string): Partial<SoakScope> => ({
    isError: (outcome) => outcome.type !== 'ok' && outcome.reason !== reason,
    bounds: { starvationTicks: 30, errorRate: 0 },
    runs: 1,
  });
  expect(violated('ignores bob', expecting('timeout'))).toEqual(['starvationTicks', 'finalReads']);
  expect(violated('ignores bob', expecting('locked'))).toContain('errorRate');
});

test('steps can count as successes', () => {
  const changes: Partial<SoakScope> = {
    isProgress: ({ event }) => event.type === 'timer',
    load: () => undefined,
    bounds: { starvationTicks: 3 },
    runs: 1,
  };
  expect(violated('chatters', changes)).toEqual([]);
  expect(violated(undefined, changes)).toEqual(['starvationTicks']);
});

test.each<[Partial<SoakScope>, RegExp]>([
  [{ load: () => undefined, bounds: {} }, /run 0 had 2 successes, at least 20/],
  [{ survives: [{ name: 'idle', blocks: () => false }] }, /"idle" never took effect/],
  [{ survives: [] }, /failoverTicks is stated, but no run measured it/],
])('too little evidence is vacuous: %j', (changes, reason) => {
  const { verdict, shortfalls } = soaked(undefined, changes);
  expect(verdict).toBe('vacuous');
  expect(shortfalls.join('\n')).toMatch(reason);
});

test('the soak goes on until every fault has taken effect, unless its runs are fixed', () => {
  const model = registerModel(undefined, { runs: 2 });
  expect(soakModel(model)).toMatchObject({ verdict: 'ok', runs: 3 });
  const { verdict, shortfalls } = soakModel(model, { runs: 2 });
  expect(verdict).toBe('vacuous');
  expect(shortfalls.join('\n')).toMatch(/"node isolated" never took effect/);
});

test('a run that never gets past one moment is unknown, and names the cause', () => {
  const step = { state: null, effects: [{ kind: 'setTimer', timer: 'spin', ticks: 0 } as const] };
  const program = () => ({ start: () => step, receive: () => step, timeout: () => step });
  const cluster = () => ({ name: 'spin', nodes: ['n'], clients: [], program });
  const { verdict, shortfalls } = soaked(undefined, { cluster, bounds: {}, runs: 1 });
  expect(verdict).toBe('unknown');
  expect(shortfalls[0]).toMatch(/took 0 ticks, and 200 of them handled the timer "spin" at n/);
});

test.each<[object, RegExp]>([
  [{ survive: [] }, /soak.survive; did you mean survives/],
  [{ survives: ['node gone'] }, /"node gone" in .*, which is not one of: node down/],
  [{ bounds: { recovery: 1 } }, /"recovery" in model.soak.bounds.*did you mean "recoveryTicks"/],
  [{ bounds: { errorRate: { waived: '' } } }, /must be a finite number/],
  [{ bounds: { diskGrowth: 10 } }, /lets linear growth pass/],
  [{ thinkTicks: () => Number.NaN }, /not a valid number of ticks/],
  [{ condition: true }, /the model has none/],
])('a malformed soak is refused: %j', (changes, message) => {
  expect(() => soaked(undefined, changes)).toThrow(message);
});
