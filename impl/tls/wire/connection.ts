/**
 * One connection as a stream of bytes. The state machines of impl/tls make the decisions. This
 * class adds framing, HelloRetryRequest, and the alerts for malformed input.
 */
import type { Bytes } from '../../protocol.ts';
import type { CipherSuite } from '../cipher-suite.ts';
import { commit, fail, forget, type Host, type HostStep } from '../host.ts';
import type { Alert, Content, Handshake, TlsRecord } from '../message.ts';
import { seal } from '../record.ts';
import { type HostProgram, type Operation, type Received, tls } from '../tls.ts';
import { isAlert } from './alerts.ts';
import { writeHandshake, writeHash, writeRetry } from './handshake.ts';
import { sessionIdOf, type WireFields } from './hello.ts';
import { here, there } from './host.ts';
import {
  ContentReader,
  contentTypes,
  readRecord,
  recordPieces,
  writeContents,
  writeHello,
  writeRecord,
} from './records.ts';
import { Refusal, refuse } from './refusal.ts';

/** The encoding of messages for hashing and encryption. */
export interface Encoding {
  message(message: Handshake): Bytes;
  contents(contents: readonly Content[]): Bytes;
  read(inner: Bytes): readonly Content[];
}

export interface Transport {
  send(bytes: Bytes): void;
  end(): void;
}

interface Options {
  /** Shared by all connections of a node, for the tickets. */
  readonly node: { host: Host };
  readonly wireFields: WireFields;
  readonly suiteOf: (encoding: Encoding) => CipherSuite;
  readonly transport: Transport;
}

export class WireConnection {
  /** Why the connection has failed. */
  failure: string | undefined;
  /** The peer has sent close_notify. */
  hasEnded = false;

  readonly #node: Options['node'];
  readonly #transport: Transport;
  readonly #suite: CipherSuite;
  readonly #program: HostProgram;
  readonly #records = recordPieces();
  readonly #contents = new ContentReader();
  #wireFields: WireFields;
  /** After a HelloRetryRequest: the transcript before the second ClientHello. */
  #firstHello: Bytes = '';
  #id: string;
  /** The peer has requested a KeyUpdate before our next write (section 4.6.3). */
  #owesKeyUpdate = false;

  constructor({ node, wireFields, suiteOf, transport }: Options) {
    this.#node = node;
    this.#transport = transport;
    this.#wireFields = wireFields;
    // For a server. A client names its connections itself.
    const { random: name } = wireFields;
    this.#id = name;
    this.#suite = suiteOf({
      message: (message) =>
        (message.type === 'ClientHello' ? this.#firstHello : '') +
        writeHandshake(message, this.#wireFields),
      contents: (contents) => {
        this.#note(contents, '');
        return writeContents(contents, this.#wireFields);
      },
      read: (inner) => {
        const contents = this.#contents.readSealed(inner);
        this.#note(contents, 'peer: ');
        this.#owesKeyUpdate ||= contents.some(asksForKey);
        return contents;
      },
    });
    this.#program = tls(node.host.setting, this.#suite, new Map()).program(here);
  }

  get #known() {
    return this.#node.host.connections.get(this.#id);
  }

  /** The handshake is complete. */
  get isReady(): boolean {
    const known = this.#known;
    return known !== undefined && known.handshake === undefined;
  }

  /** Begins the handshake as a client. */
  connect(name: string): void {
    this.#call({ type: 'connect', server: there, name, early: '' });
  }

  write(bytes: Bytes): void {
    if (this.#owesKeyUpdate) this.#changeKey();
    this.#call({ type: 'write', connection: this.#id, bytes });
  }

  /** Sends close_notify. */
  close(): void {
    this.#call({ type: 'close', connection: this.#id });
    this.#read();
  }

  /** Takes bytes from the transport, and returns the application data in them. */
  hear(bytes: Bytes): Bytes {
    let heard = '';
    if (this.#isClosedForReading) return heard;
    this.#records.add(bytes);
    try {
      while (!this.#isClosedForReading) {
        const record = this.#records.next();
        if (record === undefined) break;
        this.#take(readRecord(record));
        heard += this.#read();
      }
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      this.#refuse(error.alert);
    }
    return heard;
  }

  /** The transport has ended. */
  cut(): void {
    if (this.#known !== undefined) this.#receive([], true);
    else this.forget();
  }

  forget(): void {
    if (!this.hasEnded) this.failure ??= 'there is no connection';
    const known = this.#known;
    if (known !== undefined) this.#node.host = forget(this.#node.host, known).state;
  }

  get #isClosedForReading(): boolean {
    return this.hasEnded || this.failure !== undefined;
  }

  #take({ type, fragment }: ReturnType<typeof readRecord>): void {
    const known = this.#known;
    const reads = known?.reads;
    const hasBegun = known === undefined ? this.#firstHello !== '' : !this.isReady;
    // ChangeCipherSpec exists only for middlebox compatibility (appendix D.4).
    if (type === contentTypes.changeCipherSpec && fragment === '\x01' && hasBegun) return;
    // With a key everything is sealed, and without one nothing is.
    if ((type === contentTypes.data) !== (reads !== undefined)) refuse('unexpected_message');
    if (reads !== undefined) this.#receive([{ type: 'sealed', sealed: fragment }]);
    else for (const content of this.#contents.read(type, fragment)) this.#takePlaintext(content);
  }

  /** Takes a plaintext message. */
  #takePlaintext(content: Content): void {
    if (content.type === 'ClientHello' && this.#known === undefined) {
      const isFirst = this.#firstHello === '';
      const sessionId = sessionIdOf(content);
      this.#wireFields = {
        ...this.#wireFields,
        sessionId,
        changesCipher: isFirst && sessionId !== '',
      };
      const retry = isFirst && writeRetry(content, this.#node.host.setting.groups);
      if (retry) {
        this.#firstHello = writeHash(this.#suite.hash([content])) + retry;
        this.#transport.send(writeHello(retry, this.#wireFields));
        return;
      }
    }
    const isOpen = content.type === 'ClientHello' || content.type === 'ServerHello';
    this.#receive([isOpen || content.type === 'alert' ? content : refuse('unexpected_message')]);
  }

  #receive(records: readonly TlsRecord[], isLast = false): void {
    const [first] = records;
    const message = { type: 'Data', source: there, dest: here, connection: this.#id } as const;
    const step = this.#program.receive(this.#node.host, { ...message, records, isLast });
    // The server is full or has no certificate, or the first message is not a ClientHello.
    if (step === undefined)
      refuse(first?.type === 'ClientHello' ? 'internal_error' : 'unexpected_message');
    this.#commit(step);
  }

  #call(operation: Operation): Partial<Received> | undefined {
    return this.#commit(this.#program.call?.(this.#node.host, operation));
  }

  #read(): Bytes {
    if (!this.isReady) return '';
    return this.#call({ type: 'read', connection: this.#id })?.bytes ?? '';
  }

  #changeKey(): void {
    this.#owesKeyUpdate = false;
    const known = this.#known;
    if (known === undefined) return;
    const transition = seal(known, [{ type: 'KeyUpdate' }], this.#suite);
    this.#commit(commit(this.#node.host, transition, 'Data'));
  }

  #refuse(alert: Alert): void {
    const known = this.#known;
    const records = [{ type: 'alert', alert }] as const;
    if (known === undefined) this.#send(records, true);
    else {
      const ending = { reason: alert, ...seal(known, records, this.#suite) };
      this.#commit(fail(this.#node.host, known, ending));
    }
  }

  #commit(step: HostStep | undefined): Partial<Received> | undefined {
    if (step === undefined) return undefined;
    const wasKnown = this.#known !== undefined;
    this.#node.host = step.state;
    const messages = step.effects.flatMap((effect) =>
      effect.kind === 'send' ? [effect.message] : [],
    );
    for (const { connection, records, isLast } of messages) {
      this.#id = connection;
      this.#send(records, isLast);
    }
    const outcome = step.effects.find((effect) => effect.kind === 'complete')?.outcome;
    if (outcome?.type === 'fail') {
      // Before there are keys, the state machines send no alert.
      if (messages.length === 0 && isAlert(outcome.reason))
        this.#send([{ type: 'alert', alert: outcome.reason }], true);
      this.failure ??= outcome.reason;
    }
    const received = outcome?.type === 'ok' ? (outcome.output as Partial<Received>) : undefined;
    this.hasEnded ||= received?.hasEnded === true;
    if (wasKnown && this.#known === undefined && !this.hasEnded) {
      this.failure ??= 'there is no connection';
      this.#transport.end();
    }
    return received;
  }

  #send(records: readonly TlsRecord[], isLast: boolean): void {
    this.#note(
      records.filter((record) => record.type === 'alert'),
      '',
    );
    this.#transport.send(records.map((record) => writeRecord(record, this.#wireFields)).join(''));
    if (isLast) this.#transport.end();
  }

  /** Records a fatal alert as the reason of the failure. */
  #note(contents: readonly Content[], by: 'peer: ' | ''): void {
    for (const content of contents) {
      if (content.type === 'alert' && content.alert !== 'close_notify')
        this.failure ??= `${by}${content.alert}`;
    }
  }
}

function asksForKey(content: Content & { readonly wire?: Bytes }): boolean {
  return content.type === 'KeyUpdate' && content.wire?.endsWith('\x01') === true;
}
