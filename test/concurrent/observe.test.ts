/** `spec.observe`: every change of the observed state is checked against a specification. */
import { AsyncResource } from 'node:async_hooks';
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { client, type Env, type Options, type Result } from '../../concurrent/concurrent.ts';
import { replicationTest } from '../../examples/replicated-service/test.ts';
import { flawedReplica } from '../../scripts/dev/bench/service-flaws.ts';
import { check, specFile, summary } from './support.ts';

class Shop {
  left = 2;
  readonly sold: string[] = [];
  readonly #authorize: () => Promise<void>;
  readonly #isFixed: boolean;

  constructor(env: Env, isFixed: boolean) {
    this.#authorize = env.wrap('authorize', async () => {});
    this.#isFixed = isFixed;
  }

  async buy(buyer: string): Promise<void> {
    if (this.left === 0) return;
    await this.#authorize();
    if (this.#isFixed && this.left === 0) return;
    this.left--;
    this.sold.push(buyer);
  }
}

function shop(
  isFixed: boolean,
  observe: (shop: Shop) => unknown = ({ left, sold }) => ({ left, sold }),
): Options<Shop> {
  return {
    create: (env) => new Shop(env, isFixed),
    calls: { buy: { client } },
    spec: { file: specFile('Stock'), observe: observe as never, unloggedMax: 0 },
  };
}

type Counter = { count: number | undefined };

const expiry = { file: specFile('Expiry'), observe: ({ count }: Counter) => ({ until: count }) };

/** The counter takes these values in one turn, with an `await` after each. */
function counting(
  values: readonly (Counter['count'] | ((counter: Counter) => void))[],
  spec: Partial<Options<Counter>['spec']> = {},
): Promise<Result> {
  return check<Counter & { wait(): unknown; run(): unknown }>({
    create: (env) => ({
      count: 0 as Counter['count'],
      wait: () => env.work(),
      async run(this: Counter) {
        for (const value of values) {
          if (typeof value === 'function') value(this);
          else this.count = value;
          await undefined;
        }
      },
    }),
    scenario: [[{ type: 'run' }], [{ type: 'wait' }]],
    shrink: false,
    spec: { file: specFile('Stride'), observe: ({ count }) => ({ count }), ...spec },
  });
}

const single = { unloggedMax: 0 };

test('a rejection names the nearest action, its false conjunct and the line, as in the guide', async () => {
  const { story = '', token = '', ...result } = await check(shop(false));
  expect(result).toMatchObject({ verdict: 'violation', kind: 'spec', calls: 3 });
  expect(story).toMatch(/nearest action is Sell\("c\d"\).*\nleft > 0 .*Stock.tla:6:6/);
  expect(story).toMatch(/made the change at or before observe.test.ts:2[67]\./);
  expect((await check({ ...shop(false), replay: token })).story).toBe(story);
  expect(summary(await check({ ...shop(true), replay: token }))).toBe('[ok]');
  const guide = readFileSync(new URL('../../docs/checked-steps.md', import.meta.url), 'utf8');
  expect(guide).toContain(readFileSync(specFile('Stock'), 'utf8'));
  expect(guide).toContain(/Stock does not allow.*left > 0/s.exec(story)?.[0]);
  expect(guide).toContain(/Stock.tla:6:6\)\n.*?\n\n/s.exec(story)?.[0]);
  expect(story).toMatch(/\[state:1] left = 1, sold = \[ 'c\d' ]/);
});

test('live, mutable objects are read anew, and every run counts', async () => {
  expect(await check(shop(true, (live) => live))).toMatchObject({
    verdict: 'ok',
    accounts: { spec: 60, 'action Sell': 60 },
  });
});

test('an exhausted search needs no unloggedMax', async () => {
  const { unloggedMax: _, ...spec } = shop(false).spec!;
  expect((await check({ ...shop(false), spec })).verdict).toBe('violation');
});

test.each([[{}], [{ left: 2 }]])('a constant %j is vacuous', async (values) => {
  expect(summary(await check(shop(false, () => values)))).toMatch(/^\[vacuous] spec.observe never/);
});

test('an ok names liveness and the actions that no run took', async () => {
  expect((await counting([1])).remarks).toEqual([
    'Not checked: PROPERTY LargeProp of Stride. A checked PROPERTY has the form []P or [][A]_v, alone or under \\A.',
    'No run was seen to take Add.',
  ]);
});

test('a property under \\A over a constant set is checked, and other quantified ones are named', async () => {
  const spec = { file: specFile('Quantified'), ...single };
  expect(summary(await counting([1, 6], spec))).toMatch(/^\[violation].*StepsProp/s);
  expect(summary(await counting([1, 8], spec))).toMatch(/^\[violation].*ValuesProp/s);
  expect((await counting([1, 3], spec)).remarks?.[0]).toContain(
    'Not checked: PROPERTY ValuesProp, PROPERTY SomeProp, PROPERTY FirstProp of',
  );
});

function nested(counter: Counter): void {
  counter.count = 77;
  new AsyncResource('nested').runInAsyncScope(() => {});
  counter.count = 1;
}

test.each<[string, Parameters<typeof counting>, RegExp]>([
  ['steps that share a turn are told apart', [[1, 2, 3, 4], single], /^\[ok]/],
  ['a wrong state within a turn is seen', [[1, 0, 1], single], /^\[violation].*count: 1 -> 0/s],
  ['a nested callback does not end a step', [[nested], single], /^\[ok]/],
  ['a hidden choice is revised', [[1, 4, 7], single], /^\[ok]/],
  ['a hidden choice binds', [[1, 4, 5], single], /^\[violation].*is Add.*\ncount' = count \+/s],
  ['undefined keeps the last value', [[1, undefined, 2], single], /^\[ok]/],
  ['undefined excuses nothing', [[1, undefined, 0], single], /^\[violation]/],
  ['a change may be a few steps', [[1, 2, 6], { unloggedMax: 3 }], /^\[ok]/],
  ['more steps are unknown', [[1, 2, 9]], /^\[unknown].*more explain.*unloggedMax/],
  ['far more steps are unknown', [[1, 2, 500]], /^\[unknown].*unloggedMax.*count: 2 -> 500/s],
  ['unloggedMax allows them', [[1, 2, 9], { unloggedMax: 6 }], /^\[ok]/],
  ['unloggedMax is a requirement', [[1, 2, 9], { unloggedMax: 5 }], /^\[violation].*at most 5/s],
  ['unlogged is a requirement', [[1, 2, 4], { unlogged: ['Begin'] }], /^\[violation]/],
  ['an observed invariant needs no search', [[1000]], /^\[violation].*CountInv is false/s],
  ['a hidden invariant is checked', [[1, 3], single], /^\[violation].*StrideInv is false/s],
  ['a property of steps is checked', [[1, 5], single], /^\[violation].*SmallStepsProp is false/s],
  [
    'the first state is checked',
    [[], { ...single, observe: () => ({ count: 9 }) }],
    /^\[violation].*from an initial state/s,
  ],
  [
    'too many candidates are unknown',
    [[2], { ...single, file: specFile('Secret') }],
    /^\[unknown] more than 20000 states/,
  ],
  [
    'a hidden step is found long before it shows',
    [[1, 2], { file: specFile('Relay'), observe: ({ count }) => ({ count, noise: 0 }) }],
    /^\[ok]/,
  ],
  ['an observed value may come from an infinite set', [[7, 5000], expiry], /^\[ok]/],
  ['such a value is checked', [[7, 5], { ...expiry, ...single }], /^\[violation].*until: 7 -> 5/s],
  ['such a step may be named', [[7], { ...expiry, actions: { run: () => [['Renew']] } }], /^\[ok]/],
  [
    'an argument from an infinite set is unknown',
    [[1], { file: specFile('Growth'), observe: ({ count }) => ({ size: count }) }],
    /^\[unknown].*Growth.tla:7:.*infinite set/s,
  ],
])('%s', async (_, args, report) => {
  expect(summary(await counting(...args))).toMatch(report);
});

test('calls that start in one turn are separate changes', async () => {
  const result = await check({
    create: (env) => ({
      count: 0,
      add(this: { count: number }): Promise<unknown> {
        this.count++;
        return env.work();
      },
    }),
    calls: { add: {} },
    spec: { file: specFile('Stride'), observe: ({ count }) => ({ count }), ...single },
  });
  expect(summary(result)).toBe('[ok]');
});

test('an ok says that create has taken steps', async () => {
  const { remarks } = await counting([2], {
    ...single,
    observe: ({ count }) => ({ count: count || 1 }),
  });
  expect(remarks?.join()).toMatch(/not an initial state.*If create takes none, correct/);
});

test.each<[string, Parameters<typeof counting>]>([
  ['undefined for count at the end', [[1, undefined]]],
  [
    'undefined for the whole state',
    [[1, 9], { observe: ({ count }) => (count === 9 ? undefined : { count }) }],
  ],
  ['one action that is taken several times: count = 4', [[1, 2, 4]]],
])('a change may be hidden, so the verdict is unknown: %s', async (text, args) => {
  expect(summary(await counting(...args))).toMatch(new RegExp(`^\\[unknown].*${text}`));
});

test('a value may be undefined for a while, and unloggedMax allows an action to repeat', async () => {
  expect(summary(await counting([1, undefined, 2]))).toBe('[ok]');
  expect(summary(await counting([1, 2, 4], { unloggedMax: 1 }))).toBe('[ok]');
});

test('a violation names the values that it assumed', async () => {
  expect(summary(await counting([1, undefined, 0], single))).toContain('was assumed: count.');
});

test('a false ASSUME is refused', async () => {
  const file = specFile('Dice').replace(/\.tla$/, 'Flat.cfg');
  await expect(counting([1], { file })).rejects.toThrow(/Dice.tla is false/);
});

test('a rejection that depends on a random choice is unknown', async () => {
  const result = await counting([1, 2, 3], { ...single, file: specFile('Dice') });
  expect(summary(result)).toMatch(/^\[unknown].*random choice/s);
});

describe.each([0, 1])('the types of observation %i', (at) => {
  const mistyped = /^\[unknown].*differs only in type/s;
  test.each<[object, RegExp]>([
    [{}, /^\[ok]/],
    [{ set: [2, 1] }, mistyped],
    [{ byNumber: { 0: 5 } }, mistyped],
    [{ byNumber: [5] }, mistyped],
    [{ byNode: { a: 5 } }, mistyped],
    [{ set: new Set([1, 3]) }, /^\[violation]/],
    [{ byNumber: new Map([[0, 6]]) }, /^\[violation]/],
  ])('%o gives %s', async (wrong, report) => {
    const right = {
      set: new Set([1, 2]),
      byNumber: new Map([[0, 5]]),
      byNode: new Map([['a', 5]]),
    };
    const observe = ({ count }: Counter) => ({
      count,
      data: { ...right, ...(count === at && wrong) },
    });
    expect(summary(await counting([1], { ...single, file: specFile('Shapes'), observe }))).toMatch(
      report,
    );
  });
});

const circle: unknown[] = [];
circle.push(circle);

test.each<[string, (shop: Shop) => unknown]>([
  ['Stock has no variable right', () => ({ right: 1 })],
  ['returned undefined for left', () => ({ left: undefined })],
  ['returned null for sold[0]', () => ({ sold: [null] })],
  ['for left, which has no TLA+ value', () => ({ left: new Date() })],
  ['invalid value for left', () => ({ left: 0.5 })],
  ['a circular structure', () => ({ sold: circle })],
  ['left always or never', ({ left }) => (left === 2 ? { left } : {})],
  ['must be synchronous', async () => ({})],
  ['as an object, not 2', ({ left }) => left],
  ['JSON', ({ left }) => (left === 2 ? { left } : JSON.parse('{'))],
])('refused: %s', async (message, observe) => {
  await expect(check(shop(true, observe))).rejects.toThrow(message);
});

describe('the replicated service', () => {
  test('passes, and takes every action', async () => {
    const result = await check({ ...replicationTest(), runs: 30 });
    expect(summary(result)).toBe('[ok]');
    expect(result.remarks).toBeUndefined();
  }, 120_000);

  test('fails if a primary answers a read by itself', async () => {
    const flawed = replicationTest(await flawedReplica('local-read'));
    expect(summary(await check({ ...flawed, callsMax: 1, faultsMax: 0, shrink: false }))).toMatch(
      /^\[violation].*action is Reply.*Chosen.*at or before client.ts:/s,
    );
  }, 120_000);
});
