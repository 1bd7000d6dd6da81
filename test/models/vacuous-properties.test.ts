/**
 * A configuration can pass because it checks too little. This test looks for three causes in the
 * configurations that are expected to pass. The two that need a search run only at night.
 */
import { basename } from 'node:path';
import { describe, expect, test } from 'vitest';
import { grammarFiles } from '../../harness/files.ts';
import { openSpecification } from '../../harness/open.ts';
import { check } from '../../harness/tla/check.ts';
import { memoryResolver } from '../../harness/tla/resolver.ts';
import type { Definition, Expr } from '../../harness/tla/semantics/ir.ts';
import { levelOf } from '../../harness/tla/semantics/levels.ts';
import { resolveOverride } from '../../harness/tla/semantics/override.ts';
import { parts } from '../../harness/tla/semantics/walk.ts';
import { loadSpecification, type Specification } from '../../harness/tla/specification.ts';
import { loadGrammar } from '../../harness/tla/syntax/grammar.ts';
import { modelTargets, type Target } from '../../scripts/engine/target.ts';
import { library, protocolOf, specFolder } from '../../scripts/repository.ts';
import { isNightly } from '../effort.ts';
import { models, textbooks } from './models.ts';

/** By protocol, the actions that need no check, each with the reason. */
const harmlesslyReplaced: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'http-cache': {
    'ConditionalRequests!Respond': 'it only increments a counter that no action reads',
  },
};

const actionLevel = 2;

/** The actions that each of the specifications replaces or lacks, and at least one replaces. */
async function alwaysReplaced(
  specs: AsyncIterable<Specification> | Specification[],
): Promise<readonly string[]> {
  const used = new Set<string>();
  const replaced = new Set<string>();
  const seen = new Set<Definition>();
  const visit = (expr: Expr): void => {
    parts(expr).forEach(visit);
    if (expr.kind !== 'call' || expr.definition.native !== undefined) return;
    const target = resolveOverride(expr.definition);
    if (target !== expr.definition && levelOf(expr.definition.body()) === actionLevel)
      replaced.add(nameOf(expr.definition));
    if ('value' in target || target.native !== undefined || seen.has(target)) return;
    seen.add(target);
    used.add(nameOf(target));
    visit(target.body());
  };
  for await (const { next } of specs) if (next !== undefined) visit(next);
  return [...replaced].filter((name) => !used.has(name)).sort();
}

/** `Original!Send`, which a restriction of `Send` calls through an instance, is that action too. */
function nameOf({ module, name }: Definition): string {
  return `${module}!${name.split('!').at(-1)}`;
}

const noSafety = { invariants: [], actionProperties: [], initialProperties: [] };

/** The liveness properties that hold even if no action is fair. */
function trueWithoutFairness(spec: Specification): readonly string[] {
  return [...new Set(spec.liveness.map(({ name }) => name))].filter((name) => {
    const liveness = spec.liveness.filter((each) => each.name === name);
    const unfair = { ...spec, ...noSafety, liveness, fairness: [] };
    return check(unfair, { explains: false }).verdict !== 'violation';
  });
}

/** No fair behaviour may be left where a constraint removes all steps of a fair action. */
function cutOffFairness(spec: Specification): readonly string[] {
  if (spec.liveness.length === 0) return [];
  if (spec.constraints.length + spec.actionConstraints.length === 0) return [];
  const { cutOff = [] } = check({ ...spec, ...noSafety }, { explains: false });
  return cutOff.map(({ fairness }) => fairness);
}

function open({ spec, config }: Target): Promise<Specification> {
  return openSpecification(spec, { config, libraries: [library] });
}

describe.each(models.map(({ name }) => name))('%s', (protocol) => {
  function passing(thorough: boolean): readonly Target[] {
    const targets = [...models, ...textbooks]
      .filter(({ name }) => protocolOf(name) === protocol)
      .flatMap((model) => modelTargets(model, specFolder(protocol) ?? '', { thorough }))
      .filter(({ expected }) => expected === undefined || !('violation' in expected));
    return [...new Map(targets.map((target) => [target.config, target])).values()];
  }

  async function findings(find: typeof cutOffFairness): Promise<readonly string[]> {
    const found: string[] = [];
    for (const target of passing(false))
      found.push(...find(await open(target)).map((each) => `${basename(target.config)} ${each}`));
    return found;
  }

  test('some passing configuration checks each action as it is written', async () => {
    async function* specs(): AsyncIterable<Specification> {
      for (const target of passing(true)) yield await open(target);
    }
    expect(await alwaysReplaced(specs())).toEqual(Object.keys(harmlesslyReplaced[protocol] ?? {}));
  });

  test.runIf(isNightly)('each liveness property needs fairness', async () => {
    expect(await findings(trueWithoutFairness)).toEqual([]);
  });

  test.runIf(isNightly)('no constraint cuts off a fair action', async () => {
    expect(await findings(cutOffFairness)).toEqual([]);
  });
});

describe('a counter', async () => {
  await loadGrammar(grammarFiles);
  const resolver = memoryResolver({
    'Counter.tla': `---- MODULE Counter ----
EXTENDS Naturals
VARIABLE n
Step == n < 3 /\\ n' = n + 1
Spec == n = 0 /\\ [][Step]_n /\\ WF_n(Step)
Ends == <>(n = 3)
Starts == <>(n = 0)
====`,
    'MC.tla': `---- MODULE MC ----
EXTENDS Counter
Original == INSTANCE Counter
Copy == n < 2 /\\ n' = n + 1
Restriction == n < 2 /\\ Original!Step
Small == n < 2
====`,
  });
  const counter = (config: string): Specification => {
    const text = `SPECIFICATION Spec CHECK_DEADLOCK FALSE ${config}`;
    return loadSpecification({ resolver, specPath: 'MC.tla', config: { text, file: 'MC.cfg' } });
  };

  test('is unchecked if only a copy of its action runs', async () => {
    const copy = counter('CONSTANT Step <- Copy');
    expect(await alwaysReplaced([copy])).toEqual(['Counter!Step']);
    expect(await alwaysReplaced([copy, counter('')])).toEqual([]);
    expect(await alwaysReplaced([counter('CONSTANT Step <- Restriction')])).toEqual([]);
  });

  test('needs no fairness to start', () => {
    expect(trueWithoutFairness(counter('PROPERTIES Ends Starts'))).toEqual(['Starts']);
  });

  test('seems to end if a constraint cuts it off', () => {
    expect(cutOffFairness(counter('PROPERTY Ends CONSTRAINT Small'))).toEqual(['WF_n(Step)']);
  });
});
