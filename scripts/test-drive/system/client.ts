/**
 * One client of a system. It connects on demand, records every request, and reconnects when its
 * connection is suspect.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import {
  errorText,
  type Recorder,
  type RecordResult,
  withTimeout,
} from '../../../harness/consistency/api.ts';
import type { Connection, SystemInput } from '../../../harness/system.ts';
import { CommandError } from '../../command/command-error.ts';
import { exitCodes } from '../../command/exit-codes.ts';
import type { Deployment } from './deployment.ts';

export interface ClientOptions {
  readonly deployment: Deployment;
  readonly recorder: Recorder;
  readonly timeoutMillis: number;
  /**
   * Receives the errors of connection attempts. No request was sent, so they are not in the
   * history.
   */
  readonly onRefused: (error: string) => void;
  readonly isFinal?: boolean;
}

const connectMillisMin = 2_000;
/**
 * The pause before a client reconnects. It limits the number of unknown outcomes, which make
 * checking expensive.
 */
const backoffMillis = 100;
/**
 * After this many definite errors in a row, the connection may be closed or lead to a former
 * primary.
 */
const failuresMax = 5;

export function isRead(input: SystemInput): boolean {
  if (input.type === 'txn') return input.accesses.every(([type]) => type === 'r');
  return input.type === 'get' || input.type === 'members' || input.type === 'read';
}

/** The replies to these are often a client library's result objects, and mean nothing. */
const withoutReply: ReadonlySet<SystemInput['type']> = new Set(['put', 'add', 'enqueue']);

export class Client {
  readonly name: string;
  readonly node: string;
  readonly #options: ClientOptions;
  #connection: Promise<Connection> | undefined;
  #failures = 0;

  constructor(name: string, node: string, options: ClientOptions) {
    this.name = name;
    this.node = node;
    this.#options = options;
  }

  /** `undefined` if there was no connection. */
  async call(input: SystemInput): Promise<RecordResult | undefined> {
    const connection = await this.#connect();
    if (connection === undefined) return sleep(backoffMillis, undefined);
    const { deployment, recorder, timeoutMillis, isFinal = false } = this.#options;
    const isDefinite = (error: unknown): boolean =>
      deployment.system.isDefinite?.(Object(error)) === true;
    const perform = async (): Promise<unknown> => {
      try {
        const reply = await connection.invoke(structuredClone(input));
        return withoutReply.has(input.type) && reply !== false ? null : reply;
      } catch (error) {
        if (isFinal && input.type === 'get' && deployment.system.isAbsent?.(Object(error)))
          return null;
        throw error;
      }
    };
    const options = { isDefinite, isRead: isRead(input), timeoutMillis, isFinal, node: this.node };
    try {
      const result = await recorder.record(this.name, input, perform, options);
      this.#failures = result.outcome === 'ok' ? 0 : this.#failures + 1;
      const isSuspect =
        result.outcome === 'info' || (result.outcome === 'fail' && !isDefinite(result.cause));
      if (isSuspect || this.#failures >= failuresMax) {
        this.close();
        await sleep(backoffMillis);
      }
      return result;
    } catch (error) {
      const message = `the system's reply to ${JSON.stringify(input)} cannot be recorded: ${errorText(error)}`;
      throw new CommandError(exitCodes.usage, message);
    }
  }

  /** Also closes a connection that opens later. */
  close(): void {
    this.#connection?.then((connection) => connection.close()).catch(() => {});
    this.#connection = undefined;
    this.#failures = 0;
  }

  async #connect(): Promise<Connection | undefined> {
    const { deployment, timeoutMillis, onRefused } = this.#options;
    this.#connection ??= (async () => deployment.system.connect(this.node, deployment.site))();
    try {
      return await withTimeout(() => this.#connection, Math.max(timeoutMillis, connectMillisMin));
    } catch (error) {
      onRefused(errorText(error));
      this.close();
      return undefined;
    }
  }
}
