/**
 * Enlarges a soak's cluster or load by a factor, from what the model already shows: the option
 * `clients`, the numbers in its setting, and the fields `key` and `keys` of its operations.
 */
import type { NodeId } from '../../../../impl/protocol.ts';
import type { SoakClientView, SoakScope } from '../../model/soak-scope.ts';
import { type Plan, planOf, resolved } from '../plan.ts';
import { isRecord, optionsOf } from '../stress/options.ts';
import { builderOf } from '../stress/stress-plan.ts';

export const largeFactor = 8;

/** The soak does not have this size, or cannot be enlarged. The message says why. */
export class NoSuchSize extends Error {}

/** On so fast a network, a limit of one operation for each tick shows with few clients. */
const fastNetwork = { delayTicks: [0.05, 0.1], syncTicks: [0.05, 0.1], thinkTicks: 0 } as const;

/**
 * A large operation then ends before the timers that it has set fire, so their work accumulates.
 */
const instantNetwork = { delayTicks: 0.01, syncTicks: 0.01, thinkTicks: 20 } as const;

function withSoak(plan: Plan, changes: Partial<SoakScope>): Plan {
  return { ...plan, model: { ...plan.model, soak: { ...plan.model.soak, ...changes } } };
}

export function withSetting(plan: Plan, setting: unknown): Plan {
  const { model } = withSoak(plan, { draw: (fc) => fc.constant(setting) });
  return planOf(model, plan);
}

/** A load may take a key from an earlier operation, so an earlier prefix is replaced. */
const prefixed = (key: string, prefix: string): string => `${prefix}~${key.replace(/^\w+~/, '')}`;

/** The value with a prefix on each of its keys. It is the same object if it has none. */
function withPrefix(value: unknown, prefix: string, field = ''): unknown {
  if (typeof value === 'string') return /^keys?$/.test(field) ? prefixed(value, prefix) : value;
  if (!Array.isArray(value) && !isRecord(value)) return value;
  const old = Object.entries(value);
  const parts = old.map(([name, part]) => withPrefix(part, prefix, isRecord(value) ? name : field));
  if (parts.every((part, index) => part === old[index]?.[1])) return value;
  return isRecord(value) ? Object.fromEntries(old.map(([name], at) => [name, parts[at]])) : parts;
}

/** A plan whose load is changed. */
export interface Enlarged {
  readonly plan: Plan;
  /** Why the run so far did not have the size, if it did not. */
  readonly problem?: () => string | undefined;
}

/** An operation that the protocol would refuse after the change stays as it is. */
function withOperations(
  plan: Plan,
  change: (operation: unknown, view: SoakClientView) => unknown,
  lack: string,
): Required<Enlarged> {
  let problem: string | undefined = lack;
  const load = (view: SoakClientView): unknown => {
    const operation = plan.model.soak.load?.(view);
    const changed = change(operation, view);
    if (changed === operation) return operation;
    const refusal = plan.protocol.validateOperation?.(changed, view.client);
    problem &&= refusal;
    return refusal === undefined ? changed : operation;
  };
  return { plan: withSoak(plan, { load }), problem: () => problem };
}

/** Each further set of clients has keys of its own, so conflicts do not become more frequent. */
export function withClients(plan: Plan, factor: number): Enlarged {
  const { soak } = plan.model;
  const options = optionsOf(plan.protocol);
  if (soak.arrivalTicks !== undefined) throw new NoSuchSize('the load is an open loop');
  if (soak.stress?.build === undefined || !Array.isArray(options.clients))
    throw new NoSuchSize('it needs `stress.build`, and a list `clients` among the options');
  const copies = new Map<NodeId, number>();
  for (let copy = 0; copy < factor; copy++)
    for (const name of options.clients)
      copies.set(copy === 0 ? name : `${name}copy${String.fromCharCode(97 + copy)}`, copy);
  const protocol = builderOf(plan).build({ ...options, clients: [...copies.keys()] });
  if (protocol.clients.length < copies.size) throw new NoSuchSize('`build` ignores `clients`');
  let isIdle = factor > 1;
  const own = (operation: unknown, { client }: SoakClientView): unknown => {
    const copy = copies.get(client) ?? 0;
    if (copy > 0 && operation !== undefined) isIdle = false;
    return withPrefix(operation, `${copy}`);
  };
  return {
    plan: withOperations(withSoak({ ...plan, protocol }, fastNetwork), own, '').plan,
    problem: () => (isIdle ? 'the load has no operation for a further client' : undefined),
  };
}

/** Multiplies the number in the setting that adds the most servers. */
export function withServers(plan: Plan, factor: number): Enlarged {
  const setting = isRecord(plan.setting) ? plan.setting : {};
  const larger = Object.entries(setting).flatMap(([field, value]) => {
    if (!Number.isInteger(value) || (value as number) > plan.protocol.nodes.length) return [];
    try {
      return [withSetting(plan, { ...setting, [field]: largeFactor * (value as number) })];
    } catch {
      // The number does not fit the others, as a quorum that is larger than the cluster.
      return [];
    }
  });
  const [largest] = larger.sort((a, b) => b.servers.length - a.servers.length);
  if (largest === undefined || largest.servers.length <= plan.servers.length)
    throw new NoSuchSize('no number in the setting adds servers');
  return { plan: withoutJitter(factor === 1 ? plan : largest) };
}

/** Jitter pulls apart nodes that act in step, which a fast and even network does not. */
function withoutJitter(plan: Plan): Plan {
  const { delayTicks = [0.5, 1] as const } = plan.model.soak;
  const ticksOf: SoakScope['delayTicks'] = (message, setting) => {
    const ticks = resolved(delayTicks, message, setting);
    return typeof ticks === 'number' ? ticks : (ticks[0] + ticks[1]) / 2;
  };
  return withSoak(plan, { delayTicks: ticksOf });
}

const copiesInOperation = 16;
const copiesOfKeys = 16;

/** Repeats each list of keys in an operation. Every client has keys of its own. */
export function withLargeOperations(plan: Plan, factor: number): Enlarged {
  const repeat = (operation: unknown, { client }: SoakClientView): unknown => {
    const owner = plan.protocol.clients.indexOf(client);
    const [field, list] =
      Object.entries(isRecord(operation) ? operation : {}).find(
        ([name, value]) => Array.isArray(value) && withPrefix(value, '', name) !== value,
      ) ?? [];
    if (field === undefined) return operation;
    const keyed = (list as unknown[]).filter((item) => withPrefix(item, '', field) !== item);
    const copies = Array.from({ length: copiesInOperation * factor }, (_, copy) =>
      withPrefix(keyed, `${owner}_${copy}`, field),
    );
    return { ...(operation as object), [field]: copies.flat() };
  };
  return withOperations(withSoak(plan, instantNetwork), repeat, 'no operation has a list of keys');
}

/** Spreads the load over more keys. A load without keys still stores what its longer run leaves. */
export function withMoreKeys(plan: Plan, factor: number): Enlarged {
  const spread = (operation: unknown, { random }: SoakClientView): unknown =>
    withPrefix(operation, `${100 + random.below(copiesOfKeys * factor)}`);
  return { plan: withOperations(plan, spread, '').plan };
}
