/**
 * A small protocol for tests of real nodes: a node stores each operation as a record, and `a` also
 * sends it to `b`.
 */
import { onTestFinished } from 'vitest';
import type { Effect, Envelope, Program, Protocol } from '../../impl/protocol.ts';
import { type NodeOptions, openNode, type RealNode } from '../../impl/runtime/node.ts';

type Note = Envelope & { readonly record: unknown };

/** The state is the list of the records that were found at the start or received since. */
export const keeper: Protocol<Program<readonly unknown[], Note>> = {
  name: 'keeper',
  nodes: ['a', 'b'],
  clients: ['a', 'b'],
  program: (self) => ({
    start: (_, records) => ({ state: records, effects: [] }),
    receive: (state, { record }) => ({ state: [...state, record], effects: [] }),
    input: (state, input) => ({ state: [...state, input], effects: [] }),
    call(state, record) {
      const effects: Effect<Note>[] = [{ kind: 'persist', record }];
      if (self === 'a')
        effects.push({ kind: 'send', message: { type: 'Note', source: self, dest: 'b', record } });
      effects.push({ kind: 'complete', outcome: { type: 'ok', output: null } });
      return { state, effects };
    },
  }),
};

export interface Watched {
  readonly node: RealNode;
  readonly halts: readonly string[];
  readonly warnings: readonly string[];
}

/**
 * Opens node `a`, unless the options name another, and closes it after the test. It is not started.
 */
export async function openKeeper(
  folder: string,
  options: Partial<NodeOptions> = {},
): Promise<Watched> {
  const halts: string[] = [];
  const warnings: string[] = [];
  const node = await openNode({
    protocol: keeper,
    self: 'a',
    folder,
    cluster: 'test',
    onHalt: (reason) => halts.push(reason),
    onWarning: (text) => warnings.push(text),
    ...options,
  });
  onTestFinished(() => node.close());
  return { node, halts, warnings };
}

export async function startKeeper(
  folder: string,
  options: Partial<NodeOptions> = {},
): Promise<Watched> {
  const watched = await openKeeper(folder, options);
  watched.node.start(new Map());
  return watched;
}
