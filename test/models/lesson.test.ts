/**
 * What the study site takes from each model: its picture, its charts, and the runs that the
 * README's diagrams name.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { bind } from '../../harness/conformance/mapping/session.ts';
import { allHistories } from '../../harness/conformance/replay/histories.ts';
import { scenarioRuns } from '../../harness/conformance/run/play-scenario.ts';
import { checksOf } from '../../harness/conformance/run/run.ts';
import { loadFor } from '../../harness/project-paths.ts';
import { createWorld } from '../../harness/simulation/start.ts';
import { locateModel } from '../../scripts/models/located-model.ts';
import { historyOf } from '../../study/player/history.ts';
import { isWhole } from '../effort.ts';
import { selectedProtocols } from '../selected-protocols.ts';

/** Random histories bring the faults and settings that no scenario has. */
const histories = 2;

describe.runIf(isWhole).each(selectedProtocols)('%s', (name) => {
  test('its picture draws the worlds of its scenarios, scopes and settings, and changes', async () => {
    const model = await locateModel(name);
    const { picture } = model.lesson ?? {};
    if (picture === undefined) throw new Error('every bundled protocol needs `lesson.picture`');
    const spec = await loadFor(model.project, model.replay.config);
    const session = bind(spec, model.mapping, model.replay);
    const runs = [
      ...scenarioRuns(session, checksOf(model), model),
      ...[...allHistories(model, session, { histories })].map(({ run }) => run),
    ];
    const worlds = runs.flatMap(({ steps }) => steps.map(({ after }) => after));
    worlds.push(createWorld(model.refine.protocol, model.refine.options));
    const drawn = new Set(worlds.map((world) => JSON.stringify(picture(world))));
    expect(drawn.size).toBeGreaterThan(3);
    const labels = runs.map(({ world }) =>
      JSON.stringify([
        historyOf(world, model.lesson),
        world.network.everSent.map((one) => model.lesson?.messageText?.(one as never, world)),
      ]),
    );
    const texts = model.lesson?.operationText ? [...drawn, ...labels] : [...drawn];
    expect(texts.filter((text) => /undefined|NaN|\[object /.test(text))).toEqual([]);
  });

  test('the comments in its README name scenarios, mutants and charts that exist', async () => {
    const { scenarios = [], mutants, lesson } = await locateModel(name);
    const known = { scenario: scenarios, bug: mutants, chart: lesson?.charts ?? [] };
    const text = readFileSync(`specs/${name}/README.md`, 'utf8');
    for (const [, kind, wanted] of text.matchAll(/<!-- (scenario|bug|chart): (.*?) -->/g)) {
      expect(known[kind as keyof typeof known].map((each) => each.name)).toContain(wanted);
    }
  });
});
