/**
 * The study site's picture of HTTP: each client's connection, the server's slots, and the
 * resources.
 */
import type { Cell, Lesson, World } from 'lockstep/model';
import type { Client } from '../../impl/http/client.ts';
import type { Change } from '../../impl/http/message.ts';
import { afterChange, type Resources } from '../../impl/http/resources.ts';
import { recordsOf, stateOf } from '../lib/world.ts';
import { server, serverIn } from './scope.ts';
import { isAwaited } from './timed.ts';

function endsOf(world: World, name: string): readonly Cell[] {
  const client = stateOf<Client>(world, name);
  const end = serverIn(world)?.connections.get(name);
  const phase = (text: string): Cell => ({ text, tone: text === 'open' ? 'solid' : 'faint' });
  const request =
    client?.open && `${client.open.isRetry ? 'retry ' : ''}${client.open.request.method}`;
  return [
    phase(client?.phase ?? 'down'),
    phase(end === undefined ? 'closed' : end.isLeaving ? 'leaving' : 'open'),
    request === undefined ? { text: '' } : { text: request, tone: 'pending', group: name },
  ];
}

export const lesson: Lesson = {
  picture(world) {
    const state = serverIn(world);
    const records = recordsOf<Change>(world, server);
    const resources = state?.resources ?? records.reduce<Resources>(afterChange, new Map());
    const handlers = (state?.work ?? []).map(
      (work): Cell => ({
        text: `${work.request.method} ${work.client}`,
        group: work.client,
        tone: state && isAwaited(state, work) ? 'pending' : 'faint',
      }),
    );
    const slots = state ? { capacity: Math.min(8, state.settings.workMax) } : { note: 'down' };
    return [
      {
        kind: 'table',
        title: 'Connections',
        columns: ['client end', 'server end', 'waits for'],
        rows: world.protocol.clients.map((label) => ({ label, cells: endsOf(world, label) })),
      },
      {
        kind: 'queue',
        title: 'Running handlers',
        rows: [{ label: server, cells: handlers, ...slots }],
      },
      {
        kind: 'log',
        title: 'Resources and their texts',
        rows: [...resources.values()].map(({ path, version, texts, isDeleted }) => ({
          label: path,
          note: isDeleted ? 'deleted' : `ETag "${version}"`,
          cells: texts.map((text) => ({ text, tone: 'solid' })),
        })),
      },
    ];
  },
};
