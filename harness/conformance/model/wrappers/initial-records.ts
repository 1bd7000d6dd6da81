/** For exhaustive scopes that start with data, and so need no client to write it. */
import type { NodeId, Protocol } from '../../../../impl/protocol.ts';

/**
 * The protocol in which these nodes start as if their disks already had these records. Their disks
 * are not compacted.
 */
export function withInitialRecords(
  protocol: Protocol,
  initial: ReadonlyMap<NodeId, readonly unknown[]>,
): Protocol {
  const programs = new Map(
    [...initial].map(([node, first]) => {
      const { compacted: _, ...program } = protocol.program(node);
      const start: typeof program.start = (self, records, ...rest) =>
        program.start(self, [...first, ...records], ...rest);
      return [node, { ...program, start }];
    }),
  );
  return { ...protocol, program: (node) => programs.get(node) ?? protocol.program(node) };
}
