/**
 * The controller is the control plane: it places tenants, drives migrations, and pushes the route
 * table to the routers. No request passes through it. It records each decision before it acts, and
 * repeats its commands until they are acknowledged.
 */
import { withEntry } from '../lib/collections/sorted-map.ts';
import { cancelTimer, optionalTimer, persist, send } from '../lib/effects.ts';
import type { Effect, NodeId, Program, Step } from '../protocol.ts';
import { changesAfter } from './change-feed.ts';
import { type Directory, restore, type Update, updatesOf, withUpdate } from './directory.ts';
import type { Message, MessageOf } from './message.ts';
import type { Config } from './options.ts';
import {
  finish,
  isSwitched,
  type Place,
  place,
  type Replace,
  replace,
  switchRoute,
} from './placement.ts';

export interface Controller {
  readonly directory: Directory;
  /** The version of the route table that each router has acknowledged since the last start. */
  readonly learned: ReadonlyMap<NodeId, number>;
}

type ControllerEffect = Effect<Message, readonly Update[], never>;
type ControllerStep = Step<Controller, ControllerEffect>;

/** The next command of the tenant's move, if it has one. */
function command(
  { directory }: Controller,
  tenant: string,
  { controller: source }: Config,
): readonly ControllerEffect[] {
  const move = directory.moves.get(tenant);
  if (move === undefined) return [];
  const { from, to, epoch } = move;
  if (isSwitched(directory, { tenant, epoch }))
    return [send({ type: 'Drop', source, dest: from as NodeId, tenant, epoch })];
  return [send({ type: 'Import', source, dest: to, tenant, epoch, from })];
}

/** @spec Cells!Announce
 *  @spec ShuffleSharding!Announce */
function announce(
  { directory, learned }: Controller,
  dest: NodeId,
  config: Config,
): readonly ControllerEffect[] {
  const changes = changesAfter(directory.routes, learned.get(dest) ?? 0, config.batchMax);
  return changes.length > 0
    ? [send({ type: 'Routes', source: config.controller, dest, changes })]
    : [];
}

function isBusy({ directory, learned }: Controller, { routers }: Config): boolean {
  return (
    directory.moves.size > 0 ||
    routers.some((router) => (learned.get(router) ?? 0) < directory.routes.version)
  );
}

/**
 * The timer runs while anything is unacknowledged. New work does not restart it, or steady work
 * would starve a retransmission.
 */
function withTimer(
  before: Controller,
  { state, effects }: ControllerStep,
  config: Config,
): ControllerStep {
  if (isBusy(before, config) === isBusy(state, config)) return { state, effects };
  const timer = isBusy(state, config)
    ? optionalTimer('resend', config.resendTicks)
    : [cancelTimer('resend')];
  return { state, effects: [...effects, ...timer] };
}

function resend(controller: Controller, config: Config): ControllerStep {
  const commands = [...controller.directory.moves.keys()].flatMap((tenant) =>
    command(controller, tenant, config),
  );
  const routes = config.routers.flatMap((router) => announce(controller, router, config));
  const timer = isBusy(controller, config) ? optionalTimer('resend', config.resendTicks) : [];
  return { state: controller, effects: [...commands, ...routes, ...timer] };
}

/** Records a decision, and sends what follows from it. */
function carryOut(
  controller: Controller,
  {
    updates,
    tenant,
  }: { readonly updates: readonly Update[] | undefined; readonly tenant?: string },
  config: Config,
): ControllerStep | undefined {
  if (updates === undefined) return undefined;
  const state = { ...controller, directory: updates.reduce(withUpdate, controller.directory) };
  const routers = updates.some(({ type }) => type === 'routes') ? config.routers : [];
  const routes = routers.flatMap((router) => announce(state, router, config));
  const commands = tenant === undefined ? [] : command(state, tenant, config);
  return withTimer(
    controller,
    { state, effects: [persist(updates), ...routes, ...commands] },
    config,
  );
}

function receiveLearned(
  controller: Controller,
  { source, version }: MessageOf<'Learned'>,
  config: Config,
): ControllerStep | undefined {
  if (version <= (controller.learned.get(source) ?? 0)) return undefined;
  const state = { ...controller, learned: withEntry(controller.learned, source, version) };
  return withTimer(controller, { state, effects: announce(state, source, config) }, config);
}

export function controllerProgram(
  config: Config,
): Program<Controller, Message, readonly Update[], never, Place | Replace> {
  return {
    start: (_, records) =>
      resend({ directory: restore(config.cells, records), learned: new Map() }, config),
    receive(controller, message) {
      if (message.type === 'Learned') return receiveLearned(controller, message, config);
      if (message.type !== 'Imported' && message.type !== 'Dropped') return undefined;
      const decide = message.type === 'Imported' ? switchRoute : finish;
      return carryOut(
        controller,
        { updates: decide(controller.directory, message), tenant: message.tenant },
        config,
      );
    },
    timeout: (controller) => resend(controller, config),
    input(controller, input) {
      const { directory } = controller;
      if (input.type === 'replace')
        return carryOut(controller, { updates: replace(directory, input, config) }, config);
      return carryOut(
        controller,
        { updates: place(directory, input, config), tenant: input.tenant },
        config,
      );
    },
    compacted: (_, records) => updatesOf(restore(config.cells, records)).map((update) => [update]),
  };
}
