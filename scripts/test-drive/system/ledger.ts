/**
 * Compares final reads with the writes that were acknowledged. A level without real-time order,
 * such as serializable, allows a read of any old state, so its checker accepts a system that has
 * lost data. This comparison does not.
 */
import type { History, Operation } from '../../../harness/consistency/api.ts';
import type { SystemInput } from '../../../harness/system.ts';

export interface Write {
  readonly key: string;
  readonly value: unknown;
  readonly operation: Operation;
  /** Whether the value must stay visible, as an element of a list does. */
  readonly isAppend: boolean;
}

export interface Audit {
  /**
   * Acknowledged writes that no order explains: an element that is missing, or a write to a
   * register that is empty.
   */
  readonly lost: readonly Write[];
  /**
   * Acknowledged writes to a register that now holds a value which was written entirely before
   * them.
   */
  readonly overtaken: readonly Write[];
}

/** The key that a final read reads. A workload without keys has the empty one. */
export function keyOf(input: SystemInput): string {
  return input.type === 'txn' ? String(input.accesses[0]![1]) : 'key' in input ? input.key : '';
}

/**
 * The writes of an operation that took effect or may have. A grant, an identifier and an echo count
 * as one.
 */
export function writesOf(operation: Operation): Write[] {
  const { outcome, output } = operation;
  const input = operation.input as SystemInput;
  if (outcome === 'fail' || output === false) return [];
  if (input.type === 'txn')
    return input.accesses.flatMap(([type, key, value]) =>
      type === 'r' ? [] : [{ key: String(key), value, operation, isAppend: type === 'append' }],
    );
  const isGrant =
    (input.type === 'acquire' && output !== null) || ['generate', 'echo'].includes(input.type);
  if (!isGrant && !['put', 'cas', 'add', 'enqueue', 'write'].includes(input.type)) return [];
  const value = 'to' in input ? input.to : 'value' in input ? input.value : undefined;
  return [{ key: keyOf(input), value, operation, isAppend: false }];
}

export class Ledger {
  readonly #writes = new Map<string, Write[]>();

  constructor(history: History) {
    for (const write of history.flatMap(writesOf))
      this.#writes.get(write.key)?.push(write) ?? this.#writes.set(write.key, [write]);
  }

  acknowledged(key: string): readonly Write[] {
    return (this.#writes.get(key) ?? []).filter(({ operation }) => operation.outcome === 'ok');
  }

  /**
   * Covers registers and lists. For other objects, the checker of every level notices a loss
   * itself.
   */
  audit({ input, output }: Operation): Audit {
    const request = input as SystemInput;
    if (request.type !== 'get' && request.type !== 'txn') return { lost: [], overtaken: [] };
    const key = keyOf(request);
    const value =
      (request.type === 'get' ? output : (output as unknown[][] | null)?.[0]?.[2]) ?? null;
    const acknowledged = this.acknowledged(key);
    if (value === null) return { lost: acknowledged, overtaken: [] };
    if (acknowledged[0]?.isAppend) {
      const elements: readonly unknown[] = Array.isArray(value) ? value : [];
      return {
        lost: acknowledged.filter((write) => !elements.includes(write.value)),
        overtaken: [],
      };
    }
    const writtenAt =
      this.#writes.get(key)?.find((write) => write.value === value)?.operation.return ?? Infinity;
    return {
      lost: [],
      overtaken: acknowledged.filter(({ operation }) => operation.invoke > writtenAt),
    };
  }
}
