/**
 * A node of CASPaxos (Rystsov, 2018), both proposer and acceptor, with UDP, timers and a journal.
 * There is no leader and no log of instances: each request is a round of Paxos on one register,
 * which holds all appends.
 */
import dgram from 'node:dgram';
import { once } from 'node:events';
import fs from 'node:fs';
import timers from 'node:timers/promises';

export type Operation =
  | { type: 'get'; key: string }
  | { type: 'append'; key: string; value: string };
type Request = { type: 'Request'; client: string; number: number; operation: Operation };
type Value = { client: string; number: number; key: string; text: string }[];
type Durable = { promised: number; accepted: number; value: Value };
type Question =
  | { type: 'Prepare'; ballot: number }
  | { type: 'Accept'; ballot: number; value: Value };
type Answer = Durable & {
  type: 'Answer';
  source: string;
  to: Question['type'];
  ballot: number;
  ok: boolean;
};

export const port = 7000;
const file = 'acceptor.journal';
const timeoutMillis = 80;
const backoffMillis = 40;
const attemptsMax = 3;

export class Replica {
  /** Replaced only after it is on the disk. */
  state: Durable = { promised: 0, accepted: 0, value: [] };

  private readonly name: string;
  private readonly replicas: readonly string[];
  private readonly socket = dgram.createSocket('udp4');
  private readonly serving = new Set<string>();
  private highest = 0;
  private onAnswer: ((answer: Answer) => void) | undefined;
  private acceptor: Promise<unknown> = Promise.resolve();
  private proposer: Promise<void> = Promise.resolve();

  constructor(name: string, replicas: readonly string[]) {
    this.name = name;
    this.replicas = replicas;
  }

  async start(): Promise<this> {
    if (fs.existsSync(file)) await this.recover();
    this.socket.on('message', async (bytes, sender) => {
      const message: Request | Question | Answer = JSON.parse(bytes.toString());
      if (message.type === 'Request') this.submit(message, sender);
      else if (message.type === 'Answer') this.onAnswer?.(message);
      else this.send(await this.answer(message), sender);
    });
    await once(this.socket.bind(port), 'listening');
    return this;
  }

  private send(message: object, target: { address: string; port: number }): void {
    this.socket.send(JSON.stringify(message), target.port, target.address);
  }

  // The acceptor

  private async recover(): Promise<void> {
    for (const line of (await fs.promises.readFile(file, 'utf8')).split('\n')) {
      try {
        this.state = JSON.parse(line);
      } catch {
        // A torn record was never acknowledged.
      }
    }
    // The last record may not have been synced.
    await this.save({});
  }

  private async save(change: Partial<Durable>): Promise<void> {
    const state = { ...this.state, ...change };
    await fs.promises.appendFile(file, `\n${JSON.stringify(state)}`, { flush: true });
    this.state = state;
  }

  /** No question is handled while another waits for the disk. */
  private answer(question: Question): Promise<Answer> {
    const answer = this.acceptor.then(() => this.decide(question));
    this.acceptor = answer;
    return answer;
  }

  private async decide(question: Question): Promise<Answer> {
    const { type, ballot } = question;
    const ok = ballot >= this.state.promised;
    if (type === 'Prepare' && ballot > this.state.promised) await this.save({ promised: ballot });
    if (type === 'Accept' && ok && ballot !== this.state.accepted)
      await this.save({ promised: ballot, accepted: ballot, value: question.value });
    return { ...this.state, type: 'Answer', source: this.name, to: type, ballot, ok };
  }

  // The proposer

  private submit(request: Request, sender: dgram.RemoteInfo): void {
    const id = `${request.client} ${request.number}`;
    if (this.serving.has(id)) return;
    this.serving.add(id);
    this.proposer = this.proposer.then(async () => {
      await this.serve(request, sender);
      this.serving.delete(id);
    });
  }

  private async serve(request: Request, sender: dgram.RemoteInfo): Promise<void> {
    const { number, operation } = request;
    for (let attempt = 1; attempt <= attemptsMax; attempt++) {
      const value = await this.propose(request);
      if (value !== undefined) {
        const texts = value.filter(({ key }) => key === operation.key).map(({ text }) => text);
        const result = operation.type === 'get' && texts.length > 0 ? texts.join('') : null;
        return this.send({ number, result }, sender);
      }
      await timers.setTimeout(Math.ceil(Math.random() * backoffMillis * attempt));
    }
  }

  private async propose({ client, number, operation }: Request): Promise<Value | undefined> {
    const { length } = this.replicas;
    const round = Math.floor(Math.max(this.highest, this.state.promised) / length) + 1;
    const ballot = round * length + this.replicas.indexOf(this.name);
    const promises = await this.ask({ type: 'Prepare', ballot });
    if (promises === undefined) return undefined;
    let { value } = promises.reduce((a, b) => (b.accepted > a.accepted ? b : a));
    const isApplied = value.some((entry) => entry.client === client && entry.number >= number);
    if (operation.type === 'append' && !isApplied)
      value = [...value, { client, number, key: operation.key, text: operation.value }];
    return (await this.ask({ type: 'Accept', ballot, value })) && value;
  }

  /**
   * The answers of a majority, unless one refuses or time runs out. The local acceptor is first, so
   * no restart reuses a ballot.
   */
  private async ask(question: Question): Promise<Answer[] | undefined> {
    const own = await this.answer(question);
    if (!own.ok) return undefined;
    const answers = new Map([[this.name, own]]);
    for (const address of this.replicas)
      if (address !== this.name) this.send(question, { address, port });
    return new Promise((resolve) => {
      const finish = (result?: Answer[]): void => {
        clearTimeout(timer);
        this.onAnswer = undefined;
        resolve(result);
      };
      const timer = setTimeout(() => finish(), timeoutMillis);
      this.onAnswer = (answer) => {
        this.highest = Math.max(this.highest, answer.promised);
        if (answer.to !== question.type || answer.ballot !== question.ballot) return;
        if (!answer.ok) return finish();
        answers.set(answer.source, answer);
        if (2 * answers.size > this.replicas.length) finish([...answers.values()]);
      };
    });
  }
}
