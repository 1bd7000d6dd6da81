/** The byte stream condition refuses what TCP must prevent, and nothing else. */
import { expect, test } from 'vitest';
import type { Condition } from '../../../harness/conformance/model/condition.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { RecordedOperation, World } from '../../../harness/simulation/world.ts';
import type { Operation } from '../../../impl/tcp/user.ts';
import { byteStreams } from '../../../models/tcp/condition.ts';
import { model } from '../../../models/tcp/model.ts';
import { brokenByChance } from '../../generated-history.ts';

/**
 * `alice writes ab`, `bob reads a`, `bob reads b.`: the full stop is the end. A user stays in one
 * connection until the next `opens`.
 */
function verdictOf(...words: readonly string[]): string {
  const history = ['alice opens', 'bob opens', ...words].map((said, at): RecordedOperation => {
    const [process = '', does, bytes = ''] = said.split(' ');
    const name = { peer: process === 'alice' ? 'bob' : 'alice', port: 1 };
    const operation: Operation =
      does === 'writes'
        ? { type: 'write', ...name, bytes }
        : { type: does === 'opens' ? 'connect' : does === 'closes' ? 'close' : 'read', ...name };
    const output =
      does === 'reads' ? { bytes: bytes.replace('.', ''), hasEnded: bytes.endsWith('.') } : null;
    const outcome = { type: 'ok', output } as const;
    return { process, operation, outcome, invoke: 2 * at, return: 2 * at + 1 };
  });
  const { protocol, options } = model.replay;
  const world: World = { ...createWorld(protocol, options), history };
  return byteStreams.judge({ world, steps: [] }).verdict;
}

test('bytes may be read in other pieces than they were written in', () => {
  expect(verdictOf('alice writes ab', 'alice writes c', 'bob reads a', 'bob reads bc')).toBe('ok');
});

test('a missing, duplicated or reordered byte is a violation', () => {
  for (const read of ['b', 'aab', 'ba', 'abx'])
    expect(verdictOf('alice writes ab', `bob reads ${read}`)).toBe('violation');
});

test('the stream ends only after a close, and after the last byte', () => {
  expect(verdictOf('alice writes ab', 'alice closes', 'bob reads ab.')).toBe('ok');
  expect(verdictOf('alice writes ab', 'bob reads ab.')).toBe('violation');
  expect(verdictOf('alice writes ab', 'alice closes', 'bob reads a.')).toBe('violation');
});

test('the bytes of two connections are not joined', () => {
  const twice = ['alice writes ab', 'bob reads a', 'alice opens', 'alice writes b'];
  expect(verdictOf(...twice, 'bob opens', 'bob reads b')).toBe('ok');
  expect(verdictOf('alice writes a', 'alice opens', 'alice writes b', 'bob reads ab')).toBe(
    'violation',
  );
});

/** The next stronger condition: the peer's user reads the bytes of every acknowledged write. */
const ackedIsRead: Condition = {
  name: 'acknowledged writes are read',
  judge({ world: { history } }) {
    const textOf = (type: Operation['type']) =>
      history
        .filter(({ operation, outcome }) => {
          return (operation as Operation).type === type && outcome?.type === 'ok';
        })
        .map(({ operation, outcome }) => ({ ...(operation as object), ...Object(outcome) }))
        .map(({ bytes, output }) => (type === 'write' ? bytes : output.bytes).length)
        .reduce((sum, length) => sum + length, 0);
    if (textOf('write') <= textOf('read')) return { verdict: 'ok' };
    return { verdict: 'violation', broken: 'acknowledged writes are read', words: '' };
  },
};

test('the next stronger condition fails in a generated history: an acknowledged write may never be read', () => {
  expect(brokenByChance(model.replay, ackedIsRead)).toBe('acknowledged writes are read');
});
