/**
 * The clusters of random histories. The drawn ones vary every option, and add pages with generated
 * header fields.
 */
import { defineSettings, similarNames } from 'lockstep/model';
import { browserTimeoutOf, build, defaultTimeoutTicks } from './checks.ts';
import { withGateway } from './gateway.ts';
import { generated } from './generated-requests.ts';
import { site, userNames } from './pages.ts';

/** The origin's clock must stop, or no run would settle. */
export const chain = {
  origin: 'origin',
  proxy: 'proxy',
  clients: userNames,
  site,
  capacity: 3,
  secondsMax: { origin: 8, caches: 1_000 },
};

/** The site with one more page, so that a deletion can hide an initial page. */
export const siteWith = (uri: string): typeof site => [
  ...site,
  { type: 'written', uri, fields: [['Cache-Control', 'max-age=2']], body: 'initial', date: 0 },
];

export const settings = defineSettings({
  keptOptions: ['site', 'timeoutTicks', 'datesPages'],
  draw: (fc) =>
    fc
      .record({
        capacity: fc.constantFrom(3, 1, 2, 8),
        timeoutTicks: fc.constantFrom(defaultTimeoutTicks, 30, 130),
        answersHead: fc.boolean(),
        datesPages: fc.boolean(),
        uris: similarNames(fc, 3, { stem: 'page', separators: '/? ' }).map((names) =>
          names.map((name) => generated + name),
        ),
        salt: fc.nat(999),
        // All generated requests are for one page. Stored settings may lack the field.
        isHot: fc.constantFrom(false, false, true),
      })
      .map(({ isHot, ...drawn }) => ({ ...drawn, ...(isHot && { isHot }) })),
  histories: 75,
  scope: ({ uris, salt: _, isHot: __, ...options }) => ({
    protocol: withGateway(build({ ...chain, ...options, site: siteWith(uris[0] as string) })),
    constants: {
      Timeout: options.timeoutTicks,
      ClientTimeout: browserTimeoutOf(options.timeoutTicks),
    },
  }),
});
