/** The command's end of the sockets to its agents. */
import { once } from 'node:events';
import net from 'node:net';
import { type AgentMethods, agentOf, type CommandMethods } from './protocol.ts';
import { connectMethods, type Remote } from './rpc.ts';

export class Agents {
  /** Whether any Node process has loaded the agent. */
  hasConnected = false;
  readonly #server = net.createServer();
  readonly #bySocket = new Map<net.Socket, Remote<AgentMethods>>();
  readonly #byAgentId = new Map<string, Remote<AgentMethods>>();
  #holdCount = 0;

  /** Accepts agents at the path, and passes their calls on to the listener. */
  async listen(path: string, listener: CommandMethods): Promise<void> {
    this.#server.on('connection', (socket) => {
      this.hasConnected = true;
      // These requests are abandoned if their process ends.
      const unanswered = new Set<string>();
      const methods: CommandMethods = {
        begin: (id) => {
          this.#byAgentId.set(agentOf(id), ask);
          unanswered.add(id);
          listener.begin(id);
        },
        answered(id, answer) {
          unanswered.delete(id);
          return listener.answered(id, answer);
        },
        abandon(id) {
          unanswered.delete(id);
          listener.abandon(id);
        },
        blindSpot: (spot) => listener.blindSpot(spot),
        memoryDamaged: (reason) => listener.memoryDamaged(reason),
      };
      const ask = connectMethods<AgentMethods>(socket, methods);
      this.#bySocket.set(socket, ask);
      socket.on('close', () => {
        this.#bySocket.delete(socket);
        for (const id of unanswered) listener.abandon(id);
      });
    });
    await once(this.#server.listen(path), 'listening');
  }

  /** The agent that has received this request. */
  of(id: string): Remote<AgentMethods> {
    return this.#byAgentId.get(agentOf(id))!;
  }

  /** Stops or continues the periodic jobs and the new requests of every process. */
  pause(isPaused: boolean): void {
    this.#tell('pause', isPaused);
  }

  /**
   * Stops the time limits of every process until the returned function is called. Holds may
   * overlap.
   */
  hold(): () => void {
    if (this.#holdCount++ === 0) this.#tell('hold', true);
    return () => {
      if (--this.#holdCount === 0) this.#tell('hold', false);
    };
  }

  /** Calls every agent without waiting, because a process may be blocked, as in `spawnSync`. */
  #tell(name: 'pause' | 'hold', value: boolean): void {
    for (const ask of this.#bySocket.values()) ask(name, value).catch(() => {});
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#bySocket.keys()) socket.destroy();
  }
}
