/**
 * What the nodes of a run write into their journals is the run again: most are written from runs of
 * the simulator here.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bind } from '../../../harness/conformance/mapping/session.ts';
import { stutter } from '../../../harness/conformance/model/mapping.ts';
import { arrive, crash, restart } from '../../../harness/conformance/model/moves.ts';
import type { Move } from '../../../harness/conformance/model/scenario.ts';
import { histories } from '../../../harness/conformance/replay/histories.ts';
import { scenarioRuns } from '../../../harness/conformance/run/play-scenario.ts';
import { checksOf } from '../../../harness/conformance/run/run.ts';
import { loadFor } from '../../../harness/project-paths.ts';
import { type Applied, applyAll, applyDetailed, run } from '../../../harness/simulation/apply.ts';
import { emptyDisk, filesOf } from '../../../harness/simulation/disk.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import { systemCalls } from '../../../impl/runtime/file-calls.ts';
import { Folder } from '../../../impl/runtime/folder.ts';
import { type Input, Journal } from '../../../impl/runtime/journal.ts';
import { openNode, type RealNode } from '../../../impl/runtime/node.ts';
import type { Store } from '../../../impl/write-ahead-log/store.ts';
import { done, served, timeOut } from '../../../models/http/moves.ts';
import { server } from '../../../models/http/scope.ts';
import { get, post } from '../../../models/http/workload.ts';
import { folderOf } from '../../../scripts/cluster/cluster.ts';
import { type FaultyDisk, faultyDisk } from '../../../scripts/cluster/faulty-disk.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';
import { eventsFromJournals } from '../../../scripts/test-drive/journal-events.ts';
import { judgeSteps } from '../../../scripts/test-drive/judge-steps.ts';
import { runRecorded } from '../../../scripts/verify/parts.ts';
import { temporaryFolder } from '../../runtime/temporary-folder.ts';

/** As the nodes would have written it, with the number of the step as the time. */
function write(folder: string, nodes: readonly string[], steps: readonly Applied[]): void {
  const journals = nodes.map((node) => {
    const project = folderOf(folder, node);
    mkdirSync(project, { recursive: true });
    const journal = new Journal(project);
    journal.begin({ at: 0, input: { type: 'restart', node }, records: 0 });
    journal.end();
    return [node, journal] as const;
  });
  const byNode = new Map(journals);
  for (const [index, { event, node, effects, after, before }] of steps.entries()) {
    if (event.type === 'crash' || event.type === 'drop') continue;
    const { crashAfter, ...input } = event as Input & { readonly crashAfter?: number };
    const records = before.nodes.get(node)?.records.length ?? 0;
    const journal = byNode.get(node) as Journal;
    journal.begin({ at: index + 1, input, ...(event.type === 'restart' ? { records } : {}) });
    for (const _ of effects) journal.done(1);
    if (crashAfter === undefined && after.nodes.get(node)?.up === true) journal.end();
  }
  for (const [, journal] of journals) journal.close();
}

const statesOf = ({ nodes }: World) =>
  [...nodes].map(([name, { state, records }]) => [name, state, records]);

test.each(['two-phase-commit', 'saga', 'idempotency-keys'])('%s', async (name) => {
  const located = await locateModel(name);
  const faults = ['crash', 'crash in the middle of a step', 'reordering'] as const;
  // A journal has no events of a simulated clock, and a real cluster runs the fixed scope.
  const { clock: _clock, settings: _settings, ...fixed } = located.replay;
  const model = { ...located, replay: { ...fixed, faults } };
  const spec = await loadFor(model.project, model.replay.config);
  const { protocol, options } = model.replay;
  const crashes = { idle: 0, cut: 0 };
  for (const run of histories(model, bind(spec, model.mapping, model.replay), { histories: 8 })) {
    const folder = temporaryFolder();
    write(folder, protocol.nodes, run.steps);
    const { events, steps, repeated } = eventsFromJournals(model, folder);
    expect(repeated).toBe(steps);
    const again = applyAll(createWorld(protocol, options), events);
    expect(again.rejected).toEqual([]);
    // A node that is down for good is not seen to be: nothing of it comes after.
    if ([...run.world.nodes.values()].every(({ up }) => up))
      expect(statesOf(again.world)).toEqual(statesOf(run.world));
    crashes.idle += events.filter(({ type }) => type === 'crash').length;
    crashes.cut += events.filter((event) => 'crashAfter' in event).length;
  }
  expect(Math.min(crashes.idle, crashes.cut)).toBeGreaterThan(0);
});

/**
 * The same run, except that the last half of what a node had queued before its crash was never
 * sent.
 */
function withUnsent(first: World, events: readonly Event[]): readonly Applied[] {
  const steps: Applied[] = [];
  let world = first;
  const take = (event: Event): void => {
    const step = applyDetailed(world, event);
    if (step === undefined) return;
    steps.push(step);
    world = step.after;
  };
  for (const event of events) {
    const { nodes } = world;
    take(event);
    for (const [source, { up }] of world.nodes) {
      if (up || nodes.get(source)?.up !== true) continue;
      const said = world.network.inFlight.filter((message) => message.source === source);
      const unsent = said.slice(said.length >> 1).reverse();
      for (const message of unsent) take({ type: 'drop', message });
    }
  }
  return steps;
}

const sound = { failure: undefined, unjudged: undefined };

test('what a killed process had yet to send is lost with its connections', async () => {
  const model = await locateModel('two-phase-locking');
  const spec = await loadFor(model.project, model.replay.config);
  const { protocol, options } = model.replay;
  const first = createWorld(protocol, options);
  const session = bind(spec, model.mapping, model.replay);
  let lost = 0;
  for (const run of histories(model, session, { histories: 15 })) {
    const events = run.steps.flatMap(({ event }) => (event.type === 'drop' ? [] : [event]));
    const steps = withUnsent(first, events);
    const folder = temporaryFolder();
    write(folder, protocol.nodes, steps);
    const told = eventsFromJournals(model, folder);
    expect(told.repeated).toBe(told.steps);
    const again = applyAll(first, told.events);
    expect(again.rejected).toEqual([]);
    const { nodes } = steps.at(-1)?.after ?? first;
    if ([...nodes.values()].every(({ up }) => up))
      expect(statesOf(again.world)).toEqual(statesOf({ ...first, nodes }));
    lost += told.events.filter(({ type }) => type === 'drop').length;
  }
  expect(lost).toBeGreaterThan(0);
});

test('the specification is asked about it where connections lose nothing else', async () => {
  const model = await locateModel('http');
  const spec = await loadFor(model.project, model.replay.config);
  const session = bind(spec, model.mapping, model.replay);
  const lose: Move = ({ network }) =>
    network.inFlight.map((message) => ({ type: 'drop', message }));
  const events = [
    post('alice', 'milk'),
    ...arrive('Request alice'),
    done('alice'),
    crash(server, { writes: 'cache' }),
    lose,
    restart(server),
    timeOut('alice'),
    ...served(get('alice')),
  ];
  const scenario = { name: '', source: '', events, wrong: () => undefined };
  const runs = scenarioRuns(session, checksOf(model), { scenarios: [scenario] });
  const steps = [...runs].flatMap((run) => run.steps);
  const folder = temporaryFolder();
  write(folder, model.replay.protocol.nodes, steps);
  const told = eventsFromJournals(model, folder);
  expect(told.events).toEqual(steps.map(({ event }) => event));
  expect(told.events.map(({ type }) => type)).toContain('drop');
  // One that knows no such loss is not asked about it, nor about what comes after.
  const actions = { ...model.mapping.actions, drop: stutter };
  const other = eventsFromJournals({ ...model, mapping: { ...model.mapping, actions } }, folder);
  expect(other.repeated).toBeLessThan(other.steps);
  expect(await runRecorded(model, told.events)).toEqual(sound);
});

test('what was sent just after its receiver came back has arrived', async () => {
  const model = await locateModel('http');
  const { protocol, options } = model.replay;
  const first = createWorld(protocol, options);
  const back = [crash(server, { writes: 'cache' }), restart(server), post('alice', 'milk')];
  const { world } = applyAll(first, back);
  const events = [...back, ...arrive('Request alice').flatMap((move) => move(world))];
  const [down, up, call, arrival] = run(first, events) as [Applied, Applied, Applied, Applied];
  const folder = temporaryFolder();
  // The step that sent it had begun before.
  write(folder, protocol.nodes, [down, call, up, arrival]);
  expect(eventsFromJournals(model, folder).events).toEqual(events);
});

test('a sync that fails on a real disk becomes an event, and what it has lost is not read again', async () => {
  const model = await locateModel('write-ahead-log');
  const { protocol, options } = model.replay;
  const folder = temporaryFolder();
  write(folder, protocol.nodes, []);
  const project = folderOf(folder, 'store');
  const started = async (): Promise<{
    node: RealNode;
    disk: FaultyDisk;
    isOver: () => boolean;
  }> => {
    const disk = faultyDisk();
    let isOver = false;
    const node = await openNode({
      protocol,
      self: 'store',
      folder: project,
      cluster: 'c',
      calls: disk.calls,
      keepsRecords: true,
      keepsJournal: true,
      tickMillis: 1,
      onHalt: () => {
        isOver = true;
      },
    });
    node.start(new Map());
    await expect.poll(() => (node.state as Store).mode).toBe('running');
    return { node, disk, isOver: () => isOver };
  };
  for (const tx of ['a1', 'a2']) {
    const { node, disk, isOver } = await started();
    disk.breakNext('any');
    expect(node.input({ type: 'update', tx, page: 'p', value: tx })).toBe(true);
    expect(node.input({ type: 'commit', tx })).toBe(true);
    await expect.poll(isOver).toBe(true);
  }
  const { node } = await started();
  node.close();
  const { events, steps, repeated } = eventsFromJournals(model, folder);
  expect(repeated).toBe(steps);
  const failed = events.filter((event) => event.type === 'sync' && event.outcome === 'io error');
  expect(failed).toHaveLength(2);
  const { world } = applyAll(createWorld(protocol, options), events);
  const files = new Folder(join(project, 'files'), systemCalls).read();
  expect(filesOf(world.nodes.get('store')?.disk ?? emptyDisk)).toEqual(files);
  expect(await runRecorded(model, events)).toEqual(sound);
});

test('a process that is killed in the middle of a step leaves to the system what it has written', async () => {
  const model = await locateModel('write-ahead-log');
  const { events } = settle(createWorld(model.replay.protocol, model.replay.options));
  const update = { type: 'update', tx: 'a1', page: 'p', value: 'a1' };
  const cut: Event = {
    type: 'input',
    node: 'store',
    input: update,
    crashAfter: 1,
    kept: { writes: 'cache' },
  };
  const all = [...events, cut, restart('store')];
  expect(await runRecorded(model, all)).toEqual(sound);
});

test('a run that could not be checked is not ok', async () => {
  const model = await locateModel('two-phase-commit');
  const folder = temporaryFolder();
  write(folder, model.replay.protocol.nodes, []);
  expect(await judgeSteps(model, folder)).toMatchObject({ verdict: 'ok', steps: 0 });
  const judge = () => ({ verdict: 'unknown', reason: 'too long' }) as const;
  const puzzled = { ...model, condition: { name: 'puzzle', judge } };
  const found = await judgeSteps(puzzled as typeof model, folder);
  expect(found).toMatchObject({ verdict: 'unknown', words: 'too long' });
});
