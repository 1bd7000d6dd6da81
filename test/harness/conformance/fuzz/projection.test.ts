/** The joint states of a few fields: what they tell apart, and what they take for the same. */
import { expect, test } from 'vitest';
import { Projection } from '../../../../harness/conformance/fuzz/projection.ts';
import { createWorld } from '../../../../harness/simulation/start.ts';

const nodes = ['a', 'b', 'c'];

/** `states` has one state for each node. */
function stateOf(states: readonly unknown[], salt = 0, share = 1): number {
  const start = (self: string) => ({ state: states[nodes.indexOf(self)], effects: [] });
  const program = () => ({ start, receive: () => undefined });
  const world = createWorld({ name: 'still', nodes, clients: [], program });
  return new Projection(nodes, salt, share).stateOf(world);
}

const ofTerms = (...terms: number[]): number => stateOf(terms.map((term) => ({ term })));

test('numbers count by their rank among all nodes, in any order of the nodes', () => {
  expect(ofTerms(1, 1, 2)).toBe(ofTerms(90, 7, 7));
  const different = [ofTerms(1, 1, 1), ofTerms(1, 1, 2), ofTerms(1, 2, 2), ofTerms(1, 2, 3)];
  expect(new Set(different).size).toBe(4);
});

test('numbers are ranked with those of the same name, also inside a list or a map', () => {
  const withEntry = (term: number, index: number): number =>
    stateOf(nodes.map(() => ({ term: 5, log: new Map([['x', [{ term, index }]]]) })));
  expect(withEntry(4, 1)).toBe(withEntry(3, 9));
  expect(withEntry(4, 1)).not.toBe(withEntry(5, 1));
});

test.each<[string, (node: string) => unknown]>([
  ['a field', (node) => node],
  ['a set', (node) => new Set([node])],
  ['a map', (node) => new Map([[node, true]])],
  ['an object', (node) => ({ [node]: true })],
])('a name in %s stands for the fields of its node', (_, holding) => {
  const voting = (candidate: string, roles: readonly string[]): number =>
    stateOf([{ vote: holding(candidate) }, ...roles.map((role) => ({ role }))]);
  expect(voting('b', ['leader', 'follower'])).toBe(voting('c', ['follower', 'leader']));
  expect(voting('b', ['leader', 'follower'])).not.toBe(voting('c', ['leader', 'follower']));
});

test('each field is drawn by about the given share of the projections', () => {
  const plain = { term: 0, peer: { role: 'x', isUp: true } };
  const changes = [{ term: 1 }, { peer: { role: 'y', isUp: true } }];
  const drawn = changes.map((change) =>
    Array.from({ length: 400 }, (_, salt) => salt).filter(
      (salt) =>
        stateOf([plain, plain, { ...plain, ...change }], salt, 0.3) !==
        stateOf([plain, plain, plain], salt, 0.3),
    ),
  );
  for (const salts of drawn) expect(salts.length / 400).toBeCloseTo(0.3, 1);
  expect(drawn[0]).not.toEqual(drawn[1]);
});

test('only the beginning of a long or deep state is read', () => {
  const long = (last: string) => ({ log: [...Array<string>(10_000).fill('x'), last] });
  const deep = (last: string) =>
    Array(10_000)
      .fill(0)
      .reduce((next) => ({ next }), last);
  for (const shape of [long, deep]) expect(stateOf([shape('y')])).toBe(stateOf([shape('z')]));
});

test('a state that refers to itself is not read along every path', () => {
  let reads = 0;
  class Peers extends Map<string, unknown> {
    override [Symbol.iterator]() {
      if (++reads > 100_000) throw new Error('read without end');
      return super[Symbol.iterator]();
    }
  }
  const tables = Array.from({ length: 8 }, () => new Peers());
  for (const table of tables) for (const [at, other] of tables.entries()) table.set(`${at}`, other);
  const ofCount = (count: number): number => stateOf([{ peers: tables[0] }, { count }], 0, 0);
  expect(ofCount(1)).toBe(ofCount(2));
});
