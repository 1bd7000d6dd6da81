/**
 * Gives a protocol its `validateOperation` and `validateInput`, from the file shapes.ts in its
 * folder. Shapes check form and size; a refusal that depends on state is the program's, as a `fail`
 * outcome. Write the tables with `satisfies`: automatic mutants leave such expressions alone, and
 * no specification could judge them. test/models/operations.test.ts does.
 */
import type { GiveUp, NodeId, Protocol } from '../../protocol.ts';
import { type Shape, validator, variants } from './shape.ts';

/** One shape for all clients, or a list of roles, of which a node's first counts. */
type Accepted =
  | Shape<unknown>
  | readonly (readonly [nodes: readonly NodeId[], shape: Shape<unknown>])[];

export interface Shapes {
  readonly operations: Accepted;
  /** Default: no node takes an input. */
  readonly inputs?: Accepted;
}

export const giveUp: Shape<GiveUp> = variants<GiveUp>({ 'give up': {} });

export function validated<P extends Protocol>(protocol: P, { operations, inputs = [] }: Shapes): P {
  const byNode = (accepted: Accepted, name: string) => {
    const roles = 'check' in accepted ? [[protocol.clients, accepted] as const] : accepted;
    return (value: unknown, node: NodeId): string | undefined => {
      const [, shape] = roles.find(([nodes]) => nodes.includes(node)) ?? [];
      if (shape !== undefined) return validator(shape, name)(value);
      // A model may add nodes with programs of its own, such as an attacker.
      return protocol.nodes.includes(node) ? `${node} takes no ${name}s` : undefined;
    };
  };
  return {
    ...protocol,
    validateOperation: byNode(operations, 'operation'),
    validateInput: byNode(inputs, 'input'),
  };
}
