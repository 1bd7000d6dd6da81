/** The applications' condition, and the attacker's knowledge. */
import { expect, test } from 'vitest';
import { createWorld } from '../../../harness/simulation/start.ts';
import { model } from '../../../models/tls/model.ts';
import { completeDelivery, secureStreams } from '../../../models/tls/streams.ts';
import { canMake, symbolic } from '../../../models/tls/symbolic.ts';
import { brokenByChance } from '../../generated-history.ts';

test('delivery is not guaranteed: a generated history shows a text that is lost', () => {
  expect(brokenByChance(model.replay, completeDelivery)).toBe('all that was written');
});

test.each(['read', 'write'])(
  'a server that crashed in a %s on a replayed hello is not the peer of another',
  (type) => {
    const ok = (more: object) => ({
      type: 'ok',
      output: { connection: 'k', session: 's', ...more },
    });
    const verdictOn = (bytes: string) => {
      const history = [
        { process: 'alice', operation: { type: 'connect', early: 'hello.' } },
        {
          process: 'shop2',
          operation: { type, connection: 'k', bytes: 'other.' },
          outcome: { type: 'info' },
        },
        {
          process: 'shop',
          operation: { type: 'read', connection: 'k' },
          outcome: ok({ bytes, hasEnded: false }),
        },
      ];
      const world = { ...createWorld(model.replay.protocol, model.replay.options), history };
      return secureStreams.judge({ world, steps: [] } as never).verdict;
    };
    expect([verdictOn('hello.'), verdictOn('other.')]).toEqual(['ok', 'violation']);
  },
);

const knowledge = {
  isHers: (secret: string) => secret === '<mallory>',
  broken: 'Weak',
  hasTickets: false,
};

/** A key that Alice and this secret have in common. */
function keyWith(secret: string, group: string): string {
  const agreed = symbolic.agree(group, '<alice>', symbolic.shareOf(group, secret)) ?? '';
  const early = symbolic.extract(symbolic.zeros, symbolic.zeros);
  const handshake = symbolic.extract(symbolic.expand(early, 'derived', '#1'), agreed);
  return symbolic.expand(handshake, 'c hs traffic', '#2');
}

test('an attacker makes the keys of her own connections, and of groups that she can break', () => {
  expect(canMake(keyWith('<mallory>', 'Strong'), knowledge)).toBe(true);
  expect(canMake(keyWith('<shop>', 'Weak'), knowledge)).toBe(true);
  expect(canMake(keyWith('<shop>', 'Strong'), knowledge)).toBe(false);
});

test('a ticket is worth its key, and no more', () => {
  const ticketKey = symbolic.expand(keyWith('<shop>', 'Strong'), 'resumption', '');
  const early = symbolic.expand(symbolic.extract(symbolic.zeros, ticketKey), 'c e traffic', '#3');
  const agreed = symbolic.agree('Strong', '<alice>', symbolic.shareOf('Strong', '<shop>')) ?? '';
  expect(canMake(early, knowledge)).toBe(false);
  expect(canMake(early, { ...knowledge, hasTickets: true })).toBe(true);
  expect(canMake(symbolic.extract(early, agreed), { ...knowledge, hasTickets: true })).toBe(false);
});
