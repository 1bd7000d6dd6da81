/**
 * Maelstrom's services, which nodes may use as storage. The weak stores really return stale values,
 * because a node that depends on fresh ones must fail.
 */
import { sameContent } from '../../../harness/consistency/api.ts';
import { type Body, errorCodes, exactJson } from './messages.ts';

/** Answers one request of a node. */
export type Service = (request: Body, node: string) => Body;

/** A value with the time of its write. */
interface Version {
  readonly time: number;
  readonly value: unknown;
}

const error = (code: number, text: string): Body => ({ type: 'error', code, text });

/** The reply to a key-value request that finds `current`, and the value that it writes, if any. */
function apply(
  request: Body,
  current: Version | undefined,
): { readonly reply: Body; readonly written?: Pick<Version, 'value'> } {
  const { type, value = null, from = null, to = null } = request;
  const reply = { type: `${type}_ok` };
  if (type === 'write') return { reply, written: { value } };
  if (type !== 'read' && type !== 'cas')
    return { reply: error(errorCodes.notSupported, `a store has no request ${type}`) };
  if (current === undefined)
    return type === 'cas' && request.create_if_not_exists === true
      ? { reply, written: { value: to } }
      : { reply: error(errorCodes.keyDoesNotExist, 'key does not exist') };
  if (type === 'read') return { reply: { ...reply, value: current.value } };
  if (sameContent(current.value, from)) return { reply, written: { value: to } };
  return { reply: error(errorCodes.preconditionFailed, 'the current value differs from `from`') };
}

const keyOf = ({ key = null }: Body): string => exactJson(key);

function linearizableStore(): Service {
  const values = new Map<string, Version>();
  return (request) => {
    const { reply, written } = apply(request, values.get(keyOf(request)));
    if (written !== undefined) values.set(keyOf(request), { time: 0, ...written });
    return reply;
  };
}

/** How many writes a node's view may lag behind. */
const lagMax = 32;

/**
 * Each node has a position in the one order of all writes, and it only moves forward. A request
 * that changes nothing is served at a random position between the node's and the present. A change
 * moves the node to the present.
 */
function sequentialStore(random: () => number): Service {
  const versions = new Map<string, Version[]>();
  const positions = new Map<string, number>();
  let present = 0;
  return (request, node) => {
    const history = versions.get(keyOf(request)) ?? [];
    const earliest = Math.max(positions.get(node) ?? 0, present - lagMax);
    const position = earliest + Math.floor(random() * (present - earliest + 1));
    const past = history.findLast(({ time }) => time <= position);
    const stale = apply(request, past);
    const isUnchanged =
      stale.written === undefined ||
      (past !== undefined && sameContent(past.value, stale.written.value));
    if (isUnchanged) {
      positions.set(node, position);
      return stale.reply;
    }
    const { reply, written } = apply(request, history.at(-1));
    if (written !== undefined)
      versions.set(keyOf(request), [...history.slice(-lagMax), { time: ++present, ...written }]);
    positions.set(node, present);
    return reply;
  };
}

const replicaCount = 5;

/**
 * A random replica serves each request. Before that, two random replicas may exchange the key; the
 * later write wins.
 */
function lastWriteWinsStore(random: () => number): Service {
  const keys = new Map<string, (Version | undefined)[]>();
  const anyReplica = (): number => Math.floor(random() * replicaCount);
  let clock = 0;
  return (request) => {
    const replicas = keys.get(keyOf(request)) ?? [];
    keys.set(keyOf(request), replicas);
    const from = anyReplica();
    const to = anyReplica();
    const serving = anyReplica();
    if ((replicas[from]?.time ?? 0) > (replicas[to]?.time ?? 0)) replicas[to] = replicas[from];
    // Maelstrom's store does not know this option.
    const { reply, written } = apply(
      { ...request, create_if_not_exists: false },
      replicas[serving],
    );
    if (written !== undefined) replicas[serving] = { time: ++clock, ...written };
    return reply;
  };
}

function timestampOracle(): Service {
  let next = 0;
  return ({ type }) =>
    type === 'ts'
      ? { type: 'ts_ok', ts: next++ }
      : error(errorCodes.notSupported, `lin-tso has no request ${type}`);
}

export function createServices(random: () => number = Math.random): ReadonlyMap<string, Service> {
  return new Map([
    ['lin-kv', linearizableStore()],
    ['seq-kv', sequentialStore(random)],
    ['lww-kv', lastWriteWinsStore(random)],
    ['lin-tso', timestampOracle()],
  ]);
}
