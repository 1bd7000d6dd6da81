/**
 * The clusters of random histories: nodes, replication factor, virtual nodes, batch size and keys
 * vary.
 */
import { defineSettings, nodeNames, similarNames } from 'lockstep/model';
import { consistentHashing } from '../../impl/consistent-hashing/consistent-hashing.ts';
import { walkOf } from './placement.ts';
import { clients, service, x } from './projection.ts';

/** Each different ring compiles the specifications again, so there are few. */
const rings = [
  { serverCount: 3, firstCount: 1, copies: 1, placesEach: 1 },
  { serverCount: 4, firstCount: 3, copies: 1, placesEach: 64 },
  { serverCount: 4, firstCount: 3, copies: 2, placesEach: 2 },
  { serverCount: 5, firstCount: 4, copies: 3, placesEach: 1 },
  { serverCount: 5, firstCount: 4, copies: 4, placesEach: 3 },
];

export const settings = defineSettings({
  histories: 55,
  draw: (fc) =>
    fc.record({
      ring: fc.constantFrom(...rings),
      batch: fc.constantFrom(1, 2, 100),
      otherKeys: similarNames(fc, 2, { stem: 'xx' }),
    }),
  scope({ ring: { serverCount, firstCount, copies, placesEach }, batch }) {
    const servers = nodeNames('s', serverCount);
    const first = servers.slice(0, firstCount);
    const all = new Set(servers);
    return {
      protocol: consistentHashing({
        service,
        servers,
        clients,
        first,
        copies,
        placesEach,
        batch,
      }),
      constants: {
        Node: all,
        Receiver: all,
        Up: all,
        Walk: walkOf(servers, placesEach, x),
        Copies: copies,
        First: new Set(first),
      },
      survives: copies < 3 ? [['carol']] : servers.map((server) => [server]),
    };
  },
});
