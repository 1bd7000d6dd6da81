/**
 * Forward secrecy. At the end of a run the attacker gets the servers' certificate keys and all tickets. Data must stay secret even
 * then, except for 0-RTT data.
 */
import type { World } from 'lockstep/model';
import { genuineIn, hers } from './attacker.ts';
import { canMake, keyOfRecord, placeOfRecord } from './symbolic.ts';

/** Secrets have the names of their nodes: `<fake 2 Strong>`. */
const isHers = (secret: string) => hers.some((node) => secret.startsWith(`<${node} `));

/** The first record of a client that she can open. A server may well deliver to her: it does not know its clients. */
export function readByMallory(world: World): string | undefined {
  for (const { source, records } of genuineIn(world)) {
    if (!world.protocol.clients.includes(source) || source.startsWith('shop')) continue;
    for (const record of records) {
      if (record.type !== 'sealed') continue;
      const key = keyOfRecord(record.sealed);
      const hasTickets = !key.includes('c e traffic');
      if (!record.sealed.includes('"type":"data"')) continue;
      if (canMake(key, { isHers, broken: 'Weak', hasTickets })) return record.sealed;
    }
  }
  return undefined;
}

/** A key and sequence number that were used for two different records. */
export function sealedTwice(world: World): string | undefined {
  const seen = new Map<string, string>();
  for (const { records } of genuineIn(world)) {
    for (const record of records) {
      if (record.type !== 'sealed') continue;
      const place = placeOfRecord(record.sealed);
      if ((seen.get(place) ?? record.sealed) !== record.sealed) return place;
      seen.set(place, record.sealed);
    }
  }
  return undefined;
}
