/**
 * The clusters of random histories: two or three data centres with unequal numbers of shards, and
 * all options.
 */
import { defineSettings, nodeNames, similarNames, type World } from 'lockstep/model';
import { type CopsOptions, copsCausal } from '../../impl/cops-causal/cops-causal.ts';
import { ownerOf } from '../../impl/cops-causal/message.ts';
import { type Timing, timedFor } from './properties.ts';

export interface Layout extends Pick<CopsOptions, 'sites' | 'clients'> {
  readonly keys: readonly string[];
}

/** `photo` and `comment` are on different shards. */
export const fixed: Layout = {
  sites: { east: ['east1', 'east2'], west: ['west1', 'west2'] },
  clients: { alice: 'east', bob: 'west', carol: 'west' },
  keys: ['photo', 'comment', 'constructor'],
};

export const defaultTiming: Timing = {
  retryTicks: 10,
  resendTicks: 15,
  pollTicks: 25,
  resendMax: 256,
};

export function layoutWith(shards: readonly number[], keys: readonly string[]): Layout {
  const names = ['east', 'west', 'north'].slice(0, shards.length);
  const sites = names.map((site, index) => [site, nodeNames(site, shards[index] as number)]);
  const clients = { alice: 'east', bob: 'west', carol: names.at(-1) as string };
  return { sites: Object.fromEntries(sites), clients, keys };
}

export const shardsOf = ({ sites }: Layout): readonly string[] => Object.values(sites).flat();

/** The constants of Cops.tla. Keys are numbered from 1, and shards from 0. */
export function constantsOf(layout: Layout): Readonly<Record<string, unknown>> {
  const sites = new Map(Object.entries(layout.sites));
  const shards = shardsOf(layout);
  const owners = (site: string): readonly number[] =>
    layout.keys.map((key) => shards.indexOf(ownerOf({ sites }, site, key)));
  return {
    Site: new Set(sites.keys()),
    Key: new Set(layout.keys.map((_, index) => index + 1)),
    Client: new Set(Object.keys(layout.clients)),
    Shards: shards.length,
    Owner: new Map([...sites.keys()].map((site) => [site, owners(site)])),
    Home: new Map(Object.entries(layout.clients)),
  };
}

export const settings = defineSettings({
  draw: (fc) =>
    fc.record({
      shards: fc.constantFrom([1, 1], [2, 1], [2, 2], [1, 3], [1, 1, 1], [2, 1, 2]),
      keys: similarNames(fc, 3),
      retryTicks: fc.constantFrom(7, 12),
      resendTicks: fc.constantFrom(9, 20),
      pollTicks: fc.constantFrom(5, 16),
      resendMax: fc.constantFrom(1, 2, 256),
    }),
  scope: ({ shards, keys, ...timing }) => {
    const layout = layoutWith(shards, keys);
    const protocol = copsCausal({ ...layout, ...timing });
    return { protocol, constants: constantsOf(layout), timed: timedFor(timing) };
  },
});

export function layoutOf(world: World): Layout {
  const setting = settings.of(world);
  return setting === undefined ? fixed : layoutWith(setting.shards, setting.keys);
}
