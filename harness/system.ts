/**
 * The description of an external system for `lockstep test-drive --system`. docs/systems.md is the
 * manual.
 */

/** A program and its arguments. Numbers, such as ports, become strings. */
export type SystemCommand = readonly [program: string, ...args: (string | number)[]];

/** The folders and ports that the driver has reserved for the nodes. All ports are on 127.0.0.1. */
export interface Site {
  /** The node's working folder, which is empty at first and survives restarts. */
  folder(node: string): string;
  /**
   * The port on which the node listens, and to which clients connect. `name` is one of
   * `System.ports`.
   */
  port(node: string, name?: string): number;
  /**
   * The port by which other nodes must reach this one. It forwards to `port`, except during a
   * partition.
   */
  relay(node: string, name?: string): number;
  /**
   * Runs a command in the node's folder, as the node's user. Rejects with its output if it fails.
   */
  run(node: string, command: SystemCommand): Promise<void>;
}

/**
 * One micro-operation of a transaction: a read, whose value is `null` in the request, a write or an
 * append.
 */
export type MicroOperation = readonly [type: 'r' | 'w' | 'append', key: number, value: unknown];

/**
 * A request of a workload. docs/systems.md lists the requests of each workload and their replies.
 */
export type SystemInput =
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'put'; readonly key: string; readonly value: number }
  | { readonly type: 'cas'; readonly key: string; readonly from: number; readonly to: number }
  | { readonly type: 'add'; readonly value?: number; readonly amount?: number }
  | { readonly type: 'enqueue'; readonly value: number }
  | { readonly type: 'members' | 'read' | 'dequeue' | 'generate' }
  | { readonly type: 'acquire'; readonly owner: string }
  | { readonly type: 'release'; readonly owner: string; readonly token?: number }
  | { readonly type: 'write'; readonly token: number; readonly value: number }
  | { readonly type: 'txn'; readonly accesses: readonly MicroOperation[] };

/**
 * One client's connection. It gets one request at a time, and is closed after an error that is not
 * definite.
 */
export interface Connection {
  /** Sends the request once, without retries, and resolves to the reply. */
  invoke(input: SystemInput): unknown;
  close(): unknown;
}

/** How to start a system and talk to it. Members whose result is `unknown` may be asynchronous. */
export interface System {
  /** The names of the system's servers. */
  readonly nodes: readonly string[];
  /** The names of the workloads that `invoke` implements. Default: all. */
  readonly workloads?: readonly string[];
  /** The names of each node's ports. Default: one port. */
  readonly ports?: readonly string[];
  /** The nodes that clients connect to. Default: all. */
  readonly entries?: readonly string[];
  /** The nodes that get faults. Default: all. */
  readonly targets?: readonly string[];
  /**
   * The mean duration of a fault, which should exceed the system's failover time. Default: 1500.
   */
  readonly faultMillis?: number;
  /** If Lockstep runs as root, the nodes run as `nobody`. */
  readonly refusesRoot?: boolean;
  /** Called once for each node before any starts, to write configuration or initialise data. */
  prepare?(node: string, site: Site): unknown;
  /**
   * The command that runs the node in the foreground, also after a kill. Without it, the system is
   * already running.
   */
  start?(node: string, site: Site): SystemCommand;
  /** Called repeatedly after the start, until it neither throws nor returns false. */
  ready?(site: Site): unknown;
  /**
   * Called once when the system is ready, to create tables or remove the data of an earlier run.
   */
  setup?(site: Site): unknown;
  /** The current leader, which most faults then hit. */
  leader?(site: Site): string | undefined | Promise<string | undefined>;
  /** Opens a client's connection to a node. */
  connect(node: string, site: Site): Connection | Promise<Connection>;
  /**
   * Whether an error of `invoke` proves that the request had no effect, and never will. Default: no
   * error does.
   */
  isDefinite?(error: Error & { readonly code?: unknown }): boolean;
}

/** The values of `--set`, and the name of the workload. */
export type SystemSettings = { readonly workload: string } & Readonly<
  Partial<Record<string, string>>
>;

/**
 * Describes a system for `lockstep test-drive --system <file>`. The file exports the result as
 * `system`, or as its default.
 *
 * @param create Must read all its settings before it returns: a `--set` that it does not read is
 * refused as a misspelling.
 * @example
 * export const system = defineSystem(({ sync = 'on' }) => ({
 *   nodes: ['n1'],
 *   start: (node, site) => ['my-store', '--port', site.port(node), '--sync', sync],
 *   connect: (node, site) => openClient(site.port(node)),
 * }));
 */
export function defineSystem(
  create: (settings: SystemSettings) => System,
): (settings: SystemSettings) => System {
  return create;
}
