/** The study site's picture of the CDN: each tier's copy of each page, the fills in flight, and the purge log. */
import { type Cell, type Lesson, setupOf, type Widget, type World } from 'lockstep/model';
import type { Edge } from '../../impl/cdn/edge.ts';
import { serversOf } from '../../impl/cdn/options.ts';
import type { Server } from '../../impl/cdn/server.ts';
import type { Written } from '../../impl/http-cache/message.ts';
import { purgeRecords } from './projection.ts';
import { origin, type Setup, shield } from './scopes.ts';

type Row = Extract<Widget, { kind: 'table' }>['rows'][number];

const short = (text: string): string => (text.length > 12 ? `…${text.slice(-11)}` : text);

const serverAt = (world: World, node: string) => world.nodes.get(node)?.state as Server | undefined;

/** The route to the shield is mentioned only if it is not the direct one. */
function noteOf(server: Server | undefined): string {
  if (server === undefined) return 'down';
  const next = server.overlay.router.routes.get(shield)?.next;
  return server.self === shield || !next || next === shield ? '' : `detour via ${next}`;
}

/** A page's versions are numbered by its writes. A body's first word identifies its write, and the rest its variant. */
function copiesOf(world: World): Widget {
  const writes = (world.nodes.get(origin)?.records ?? []) as readonly Written[];
  const { uris: all, settings } = setupOf<Setup>(world);
  const uris = all.filter((uri, index) => index === 0 || writes.some((one) => one.uri === uri));
  const versionsOf = (uri: string) =>
    writes.filter((one) => one.uri === uri).map(({ body }) => body?.split(' ')[0]);
  // A page exists before its first write.
  const cellOf = (count: number): Cell => ({ text: `version ${count + 1}`, group: 1 });
  const source: Row = {
    label: origin,
    note: world.nodes.get(origin)?.up ? '' : 'down',
    cells: uris.map((uri) => ({ ...cellOf(versionsOf(uri).length), tone: 'solid' })),
  };
  const caches = serversOf(settings).map((label): Row => {
    const server = serverAt(world, label);
    const cells = uris.map((uri): Cell => {
      const stored = server?.cache.pages.get(uri) ?? [];
      if (stored.length === 0) return { text: 'no copy', tone: 'faint' };
      const versions = versionsOf(uri);
      const oldest = Math.min(
        ...stored.map(({ response }) => versions.lastIndexOf(response.body.split(' ')[0]) + 1),
      );
      return { ...cellOf(oldest), ...(oldest < versions.length && { tone: 'bad' }) };
    });
    return { label, note: noteOf(server), cells };
  });
  return {
    kind: 'table',
    title: 'Copies of each page (red: replaced)',
    columns: uris.map(short),
    rows: [source, ...caches],
  };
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

export const lesson: Lesson = {
  picture(world) {
    const servers = serversOf(setupOf<Setup>(world).settings);
    const purges =
      purgeRecords(world).length === 0 ? [] : servers.map((node) => purgesOf(world, node));
    return [
      copiesOf(world),
      {
        kind: 'queue',
        title: 'Upstream requests in flight',
        rows: servers.map((node) => fillsOf(world, node)),
      },
      { kind: 'log', title: 'Purges (solid: applied)', rows: purges },
    ];
  },
};
