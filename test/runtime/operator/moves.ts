/** What an operator may do to the folders of a Raft cluster, rightly or by mistake. */
import fc from 'fast-check';
import type { NodeId } from '../../../impl/protocol.ts';

export const servers: readonly NodeId[] = ['s1', 's2', 's3'];
export const client: NodeId = 'app';
export const allNodes: readonly NodeId[] = [...servers, client];

type Nodes = readonly NodeId[];

/** `backup` counts back from the newest one, and `file` is an index. Both wrap around. */
export type Move =
  /** The nodes stay down during the next write. */
  | { readonly type: 'stop'; readonly nodes: Nodes }
  | { readonly type: 'copy'; readonly isStopped: boolean }
  | {
      readonly type: 'start the copy';
      readonly backup: number;
      readonly nodes: Nodes;
      /** The other nodes' addresses lead to the real cluster. */
      readonly isConnected: boolean;
    }
  | {
      readonly type: 'restore';
      readonly backup: number;
      readonly nodes: Nodes;
      readonly by: 'copying' | 'moving' | 'copying over the folder';
    }
  | { readonly type: 'swap'; readonly nodes: Nodes }
  | { readonly type: 'delete one file'; readonly nodes: Nodes; readonly file: number }
  /** Without a file, the whole folder. */
  | { readonly type: 'delete while running'; readonly nodes: Nodes; readonly file: number | null };

const some = fc.subarray([...allNodes], { minLength: 1 });
const all = fc.constant(allNodes);
const one = fc.constantFrom(...allNodes).map((node) => [node]);
const nodes = fc.oneof({ arbitrary: one, weight: 4 }, some, all);
const backup = fc.constantFrom(0, 0, 1, 2);
const file = fc.nat(11);

type Fields<Type> = Omit<Extract<Move, { readonly type: Type }>, 'type'>;

function move<Type extends Move['type']>(
  type: Type,
  fields: { readonly [Key in keyof Fields<Type>]: fc.Arbitrary<Fields<Type>[Key]> },
): fc.Arbitrary<Move> {
  return fc.record<unknown>({ type: fc.constant(type), ...fields }) as fc.Arbitrary<Move>;
}

const copy = move('copy', { isStopped: fc.boolean() });
const startTheCopy = move('start the copy', {
  backup,
  nodes: fc.oneof(all, some),
  isConnected: fc.boolean(),
});
const restore = move('restore', {
  backup,
  nodes,
  by: fc.constantFrom('copying', 'moving', 'copying over the folder'),
});
const anyMove = fc.oneof(
  move('stop', { nodes: one }),
  copy,
  startTheCopy,
  restore,
  move('swap', { nodes: fc.subarray([...allNodes], { minLength: 2, maxLength: 2 }) }),
  move('delete one file', { nodes, file }),
  move('delete while running', { nodes, file: fc.option(file, { freq: 2 }) }),
);

/** The moves between two writes. Those on one backup come together more often than by chance. */
const round = fc.oneof(
  { arbitrary: fc.array(anyMove, { minLength: 1, maxLength: 3 }), weight: 3 },
  fc.tuple(copy, startTheCopy),
  fc.tuple(startTheCopy, restore),
  fc.tuple(copy, startTheCopy, restore),
);

export const rounds: fc.Arbitrary<readonly (readonly Move[])[]> = fc.noBias(
  fc.array(round, { minLength: 1, maxLength: 3 }),
);
