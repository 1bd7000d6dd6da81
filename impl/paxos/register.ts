/**
 * The state of one register, and the effect of a request on it. Beside the value, the register
 * keeps the last executed requests. A client that retries after a timeout finds there whether an
 * earlier attempt has succeeded. Otherwise a successful compare-and-set would see its own value,
 * and report a failure.
 */
import type { Answer, Operation, Value } from '../lib/key-value.ts';
import { type Ballot, isBelow } from './ballot.ts';

export interface Request {
  readonly operation: Operation;
  /** The ballot in which the request is proposed now. */
  readonly ballot: Ballot;
  /** The ballot in which it was first proposed, which may be the same. */
  readonly first: Ballot;
}

/** A request that was executed. */
export interface ExecutedRequest {
  /** The ballot in which the request was proposed. */
  readonly ballot: Ballot;
  /** Whether the request succeeded. False for a compare-and-set that found another value. */
  readonly tookPlace: boolean;
}

export interface Register {
  readonly value: Value;
  /**
   * The last requests that were executed, reads included; oldest first, and so in the order of
   * their ballots.
   */
  readonly recent: readonly ExecutedRequest[];
  /** Every request that was executed above this ballot is in `recent`. */
  readonly forgotten: Ballot;
}

export function emptyRegister(forgotten: Ballot): Register {
  return { value: null, recent: [], forgotten };
}

export interface Execution {
  readonly register: Register;
  readonly answer: Answer;
}

/**
 * Executes a request at most once: a repeated one leaves the register unchanged. Returns undefined
 * if an earlier attempt may have succeeded, and the register has forgotten it since.
 */
export function execute(
  register: Register,
  { operation, ballot, first }: Request,
  remembered: number,
): Execution | undefined {
  const { client, number } = ballot;
  const before = register.recent.find(
    ({ ballot: other }) => other.client === client && other.number === number,
  );
  if (before !== undefined) return { register, answer: answer(register, operation, before) };
  if (!isBelow(register.forgotten, first)) return undefined;
  const tookPlace = operation.type !== 'cas' || register.value === operation.from;
  const executed: ExecutedRequest = { ballot, tookPlace };
  const all = [...register.recent, executed];
  const oldest = all.length > remembered ? all[0] : undefined;
  const next: Register = {
    value: tookPlace ? written(register, operation) : register.value,
    recent: all.slice(-remembered),
    forgotten: oldest?.ballot ?? register.forgotten,
  };
  return { register: next, answer: answer(next, operation, executed) };
}

function written({ value }: Register, operation: Operation): Value {
  switch (operation.type) {
    case 'get':
      return value;
    case 'put':
      return operation.value;
    case 'cas':
      return operation.to;
  }
}

/** A read that is tried again may answer what it finds now: its client still waits. */
function answer({ value }: Register, { type }: Operation, { tookPlace }: ExecutedRequest): Answer {
  if (type === 'get') return value;
  return type === 'cas' ? tookPlace : null;
}
