/**
 * A second, plain reading of W3C Trace Context, which follows its grammar character by character,
 * and headers at the edges of that grammar.
 */
import type { Fields } from '../../impl/lib/http-fields/fields.ts';

export interface Carried {
  readonly traceId: string;
  readonly parentId: string;
  /** Only the two flags that are defined. */
  readonly flags: number;
  readonly members: readonly string[];
}

const digits = '0123456789';
const letters = 'abcdefghijklmnopqrstuvwxyz';
const isAllOf = (text: string, allowed: string): boolean =>
  [...text].every((one) => allowed.includes(one));
const isHex = (text: string, length: number): boolean =>
  text.length === length && isAllOf(text, `${digits}abcdef`);
const withoutBlanks = (text: string): string => text.replace(/^[ \t]+|[ \t]+$/g, '');
const keyOf = (member: string): string => member.slice(0, member.indexOf('='));

function isMember(member: string): boolean {
  const [key = '', value = '', more] = member.split('=');
  const isKey = key.length >= 1 && key.length <= 256 && isAllOf(key, `${letters}${digits}_-*/@`);
  const isValue =
    value.length >= 1 && value.length <= 256 && [...value].every((one) => one >= ' ' && one <= '~');
  return more === undefined && isKey && isAllOf(key.charAt(0), letters + digits) && isValue;
}

export function carriedBy(headers: Fields): Carried | undefined {
  const valuesOf = (wanted: string) =>
    headers.flatMap(([name, value]) => (name.toLowerCase() === wanted ? [value] : []));
  const [parent = '', ...others] = valuesOf('traceparent');
  const [version = '', traceId = '', parentId = '', flags = '', ...more] =
    withoutBlanks(parent).split('-');
  if (others.length > 0 || !isHex(version, 2) || version === 'ff' || !isHex(flags, 2))
    return undefined;
  if (version === '00' && more.length > 0) return undefined;
  if (
    !isHex(traceId, 32) ||
    isAllOf(traceId, '0') ||
    !isHex(parentId, 16) ||
    isAllOf(parentId, '0')
  )
    return undefined;
  const listed = valuesOf('tracestate').flatMap((value) =>
    value.split(',').map(withoutBlanks).filter(Boolean),
  );
  const valid = listed.length <= 32 && listed.every(isMember) ? listed : [];
  const members = valid.filter(
    (member, index) => valid.findIndex((one) => keyOf(one) === keyOf(member)) === index,
  );
  return { traceId, parentId, flags: Number.parseInt(flags, 16) % 4, members };
}

/** The members that are sent on after `own` was added: at most 32, in at most 512 characters. */
export function passedOn(own: string, members: readonly string[]): readonly string[] {
  let kept = [own, ...members.filter((member) => keyOf(member) !== keyOf(own))].slice(0, 32);
  for (const lengthMin of [129, 0])
    for (const member of kept.toReversed())
      if (kept.join().length > 512 && member.length >= lengthMin)
        kept = kept.filter((one) => one !== member);
  return kept;
}

const valid = '00-0123456789abcdef0123456789abcdef-fedcba9876543210-01';
const member = (key: string, length: number): string => `${key}=`.padEnd(length, 'v');
const many = (count: number, length: number): string =>
  Array.from({ length: count }, (_, n) => member(`k${n}`, length)).join();

const parents: readonly string[] = [
  ...[...valid].flatMap((_, at) =>
    ['', '00', 'g', 'A'].map((text) => valid.slice(0, at) + text + valid.slice(at + 1)),
  ),
  ...['00', '01', 'fe', 'ff'].flatMap((version) =>
    ['', '-', '-x', 'x', '0', ' \t', '\n'].map((end) => version + valid.slice(2) + end),
  ),
  ...['00', '02', '03', '09', '10', '11', 'fe', 'ff'].map((flags) => valid.slice(0, -2) + flags),
  ...['0'.repeat(32), '1'.padEnd(32, '0'), '1'.padStart(32, '0')].flatMap((id) => [
    `00-${id}-fedcba9876543210-01`,
    `${valid.slice(0, 36)}${id.replace('0'.repeat(16), '')}-01`,
  ]),
  ...['', ' ', '\t ', '\n', 'x'].map((start) => start + valid),
];

const states: readonly string[] = [
  ...Array.from({ length: 98 }, (_, n) => String.fromCharCode(31 + n)).flatMap((one) => [
    `${one}a=1,b=2`,
    `a${one}=1`,
    `a=${one}1${one}`,
  ]),
  ...[
    '',
    ' ,\t,',
    'a',
    'a=',
    '=1',
    'a=1,a=2,b=3',
    'a=1\t,,b= 2 ',
    'a=1,lockstep=x,b=2',
    'lockstep2=x',
  ],
  ...[256, 257].flatMap((length) => [`${'k'.repeat(length)}=1`, member('k', length + 2)]),
  ...[30, 31, 32, 33].flatMap((count) => [
    many(count, 5),
    `,${many(count, 5)}`,
    `${many(count - 1, 5)},lockstep=x`,
  ]),
  ...[127, 128, 129].flatMap((length) => [
    many(5, length),
    `${member('a', length)},${many(4, 100)}`,
  ]),
  ...[95, 96, 97].map((length) => `${many(4, 100)},${member('z', length)}`),
  `${member('a', 200)},b=1,${member('c', 200)},${member('d', 200)},e=1`,
];

export const edgeCases: readonly Fields[] = [
  ...parents.map(
    (parent): Fields => [
      ['traceparent', parent],
      ['tracestate', 'a=1'],
    ],
  ),
  ...states.map(
    (state): Fields => [
      ['TraceParent', valid],
      ['TRACESTATE', state],
    ],
  ),
  [
    ['traceparent', valid],
    ['traceparent', valid],
  ],
  [
    ['tracestate', 'a=1'],
    ['accept', 'b=2'],
    ['traceparent', valid],
    ['tracestate', 'c=3'],
  ],
];
