/** All step properties, for given options. The others read the options from a node's state, so one compares that with the given ones. */
import { type StepProperty, stepProperty } from 'lockstep/model';
import type { Cache } from '../../impl/http-cache/cache-state.ts';
import type { HttpCacheOptions } from '../../impl/http-cache/http-cache.ts';
import type { Origin } from '../../impl/http-cache/origin.ts';
import { cacheProperties } from './cache-properties.ts';
import { originProperties } from './origin-properties.ts';

type Options = Pick<HttpCacheOptions, 'capacity' | 'answersHead' | 'datesPages'>;

export function stepPropertiesOf(options: Options): readonly StepProperty[] {
  const { capacity, answersHead = false, datesPages = false } = options;
  return [
    ...cacheProperties,
    ...originProperties,
    stepProperty<Cache | Origin>(
      'each node has the given options, and only the proxy is shared',
      ({ event }) => event.type === 'deliver',
      ({ node, after }) =>
        'date' in after
          ? after.datesPages === datesPages
          : after.setting.capacity === capacity &&
            after.setting.answersHead === answersHead &&
            after.setting.isShared === (node === 'proxy'),
    ),
  ];
}
