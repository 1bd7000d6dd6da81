/** The operations and inputs that merge-queue accepts. */
import { fields, flag, integer, list, nullable, text, variants } from '../lib/validation/shape.ts';
import { giveUp, type Shapes } from '../lib/validation/validated.ts';
import type { NodeId } from '../protocol.ts';
import type { Operation } from './message.ts';
import type { Flake } from './runner.ts';
import type { Edit } from './tree.ts';

export const operations = variants<Operation>({
  submit: { pull: text(256), edits: editList() },
  approve: { pull: text(256), revision: integer(1) },
  revoke: { pull: text(256) },
  enqueue: { pull: text(256) },
  cancel: { pull: text(256) },
  close: { pull: text(256) },
  status: { pull: text(256) },
  push: { edits: editList() },
  log: { after: integer() },
}) satisfies Shapes['operations'];

function editList() {
  return list(
    fields<Edit>({ path: text(1024), from: nullable(text(1 << 16)), to: nullable(text(1 << 16)) }),
    1,
    16,
  ) satisfies Shapes['operations'];
}

export function mergeQueueShapes(clients: readonly NodeId[], runners: readonly NodeId[]): Shapes {
  return {
    operations,
    inputs: [
      [clients, giveUp],
      [runners, variants<Flake>({ flake: { run: integer(1), passes: flag } })],
    ],
  } satisfies Shapes;
}
