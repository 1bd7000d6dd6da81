/**
 * The operations that a workload offers only after others, such as a read of what was written. They
 * are found in simulated runs.
 */
import { type Model, offersOf } from '../../harness/conformance/api.ts';
import type { NodeId, Protocol } from '../../impl/protocol.ts';

export interface Example {
  readonly node: NodeId;
  readonly operation: unknown;
}

const histories = 4;
const found = new WeakMap<Model, readonly Example[]>();

/**
 * The calls of the model's replay scope and of `run.examples` that a client of `protocol` accepts.
 */
export function laterOperations(model: Model, protocol: Protocol): readonly Example[] {
  const calls =
    found.get(model) ??
    offersOf(model.replay, histories).flatMap(({ event }) =>
      event.type === 'call' ? [event] : [],
    );
  found.set(model, calls);
  return [...calls, ...(model.run?.examples ?? [])].filter(({ operation }) =>
    protocol.clients.some((node) => protocol.validateOperation?.(operation, node) === undefined),
  );
}
