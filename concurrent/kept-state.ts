/** Names the state that a module keeps between runs, where it may have caused the verdict. */

import { printable } from '../harness/printable.ts';
import { reasonLine } from '../harness/reasons.ts';
import { seededRandom } from '../harness/tla/modules/host.ts';
import { type Variable, watchVariables } from './control/variables.ts';
import type { Test } from './options.ts';
import type { Result } from './result.ts';
import { randomChooser } from './search/choosers.ts';
import { randomPrograms, scenarioProgram } from './search/programs.ts';
import { type Attempt, notRepeatable } from './search/trial.ts';

/** The runs that are made to see which variables change. */
const probeRuns = 6;
const namesMax = 5;

async function changedVariables(test: Test, play: Attempt): Promise<readonly Variable[]> {
  const changes = watchVariables(test.create);
  if (changes === undefined) return [];
  const random = seededRandom(0);
  const programs = test.scenario === undefined ? randomPrograms(test, random) : undefined;
  const changed = new Map<string, Variable>();
  for (let run = 0; run < probeRuns; run++) {
    const program = programs?.next().value ?? scenarioProgram(test);
    const { recording } = await play(program, randomChooser(random, test));
    for (const variable of changes()) changed.set(variable.name, variable);
    if (recording.isOverruled) break;
  }
  return [...changed.values()].sort((a, b) => Number(a.isCounter) - Number(b.isCounter));
}

/**
 * `mayBeInherited`: the result is a violation that needs no race and no fault, and other runs came
 * before it in this process. If it is a hang, one of them has probably left a lock held.
 */
export async function withKeptState(
  result: Result,
  test: Test,
  { play, mayBeInherited }: { readonly play: Attempt; readonly mayBeInherited: boolean },
): Promise<Result> {
  if (!mayBeInherited && result.kind !== notRepeatable.kind) return result;
  const changed = await changedVariables(test, play);
  const names = changed.filter(({ isCounter }) => !(mayBeInherited && isCounter));
  if (names.length === 0) return result;
  const listed = names.slice(0, namesMax).map(({ name }) => printable(name));
  const text = `Runs change these variables outside create: ${listed.join(', ')}. Make that state in create, or reset it there, or start the code as a file with env.host, which loads its modules afresh.`;
  if (!mayBeInherited) return { ...result, story: `${text}\n\n${result.story}` };
  const doubt = `${text} An earlier run may have caused this failure. To find out, run only its replay in a new process.`;
  if (!result.kind?.startsWith('hang')) return { ...result, story: `${result.story}\n\n${doubt}` };
  const { runs, steps, story } = result;
  const { kind, reasonCode } = notRepeatable;
  return {
    verdict: 'unknown',
    reasonCode,
    kind,
    story: [doubt, story, reasonLine(reasonCode)].join('\n\n'),
    runs,
    steps,
  };
}
