/** The page that the specification watches: its kinds, and the requests of its users. */

import type { Request, Written } from '../../impl/http-cache/message.ts';
import type { Fields } from '../../impl/lib/http-fields/fields.ts';

export const watched = 'x';

/** In seconds, as in the configurations. */
export const lifetime = 1;
export const grace = 1;

const age = (seconds: number, more: number) =>
  `max-age=${seconds}, stale-while-revalidate=${more}, stale-if-error=${more}`;

/**
 * For each kind of page: its Cache-Control, its Vary, and the part of its content that depends on
 * the user.
 */
export const kinds = {
  open: { control: 'public, ', vary: undefined, personal: '' },
  varied: { control: 'public, ', vary: 'Accept-Language', personal: ' in {accept-language}' },
  private: { control: 'private, ', vary: undefined, personal: ' for {authorization}' },
  personal: { control: '', vary: undefined, personal: ' for {authorization}' },
  secret: { control: 'no-store, ', vary: undefined, personal: ' for {authorization}' },
} as const;
export type Kind = keyof typeof kinds;

export function kindOf({ body = '', fields }: Pick<Written, 'body' | 'fields'>): Kind {
  const names = Object.keys(kinds) as readonly Kind[];
  const isOf = (name: Kind) => {
    const { control, personal } = kinds[name];
    const hasControl = fields.some(([, value]) => value.startsWith(`${control}max-age`));
    return hasControl && (personal === '' ? !body.includes('{') : body.endsWith(personal));
  };
  return names.find(isOf) ?? 'secret';
}

/** Each user is logged in, and has another language. */
const languages = ['en', 'de', 'fr'];
export const userNames = ['alice', 'bob', 'carol'];

function fieldsOf(user: string): Fields {
  return [
    ['Authorization', user],
    ['Accept-Language', languages[userNames.indexOf(user)] ?? 'en'],
  ];
}

export function getRequest(user: string, uri = watched): Request {
  return { method: 'GET', uri, fields: fieldsOf(user) };
}

export interface PageOptions {
  readonly uri?: string;
  readonly seconds?: number;
  readonly more?: number;
}

function pageOf(kind: Kind, text: string, options: PageOptions) {
  const { uri = watched, seconds = lifetime, more = grace } = options;
  const { control, vary, personal } = kinds[kind];
  const fields: Fields = [
    ['Cache-Control', `${control}${age(seconds, more)}`],
    ...(vary === undefined ? [] : [['Vary', vary] as const]),
  ];
  return { uri, fields, body: `${text}${personal}` };
}

/** Every write must have a text of its own. */
export function putRequest(
  user: string,
  kind: Kind,
  text: string,
  options: PageOptions = {},
): Request {
  const { uri, fields, body } = pageOf(kind, text, options);
  return { method: 'PUT', uri, fields: [...fieldsOf(user), ...fields], body };
}

/** The origin's initial page. */
export const site: readonly Written[] = [
  { type: 'written', ...pageOf('open', 'first', {}), date: 0 },
];
