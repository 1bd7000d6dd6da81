/** The pages of the workloads, and the requests for them. */
import type { NodeId } from 'lockstep/model';
import type { Request, Written } from '../../impl/http-cache/message.ts';
import type { Fields } from '../../impl/lib/http-fields/fields.ts';

const control = (value: string): Fields => [['Cache-Control', value]];
const varying = (value: string): Fields => [...control(value), ['Vary', 'Accept-Language']];

/**
 * The fields with which pages are served. The text of every page depends on the reader's language.
 */
export const kinds = {
  /** Only a purge or an eviction removes it. */
  lasting: varying('max-age=1000000'),
  uncacheable: varying('no-store'),
  revalidated: varying('max-age=1, stale-while-revalidate=60'),
  fallback: varying('max-age=1, stale-if-error=3600'),
  private: control('private, max-age=60'),
} as const;

export type Kind = keyof typeof kinds;

const template = (text: string): string => `${text} {accept-language}`;

export const firstPage = (uri: string, kind: Kind): Written => ({
  type: 'written',
  uri,
  fields: kinds[kind],
  body: template('first'),
  date: 0,
});

export const languageOf = (client: NodeId): string => (client.startsWith('carol') ? 'de' : 'en');

export const getRequest = (uri: string, language: string): Request => ({
  method: 'GET',
  uri,
  fields: [['Accept-Language', language]],
});

/** `text` is one word, and differs in every write. */
export const putRequest = (uri: string, text: string, kind: Kind): Request => ({
  method: 'PUT',
  uri,
  fields: kinds[kind],
  body: template(text),
});

export const bareRequest = (method: 'PURGE' | 'DELETE' | 'HEAD', uri: string): Request => ({
  method,
  uri,
  fields: [],
});
