/**
 * Writes fixtures with the runtime and the protocols of a released checkout:
 * `node --import tsx test/runtime/data-folders/record.ts <checkout> <output folder> [protocol...]`.
 * Fixtures stand for what users have stored, so existing ones are never recorded again.
 */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import type { Model } from '../../../harness/conformance/model/model.ts';
import type { RecordedOperation, World } from '../../../harness/simulation/world.ts';
import type { NodeId, Outcome } from '../../../impl/protocol.ts';
import type { RealNode } from '../../../impl/runtime/node.ts';
import { CalmRun } from './calm-run.ts';
import { disksIn, type Fixture, packed, restoredValues, summaryOf } from './fixture.ts';

const [checkout = '', output = '', ...names] = process.argv.slice(2);
const released = (path: string) => import(pathToFileURL(resolve(checkout, path)).href);
const { openNode } = await released('impl/runtime/node.ts');
const { locateModel } = await released('scripts/models/located-model.ts');
const { writeClusterFile } = await released('scripts/cluster/data-folder.ts');
const { neverCrashes, workloadToRun, protocolToRun } = await released(
  'scripts/cluster/run-scope.ts',
);

type Call = readonly [NodeId, unknown];

function callsIn(model: Model, world: World): readonly Call[] {
  const events: ReturnType<Model['replay']['workload']> = workloadToRun(model)(world);
  return events.flatMap((event) => (event.type === 'call' ? [[event.node, event.operation]] : []));
}

/** Runs real nodes under load, and returns how many operations they acknowledged. */
async function write(model: Model, folder: string): Promise<number> {
  const protocol = protocolToRun(model);
  const nodes = new Map<NodeId, RealNode>();
  for (const self of protocol.nodes) {
    const options = { protocol, self, cluster: folder, onHalt: console.error };
    nodes.set(self, await openNode({ ...options, folder: join(folder, 'nodes', self) }));
  }
  const ports = new Map([...nodes].map(([self, { port }]) => [self, port]));
  for (const node of nodes.values()) node.start(ports);
  const blank = new CalmRun(model, protocol, new Map()).world();
  const history: RecordedOperation[] = [];
  let time = 0;
  const acknowledged = (): number => history.filter(({ outcome }) => outcome?.type === 'ok').length;
  const world = (): World => {
    const now = [...blank.nodes].map(
      ([self, node]) => [self, { ...node, state: nodes.get(self)?.state }] as const,
    );
    return { ...blank, nodes: new Map(now), history, time };
  };
  for (let round = 0, calm = 0; calm < 20; round++) {
    await pause(15);
    for (const event of model.run?.operator?.(world()) ?? [])
      if (event.type === 'input') nodes.get(event.node)?.input(event.input);
    if (acknowledged() >= 24 || round > (acknowledged() > 0 ? 120 : 600)) calm += 1;
    const calls = calm > 0 ? [] : callsIn(model, world());
    const [process = '', operation] = calls[Math.floor(Math.random() * calls.length)] ?? [];
    const answer = nodes.get(process)?.call(operation);
    if (answer === undefined) continue;
    const entry = { process, operation, invoke: ++time };
    const at = history.push(entry) - 1;
    void answer.then((outcome) => {
      history[at] = { ...entry, outcome, return: ++time };
    });
  }
  for (const node of nodes.values()) node.close();
  const starts = [...nodes.keys()].map((node) => [node, 1]);
  const ended = { cluster: 'ended', port: 1, pid: 0, isKept: true };
  writeClusterFile(folder, { ...ended, protocol: model.name, starts, nodes: protocol.nodes });
  return acknowledged();
}

/** Reads come first, so that later calls do not overwrite what they would show. */
function probes(model: Model, start: () => CalmRun, empty: World): Fixture['answers'] {
  const isRead = ([, operation]: Call): boolean =>
    /get|read|scan|look|resolve/i.test(JSON.stringify(operation));
  let run = start();
  const answers: [NodeId, unknown, Outcome][] = [];
  const tried = new Set<string>();
  while (answers.length < 16 && tried.size < 30) {
    // A bounded workload may offer nothing after a restart.
    const offered = callsIn(model, run.world());
    const calls = (offered.length > 0 ? offered : callsIn(model, empty)).filter(
      (call) => !tried.has(JSON.stringify(call)),
    );
    const call =
      (answers.length < 10 ? calls.find(isRead) : calls.find((each) => !isRead(each))) ?? calls[0];
    if (call === undefined) break;
    tried.add(JSON.stringify(call));
    const outcome = run.call(...call);
    if (outcome?.type === 'ok') answers.push([...call, outcome]);
    else {
      run = start();
      for (const [node, operation] of answers) run.call(node, operation);
    }
  }
  return answers;
}

for (const name of names) {
  const path = join(output, `${name}.json`);
  const model: Model = await locateModel(name);
  if (existsSync(path) || neverCrashes(model).length > 0) continue;
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-fixture-'));
  const protocol = protocolToRun(model);
  const acknowledged = await write(model, folder);
  const files = packed(folder);
  const wall = Math.ceil(Date.now() / 10);
  const disks = await disksIn(folder, protocol, openNode);
  const empty = new CalmRun(model, protocol, new Map(), wall);
  const answers = probes(model, () => new CalmRun(model, protocol, disks, wall), empty.world());
  const answersShowData = answers.some(
    ([node, operation, outcome]) => !isDeepStrictEqual(empty.call(node, operation), outcome),
  );
  const restored = answersShowData ? [] : restoredValues(protocol, disks);
  const fixture: Fixture = {
    acknowledged,
    wall,
    nodes: summaryOf(protocol, disks),
    answers,
    answersShowData,
    restored,
    files,
  };
  const fields = Object.entries(fixture).map(([key, value]) => `"${key}":${JSON.stringify(value)}`);
  writeFileSync(path, `{${fields.join(',\n')}}\n`);
  console.log(name, {
    acknowledged,
    answers: answers.length,
    answersShowData,
    restored: restored.length,
  });
  rmSync(folder, { recursive: true });
}
