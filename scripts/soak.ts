/**
 * `lockstep soak`: long simulated runs under steady load and lasting faults, checked against the
 * model's bounds.
 */

import { costTolerances, type SoakOptions, type SoakResult } from '../harness/conformance/api.ts';
import { progressUnless } from './command/progress.ts';
import { locateModel } from './models/located-model.ts';
import { recorderOf } from './models/recorded-file.ts';
import type { FailureFlags } from './verify/failure-output.ts';
import { runAlone } from './verify/part-command.ts';
import { printPart } from './verify/protocol-report.ts';

type Options = Pick<SoakOptions, 'seed' | 'runs' | 'run' | 'scale' | 'growth'> &
  FailureFlags & { readonly update?: boolean };

function costsOf({ bounds }: SoakResult): Record<string, number> {
  const costs = bounds.filter(
    ({ name, status }) => name in costTolerances && status === 'not stated',
  );
  return Object.fromEntries(
    costs.flatMap(({ name, measured }) =>
      measured === undefined ? [] : [[name, Number(measured.toPrecision(3))]],
    ),
  );
}

/** Returns the exit code. */
export async function soak(name: string, options: Options): Promise<number> {
  const { seed, runs, run, scale, growth, json, update } = options;
  const record = update === true ? recorderOf(await locateModel(name)) : undefined;
  const line = progressUnless(json, `soak ${name}`);
  const result = await runAlone(
    'soak',
    name,
    { seed, runs, run, scale, growth, update },
    line,
    options,
  );
  if (result.verdict === 'ok') record?.({ costs: costsOf(result) });
  return printPart('soak', name, result, options);
}
