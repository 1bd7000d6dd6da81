/**
 * Generated runs in which small data takes the paths of large data: records span frames, the state is in snapshot files, and
 * snapshots travel as keys and values. Every step is checked against the specification, with crashes, torn writes and failed
 * syncs. A server that refuses what a crash has left fails the run, since all must run again in the end.
 */
import { expect, test } from 'vitest';
import type { Effect, Protocol, Step } from '../../../impl/protocol.ts';
import { recordsIn } from '../../../impl/raft/fragments.ts';
import type { Message } from '../../../impl/raft/message.ts';
import type { Node } from '../../../impl/raft/node-state.ts';
import { configured, replayedRaft } from '../../../models/raft/scopes.ts';
import { anything, workload } from '../../../models/raft/workload.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';
import { runReplay } from '../../../scripts/verify/parts.ts';
import { partLines } from '../../../scripts/verify/protocol-report.ts';
import { cases, isWhole } from '../../effort.ts';

const paths: Readonly<Record<string, (node: Node, effects: readonly Effect[]) => boolean>> = {
  'a record spans frames': ({ log }) => recordsIn(log).length < log.entries.length,
  'a sync ends inside a record': ({ log }) => log.entries[log.synced - log.start]?.[0] === '\x01',
  'a start reads snapshot files': ({ saved, checkpoint }) =>
    saved !== null && checkpoint?.why === 'start',
  'a start records its ring': ({ checkpoint }) => checkpoint?.why === 'ring',
  'there are several snapshot files': ({ saved }) => (saved?.manifest.files.length ?? 0) > 1,
  'snapshot files are rewritten': ({ saved }) => (saved?.manifest.files[0]?.[0] ?? 0) > 1,
  'a chunk has keys and values': (_, effects) =>
    effects.some((effect) => effect.kind === 'send' && 'pairs' in (effect.message as Message)),
  "a leader's snapshot goes into snapshot files": ({ checkpoint }) =>
    typeof checkpoint?.why === 'object' && checkpoint.writing !== null,
};

/** Adds to `reached` the paths that the servers of `protocol` take. The mapping knows a protocol by its identity. */
function watch(protocol: Protocol, reached: Set<string>): void {
  const handlers = Object.entries(protocol.program('s1')).map(([name, handler]) => [
    name,
    (...input: unknown[]) => {
      const step: Step<Node> | undefined = handler(...input);
      for (const [path, isTaken] of Object.entries(paths))
        if (step !== undefined && !reached.has(path) && isTaken(step.state, step.effects))
          reached.add(path);
      return step;
    },
  ]);
  const [server, client] = [Object.fromEntries(handlers), protocol.program('c1')];
  protocol.program = (node) => (protocol.clients.includes(node) ? client : server);
}

test('runs with tiny frames and pieces are behaviours of the specification', async () => {
  const protocol = configured({
    ...replayedRaft,
    frameBytes: 48,
    segmentFrames: 9,
    pieceBytes: 8,
    snapshotEntries: 2,
  });
  const reached = new Set<string>();
  watch(protocol, reached);
  const model = await locateModel('raft');
  const { settings: _, survives: __, ...fixed } = model.replay;
  const replay = { ...fixed, protocol, outside: workload(anything, 5), eventsMax: 500 };
  const histories = cases(16, 3);
  const result = await runReplay({ ...model, replay, scenarios: [] }, { histories, seed: 1 });
  expect(result.failure, partLines('replay', result).join('\n')).toBe(undefined);
  expect(result.histories).toBe(histories);
  if (isWhole) expect([...reached].sort()).toEqual(Object.keys(paths).sort());
});
