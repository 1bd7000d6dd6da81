/** The command's end of the sockets to its agents. */
import { once } from 'node:events';
import net from 'node:net';
import { type AgentMethods, agentOf, type CommandMethods } from './protocol.ts';
import { connectMethods, type Remote } from './rpc.ts';

export class Agents {
  /** Whether any Node process has loaded the agent. */
  hasConnected = false;
  readonly #server = net.createServer();
  readonly #all = new Map<net.Socket, Remote<AgentMethods>>();
  readonly #byId = new Map<string, Remote<AgentMethods>>();
  #holds = 0;

  async listen(path: string, listener: CommandMethods): Promise<void> {
    this.#server.on('connection', (socket) => {
      this.hasConnected = true;
      const open = new Set<string>();
      const methods: CommandMethods = {
        begin: (id) => {
          this.#byId.set(agentOf(id), ask);
          open.add(id);
          listener.begin(id);
        },
        answered(id, answer) {
          open.delete(id);
          return listener.answered(id, answer);
        },
        abandon(id) {
          open.delete(id);
          listener.abandon(id);
        },
        blindSpot: (spot) => listener.blindSpot(spot),
      };
      const ask = connectMethods<AgentMethods>(socket, methods);
      this.#all.set(socket, ask);
      socket.on('close', () => {
        this.#all.delete(socket);
        for (const id of open) listener.abandon(id);
      });
    });
    await once(this.#server.listen(path), 'listening');
  }

  /** The agent that has received this request. */
  of(id: string): Remote<AgentMethods> {
    return this.#byId.get(agentOf(id))!;
  }

  pause(isPaused: boolean): void {
    this.#tell('pause', isPaused);
  }

  /** Returns the function that ends the hold. Holds may overlap. */
  hold(): () => void {
    if (this.#holds++ === 0) this.#tell('hold', true);
    return () => {
      if (--this.#holds === 0) this.#tell('hold', false);
    };
  }

  /** It does not wait, because a process may be blocked, as in `spawnSync`. */
  #tell(name: 'pause' | 'hold', value: boolean): void {
    for (const ask of this.#all.values()) ask(name, value).catch(() => {});
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#all.keys()) socket.destroy();
  }
}
