/**
 * The study site's picture of the CDN: each tier's copy of each page, the fills in flight, and the
 * purge log.
 */
import { type Cell, type Lesson, setupOf, type Widget, type World } from 'lockstep/model';
import type { Edge } from '../../impl/cdn/edge.ts';
import type { Message } from '../../impl/cdn/message.ts';
import { serversOf } from '../../impl/cdn/options.ts';
import type { Server } from '../../impl/cdn/server.ts';
import type { Request, Response, Written } from '../../impl/http-cache/message.ts';
import { withOutput } from '../lib/picture.ts';
import { recordsOf, stateOf } from '../lib/world.ts';
import { firstPage } from './pages.ts';
import { purgeRecords } from './projection.ts';
import { origin, type Setup, shield } from './scopes.ts';

type Row = Extract<Widget, { kind: 'table' }>['rows'][number];

const short = (text: string): string => (text.length > 12 ? `…${text.slice(-11)}` : text);

const serverAt = (world: World, node: string) => stateOf<Server>(world, node);

/** The route to the shield is mentioned only if it is not the direct one. */
function noteOf(server: Server | undefined): string {
  if (server === undefined) return 'down';
  const next = server.overlay.router.routes.get(shield)?.next;
  return server.self === shield || !next || next === shield ? '' : `detour via ${next}`;
}

/** A body's first word identifies its write, and the rest its variant. */
const versionOf = (body: string | null | undefined): string => short(body?.split(' ')[0] ?? '');

function copiesOf(world: World): Widget {
  const writes = recordsOf<Written>(world, origin);
  const { uris: all, settings } = setupOf<Setup>(world);
  const uris = all.filter((uri, index) => index === 0 || writes.some((one) => one.uri === uri));
  const current = (uri: string): string =>
    versionOf((writes.findLast((one) => one.uri === uri) ?? firstPage(uri, 'lasting')).body);
  const cellOf = (uri: string, version: string): Cell => ({
    text: `${short(uri)} ${version}`,
    group: version,
    tone: version === current(uri) ? 'solid' : 'bad',
  });
  const load = world.network.everSent.filter(({ source }) => source === origin).length;
  const source = {
    label: origin,
    note: `requests: ${load}`,
    cells: uris.map((uri) => cellOf(uri, current(uri))),
  };
  const caches = serversOf(settings).map((label): Row => {
    const server = serverAt(world, label);
    const cells = uris.flatMap((uri) =>
      (server?.cache.pages.get(uri) ?? []).map(({ response }) =>
        cellOf(uri, versionOf(response.body)),
      ),
    );
    return { label, note: noteOf(server) || (label === shield ? 'cache' : 'edge cache'), cells };
  });
  return { kind: 'nodes', title: 'A red page has been replaced.', rows: [source, ...caches] };
}

function fillsOf(world: World, label: string): Row {
  const open = [...(serverAt(world, label)?.cache.open.values() ?? [])];
  const cells = open.map(({ request: { method, uri }, askers, good }): Cell => {
    if (method !== 'GET') return { text: method, tone: 'pending' };
    return good
      ? { text: `${short(uri)} for ${askers.length}`, group: 1, tone: 'pending' }
      : { text: 'purged', tone: 'faint' };
  });
  return { label, cells };
}

/** An edge that has restarted has no pages, and counts from 0 again. */
function purgesOf(world: World, label: string): Row & { readonly first: number } {
  const records = purgeRecords(world);
  const applied =
    label === shield ? Infinity : (serverAt(world, label) as Edge | undefined)?.applied;
  const cells = records.map(
    ({ index, uri }): Cell => ({
      text: short(uri),
      group: 3,
      tone: index <= (applied ?? 0) ? 'solid' : 'pending',
    }),
  );
  return { label, cells, first: records[0]?.index ?? 1 };
}

const responseText = ({ status, body }: Response): string => versionOf(body) || `${status}`;

export const lesson: Lesson = {
  picture(world) {
    const servers = serversOf(setupOf<Setup>(world).settings);
    const purges =
      purgeRecords(world).length === 0 ? [] : servers.map((node) => purgesOf(world, node));
    return [
      copiesOf(world),
      {
        kind: 'queue',
        title: 'Fills in flight, and how many wait for each',
        rows: servers.map((node) => fillsOf(world, node)),
      },
      ...(purges.length > 0
        ? [{ kind: 'log', title: 'Purges (solid: applied)', rows: purges } as const]
        : []),
    ];
  },
  costs: {
    'Requests at the origin': ({ event, node }) => event.type === 'deliver' && node === origin,
  },
  upperNodes: ['alice', 'carol', 'bob', origin],
  messageText: (message: Message) =>
    message.type === 'Request'
      ? message.request.method
      : message.type === 'Response'
        ? responseText(message.response)
        : undefined,
  operationText: ({ method, uri }: Request) => `${method} ${short(uri)}`,
  contradicts(later, earlier) {
    const read = withOutput<Request, Response>(later);
    const purge = earlier.operation as Request;
    return (
      purge.method === 'PURGE' && purge.uri === read.uri && versionOf(read.output.body) === 'first'
    );
  },
  outputText: responseText,
};
