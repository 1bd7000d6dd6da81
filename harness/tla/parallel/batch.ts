/**
 * A batch is a range of states or behaviours, with room for its result, in shared memory. It is
 * evaluated speculatively: without any effect on the search. If it needs one, it is refused, and
 * the main thread repeats it in order.
 */
import { evaluationFailure } from '../diagnostic.ts';
import { limitBehind } from '../explore/limits.ts';
import { type Host, withHost } from '../modules/host.ts';
import { vocabulary } from '../values/intern.ts';

/** Why a batch is refused. Each text completes "because". */
export const refusals = {
  violation: 'most batches of states had a violation',
  size: 'single states have too many successors',
  print: 'the specification prints, and its output must keep its order',
  register: 'TLCGet and TLCSet depend on the order of the search',
  random: 'random values depend on the order of the search',
  file: 'the specification reads or writes files',
  name: 'the specification creates strings, which TLC orders by first appearance',
  view: 'the VIEW contains an infinite value',
} as const;

export type Refusal = keyof typeof refusals;

const refusalNames = Object.keys(refusals) as Refusal[];

class Refused extends Error {
  readonly reason: Refusal;
  constructor(reason: Refusal) {
    super(refusals[reason]);
    this.reason = reason;
  }
}

/** Ends a speculative evaluation. */
export function refuse(reason: Refusal): never {
  throw new Refused(reason);
}

const Field = { from: 0, to: 1, level: 2, refusal: 3, length: 4 } as const;
const headerLength = 8;

/** The room for a result, in words. Memory that is never written costs nothing. */
export const resultMax = 1 << 18;
export const inputMax = 1 << 17;

export class Batch {
  readonly buffer: SharedArrayBuffer;
  readonly result: Int32Array;
  /** The states of the batch in shared codes, if the table is on disk. */
  readonly input: Int32Array;
  private readonly header: Int32Array;

  constructor(buffer = new SharedArrayBuffer(4 * (headerLength + resultMax + inputMax))) {
    this.buffer = buffer;
    this.header = new Int32Array(buffer, 0, headerLength);
    this.result = new Int32Array(buffer, 4 * headerLength, resultMax);
    this.input = new Int32Array(buffer, 4 * (headerLength + resultMax), inputMax);
  }

  get from(): number {
    return this.header[Field.from] as number;
  }

  get to(): number {
    return this.header[Field.to] as number;
  }

  /** The level of the batch's states in a breadth-first search. */
  get level(): number {
    return this.header[Field.level] as number;
  }

  /** The number of words of `result` in use. */
  get length(): number {
    return this.header[Field.length] as number;
  }

  get refusal(): Refusal | undefined {
    const index = this.header[Field.refusal] as number;
    return index < 0 ? undefined : refusalNames[index];
  }

  assign(from: number, to: number, level: number): void {
    this.header.set([from, to, level, -1, 0]);
  }

  /** Computes the result, or records why it is refused. Throws only internal errors. */
  evaluate(evaluator: Evaluator): void {
    try {
      this.header[Field.length] = speculatively(
        (isNext) => evaluator.level(this, isNext),
        () => evaluator.evaluate(this),
      );
    } catch (error) {
      this.header[Field.refusal] = refusalNames.indexOf(refusalOf(error));
    }
  }
}

/** Computes the results of batches. Each thread has one. */
export interface Evaluator {
  /** Writes the result and returns its length. Throws if the batch must be refused. */
  evaluate(batch: Batch): number;
  /** The current value of `TLCGet("level")`. */
  level(batch: Batch, isNext: boolean): number;
}

/** Rethrows internal errors. */
export function refusalOf(error: unknown): Refusal {
  if (error instanceof Refused) return error.reason;
  if (limitBehind(error) !== undefined) return 'size';
  evaluationFailure(error);
  return 'violation';
}

/**
 * Runs `action`, and ends it at its first side effect, or its first question whose answer depends
 * on the search.
 */
export function speculatively<Result>(
  level: (isNext: boolean) => number,
  action: () => Result,
): Result {
  const services: Partial<Host> = {
    print: () => refuse('print'),
    get: (register, isNext = false) => (register === 'level' ? level(isNext) : refuse('register')),
    trace: () => refuse('register'),
    set: () => refuse('register'),
    random: () => refuse('random'),
    readFile: () => refuse('file'),
    readBytes: () => refuse('file'),
    writeFile: () => refuse('file'),
    remark: () => refuse('file'),
  };
  vocabulary.beforeNewName = () => refuse('name');
  try {
    return withHost(services, action);
  } finally {
    vocabulary.beforeNewName = undefined;
  }
}
