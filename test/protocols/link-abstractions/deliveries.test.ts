/** Each guarantee to applications is seen to fail, on a correct run that is then edited. */
import { expect, test } from 'vitest';
import type { DiskRecord } from '../../../impl/link-abstractions/message.ts';
import {
  perfectLinks,
  perfectLinksInOrder,
  settled,
} from '../../../models/link-abstractions/deliveries.ts';
import { model } from '../../../models/link-abstractions/model.ts';
import { send } from '../../../models/link-abstractions/workload.ts';
import { brokenByChance } from '../../generated-history.ts';
import { Stage } from './stage.ts';

const isDelivery = ({ type }: DiskRecord) => type === 'delivered';

function talked(): Stage {
  return new Stage().play(send('alice', 'a1', 'bob'), send('carol', 'c1', 'bob')).settle();
}

test('nothing is delivered that was not sent', () => {
  const invented = (record: DiskRecord) =>
    record.type === 'delivered' ? { ...record, source: 'carol' } : record;
  expect(perfectLinks.judge(talked().rewrite('bob', (disk) => disk.map(invented)))).toEqual({
    verdict: 'violation',
    broken: 'no creation',
    words: "bob delivered 'a1', which carol has not sent",
  });
});

test('nothing is delivered twice', () => {
  const twice = (disk: readonly DiskRecord[]) => [...disk, ...disk.filter(isDelivery)];
  expect(perfectLinks.judge(talked().rewrite('bob', twice))).toEqual({
    verdict: 'violation',
    broken: 'no duplication',
    words: "bob delivered 'a1' of alice twice",
  });
});

test('a message is delivered if its sender does not crash', () => {
  const stage = talked().rewrite('bob', (disk) => disk.filter((record) => !isDelivery(record)));
  expect(settled(stage.world, stage)).toBe(
    "bob never delivers 'a1' of alice: ReliableDeliveryProp",
  );
});

test('the next stronger condition fails in a generated history: messages overtake each other', () => {
  expect(brokenByChance(model.replay, perfectLinksInOrder)).toBe('in order');
});
