/**
 * Stored event lists and traces follow the rule of docs/upgrading.md. The files of released/
 * (traces) and of recorded/event-lists/ were written by earlier versions, and are never written
 * again. Each name starts with its protocol.
 *
 * If a file of the current revision no longer replays, add an entry to the model's `revisions`, and
 * run this test with `UPDATE=1` to record that revision. Files of a revision that has not been
 * released may be deleted and recorded again.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { provenanceOf, revisionsSince } from '../harness/conformance/model/revision.ts';
import { inVariation } from '../harness/conformance/run/variation.ts';
import { loadFor } from '../harness/project-paths.ts';
import { applyAll } from '../harness/simulation/apply.ts';
import type { Event } from '../harness/simulation/event.ts';
import { createWorld } from '../harness/simulation/start.ts';
import { readTrace } from '../harness/validation/trace/trace.ts';
import { type LocatedModel, locateModel } from '../scripts/models/located-model.ts';
import { parseRun, type StoredRun, textOfRun } from '../scripts/replay/failure-file.ts';
import { openList } from '../scripts/replay/older-list.ts';
import { root } from '../scripts/repository.ts';
import { recordTrace } from '../scripts/verify/parts.ts';
import { lockstep } from './cli/command.ts';
import { isWhole } from './effort.ts';
import { selectedProtocols } from './selected-protocols.ts';

const traces = join(root, 'test/released');
const lists = join(root, 'test/recorded/event-lists');

const filesOf = (protocol: string, folder: string) =>
  readdirSync(folder)
    .filter((name) => name.startsWith(`${protocol}.`))
    .map((name) => join(folder, name));

const linesOf = (text: string) =>
  text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));

/** The events of a recorded trace are an event list too. */
function runIn(file: string): StoredRun {
  const text = readFileSync(file, 'utf8');
  if (file.endsWith('.json')) return parseRun(text, file);
  const [{ revision = 1 }, ...lines] = linesOf(text);
  return { revision, events: lines.map(({ event }) => event) };
}

const isCurrent = (model: LocatedModel, file: string) =>
  revisionsSince(model, runIn(file)).length === 0;

/** The first files of a protocol, migrated, become those of its current revision. */
async function recordRevision(model: LocatedModel): Promise<void> {
  const { name } = model;
  const stem = `${name}.revision-${provenanceOf(model).revision}`;
  const trace = await openList(model, runIn(join(traces, `${name}.ndjson`)));
  const events = trace.run.events.slice(0, 40);
  writeFileSync(
    join(traces, `${stem}.ndjson`),
    await recordTrace(trace.model, { events, hidden: [] }),
  );
  const { run } = await openList(model, runIn(join(lists, `${name}.setting.json`)));
  const list = run.events.slice(0, 30);
  const { protocol, options } = inVariation(model, run).replay;
  const { rejected } = applyAll(createWorld(protocol, options), list);
  const taken = list.filter((_, index) => !rejected.includes(index));
  writeFileSync(join(lists, `${stem}.json`), `${textOfRun({ ...run, events: taken })}\n`);
}

const callsIn = (events: readonly Event[]) =>
  events.flatMap((event) =>
    event.type === 'call' ? [JSON.stringify([event.node, event.operation])] : [],
  );

const withoutActions = (line: object) => ({
  ...line,
  hidden: undefined,
  action: undefined,
  actions: undefined,
  args: undefined,
});

describe.each(selectedProtocols)('%s', (name) => {
  const all = () => [...filesOf(name, traces), ...filesOf(name, lists)];
  const usesCommands = isWhole || ['read-consistency', 'rate-limiter'].includes(name);

  test('the files of the current revision replay event by event', async () => {
    const model = await locateModel(name);
    const current = () => all().filter((file) => isCurrent(model, file));
    if (current().length === 0 && process.env.UPDATE !== undefined) await recordRevision(model);
    expect(current(), 'record the new revision with UPDATE=1').not.toEqual([]);
    for (const file of current()) {
      const run = runIn(file);
      const { protocol, options } = inVariation(model, run).replay;
      const { rejected } = applyAll(createWorld(protocol, options), run.events);
      expect(rejected, `${basename(file)} needs an entry in the model's revisions`).toEqual([]);
    }
  });

  test.runIf(usesCommands)('every list passes replay, with all its calls', async () => {
    for (const file of filesOf(name, lists)) {
      const { stdout, stderr } = await lockstep(['replay', name, '--file', file, '--json']);
      const { verdict, ignored, older } = JSON.parse(stdout || JSON.stringify({ verdict: stderr }));
      // Its manual change of a row now comes in a phase in which the specification excludes one.
      const leavesBounds = basename(file) === 'live-migration.json';
      expect(verdict, basename(file)).toBe(leavesBounds ? 'vacuous' : 'ok');
      if (older?.migrated !== true) expect(ignored, basename(file)).toBe(0);
      const { run } = await openList(await locateModel(name), runIn(file));
      expect(callsIn(run.events).sort()).toEqual(callsIn(runIn(file).events).sort());
    }
  });

  test.runIf(usesCommands)(
    'every trace is valid, unless its specification has changed',
    async () => {
      const model = await locateModel(name);
      for (const file of filesOf(name, traces)) {
        const { stdout, stderr } = await lockstep(['validate', name, file, '--json']);
        const { verdict } = JSON.parse(stdout || JSON.stringify({ verdict: stderr }));
        const hasChanged = revisionsSince(model, runIn(file)).some((one) => one.specification);
        expect(hasChanged ? ['ok', 'unknown'] : ['ok'], basename(file)).toContain(verdict);
      }
    },
  );

  test.runIf(usesCommands)('the traces of the current revision are recorded again', async () => {
    const model = await locateModel(name);
    const spec = await loadFor(model.project, model.replay.config);
    for (const file of filesOf(name, traces).filter((each) => isCurrent(model, each))) {
      const text = readFileSync(file, 'utf8');
      const [header, ...rest] = linesOf(text);
      const lines = [{ revision: 1, ...header }, ...rest];
      const hidden = readTrace(text, spec).added ?? [];
      const { model: offering, run } = await openList(model, runIn(file));
      const again = linesOf(await recordTrace(offering, { events: run.events, hidden }));
      if (hidden.length === 0) expect(again).toEqual(lines);
      // `validate` has checked the old actions. A new variable may come with further ones.
      else expect(again.map(withoutActions)).toEqual(lines.map(withoutActions));
    }
  });
});
