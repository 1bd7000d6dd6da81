/** The mapping to Preconditions.tla, for the first path of a history. */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  stutter,
  timeOf,
  type World,
} from 'lockstep/model';
import type { Request, Response } from '../../impl/http/message.ts';
import type { Server, Work } from '../../impl/http/server.ts';
import { recoveredState } from '../lib/recovered-state.ts';
import { responseTo } from './properties.ts';
import { server, serverIn } from './scope.ts';
import { pathsOf } from './settings.ts';

const spec = defineSignature({
  module: 'Preconditions',
  variables: ['version', 'exists', 'modified', 'running'],
  actions: { Start: [], Handle: ['r', 'now', 'status'], Drop: [], Crash: [] },
});
type Actions = readonly ActionOf<typeof spec>[];

const noDate = -1;

/** The handlers of the path, without those that refuse their method. */
function handlersIn(world: World): readonly Work[] {
  const { work = [], settings } = serverIn(world) ?? {};
  const methods = ['GET', 'HEAD', 'POST', 'PUT', ...(settings?.hasLifecycle ? ['DELETE'] : [])];
  const [path] = pathsOf(world);
  return work.filter(({ request }) => request.path === path && methods.includes(request.method));
}

function tagsOf(field = ''): ReadonlySet<readonly [string, number]> {
  const tags = [...field.matchAll(/\*|(W\/)?"(\d+)"/g)];
  return new Set(
    tags.map(([, weak, version]) =>
      version === undefined ? ['any', 0] : [weak ? 'weak' : 'strong', Number(version)],
    ),
  );
}

function dateOf(field = ''): number {
  const seconds = Date.parse(field) / 1000;
  return Number.isNaN(seconds) ? noDate : seconds;
}

const requestOf = (request: Request) => ({
  method: request.method === 'HEAD' ? 'GET' : request.method,
  ifMatch: tagsOf(request.ifMatch),
  ifNoneMatch: tagsOf(request.ifNoneMatch),
  ifModifiedSince: dateOf(request.ifModifiedSince),
  ifUnmodifiedSince: dateOf(request.ifUnmodifiedSince),
});

function finished(context: MappingContext): Actions {
  const { event, effects } = context;
  if (context.node !== server || event.type !== 'timer') return [];
  const work = handlersIn(context.before).find(
    ({ connection, place, client }) => event.timer === `work ${connection} ${place} ${client}`,
  );
  if (work === undefined) return [];
  const before = serverIn(context.before) as Server;
  const after = serverIn(context.after);
  const response = after && responseTo({ event, effects, before, after }, work);
  const isWritten = effects.some(({ kind }) => kind === 'persist');
  const status = isWritten ? 200 : (response as Response | undefined)?.status;
  if (status === undefined) return [['Drop']];
  const { secondTicks } = before.settings;
  const now =
    secondTicks && Math.max(0, Math.floor(timeOf(context.after, server).wall / secondTicks));
  return [['Handle', requestOf(work.request), now ?? noDate, status]];
}

export const preconditionMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const { resources, settings } = recoveredState<Server>(world, server);
    const resource = resources.get(pathsOf(world)[0] as string);
    return {
      version: resource?.version ?? 0,
      exists: resource === undefined ? !settings.hasLifecycle : !resource.isDeleted,
      modified: resource?.modified ?? noDate,
      running: handlersIn(world).length,
    };
  },
  actions: {
    deliver: ({ before, after }) =>
      handlersIn(after).length > handlersIn(before).length ? ['Start'] : stutter,
    timer: finished,
    crash: ({ node }) => (node === server ? ['Crash'] : stutter),
  },
});
