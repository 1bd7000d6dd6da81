/**
 * A Raft server (Ongaro and Ousterhout, 2014) for a key-value store, with TCP, a timer and a file.
 * Reads go through the log.
 */
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import {
  Connections,
  type Content,
  clientPort,
  type Entry,
  type Message,
  peerPort,
  type Request,
  readLines,
  writeLine,
} from './transport.ts';

type Durable = { term: number; vote: string | null; log: Entry[] };

const file = 'raft.json';
const heartbeatMillis = 50;
const timeoutMillis = 150;
const batchMax = 2;

export class Replica {
  /** Replaced only after it is on the disk. */
  state: Durable = { term: 0, vote: null, log: [] };
  role: 'follower' | 'candidate' | 'leader' = 'follower';
  commit = 0;

  private readonly name: string;
  private readonly peers: readonly string[];
  private readonly majority: number;
  private readonly connections = new Connections(peerPort);
  private readonly clients = new Map<string, net.Socket>();
  private readonly store = new Map<string, string>();
  private readonly results = new Map<string, { number: number; result: string | null }>();
  private readonly votes = new Set<string>();
  private readonly next = new Map<string, number>();
  private readonly matched = new Map<string, number>();
  private timer: NodeJS.Timeout | undefined;
  private queue: Promise<void> = Promise.resolve();

  constructor(name: string, replicas: readonly string[]) {
    this.name = name;
    this.peers = replicas.filter((other) => other !== name);
    this.majority = Math.floor(replicas.length / 2) + 1;
  }

  async start(): Promise<this> {
    if (fs.existsSync(file)) this.state = JSON.parse(await fs.promises.readFile(file, 'utf8'));
    await this.listen<Message>(peerPort, (message) => this.receive(message));
    await this.listen<Request>(clientPort, (request, socket) => this.submit(request, socket));
    this.resetTimer();
    return this;
  }

  private async listen<T>(
    port: number,
    handle: (value: T, socket: net.Socket) => Promise<void>,
  ): Promise<void> {
    const server = net.createServer((socket) =>
      readLines<T>(socket, (value) => this.enqueue(() => handle(value, socket))),
    );
    await once(server.listen(port), 'listening');
  }

  /** No message is handled while another waits for the disk. */
  private enqueue(task: () => Promise<void>): void {
    this.queue = this.queue.then(task);
  }

  private async save(change: Partial<Durable>): Promise<void> {
    const state = { ...this.state, ...change };
    await fs.promises.writeFile(`${file}.tmp`, JSON.stringify(state), { flush: true });
    await fs.promises.rename(`${file}.tmp`, file);
    this.state = state;
  }

  private send(peer: string, content: Content): void {
    this.connections.send(peer, { ...content, source: this.name, term: this.state.term });
  }

  private termAt(position: number): number {
    return this.state.log[position - 1]?.term ?? 0;
  }

  private resetTimer(): void {
    const millis = this.role === 'leader' ? heartbeatMillis : timeoutMillis * (1 + Math.random());
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.enqueue(() => this.expire()), Math.round(millis));
  }

  private async expire(): Promise<void> {
    if (this.role === 'leader') return this.announce();
    await this.save({ term: this.state.term + 1, vote: this.name });
    this.role = 'candidate';
    this.votes.clear();
    const { length } = this.state.log;
    for (const peer of this.peers)
      this.send(peer, { type: 'RequestVote', lastTerm: this.termAt(length), length });
    this.resetTimer();
  }

  private async receive(message: Message): Promise<void> {
    if (message.term > this.state.term) {
      const wasLeader = this.role === 'leader';
      this.role = 'follower';
      await this.save({ term: message.term, vote: null });
      if (wasLeader) this.resetTimer();
    }
    if (message.type === 'RequestVote') return this.receiveRequestVote(message);
    if (message.type === 'Vote') return this.receiveVote(message);
    if (message.type === 'Append') return this.receiveAppend(message);
    this.receiveAppended(message);
  }

  private async receiveRequestVote({
    source,
    term,
    lastTerm,
    length,
  }: Message<'RequestVote'>): Promise<void> {
    const { vote, log } = this.state;
    const isCurrent = (lastTerm - this.termAt(log.length) || length - log.length) >= 0;
    const granted = term === this.state.term && (vote ?? source) === source && isCurrent;
    if (granted) {
      await this.save({ vote: source });
      this.resetTimer();
    }
    this.send(source, { type: 'Vote', granted });
  }

  private async receiveVote({ source, term, granted }: Message<'Vote'>): Promise<void> {
    if (this.role !== 'candidate' || term !== this.state.term || !granted) return;
    if (this.votes.add(source).size + 1 < this.majority) return;
    this.role = 'leader';
    this.matched.clear();
    for (const peer of this.peers) this.next.set(peer, this.state.log.length);
    await this.append({ term: this.state.term });
  }

  private async submit(request: Request, socket: net.Socket): Promise<void> {
    const { client, number } = request;
    this.clients.set(client, socket);
    if (this.role !== 'leader') return;
    if (this.results.get(client)?.number === number) return this.reply(client);
    const isLogged = this.state.log.some(
      ({ request }) => request?.client === client && request.number >= number,
    );
    if (!isLogged) await this.append({ term: this.state.term, request });
  }

  private async append(entry: Entry): Promise<void> {
    await this.save({ log: [...this.state.log, entry] });
    this.announce();
  }

  private announce(): void {
    for (const peer of this.peers) this.replicate(peer);
    this.resetTimer();
  }

  private replicate(peer: string): void {
    const after = this.next.get(peer) ?? 0;
    const entries = this.state.log.slice(after, after + batchMax);
    this.send(peer, {
      type: 'Append',
      after,
      afterTerm: this.termAt(after),
      entries,
      commit: this.commit,
    });
  }

  private async receiveAppend({
    source,
    term,
    after,
    afterTerm,
    entries,
    commit,
  }: Message<'Append'>): Promise<void> {
    const { log } = this.state;
    if (term === this.state.term) {
      this.role = 'follower';
      this.resetTimer();
    }
    if (term < this.state.term || this.termAt(after) !== afterTerm)
      return this.send(source, { type: 'Appended', ok: false, length: this.commit });
    if (entries.some((entry, index) => entry.term !== this.termAt(after + index + 1)))
      await this.save({ log: [...log.slice(0, after), ...entries] });
    this.execute(Math.min(commit, after + entries.length));
    this.send(source, { type: 'Appended', ok: true, length: after + entries.length });
  }

  private receiveAppended({ source, term, ok, length }: Message<'Appended'>): void {
    if (this.role !== 'leader' || term !== this.state.term) return;
    const known = Math.max(length, this.matched.get(source) ?? 0);
    if (ok) this.matched.set(source, known);
    const position = [...this.matched.values()].sort((a, b) => b - a)[this.majority - 2] ?? 0;
    if (this.termAt(position) === term) this.execute(position);
    if (known === this.next.get(source)) return;
    this.next.set(source, known);
    if (known < this.state.log.length) this.replicate(source);
  }

  private execute(commit: number): void {
    for (const { request } of this.state.log.slice(this.commit, commit)) {
      this.commit++;
      if (request === undefined) continue;
      const { client, number, operation } = request;
      const old = this.store.get(operation.key) ?? null;
      if (operation.type === 'append') this.store.set(operation.key, (old ?? '') + operation.value);
      this.results.set(client, { number, result: operation.type === 'get' ? old : null });
      if (this.role === 'leader') this.reply(client);
    }
  }

  private reply(client: string): void {
    writeLine(this.clients.get(client), { source: this.name, ...this.results.get(client) });
  }
}
