/** Variants of a protocol in which nodes run other programs. */
import type { NodeId, Protocol } from 'lockstep/model';

export type AnyProgram = ReturnType<Protocol['program']>;

export function mapPrograms(
  protocol: Protocol,
  change: (program: AnyProgram, node: NodeId) => AnyProgram,
): Protocol {
  const programs = new Map(
    protocol.nodes.map((node) => [node, change(protocol.program(node), node)]),
  );
  return { ...protocol, program: (node) => programs.get(node) as AnyProgram };
}

/** The protocol in which one node runs this program. */
export function withProgram(protocol: Protocol, name: NodeId, program: AnyProgram): Protocol {
  return { ...protocol, program: (node) => (node === name ? program : protocol.program(node)) };
}
