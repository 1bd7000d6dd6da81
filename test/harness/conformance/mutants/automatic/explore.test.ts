/** The differential refinement check of a mutant must agree with a full one. */
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { refine } from '../../../../../harness/conformance/checks/refine.ts';
import { bind } from '../../../../../harness/conformance/mapping/session.ts';
import type { Model } from '../../../../../harness/conformance/model/model.ts';
import { baselineOf } from '../../../../../harness/conformance/mutants/automatic/baseline.ts';
import { codeEdits } from '../../../../../harness/conformance/mutants/automatic/code-operators.ts';
import { applyEdit, named } from '../../../../../harness/conformance/mutants/automatic/edit.ts';
import { explore } from '../../../../../harness/conformance/mutants/automatic/explore.ts';
import {
  infectionOf,
  recordCalls,
} from '../../../../../harness/conformance/mutants/automatic/recorded-calls.ts';
import {
  countLoops,
  createStepMeter,
  metered,
} from '../../../../../harness/conformance/mutants/automatic/step-limit.ts';
import { createModuleGraph } from '../../../../../harness/conformance/mutants/module-graph.ts';
import { loadCompiler } from '../../../../../harness/conformance/mutants/patch.ts';
import { transpileWith } from '../../../../../harness/conformance/mutants/transpile.ts';
import type { Protocol } from '../../../../../impl/protocol.ts';
import { isWhole } from '../../../../effort.ts';
import { model } from '../../tally-mutants.ts';
import { tallySpec } from '../../tally-spec.ts';

const compiler = await loadCompiler();
const file = 'test/harness/conformance/tally.ts';
const text = readFileSync(file, 'utf8');
const graph = createModuleGraph(
  {
    read: (path) => (existsSync(path) ? readFileSync(path, 'utf8') : undefined),
    import: (path) => import(existsSync(path) ? pathToFileURL(resolve(path)).href : path),
  },
  transpileWith(compiler, () => [countLoops(compiler)]),
);
const baseline = baselineOf(model, { refine: tallySpec('refine'), replay: tallySpec('replay') });
const book = recordCalls(baseline, { worlds: model.refine.worldsMax, histories: 8 });

/** The protocols of the changed code; undefined if it does not even load. */
async function protocolsOf(changed: string) {
  const meter = createStepMeter();
  try {
    const patched = new Map([[file, changed]]);
    const { step } = meter;
    const exports = await graph.load('test/harness/conformance/tally-mutants.ts', patched, {
      step,
    });
    const mutated = exports.model as Model;
    const of = (protocol: Protocol) => metered(protocol, meter);
    return { refine: of(mutated.refine.protocol), replay: of(mutated.replay.protocol) };
  } catch {
    return undefined;
  }
}

const attempt = <T>(work: () => T): T | 'throws' => {
  try {
    return work();
  } catch {
    return 'throws';
  }
};

describe('exploring the difference', () => {
  it('of unmutated code finds the same worlds and edges as refine', () => {
    const refined = refine(model, tallySpec('refine'));
    expect(book.graph.worlds.length).toBe(refined.worlds);
    const none = { infected: new Set<number>(), newWorldsMax: 0, waived: [] };
    expect(explore(book.graph, baseline.refine, none)).toEqual({ kind: 'nothing', complete: true });
  });

  it('proves nothing if the search for the actions of a step is cut', () => {
    const infected = new Set(
      book.graph.steps.flatMap((steps) => steps?.map(({ call }) => call) ?? []),
    );
    const exploreWith = (isCut: boolean) => {
      const explainsBetween = () => ({ kind: 'forbidden', actions: [], isCut }) as never;
      const options = { infected, newWorldsMax: 0, waived: [] };
      return explore(book.graph, { ...baseline.refine, explainsBetween }, options);
    };
    expect(exploreWith(false).kind).toBe('wrong');
    expect(exploreWith(true)).toEqual({ kind: 'nothing', complete: false });
  });

  it.runIf(isWhole)(
    'finds something wrong exactly where refinement of all worlds does',
    async () => {
      const tried = { alike: 0, wrong: 0, uncovered: 0, nothing: 0 };
      for (const edit of named(text, codeEdits(file, text, compiler))) {
        const protocols = await protocolsOf(applyEdit(text, edit));
        if (protocols === undefined) continue;
        const infection = attempt(() => infectionOf(book, baseline, protocols));
        if (infection === 'throws' || infection.kind === 'boots' || infection.kind === 'nodes')
          continue;
        const scope = { ...model.refine, protocol: protocols.refine };
        const full = attempt(() => {
          const mutated = { ...model, refine: scope };
          return refine(mutated, tallySpec('refine'), { failFast: true, worldsMax: 20_000 });
        });
        if (full === 'throws' || full.verdict === 'unknown') continue;
        const session = bind(baseline.specs.refine, model.mapping, scope, baseline.caches.refine);
        const found = explore(book.graph, session, {
          infected: infection.refine,
          newWorldsMax: 20_000,
          waived: [],
        });
        const expected =
          full.failure === undefined
            ? 'nothing'
            : full.failure.kind === 'uncovered'
              ? 'uncovered'
              : 'wrong';
        expect([edit.key, found.kind]).toEqual([edit.key, expected]);
        tried[infection.refine.size === 0 ? 'alike' : found.kind] += 1;
      }
      expect(tried.wrong).toBeGreaterThan(10);
      expect(tried.uncovered).toBeGreaterThan(3);
      expect(tried.alike + tried.nothing).toBeGreaterThan(3);
    },
  );
});
