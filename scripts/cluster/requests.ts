/**
 * Handles the requests of `lockstep call` in a running cluster: a client operation, an operator
 * command, or a status query.
 */
import type { World } from '../../harness/simulation/api.ts';
import type { NodeId } from '../../impl/protocol.ts';
import { CommandError, commandErrorOf } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import type { Cluster } from './cluster.ts';
import type { Answer, Question } from './control.ts';
import { type Example, laterOperations } from './later-operations.ts';
import { isKnown } from './monitor.ts';
import { isJson, kindOf, kindsOf, operationOf, wordsOf } from './operation-arguments.ts';
import { statusLine, workloadToRun } from './run-scope.ts';

/** The operations that the workload offers on an empty history. */
export function examplesIn(cluster: Cluster): readonly Example[] {
  const world: World = { ...cluster.world(), history: [], time: 0 };
  if (!isKnown(world)) return [];
  return workloadToRun(cluster.model)(world).flatMap((event) =>
    event.type === 'call' ? [{ node: event.node, operation: event.operation }] : [],
  );
}

/**
 * Examples of all operations: those of an empty history, and others for the types that it lacks.
 */
function allExamplesIn(cluster: Cluster): readonly Example[] {
  const first = examplesIn(cluster);
  const kinds = new Set(first.map(({ operation }) => kindOf(operation)));
  const later = laterOperations(cluster.model, cluster.protocol);
  return [...first, ...later.filter(({ operation }) => !kinds.has(kindOf(operation)))];
}

/**
 * The operator commands that are available now. Inputs to clients, such as giving up, are excluded.
 */
function operatorCommandsIn(cluster: Cluster): readonly Example[] {
  const world = cluster.world();
  if (!isKnown(world)) return [];
  return workloadToRun(cluster.model)({ ...world, history: [], time: 0 }).flatMap((event) =>
    event.type === 'input' && !cluster.protocol.clients.includes(event.node)
      ? [{ node: event.node, operation: event.input }]
      : [],
  );
}

const millis = 20;
/** How long to wait for an idle client, or for a node's state, before reporting a timeout. */
const waitingMillis = 30_000;

/** An operation waits for `opening`, the start of the nodes. */
export async function answerIn(
  cluster: Cluster,
  question: Question,
  opening?: Promise<unknown>,
): Promise<Answer> {
  try {
    if (question.words.length === 0) return statusOf(cluster);
    await opening?.catch(() => {});
    return await called(cluster, question);
  } catch (error) {
    const known = commandErrorOf(error);
    if (known === undefined) throw error;
    const { exitCode, message, hint } = known;
    return { kind: 'refused', exitCode, message, ...(hint === undefined ? {} : { hint }) };
  }
}

function statusOf(cluster: Cluster): Answer {
  const nodes = [...cluster.world().nodes].map(([node, { up, state }]) => {
    if (!cluster.members.has(node)) return { node, up, doing: 'is on another machine' };
    return { node, up, doing: up ? statusLine(cluster.model, state) : 'is down' };
  });
  const examples = [...allExamplesIn(cluster), ...operatorCommandsIn(cluster)];
  const operations = kindsOf(examples.map(({ operation }) => operation));
  const lines = [
    ...nodes.map(({ node, doing: now }) => `${node}: ${now}`),
    ...operations.map((operation) => `  ${wordsOf(operation).join(' ')}`),
  ];
  return { kind: 'status', lines, nodes };
}

async function called(cluster: Cluster, { words, at }: Question): Promise<Answer> {
  if (!(await becomesKnown(cluster)))
    return { kind: 'refused', exitCode: exitCodes.unknown, message: 'a node does not respond' };
  const first = examplesIn(cluster);
  const orders = operatorCommandsIn(cluster);
  const isListed = [...first, ...orders].some(({ operation }) => kindOf(operation) === words[0]);
  const examples = isListed || isJson(words) ? first : allExamplesIn(cluster);
  const operation = operationOf(
    words,
    [...examples, ...orders].map((example) => example.operation),
  );
  const isOrder = (order: Example) => kindOf(order.operation) === kindOf(operation);
  if (orders.some(isOrder) && !examples.some(isOrder)) {
    const { node } = orders.find((order) => isOrder(order) && order.node === at) ?? {};
    return sendOperatorCommand(cluster, node ?? (orders.find(isOrder) as Example).node, operation);
  }
  const able = examples.filter((example) => kindOf(example.operation) === kindOf(operation));
  const nodes = clientsFor(cluster, operation, { at, offered: able.map(({ node }) => node) });
  for (let waited = 0; waited < waitingMillis; waited += millis) {
    for (const node of nodes) {
      const outcome = await cluster.call(node, operation);
      if (outcome !== undefined) return { kind: 'outcome', node, outcome };
    }
    await new Promise((resolve) => setTimeout(resolve, millis));
  }
  const message = `no client can accept ${words.join(' ')} now`;
  return { kind: 'refused', exitCode: exitCodes.unknown, message };
}

/**
 * The clients on this machine that may be given the operation. Throws CommandError, with the cause,
 * if there are none.
 */
function clientsFor(
  { protocol, members }: Cluster,
  operation: unknown,
  { at, offered }: { readonly at: NodeId | undefined; readonly offered: readonly NodeId[] },
): readonly NodeId[] {
  const hint = `Clients: ${protocol.clients.join(', ')}`;
  if (at !== undefined && !protocol.clients.includes(at))
    throw new CommandError(exitCodes.usage, `${at} is not a client`, hint);
  const here = (at === undefined ? protocol.clients : [at]).filter((node) => members.has(node));
  if (here.length === 0) {
    const message =
      at === undefined ? 'no client runs on this machine' : `${at} is on another machine`;
    throw new CommandError(exitCodes.usage, message, hint);
  }
  const preferred = here.filter((node) => offered.includes(node));
  const nodes = preferred.length > 0 ? preferred : here;
  const reasons = nodes.map((node) => protocol.validateOperation?.(operation, node));
  const valid = nodes.filter((_, index) => reasons[index] === undefined);
  if (valid.length > 0) return valid;
  throw new CommandError(exitCodes.usage, `invalid operation: ${reasons[0]}`);
}

/**
 * Waits until every running node has reported its state, which determines the available operations.
 */
async function becomesKnown(cluster: Cluster): Promise<boolean> {
  for (let waited = 0; waited < waitingMillis && !isKnown(cluster.world()); waited += millis)
    await new Promise((resolve) => setTimeout(resolve, millis));
  return isKnown(cluster.world());
}

/** Sends an operator command. The node does not reply, but its state shows the result. */
function sendOperatorCommand(cluster: Cluster, node: NodeId, order: unknown): Answer {
  const reason = cluster.protocol.validateInput?.(order, node);
  if (reason !== undefined)
    throw new CommandError(exitCodes.usage, `invalid operator command: ${reason}`);
  if (!cluster.members.has(node))
    throw new CommandError(exitCodes.usage, `${node} is on another machine`);
  cluster.input(node, order);
  return { kind: 'outcome', node, outcome: { type: 'ok', output: `sent to ${node}` } };
}
