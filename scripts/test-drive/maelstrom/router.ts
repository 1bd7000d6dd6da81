/**
 * Routes Maelstrom messages between the standard input and output of nodes, the services, and
 * Lockstep's clients.
 */
import type { ChildProcess } from 'node:child_process';
import type { Writable } from 'node:stream';
import { CommandError } from '../../command/command-error.ts';
import { exitCodes } from '../../command/exit-codes.ts';
import type { Network } from '../system/network.ts';
import { type Body, exactJson, parseMessage } from './messages.ts';
import { createServices } from './services.ts';

/** Messages between nodes take up to this long, so they are reordered. */
const latencyMillis = 5;
const lineLengthMax = 64 * 2 ** 20;
/**
 * A node that does not read its input, such as a paused one, loses the messages beyond this
 * backlog.
 */
const backlogMax = 64 * 2 ** 20;

export class Router {
  readonly #nodes: readonly string[];
  readonly #services = createServices();
  readonly #inputs = new Map<string, Writable>();
  /** Each client's open request. */
  readonly #waiting = new Map<
    string,
    { readonly id: number; readonly resolve: (reply: Body) => void }
  >();
  #ids = 0;
  #fail: (error: Error) => void = () => {};
  /** The number of messages that nodes have sent to nodes and services. */
  messages = 0;

  constructor(nodes: readonly string[]) {
    this.#nodes = nodes;
  }

  attach(node: string, child: ChildProcess, network: Network, fail: (error: Error) => void): void {
    this.#fail = fail;
    this.#inputs.set(
      node,
      child.stdin!.on('error', () => {}),
    );
    // An incomplete last line is dropped: the node was killed while it wrote.
    let partial = '';
    child.stdout!.setEncoding('utf8').on('data', (text: string) => {
      const lines = text.split('\n');
      lines[0] = partial + lines[0];
      partial = lines.pop()!;
      for (const line of lines) if (line.trim() !== '') this.#route(node, line, network);
      if (partial.length <= lineLengthMax) return;
      this.reject(`${node} wrote a line of more than ${lineLengthMax / 2 ** 20} MiB`);
      child.stdout!.destroy();
    });
  }

  /** Resolves to the reply, or never. */
  request(client: string, node: string, body: Body): Promise<Body> {
    const id = ++this.#ids;
    this.#deliver(node, exactJson({ id, src: client, dest: node, body: { ...body, msg_id: id } }));
    return new Promise((resolve) => this.#waiting.set(client, { id, resolve }));
  }

  /** Ends the test drive, because a node has broken the protocol. */
  reject(message: string, hint?: string): CommandError {
    const error = new CommandError(exitCodes.usage, message, hint);
    this.#fail(error);
    return error;
  }

  /**
   * `node` wrote the line. Its `src` may differ: a node may forward a client's request unchanged.
   */
  #route(node: string, line: string, network: Network): void {
    const message = parseMessage(line);
    if (message === undefined) {
      const hint =
        'A message is one line of JSON with src, dest and body. Write logs to standard error.';
      return void this.reject(
        `${node} wrote a line that is not a message: ${line.slice(0, 200)}`,
        hint,
      );
    }
    const { src, dest, body } = message;
    const service = this.#services.get(dest);
    if (service !== undefined) {
      this.messages++;
      const reply = { ...service(body, node), in_reply_to: body.msg_id };
      this.#deliver(node, exactJson({ id: ++this.#ids, src: dest, dest: src, body: reply }));
    } else if (this.#nodes.includes(dest)) {
      this.messages++;
      const numbered = exactJson({ id: ++this.#ids, ...message });
      if (!network.isPartitioned(node, dest))
        setTimeout(() => this.#deliver(dest, numbered), Math.random() * latencyMillis);
    } else if (/^c\d+$/.test(dest)) {
      const waiting = this.#waiting.get(dest);
      if (waiting === undefined || waiting.id !== body.in_reply_to) return;
      this.#waiting.delete(dest);
      waiting.resolve(body);
    } else
      this.reject(
        `${node} sent a message to ${JSON.stringify(dest)}, which is no node, client or service`,
      );
  }

  #deliver(node: string, line: string): void {
    const input = this.#inputs.get(node);
    if (input?.writable && input.writableLength < backlogMax) input.write(`${line}\n`);
  }
}
