/**
 * Operations and inputs, for every protocol: those of its model are valid, and a malformed one is
 * refused with its cause or runs without any node throwing, also after a restart.
 */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Scope } from '../../harness/conformance/model/model.ts';
import { type Given, type Offer, offersOf } from '../../harness/conformance/replay/offers.ts';
import { apply, applyAll } from '../../harness/simulation/apply.ts';
import type { Event } from '../../harness/simulation/event.ts';
import { settle } from '../../harness/simulation/settle.ts';
import { createWorld } from '../../harness/simulation/start.ts';
import type { World } from '../../harness/simulation/world.ts';
import type { Effect, Protocol, Step } from '../../impl/protocol.ts';
import { laterOperations } from '../../scripts/cluster/later-operations.ts';
import { kindOf } from '../../scripts/cluster/operation-arguments.ts';
import { protocolToRun, workloadToRun } from '../../scripts/cluster/run-scope.ts';
import { locateModel } from '../../scripts/models/located-model.ts';
import { cases } from '../effort.ts';
import { models } from './models.ts';
import { contentOf, withContent } from './offers.ts';

function problemOf(protocol: Protocol, event: Given): string | undefined {
  const validate = event.type === 'call' ? protocol.validateOperation : protocol.validateInput;
  return validate?.(contentOf(event), event.node);
}

const oddKinds = [undefined, null, true, false, [], {}, [null], [[]], { type: 'x' }, new Map(), 1n];
const oddNumbers = [0, -0, 1, -1, 0.5, 65_535, 2 ** 52, 2 ** 53 - 1, 1e308, Number.NaN, -Infinity];
const oddTexts = ['', 'a b', '7', 'a7', '__proto__', 'constructor', '\ufeffx', '\ud800', '\0\n€😀'];
const hugeValues = ['x'.repeat(2 ** 14), 'x'.repeat(2 ** 20 + 1), Array(5000).fill('x')];
const oddValues: readonly unknown[] = [...oddKinds, ...oddNumbers, ...oddTexts, ...hugeValues];

/** The value with one part replaced, removed or added. `others` holds parts of other operations. */
function malformed(value: unknown, others: readonly unknown[]): fc.Arbitrary<unknown> {
  const odd = fc.oneof(fc.constantFrom(...oddValues), fc.constantFrom(...others));
  if (typeof value !== 'object' || value === null) {
    const alike = oddValues.filter((each) => typeof each === typeof value);
    return fc.oneof(odd, fc.constantFrom(...alike));
  }
  const withPart = (field: string, part: unknown): unknown =>
    Array.isArray(value) ? value.with(Number(field), part) : { ...value, [field]: part };
  const changed = Object.entries(value).map(([field, part]) => ({
    weight: field === 'type' ? 1 : 4,
    arbitrary: malformed(part, others).map((other) => withPart(field, other)),
  }));
  const extra = fc.tuple(fc.constantFrom('extra', 'source', 'dest', 'number', '__proto__'), odd);
  const added = extra.map(([field, part]) =>
    Array.isArray(value) ? [...value, part] : withPart(field, part),
  );
  return fc.oneof(odd, added, ...changed);
}

function partsOf(value: unknown): readonly unknown[] {
  const isWhole = typeof value === 'object' && value !== null;
  return [value, ...(isWhole ? Object.values(value).flatMap(partsOf) : [])];
}

interface Trial extends Offer {
  /** Valid calls and inputs that follow. */
  readonly later: readonly Given[];
}

function trialsOf(scope: Scope, count: number): readonly Trial[] {
  // Nodes that the model has added, such as attackers, take anything.
  const offers = offersOf(scope, 2).filter(
    ({ event }) => problemOf(scope.protocol, withContent(event, null)) !== undefined,
  );
  const others = offers.flatMap(({ event }) => partsOf(contentOf(event)));
  const later = fc.array(fc.constantFrom(...offers.map(({ event }) => event)), {
    minLength: 3,
    maxLength: 3,
  });
  const trial = fc.constantFrom(...offers).chain(({ world, event }) =>
    fc.record({
      world: fc.constant(world),
      event: malformed(contentOf(event), others).map((content) => withContent(event, content)),
      later,
    }),
  );
  return fc.sample(fc.noBias(trial), { seed: 40, numRuns: count });
}

const rest = (world: World): World => settle(world, { eventsMax: 60 }).world;

/**
 * All nodes crash and restart, which compacts their records, and get the later calls. Throws
 * ProgramError if one throws.
 */
function restartAndGoOn(world: World, later: readonly Given[]): void {
  const all = (type: 'crash' | 'restart'): readonly Event[] =>
    world.protocol.nodes.map((node) => ({ type, node }));
  const down = applyAll(world, all('crash')).world;
  const silent = { ...down, network: { ...down.network, inFlight: [] } };
  rest(applyAll(rest(applyAll(silent, all('restart')).world), later).world);
}

/**
 * As in a runtime without validation: a node halts where it throws, or sends to a node that does
 * not exist.
 */
function unvalidated(protocol: Protocol): Protocol {
  const halt: Effect = { kind: 'halt', reason: 'the program threw' };
  const halting =
    (handler: (...all: unknown[]) => Step<unknown> | undefined) =>
    (...all: unknown[]) => {
      try {
        const step = handler(...all);
        const effects = step?.effects.map((effect) =>
          effect.kind === 'send' && !protocol.nodes.includes(effect.message.dest) ? halt : effect,
        );
        return step && { ...step, effects };
      } catch {
        return { state: all[0], effects: [halt] };
      }
    };
  const program: Protocol['program'] = (node) => {
    const { compacted: _, ...handlers } = protocol.program(node);
    return Object.fromEntries(
      Object.entries(handlers).map(([name, handler]) => [name, halting(handler as never)]),
    ) as never;
  };
  return { ...protocol, program };
}

function storeAndGoOn({ world, event, later }: Trial): void {
  const old = { ...world, protocol: unvalidated(world.protocol) };
  restartAndGoOn({ ...rest(apply(old, event) ?? old), protocol: world.protocol }, later);
}

describe.each(models)('$name', (model) => {
  const { protocol } = model.replay;

  test('every call and input that the model offers is valid', () => {
    const scopes: Scope[] = [model.replay, model.refine, ...(model.refineAlso ?? [])];
    const { workload = model.replay.workload, operator = () => [] } = model.run ?? {};
    const real = model.run?.protocol?.() ?? protocol;
    const both = (world: World): readonly Event[] => [...operator(world), ...workload(world)];
    scopes.push({ ...model.replay, protocol: real, workload: both });
    expect([typeof real.validateOperation, typeof protocol.validateOperation]).toEqual([
      'function',
      'function',
    ]);
    const problems = scopes.flatMap((scope) =>
      offersOf(scope, 1).flatMap(({ event }) => problemOf(scope.protocol, event) ?? []),
    );
    expect(problems).toEqual([]);
  });

  test('`lockstep call` knows every type of operation that a client accepts', () => {
    const real = protocolToRun(model);
    const first = workloadToRun(model)(createWorld(real, model.replay.options));
    const examples = [
      ...first.filter((event) => event.type === 'call'),
      ...laterOperations(model, real),
    ];
    const known = examples.map(({ operation }) => kindOf(operation));
    // The refusal of an unknown type lists the known ones.
    const refusals = real.clients.map((node) => real.validateOperation?.({ type: '?' }, node));
    const listed = refusals.map((text) => /type must be (.*), not /.exec(text ?? '')?.[1] ?? '');
    const types = [...listed.join().matchAll(/"([^"]+)"/g)].map(([, type]) => type);
    expect(types.filter((type) => !known.includes(type))).toEqual([]);
  });

  test('a malformed one is refused with a cause, or no node throws', () => {
    let refused = 0;
    for (const { world, event, later } of trialsOf(model.replay, cases(80, 20))) {
      const problem = problemOf(protocol, event);
      const shown = fc.stringify(event).slice(0, 500);
      const limited = { ...world, options: { ...world.options, runtimeLimits: true } };
      const run = () => restartAndGoOn(rest(apply(limited, event) ?? limited), later);
      if (problem === undefined) expect(run, shown).not.toThrow();
      else expect(problem, shown).toMatch(/^.{0,200}(must|limit|unknown field|takes no).{0,300}$/s);
      if (problem !== undefined) refused += 1;
    }
    expect(refused).toBeGreaterThan(0);
  });

  test('nodes that stored a malformed one before there was validation start and go on', () => {
    for (const { world, event, later } of trialsOf(model.replay, cases(30, 5))) {
      const shown = fc.stringify(event);
      // Size has a test of its own, and a stored bigint came back as a number.
      if (shown.length > 1000 || /\b1n\b/.test(shown)) continue;
      expect(() => storeAndGoOn({ world, event, later }), shown).not.toThrow();
    }
  });
});

const call = (node: string, operation: unknown): Given => ({ type: 'call', node, operation });
const input = (node: string, given: unknown): Given => ({ type: 'input', node, input: given });
const access = (type: string, value: unknown): Given =>
  call('a', { accesses: [{ type, key: 'x', value }] });
const page = { uri: 'x', fields: [] };
const alias = { type: 'publish', name: 'a.shop', content: { type: 'alias', value: 1 } };

test.each([
  ['primary-backup', call('alice', null), [call('alice', { type: 'get', key: 'x' })]],
  ['read-consistency', call('alice', { type: 'put', key: 'x', value: 0.5 }), []],
  ['read-consistency', call('alice', { type: 'delete', key: 'x' }), []],
  ['read-consistency', call('alice', { type: 'put', key: 0.5, value: 'v' }), []],
  ['two-phase-locking', access('write', 1), [access('append', 'v')]],
  ['snapshot-isolation', access('write', 1), [access('append', 'v')]],
  [
    'http-cache',
    call('alice', { ...page, method: 'PUT', body: 1 }),
    [call('bob', { ...page, method: 'GET' })],
  ],
  ['dns-resolution', call('ns', alias), [call('alice', { type: 'resolve', name: 'a.shop' })]],
  ['progressive-rollout', input('orchestrator', { type: 'release', build: 1 }), []],
  [
    'schema-evolution',
    input('store', { type: 'want', index: 'yes' }),
    [call('s1', { type: 'put', key: 'x', value: 'v' })],
  ],
  [
    'schema-evolution',
    call('s1', { type: 'put', key: 'x', value: [1] }),
    [input('store', { type: 'want', index: 'public' })],
  ],
] as const)('%s starts and goes on with the stored mistake %#', async (name, event, later) => {
  const { replay } = await locateModel(name);
  const first = createWorld(replay.protocol, replay.options);
  const configured = input('store', { type: 'configure', mode: 'SI' });
  const world = name === 'snapshot-isolation' ? (apply(first, configured) as World) : first;
  expect(() => storeAndGoOn({ world, event, later })).not.toThrow();
});
