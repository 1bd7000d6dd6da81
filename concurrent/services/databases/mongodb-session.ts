/** A connection to MongoDB in a run. It keeps the code in its database, and the runs apart. */
import type { Address } from '../network.ts';
import { excerpt } from '../world.ts';
import { elementOf } from './bson.ts';
import {
  checksumFlag,
  databasesOf,
  flagsAt,
  isChore,
  listOf,
  type Message,
  messagesOf,
  moreToComeFlag,
  parse,
} from './mongodb-messages.ts';
import { described, outcomeOf, shownOutcome, shownValue } from './mongodb-text.ts';
import { type Upsert, upsertsOf } from './mongodb-upserts.ts';
import {
  type Backlog,
  notSupported,
  type Request,
  type RunContext,
  requireNamed,
  Session,
} from './server.ts';

export interface Run extends RunContext {
  readonly hasRealClock: boolean;
  /** Random bytes, which differ from run to run. */
  readonly salt: Buffer;
  /** The `lsid` of each session that has started a transaction, by its text. */
  readonly transactions: Map<string, Buffer>;
  /** The upserts of the last request. */
  readonly upserts: Upsert[];
  /** By collection and filter, the inserted documents: whether partial indexes leave one out. */
  readonly isLeftOut: Map<string, boolean>;
}

const namedOperators = /"\$currentDate":|"\$\$(NOW|CLUSTER_TIME)"/;

export class MongoSession extends Session {
  readonly #run: Run;
  #request: Message | undefined;

  constructor(address: Address, run: Run) {
    super(address);
    this.#run = run;
    this.isLoggingIn = true;
  }

  split(backlog: Backlog): readonly Request[] {
    return [...messagesOf(backlog)].map((message) => {
      const isShown = !isChore(message) && message.opacity === undefined;
      this.isLoggingIn &&= !isShown;
      return {
        text: isShown ? excerpt(described(message, shownValue), 120) : undefined,
        start: () => this.#start(message),
      };
    });
  }

  poll(): void {}

  protected read(backlog: Backlog): void {
    for (const reply of messagesOf(backlog)) {
      const request = this.#request!;
      if (isChore(request)) this.#noteHello(reply);
      else for (const upsert of upsertsOf(request, reply)) this.#run.upserts.push(upsert);
      if (!request.hasMoreToCome) this.output.push(reply.bytes);
      this.result = shownOutcome(outcomeOf(reply));
      this.complete();
    }
  }

  /** Without `topologyVersion` a driver polls on its timers, and does not wait for the server's. */
  #noteHello({ body, document }: Message): void {
    if (typeof body.connectionId === 'number') this.id = body.connectionId;
    elementOf(document, 'topologyVersion')?.bytes.write('_', 1);
  }

  #start(message: Message): void {
    this.#examine(message);
    const { bytes, document, body } = parse(Buffer.from(message.bytes));
    // A write that wants no answer gets one here, or nobody would know when it has taken effect.
    if (message.hasMoreToCome) bytes[flagsAt]! &= ~moreToComeFlag;
    // The ids of sessions are seeded, and the server would take a write for the retry of an earlier
    // run's.
    const session = elementOf(document, 'lsid')?.value;
    const id = session && elementOf(session, 'id')?.value.subarray(-this.#run.salt.length);
    for (const [at, byte] of this.#run.salt.entries()) if (id) id[at]! ^= byte;
    if (session && body.startTransaction)
      this.#run.transactions.set(String(id?.toString('hex')), session);
    this.#request = message;
    this.result = '';
    this.send(bytes);
  }

  #examine(message: Message): void {
    const { body, bytes, opacity } = message;
    if (opacity !== undefined) throw notSupported(opacity);
    if (bytes[flagsAt]! & checksumFlag) throw notSupported('a checksum');
    if (body.tailable) throw notSupported('a tailable cursor');
    if (listOf(body.pipeline)[0]?.$changeStream) throw notSupported('a change stream');
    for (const database of databasesOf(message)) requireNamed(this.#run.named, database);
    const [operator] = this.#run.hasRealClock
      ? []
      : (namedOperators.exec(JSON.stringify(body)) ?? []);
    if (operator !== undefined)
      this.#run.doubt(
        'real-clock',
        `${operator.replace(/[":]/g, '')} reads MongoDB's real clock, but the code has the virtual one. ` +
          "If it never compares the two, give env.database the option clock: 'real'.",
      );
  }
}
