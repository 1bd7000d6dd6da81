/** Generates the calls of the clients. fast-check generates and shrinks the arguments. */
import fc from 'fast-check';
import { remembered } from '../../harness/conformance/run/random.ts';
import type { Test } from '../options.ts';
import { placeholders } from '../run/clients.ts';
import type { Argument, Call, Program } from '../run/events.ts';
import { type DrawnCall, limitsOf, type Recipe } from './recipe.ts';

/**
 * An argument: a number that no other argument of the run has, from 1 upwards. Unique values show
 * which write a read saw.
 *
 * @example
 * const calls = { put: { key: fc.constant('x'), value: unique } };
 */
export const unique = fc.constant<unknown>(placeholders.unique) as fc.Arbitrary<number>;

/**
 * An argument: the name of the calling client, `c1`, `c2` and so on.
 *
 * @example
 * const calls = { acquire: { owner: client }, release: { owner: client } };
 */
export const client: fc.Arbitrary<string> = fc.constant(placeholders.client);

/** Arguments are sampled in batches, because each call of `fc.sample` has a fixed cost. */
const batchSize = 100;

export function among<T>(random: () => number, list: readonly T[]): T {
  return list[Math.floor(random() * list.length)]!;
}

/** The methods that the test calls, with the names of their arguments. */
export function signaturesOf({
  calls = {},
  scenario = [],
  finalCalls = [],
}: Test): readonly { type: string; names: readonly string[] }[] {
  return [
    ...Object.entries(calls).map(([type, args]) => ({ type, names: Object.keys(args) })),
    ...[...scenario.flat(), ...finalCalls].map(({ type, ...args }) => ({
      type,
      names: Object.keys(args),
    })),
  ];
}

/** The origin of an argument is its client and its position. */
export function scenarioProgram(
  { scenario = [], seed = 1 }: Pick<Test, 'scenario' | 'seed'>,
  lastId = 0,
): Program {
  let id = lastId;
  const marked = (value: unknown) =>
    value === unique ? placeholders.unique : value === client ? placeholders.client : value;
  const clients = scenario.map((calls, column) =>
    calls.map(({ type, ...given }, at): Call => {
      const args = Object.entries(given).map(([name, value]) => [
        name,
        { value: marked(value), origin: [column, at] },
      ]);
      return { id: ++id, type, args: Object.fromEntries(args) };
    }),
  );
  return { clients, seed };
}

function sample(generator: fc.Arbitrary<unknown>, seed: number): readonly unknown[] {
  return fc.sample(generator, { seed, numRuns: batchSize });
}

/** The value of an argument with this origin. Throws if the test no longer has the argument. */
export function valueAt(
  test: Test,
  type: string,
  name: string,
  [major, minor]: readonly [number, number],
): unknown {
  if (test.scenario !== undefined) return Reflect.get(test.scenario[major]![minor]!, name);
  return sample(test.calls![type]![name]!, major)[minor];
}

/** The calls of a random program, without their values. */
export function drawnCalls({ clients }: Program): Recipe['clients'] {
  const drawn = ({ type, args }: Call): DrawnCall => [
    type,
    Object.fromEntries(Object.entries(args).map(([name, { origin }]) => [name, origin!])),
  ];
  return clients.map((calls) => calls.map(drawn));
}

/** Generates the values again. The recipe must fit the test. */
export function redrawnCalls(test: Test, { clients }: Recipe): Program['clients'] {
  const batchesOf = remembered(
    (generator: fc.Arbitrary<unknown>) => generator,
    (generator) => remembered(Number, (seed: number) => sample(generator, seed)),
  );
  let id = 0;
  const redrawn = ([type, origins]: DrawnCall): Call => {
    const args = Object.entries(test.calls![type]!).map(([name, generator]) => {
      const seed = origins[name]![0];
      const at = origins[name]![1] % batchSize;
      return [name, { value: batchesOf(generator)(seed)[at], origin: [seed, at] }];
    });
    return { id: ++id, type, args: Object.fromEntries(args) };
  };
  return clients.map((calls) => calls.map(redrawn));
}

/** Simpler values for an argument, simplest first. */
export function simplerValues(test: Test, { type, args }: Call, name: string): Iterable<unknown> {
  const generator = test.calls?.[type]?.[name];
  const { value } = args[name]!;
  if (generator?.canShrinkWithoutContext(value) !== true) return [];
  return generator
    .shrink(value, undefined)
    .map((simpler) => simpler.value)
    .take(20);
}

/**
 * An endless stream of random programs. The origin of an argument is the seed of its batch and its
 * position. `isFull`: each has the most clients and calls.
 */
export function* randomPrograms(
  test: Test,
  random: () => number,
  isFull = false,
): Generator<Program, never> {
  const { clientsMax, callsMax } = limitsOf(test);
  const methods = Object.entries(test.calls ?? {}).map(([type, args]) => ({
    type,
    generators: Object.entries(args),
  }));
  const between = (least: number, most: number) =>
    least + Math.floor(random() * (most - least + 1));
  const batches = new Map<fc.Arbitrary<unknown>, Argument[]>();
  const draw = (generator: fc.Arbitrary<unknown>): Argument => {
    if (!batches.get(generator)?.length) {
      const seed = between(0, 999_999);
      batches.set(
        generator,
        sample(generator, seed).map((value, at) => ({ value, origin: [seed, at] })),
      );
    }
    return batches.get(generator)!.pop()!;
  };
  for (;;) {
    // Calls conflict only if they share a key, so some runs repeat the previous value of a
    // generator.
    const repeatRate = among(random, [0, 0.5, 0.9]);
    const previous = new Map<fc.Arbitrary<unknown>, Argument>();
    let id = 0;
    const call = (): Call => {
      const { type, generators } = among(random, methods);
      const args: Record<string, Argument> = {};
      for (const [name, generator] of generators) {
        args[name] =
          (random() < repeatRate ? previous.get(generator) : undefined) ?? draw(generator);
        previous.set(generator, args[name]);
      }
      return { id: ++id, type, args };
    };
    const length = isFull ? clientsMax : between(Math.min(2, clientsMax), clientsMax);
    const clients = Array.from({ length }, () =>
      Array.from({ length: isFull ? callsMax : between(1, callsMax) }, call),
    );
    const seed = between(0, 999_999);
    yield { clients, seed, hasTicks: seed % 3 === 0 };
  }
}
