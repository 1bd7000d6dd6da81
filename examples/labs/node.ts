/**
 * The base class of a lab's nodes. Each handler runs on a copy of the fields, so the simulator sees
 * a pure state machine.
 */
import type { Effect, Envelope, Program, Step } from 'lockstep/model';

/** `type`, `source`, `dest`, and the fields that its sender gave it. */
// biome-ignore lint/suspicious/noExplicitAny: the learner chooses the fields.
export type Message = Envelope & Readonly<Record<string, any>>;

export interface Operation {
  readonly type: string;
  readonly key?: string;
  readonly value?: string;
}

type Fields = Readonly<Record<string, unknown>>;

/** A symbol, so that no method of the learner replaces it. */
export const recover = Symbol('recover');

/** What a class may not contain, because the simulator could neither copy nor repeat it. */
const unsupported: readonly (readonly [RegExp, string])[] = [
  [/(?<=this\.)#\w+\b(?!\()/, 'use a field without #'],
  [/(?<![.\w])set(Timeout|Interval|Immediate)(?=\()/, 'use this.setTimer() and onTimeout()'],
  [/\b(Math\.random|crypto\.\w+|(Date|performance)\.now|new Date)\b/, 'count in a field instead'],
];

function assertSupported(Role: typeof Node): void {
  if (!(Role?.prototype instanceof Node))
    throw new TypeError('the file must export the classes that it began with');
  const code = String(Role).replace(/\/\/.*|\/\*[\s\S]*?\*\/|'.*?'|".*?"/g, '');
  for (const [pattern, advice] of unsupported) {
    const [found] = pattern.exec(code) ?? [];
    if (found) throw new TypeError(`a lab cannot simulate ${found}: ${advice}`);
  }
  for (const [name, value] of Object.entries(new Role()))
    if (typeof value === 'function')
      throw new TypeError(`the field ${name} is a function: write it as a method`);
}

export class Node {
  name = '';
  /** The call that waits for its answer. A crash ends it. */
  operation: Operation | null = null;
  readonly #effects: Effect[] = [];

  send(to: string | readonly string[], type: string, fields: object = {}): void {
    const taken = ['type', 'source', 'dest'].find((name) => name in fields);
    if (taken) throw new Error(`send() sets the field ${taken} itself: choose another name`);
    for (const dest of [to].flat()) {
      const message = { type, source: this.name, dest, ...structuredClone(fields) };
      this.#effects.push({ kind: 'send', message });
    }
  }

  answer(output: unknown = null): void {
    if (this.operation === null)
      throw new Error(`${this.name} calls answer(), but no call is waiting for one`);
    this.operation = null;
    this.#effects.push({ kind: 'complete', outcome: { type: 'ok', output } });
  }

  /** `onTimeout` will run once. */
  setTimer(): void {
    this.#effects.push({ kind: 'setTimer', timer: 'timeout', ticks: 5 });
  }

  /** Writes all fields to disk. */
  save(): void {
    this.#effects.push({ kind: 'persist', record: structuredClone({ ...this, operation: null }) });
  }

  /** Runs after a crash, with the fields of the last `save`. */
  [recover](): void {
    if ('onRestart' in this) this.#handle('Restart');
  }

  #handle(type: string, argument?: unknown): void {
    const handler: unknown = Reflect.get(this, `on${type}`);
    if (typeof handler !== 'function')
      throw new Error(`the class ${this.constructor.name} needs a method on${type}`);
    if (handler.call(this, structuredClone(argument)) instanceof Promise)
      throw new Error(`on${type} must not be async`);
  }

  static programOf(
    Role: typeof Node,
  ): Program<Fields, Message, Fields, Operation, Message, Effect> {
    assertSupported(Role);
    const step = (fields: Fields, run: (node: Node) => void): Step<Fields> => {
      const node = Object.assign(new Role(), structuredClone(fields));
      run(node);
      return { state: { ...node }, effects: node.#effects };
    };
    const receive = (state: Fields, message: Message): Step<Fields> =>
      step(state, (node) => node.#handle(message.type, message));
    return {
      start: (name, records) =>
        step({ ...records.at(-1), name }, (node) =>
          records.length === 0 ? node.save() : node[recover](),
        ),
      receive,
      input: receive,
      timeout: (state) => step(state, (node) => node.#handle('Timeout')),
      call: (state, operation) =>
        step({ ...state, operation }, (node) => node.#handle('Call', operation)),
    };
  }
}
