/**
 * A replica of Viewstamped Replication as an ordinary class, with a socket, a timer and a file. The
 * protocol and its messages are those of ../viewstamped-replication, and the sections are those of
 * the paper.
 */
import fs from 'node:fs';
import {
  type Content,
  type Durable,
  type Log,
  primaryOf,
  type Request,
  type Snapshot,
  type Vote,
} from '../viewstamped-replication/messages.ts';
import { type Message, replicaPort, Transport } from './transport.ts';

const file = 'replica.json';
const heartbeatMillis = 40;
const timeoutMillis = 120;
const staggerMillis = 20;

export class Replica {
  status: 'normal' | 'changing' | 'transferring' | 'recovering' = 'normal';
  view = 0;
  /** The latest view in which the status was `normal`. */
  lastNormal = 0;
  log: Request[] = [];
  /** The number of entries that have been executed. */
  commit = 0;
  /** The number of each client's last request in the log. */
  readonly logged = new Map<string, number>();

  private readonly name: string;
  private readonly replicas: readonly string[];
  /** The number of other replicas that complete a majority. */
  private readonly others: number;
  private readonly transport: Transport;
  private readonly store = new Map<string, string>();
  private readonly results = new Map<string, { number: number; result: string | null }>();
  private readonly acknowledged = new Map<string, number>();
  private readonly joined = new Set<string>();
  private readonly votes = new Map<string, Vote>();
  private readonly responses = new Map<string, Snapshot>();
  private nonce = 0;
  private timer: NodeJS.Timeout | undefined;
  private queue: Promise<void> = Promise.resolve();

  constructor(name: string, replicas: readonly string[]) {
    this.name = name;
    this.replicas = replicas;
    this.others = Math.floor(replicas.length / 2);
    this.transport = new Transport(name);
  }

  async start(): Promise<this> {
    if (fs.existsSync(file)) {
      const stored: Durable = JSON.parse(await fs.promises.readFile(file, 'utf8'));
      this.status = 'recovering';
      this.nonce = stored.nonce + 1;
      this.view = stored.view;
    }
    await this.save(this.view);
    await this.transport.listen(replicaPort, (message) =>
      this.enqueue(() => this.receive(message)),
    );
    if (this.status === 'recovering') this.broadcast({ type: 'Recovery', nonce: this.nonce });
    this.resetTimer();
    return this;
  }

  private get primary(): string {
    return primaryOf(this.replicas, this.view);
  }

  private get isLeading(): boolean {
    return this.status === 'normal' && this.primary === this.name;
  }

  private get snapshot(): Snapshot {
    return { view: this.view, log: [...this.log], commit: this.commit };
  }

  /** No message is handled while another waits for the disk. */
  private enqueue(task: () => Promise<void> | void): void {
    this.queue = this.queue.then(task);
  }

  private broadcast(content: Content): void {
    for (const other of this.replicas) if (other !== this.name) this.transport.send(other, content);
  }

  private resetTimer(): void {
    const timeout = timeoutMillis + staggerMillis * this.replicas.indexOf(this.name);
    clearTimeout(this.timer);
    this.timer = setTimeout(
      () => this.enqueue(() => this.expire()),
      this.isLeading ? heartbeatMillis : timeout,
    );
  }

  private async save(view: number): Promise<void> {
    await fs.promises.writeFile(`${file}.tmp`, JSON.stringify({ nonce: this.nonce, view }), {
      flush: true,
    });
    await fs.promises.rename(`${file}.tmp`, file);
  }

  /** After a crash, the replica must not return to an earlier view. */
  private async saveView(view: number): Promise<void> {
    if (view > this.view) await this.save(view);
  }

  private receive(message: Message): Promise<void> | void {
    if ((this.status === 'recovering') !== (message.type === 'RecoveryResponse')) return;
    switch (message.type) {
      case 'Request':
        return this.receiveRequest(message.request);
      case 'Prepare':
      case 'Commit':
        return this.follow(message);
      case 'PrepareOk':
        return this.receivePrepareOk(message);
      case 'GetState':
        return this.receiveGetState(message);
      case 'NewState':
        return this.receiveNewState(message);
      case 'StartViewChange':
      case 'DoViewChange':
        return this.receiveViewChange(message);
      case 'StartView':
        return this.receiveStartView(message);
      case 'Recovery':
        return this.receiveRecovery(message);
      case 'RecoveryResponse':
        return this.receiveRecoveryResponse(message);
      default:
    }
  }

  private async expire(): Promise<void> {
    if (this.isLeading) this.announce();
    else if (this.status !== 'recovering') return this.joinViewChange(this.view + 1);
    else {
      // The others may never have heard of the stored view.
      if (this.view > 0) this.broadcast({ type: 'StartViewChange', view: this.view });
      this.broadcast({ type: 'Recovery', nonce: this.nonce });
    }
    this.resetTimer();
  }

  // Normal operation (section 4.1)

  private receiveRequest(request: Request): void {
    const { client, number } = request;
    if (!this.isLeading) return;
    if (this.results.get(client)?.number === number) this.reply(client);
    if (number <= (this.logged.get(client) ?? 0)) return;
    this.append(request);
    this.announce();
  }

  private append(request: Request): void {
    this.log.push(request);
    this.logged.set(request.client, request.number);
  }

  private announce(): void {
    const { view, log, commit } = this;
    const request = log.slice(commit).at(-1);
    if (request === undefined) this.broadcast({ type: 'Commit', view, commit });
    else this.broadcast({ type: 'Prepare', view, position: log.length, request, commit });
  }

  private async follow(message: Message<'Prepare' | 'Commit'>): Promise<void> {
    const { type, source, view, commit } = message;
    if (view < this.view) return;
    if (view > this.view || this.status !== 'normal') return this.startTransfer(view);
    const after = this.log.length;
    if (type === 'Prepare' && message.position === after + 1) this.append(message.request);
    if ((type === 'Prepare' ? message.position : commit) > this.log.length)
      this.transport.send(source, { type: 'GetState', view, after });
    else {
      this.execute(commit);
      if (type === 'Prepare') this.acknowledge();
    }
    this.resetTimer();
  }

  private acknowledge(): void {
    const { view, log } = this;
    this.transport.send(this.primary, { type: 'PrepareOk', view, position: log.length });
  }

  private receivePrepareOk({ source, view, position }: Message<'PrepareOk'>): void {
    if (!this.isLeading || view !== this.view) return;
    this.acknowledged.set(source, Math.max(position, this.acknowledged.get(source) ?? 0));
    const positions = [...this.acknowledged.values()].sort((a, b) => b - a);
    this.execute(positions[this.others - 1] ?? 0);
  }

  private execute(commit: number): void {
    for (const { client, number, operation } of this.log.slice(this.commit, commit)) {
      const old = this.store.get(operation.key) ?? null;
      if (operation.type === 'append') this.store.set(operation.key, (old ?? '') + operation.value);
      this.results.set(client, { number, result: operation.type === 'get' ? old : null });
      this.commit++;
      if (this.isLeading) this.reply(client);
    }
  }

  private reply(client: string): void {
    const last = this.results.get(client);
    if (last) this.transport.reply(client, { type: 'Reply', view: this.view, ...last });
  }

  // View changes (section 4.2)

  private async joinViewChange(view: number): Promise<void> {
    await this.saveView(view);
    this.status = 'changing';
    this.view = view;
    this.joined.clear();
    this.votes.clear();
    this.broadcast({ type: 'StartViewChange', view });
    this.resetTimer();
  }

  private async receiveViewChange(
    message: Message<'StartViewChange' | 'DoViewChange'>,
  ): Promise<void> {
    const { source, view } = message;
    if (view > this.view) await this.joinViewChange(view);
    if (view < this.view || this.status !== 'changing') return;
    if (message.type === 'DoViewChange') return this.countVote(source, message);
    if (this.joined.has(source) || this.joined.add(source).size !== this.others) return;
    const vote = { ...this.snapshot, lastNormal: this.lastNormal };
    if (this.primary === this.name) this.countVote(this.name, vote);
    else this.transport.send(this.primary, { type: 'DoViewChange', ...vote });
  }

  private countVote(voter: string, vote: Vote): void {
    this.votes.set(voter, vote);
    if (this.votes.size <= this.others || !this.votes.has(this.name)) return;
    const votes = [...this.votes.values()];
    const [best = vote] = votes.sort(
      (a, b) => b.lastNormal - a.lastNormal || b.log.length - a.log.length,
    );
    this.enterView(this.view, best.log);
    this.execute(Math.max(...votes.map(({ commit }) => commit)));
    this.broadcast({ type: 'StartView', ...this.snapshot });
    this.resetTimer();
  }

  private async receiveStartView(message: Message<'StartView'>): Promise<void> {
    if (message.view < this.view) return;
    if (message.view === this.view && this.status === 'normal') return;
    await this.adopt(message);
  }

  private async adopt({ view, log, commit }: Snapshot): Promise<void> {
    await this.saveView(view);
    this.enterView(view, log);
    this.execute(commit);
    this.acknowledge();
    this.resetTimer();
  }

  private enterView(view: number, log: Log): void {
    this.status = 'normal';
    this.view = view;
    this.lastNormal = view;
    this.log = [];
    this.logged.clear();
    for (const request of log) this.append(request);
    this.acknowledged.clear();
    this.votes.clear();
  }

  // Recovery (section 4.3)

  private receiveRecovery({ source, nonce }: Message<'Recovery'>): void {
    if (this.status !== 'normal') return;
    const state = this.isLeading ? this.snapshot : { view: this.view, log: [], commit: 0 };
    this.transport.send(source, { type: 'RecoveryResponse', nonce, ...state });
  }

  private async receiveRecoveryResponse(response: Message<'RecoveryResponse'>): Promise<void> {
    if (response.nonce !== this.nonce) return;
    if (response.view < (this.responses.get(response.source)?.view ?? this.view)) return;
    this.responses.set(response.source, response);
    const latest = Math.max(...[...this.responses.values()].map(({ view }) => view));
    const state = this.responses.get(primaryOf(this.replicas, latest));
    if (this.responses.size > this.others && state?.view === latest) await this.adopt(state);
  }

  // State transfer (section 5.2)

  /**
   * Unlike in the paper, the replica keeps its log and its last normal view until the new state
   * arrives.
   */
  private async startTransfer(view: number): Promise<void> {
    await this.saveView(view);
    this.status = 'transferring';
    this.view = view;
    this.transport.send(this.primary, { type: 'GetState', view, after: this.commit });
    this.resetTimer();
  }

  private receiveGetState({ source, view, after }: Message<'GetState'>): void {
    if (this.status !== 'normal' || view !== this.view) return;
    const suffix = this.log.slice(after);
    this.transport.send(source, { type: 'NewState', view, after, suffix, commit: this.commit });
  }

  private async receiveNewState(message: Message<'NewState'>): Promise<void> {
    const { view, after, suffix, commit } = message;
    if (view !== this.view || this.status === 'changing') return;
    const isNormal = this.status === 'normal';
    if (after > (isNormal ? this.log.length : this.commit)) return;
    if (isNormal && after + suffix.length <= this.log.length) return;
    await this.adopt({ view, log: [...this.log.slice(0, after), ...suffix], commit });
  }
}
