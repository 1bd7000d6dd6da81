/** Invalid options and commands are refused, and versions have a total order. */
import { describe, expect, test } from 'vitest';
import { createWorld } from '../../../harness/simulation/start.ts';
import { consistentHashing } from '../../../impl/consistent-hashing/consistent-hashing.ts';
import { isNewer, type Version } from '../../../impl/consistent-hashing/message.ts';
import type { RingService } from '../../../impl/consistent-hashing/ring-service.ts';
import { mapping } from '../../../models/consistent-hashing/mapping.ts';
import { join, leave } from '../../../models/consistent-hashing/workload.ts';
import { PlainStage } from '../../stage.ts';

const servers = ['s1', 's2', 's3', 's4'];
const nodes = { service: 'ring', servers, clients: ['alice'] };

describe('the options', () => {
  test.each([
    ['two nodes with one name', { servers: [...servers, 'alice'] }],
    ['fewer nodes than copies', { first: ['s1', 's2'] }],
    ['one node that counts for three', { first: ['s1', 's1', 's1'] }],
    ['an unknown node on the ring', { first: ['s1', 's2', 'constructor'] }],
    ['no copy', { copies: 0 }],
    ['a fractional number of virtual nodes', { placesEach: 0.5 }],
    ['an empty batch', { batch: 0 }],
  ])('do not allow %s', (_, wrong) => {
    expect(() => consistentHashing({ ...nodes, ...wrong })).toThrow(RangeError);
  });
});

const begin = (first = servers) =>
  new PlainStage(createWorld(consistentHashing({ ...nodes, first }), { strict: true }), mapping);

test.each([
  ['to let a node join twice', servers, join('s1')],
  ['to let an unknown node join', servers, join('constructor')],
  ['to let an unknown node leave', servers, leave('constructor')],
  ['to leave fewer nodes than copies', ['s1', 's2', 's3'], leave('s1')],
])('the ring service refuses %s', (_, first, command) => {
  const { world } = begin(first);
  const state = world.nodes.get('ring')?.state as RingService;
  const { input } = command as { input: unknown };
  expect(world.protocol.program('ring').input?.(state, input)).toBeUndefined();
});

test('versions are ordered by count, then by client, then by request number', () => {
  const ascending: readonly Version[] = [
    [2, 'a', 2],
    [2, 'a', 10],
    [2, 'b', 1],
    [10, 'a', 1],
  ];
  for (const [at, version] of ascending.entries())
    expect(ascending.filter((other) => isNewer(version, other))).toEqual(ascending.slice(0, at));
});
