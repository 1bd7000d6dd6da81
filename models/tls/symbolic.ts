/**
 * Symbolic cryptography. A key is a term that says how it was made, such as
 * `expand(extract(0, <alice 1>), c e traffic, #12)`. Nodes use terms as opaque values. `canMake`
 * says which ones the attacker can derive.
 */
import { keyOf } from 'lockstep/model';
import { murmur3 } from '../../impl/lib/hash/murmur3.ts';
import type { CipherSuite } from '../../impl/tls/cipher-suite.ts';
import type { Content } from '../../impl/tls/message.ts';

const term = (operator: string, ...parts: readonly string[]) => `${operator}(${parts.join(', ')})`;

/** A memo of digests. */
const digests = new Map<string, string>();

function digest(text: string): string {
  const known = digests.get(text);
  if (known !== undefined) return known;
  const made = `#${murmur3(text).toString(36)}${murmur3(text, 1).toString(36)}`;
  if (digests.size > 10_000) digests.clear();
  digests.set(text, made);
  return made;
}

export const publicKey = (key: string) => term('public', key);

/** A certificate for this name, with its validity period. */
export const certificate = (name: string, key: string, [from, until]: readonly [number, number]) =>
  JSON.stringify([name, publicKey(key), from, until]);

const sealedWith = (traffic: string, number: number) => ` | ${number} | ${traffic}`;

/** The secret of a key share, which only an attacker who has broken the group can learn. */
export const secretIn = (group: string, share: string) => share.slice(8 + group.length, -1);

export const symbolic: CipherSuite = {
  secret: (name) => `<${name}>`,
  shareOf: (group, secret) => term('share', group, secret),
  agree(group, secret, share) {
    const other = secretIn(group, share);
    if (share !== term('share', group, other)) return undefined;
    return term('agreed', group, ...[secret, other].sort());
  },
  hash: (transcript) => digest(transcript.map((message) => digest(keyOf(message))).join()),
  zeros: '0',
  extract: (salt, secret) => term('extract', salt, secret),
  expand: (secret, label, context) => term('expand', secret, label, context),
  mac: (key, hash) => `mac ${digest(key + hash)}`,
  isMac: (key, hash, mac) => mac === `mac ${digest(key + hash)}`,
  sign: (key, hash) => term('signed', publicKey(key), hash),
  isSigned: (key, hash, signature) => signature === term('signed', key, hash),
  inspect([first = '[]'], wanted) {
    const [name, key, from, until] = JSON.parse(first) as [string, string, number, number];
    return { key, from, until, isForName: name === wanted };
  },
  seal: (traffic, number, contents) => JSON.stringify(contents) + sealedWith(traffic, number),
  open(traffic, number, sealed) {
    const end = sealedWith(traffic, number);
    if (!sealed.endsWith(end)) return undefined;
    return JSON.parse(sealed.slice(0, -end.length)) as readonly Content[];
  },
};

/** The key that a record was sealed with. */
export const keyOfRecord = (sealed: string): string => sealed.slice(sealed.lastIndexOf(' | ') + 3);

/** The key and the sequence number of a record. */
export const placeOfRecord = (sealed: string): string =>
  sealed.slice(sealed.lastIndexOf(' | ', sealed.lastIndexOf(' | ') - 1));

interface Knowledge {
  /** Secrets that she has made, or stolen. */
  readonly isHers: (secret: string) => boolean;
  /** A group that she can break. */
  readonly broken: string;
  /** She has the keys of all tickets. */
  readonly hasTickets: boolean;
}

/** Whether this key can be made from what she knows. */
export function canMake(key: string, knowledge: Knowledge): boolean {
  const [operator = '', ...parts] = partsOf(key);
  switch (operator) {
    case 'agreed':
      return parts[0] === knowledge.broken || parts.slice(1).some(knowledge.isHers);
    case 'extract':
      return parts.every((part) => canMake(part, knowledge));
    case 'expand':
      return (
        (knowledge.hasTickets && parts[1] === 'resumption') || canMake(parts[0] ?? '', knowledge)
      );
    default:
      return key === symbolic.zeros || knowledge.isHers(key);
  }
}

/** `f(a, g(b, c))`: f, a and g(b, c). */
function partsOf(key: string): readonly string[] {
  const open = key.indexOf('(');
  if (open < 0 || key.startsWith('<')) return [key];
  const parts: string[] = [key.slice(0, open)];
  let depth = 0;
  let start = open + 1;
  for (let at = start; at < key.length; at++) {
    const isEnd = depth === 0 && (key[at] === ',' || key[at] === ')');
    if (isEnd) {
      parts.push(key.slice(start, at).trim());
      start = at + 1;
    }
    if (key[at] === '(') depth += 1;
    if (key[at] === ')') depth -= 1;
  }
  return parts;
}

/** A record taken apart, as only an observer can. */
export function partsOfRecord(sealed: string) {
  const place = placeOfRecord(sealed);
  const contents = JSON.parse(sealed.slice(0, -place.length)) as readonly Content[];
  return { traffic: keyOfRecord(sealed), number: Number.parseInt(place.slice(3), 10), contents };
}
