import { expect, test } from 'vitest';
import { namesInShard, parseShard } from '../../../scripts/verify/shard.ts';
import { verify } from '../../../scripts/verify.ts';

const names = ['saga', 'tcp', 'dns', 'raft', 'paxos', 'http', 'tls'];

test.each([1, 2, 3, 7])(
  '%i shards have every protocol once, and differ by at most one',
  (count) => {
    const shardsOf = (all: readonly string[]) =>
      Array.from({ length: count }, (_, at) => namesInShard(all, parseShard(`${at + 1}/${count}`)));
    const shards = shardsOf(names);
    expect(shards.flat().toSorted()).toEqual(names.toSorted());
    const sizes = shards.map(({ length }) => length);
    expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
    expect(shardsOf(names.toReversed())).toEqual(shards);
  },
);

test.each(['0/2', '3/2', '1/0', '2', '1/2/3', '-1/2', '1.5/2', 'a/b', ''])(
  '"%s" is refused',
  (text) => {
    expect(() => parseShard(text)).toThrow('It must be i/n');
  },
);

test('more shards than protocols are refused', async () => {
  await expect(verify(['saga', 'tcp'], { shard: { index: 1, count: 3 } })).rejects.toThrow(
    '2 protocols cannot fill 3 shards',
  );
});
