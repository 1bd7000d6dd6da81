/** The settings of a real run: the model's `run`, with defaults from its `replay` scope. */
import type { Model, RunScope } from '../../harness/conformance/api.ts';
import type { NodeId, Protocol } from '../../impl/protocol.ts';
import { fixedOptionsOf, optionChanges } from '../../impl/runtime/fixed-options.ts';
import { haveSameNodes } from '../../impl/runtime/identity.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import type { LocatedModel } from '../models/located-model.ts';

/** `servers` overrides the default number. Throws CommandError if the model has a fixed number. */
export function protocolToRun(model: Model, servers?: number): Protocol {
  const { name, run, replay } = model;
  if (servers !== undefined && hasFixedSize(model))
    throw new CommandError(exitCodes.usage, `the model of ${name} has a fixed number of nodes`);
  return run?.protocol?.(servers) ?? replay.protocol;
}

export function hasFixedSize({ run }: Model): boolean {
  return (run?.protocol?.length ?? 0) === 0;
}

/**
 * Whether these were the nodes with fewer servers, and the further ones change nothing but the
 * protocol's growing lists.
 */
export function growsFrom(model: Model, earlier: readonly NodeId[], servers: number): boolean {
  const protocol = protocolToRun(model, servers);
  const { growing = [] } = protocol.options ?? {};
  const count = servers - protocol.nodes.length + earlier.length;
  if (growing.length === 0 || count < 1) return false;
  const before = protocolToRun(model, count);
  const theirs = fixedOptionsOf({ protocol: before });
  const ours = fixedOptionsOf({ protocol });
  return haveSameNodes(before.nodes, earlier) && optionChanges(theirs, ours, growing) === undefined;
}

export function workloadToRun({ run, replay }: Model): NonNullable<RunScope['workload']> {
  return run?.workload ?? replay.workload;
}

/**
 * The model with the bounds of random histories, so that every possible step is within the
 * specification's configuration.
 */
export function withinBounds(model: LocatedModel): LocatedModel {
  const { run, ...rest } = model;
  if (run === undefined) return model;
  const { protocol: _, workload: __, allMayCrash: ___, ...attended } = run;
  return { ...rest, run: attended };
}

/** The nodes that the protocol assumes never crash. */
export function neverCrashes(model: Model): readonly NodeId[] {
  const { crashable, faults } = model.replay;
  const { nodes } = protocolToRun(model);
  if (!faults.includes('crash')) return nodes;
  if (model.run?.allMayCrash === true) return [];
  return crashable === undefined ? [] : nodes.filter((node) => !crashable.includes(node));
}

/**
 * Whether the model shows that this node may come back with an empty disk. Under `disk loss` only
 * servers may: a client would use its request numbers again. An empty disk is also the oldest
 * `old backup`.
 */
export function mayLoseDisk(model: Model, node: NodeId, isOneMachine: boolean): boolean {
  const { faults, crashable, protocol } = model.replay;
  if (crashable?.includes(node) === false) return false;
  if (toleratesOldBackups(model, isOneMachine)) return true;
  return faults.includes('disk loss') && !protocol.clients.includes(node);
}

/**
 * The count of a node's starts must survive. It is in the cluster's folder, which a machine of
 * several may lose as a whole.
 */
export function toleratesOldBackups({ replay }: Model, isOneMachine: boolean): boolean {
  return isOneMachine && replay.faults.includes('old backup');
}

/** A short status line for a node: the model's own, or else the string fields of its state. */
export function statusLine({ run }: Model, state: unknown): string {
  if (typeof state !== 'object' || state === null) return 'starts';
  if (run?.status !== undefined) return run.status(state);
  const texts = Object.entries(state).filter(
    ([name, value]) => typeof value === 'string' && name !== 'self',
  );
  return texts.map(([name, value]) => `${name} ${value}`).join(', ') || 'runs';
}
