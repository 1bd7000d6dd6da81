/** Protocols whose nodes each have a program of their own. */
import type { NodeId, Protocol } from '../protocol.ts';

/** The program of each node. Throws RangeError for a second node of one name. */
export class Programs<P = ReturnType<Protocol['program']>> extends Map<NodeId, P> {
  override set(node: NodeId, program: P): this {
    if (this.has(node)) throw new RangeError(`two nodes have one name: ${node}`);
    return super.set(node, program);
  }
}

/** The nodes are in the order of their programs. */
export function protocolOf<P extends ReturnType<Protocol['program']>>(
  name: string,
  programs: ReadonlyMap<NodeId, P>,
  clients: readonly NodeId[],
): Protocol<P> {
  return {
    name,
    nodes: [...programs.keys()],
    clients,
    program(node) {
      const program = programs.get(node);
      if (program === undefined) throw new RangeError(`${node} is no node of ${name}`);
      return program;
    },
  };
}
