/**
 * The study site's picture of the API gateway: the sessions, what each gateway knows of them, and
 * the calls that it composes.
 */

import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Gateway } from '../../impl/api-gateway/gateway.ts';
import {
  recoverSessions,
  type SessionRecord,
  type Sessions,
} from '../../impl/api-gateway/sessions.ts';
import { stateOf } from '../lib/world.ts';
import { settingsIn } from './cluster.ts';

type Row = Extract<Widget, { kind: 'table' }>['rows'][number];

function sessionsIn(world: World): Sessions {
  const records = (world.nodes.get('auth')?.records ?? []) as readonly SessionRecord[];
  return stateOf<Sessions>(world, 'auth') ?? recoverSessions(settingsIn(world), records);
}

function sessionRows({ sessions, revoked }: Sessions): readonly Row[] {
  const ids = [...new Set([...sessions.keys(), ...revoked.keys()])].sort((a, b) => a - b);
  return ids.map((id) => {
    const { user = '', kind = '', serial } = sessions.get(id) ?? {};
    const cells: readonly Cell[] = revoked.has(id)
      ? [{ text: 'revoked', tone: 'bad' }]
      : [
          { text: kind, group: id, tone: 'solid' },
          { text: `number ${serial}`, group: id },
        ];
    return { label: `session ${id}`, note: user, cells };
  });
}

/** What the authorization server knows and a view lacks is pending. */
function viewRow(world: World, label: string, { key, revoked }: Sessions): Row {
  const gateway = stateOf<Gateway>(world, label);
  if (!gateway?.view) return { label, note: gateway ? 'no view yet' : 'down', cells: [] };
  const { view } = gateway;
  const known = view.keys.map((each) => each.key);
  const keys = [...new Set([...known, key])].map(
    (each): Cell => ({ text: `key ${each}`, ...(!known.includes(each) && { tone: 'pending' }) }),
  );
  const revocations = [...new Set([...view.revoked, ...revoked.keys()])].map(
    (id): Cell => ({ text: `${id} revoked`, tone: view.revoked.has(id) ? 'bad' : 'pending' }),
  );
  return { label, note: `view of time ${view.at}`, cells: [...keys, ...revocations] };
}

function callRows(world: World, label: string): readonly Row[] {
  const { open = [], waiting = [] } = stateOf<Gateway>(world, label) ?? {};
  const unchecked = [...waiting.values()].map(
    ({ request }): Row => ({
      label,
      note: `for ${request.source}`,
      cells: [{ text: 'token check', tone: 'pending' }],
    }),
  );
  const composed = [...open.values()].map(({ request, route, parts }): Row => {
    const cells = [...route.required, ...route.optional].map(
      (service): Cell => ({
        text: service,
        group: service,
        tone: parts.has(service) ? 'solid' : 'pending',
      }),
    );
    return { label, note: `for ${request.source}`, cells };
  });
  return [...unchecked, ...composed];
}

export const lesson: Lesson = {
  picture(world) {
    const { gateways } = settingsIn(world);
    const sessions = sessionsIn(world);
    return [
      {
        kind: 'table',
        title: 'Sessions at the authorization server',
        columns: ['access token', 'valid refresh token'],
        rows: sessionRows(sessions),
      },
      {
        kind: 'queue',
        title: "The gateways' views (dashed: not known yet)",
        rows: gateways.map((node) => viewRow(world, node, sessions)),
      },
      {
        kind: 'queue',
        title: 'Open calls (solid: the part has arrived)',
        rows: gateways.flatMap((node) => callRows(world, node)),
      },
    ];
  },
};
