/** The mapping to StoredFields.tla: the header fields of all responses in the proxy. */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  sameData,
  type World,
} from 'lockstep/model';
import type { Response } from '../../impl/http-cache/message.ts';
import type { Field } from '../../impl/lib/http-fields/fields.ts';
import { cached } from '../lib/cached.ts';
import { received } from './cache-properties.ts';
import { cacheOf } from './projection.ts';
import { namesIn, normalized } from './reference.ts';

const spec = defineSignature({
  module: 'StoredFields',
  variables: ['headers'],
  actions: { Store: ['response'], Freshen: ['old', 'response'], Discard: ['some'] },
});
type Action = ActionOf<typeof spec>;
type Header = ReadonlySet<Field>;

const headerOf = cached((response: Response): Header => new Set(normalized(response).fields));

function headersIn(world: World): readonly Header[] {
  const cache = cacheOf(world);
  if (cache === undefined) return [];
  const revalidated = [...cache.open.values()].flatMap(({ old }) => old ?? []);
  return [...cache.pages.values(), revalidated].flat().map(({ response }) => headerOf(response));
}

const missing = (headers: readonly Header[], from: readonly Header[]): ReadonlySet<Header> =>
  new Set(headers.filter((one) => !from.some((other) => sameData(one, other))));

function steps(context: MappingContext): readonly Action[] {
  const was = headersIn(context.before);
  const is = headersIn(context.after);
  const discard: Action = ['Discard', missing(was, is)];
  const message = received(context, 'Response');
  if (message === undefined || missing(is, was).size === 0) return [discard];
  const { id, response } = message;
  const given = {
    header: headerOf(response),
    connection: new Set(namesIn(response, 'connection')),
  };
  const old = response.status === 304 && cacheOf(context.before)?.open.get(id)?.old;
  return [old ? ['Freshen', headerOf(old.response), given] : ['Store', given], discard];
}

export const fieldsMapping = spec.mapping({
  strict: true,
  abstraction: (world) => ({ headers: new Set(headersIn(world)) }),
  actions: { deliver: steps, timer: steps, input: steps, crash: steps },
});
