/** A program that speaks Maelstrom's protocol, as a system for the driver. */
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { unreadIn } from '../../../harness/consistency/api.ts';
import type { SystemCommand } from '../../../harness/system.ts';
import type { DrivenSystem } from '../system/deployment.ts';
import type { Exchange, MaelstromWorkload } from './maelstrom-workloads.ts';
import { definiteCodes, errorCodes, exactJson } from './messages.ts';
import { Router } from './router.ts';

export function maelstromSystem(
  bin: string,
  count: number,
  workload: MaelstromWorkload,
): DrivenSystem {
  const nodes = Array.from({ length: count }, (_, index) => `n${index}`);
  const router = new Router(nodes);
  const command = commandOf(bin);
  const greetings = new Map<string, Promise<unknown>>();
  let clients = 0;
  const greet = async (node: string): Promise<void> => {
    const ask = asker(router, `c${++clients}`, node);
    await ask({ request: { type: 'init', node_id: node, node_ids: nodes } });
    if (workload.hasTopology) await ask({ request: { type: 'topology', topology: gridOf(nodes) } });
  };
  return {
    nodes,
    ports: [],
    start: () => command,
    router: {
      attach(node, ...rest) {
        router.attach(node, ...rest);
        greetings.set(
          node,
          greet(node).catch((error: Error) =>
            router.reject(`${node} failed to initialise: ${error.message}`),
          ),
        );
      },
      messages: () => router.messages,
    },
    async connect(node) {
      await greetings.get(node);
      const ask = asker(router, `c${++clients}`, node);
      return { invoke: (input) => ask(workload.exchange(input)), close() {} };
    },
    isDefinite: ({ code }) => definiteCodes.has(code),
    isAbsent: ({ code }) => code === errorCodes.keyDoesNotExist,
  };
}

/**
 * Returns the function by which a client sends a request and gets its result. An error reply is
 * thrown.
 */
function asker(
  router: Router,
  client: string,
  node: string,
): (exchange: Exchange) => Promise<unknown> {
  return async ({ request, field, convert = (result) => result }) => {
    const reply = await router.request(client, node, request);
    const { type, code, text = 'error' } = reply;
    if (type === 'error') throw Object.assign(new Error(`${code} ${text}`), { code });
    const result = field === undefined ? true : convert(reply[field]);
    if (type === `${request.type}_ok` && result !== undefined && unreadIn(result) === undefined)
      return result;
    const expected = `${request.type}_ok${field === undefined ? '' : ` with a valid \`${field}\``}`;
    throw router.reject(
      `${node} answered ${request.type} with ${exactJson(reply).slice(0, 200)}, not with ${expected}`,
    );
  };
}

/**
 * A file, or a program with arguments. Nodes run in their own folders, so the names of files become
 * absolute.
 */
function commandOf(bin: string): SystemCommand {
  const isFile = (word: string): boolean => {
    try {
      return statSync(word).isFile();
    } catch {
      return false;
    }
  };
  const words = isFile(bin) ? [bin] : bin.trim().split(/\s+/);
  const [program = '', ...args] = words.map((word) => (isFile(word) ? resolve(word) : word));
  return [program, ...args];
}

/** Each node's neighbours in a square grid, Maelstrom's default topology. */
function gridOf(nodes: readonly string[]): Readonly<Record<string, readonly string[]>> {
  const width = Math.ceil(Math.sqrt(nodes.length));
  const distance = (a: number, b: number): number =>
    Math.abs((a % width) - (b % width)) + Math.abs(Math.floor(a / width) - Math.floor(b / width));
  return Object.fromEntries(
    nodes.map((node, at) => [node, nodes.filter((_, other) => distance(at, other) === 1)]),
  );
}
