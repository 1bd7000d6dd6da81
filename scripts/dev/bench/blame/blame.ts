/**
 * `node --import tsx scripts/dev/bench/blame/blame.ts [protocol...] [--side code] [--sample 2]`:
 * measures whether reports blame the right side (code or specification) for the named mutants.
 * Mutants that replay and refine do not detect, or that cannot be planted, are not counted.
 */
import { Command, Option } from 'commander';
import type { BlamedParty } from '../../../../harness/conformance/result/blame.ts';
import { natural, positive } from '../../../command/option-values.ts';
import { print, table } from '../../../command/output.ts';
import { locateModel } from '../../../models/located-model.ts';
import { protocolNames } from '../../../repository.ts';
import type { Honest } from './baseline-walk.ts';
import { type Blamed, blamedForCodeBug, blamedForSpecBug } from './blamed.ts';

const asked = new Command('blame')
  .argument('[protocol...]', 'default: all')
  .addOption(
    new Option('--side <side>', 'the side that has the bugs')
      .choices(['code', 'specification'])
      .default('specification'),
  )
  .option('--sample <n>', 'mutants per protocol', positive)
  .option('--skip <n>', 'start the sample at a later mutant', natural, 0)
  .parse();
const { side, sample, skip } = asked.opts<{ side: string; sample?: number; skip: number }>();

const counts = new Map<string, number>();
const count = (what: string) => counts.set(what, (counts.get(what) ?? 0) + 1);

function partiesOf(blamed: Blamed): readonly (BlamedParty | undefined | string)[] {
  if ('unfit' in blamed) return ['not planted'];
  if (blamed.reports.length === 0) return ['not noticed'];
  return blamed.reports.map(({ party }) => party ?? 'nobody named');
}

for (const protocol of asked.args.length > 0 ? asked.args : protocolNames()) {
  const model = await locateModel(protocol);
  const walks = new Map<string, Honest>();
  const all = model.mutants.filter(({ code, spec }) => (side === 'code' ? code : spec));
  const each = Math.max(1, all.length / (sample ?? all.length));
  for (let at = skip; at < all.length; at += each) {
    const mutant = all[Math.floor(at)] as (typeof all)[number];
    const blamed =
      side === 'code'
        ? await blamedForCodeBug(model, mutant)
        : await blamedForSpecBug(model, mutant.spec?.config as string, walks);
    // If replay and refine blame different sides, both count.
    for (const party of new Set(partiesOf(blamed))) count(`${party}`);
    print(`${protocol}: ${mutant.name}`);
    if ('unfit' in blamed) print(`  not planted: ${blamed.unfit}`);
    else if (blamed.reports.length === 0) print('  not noticed');
    else
      for (const { by, party, failure } of blamed.reports)
        print(`  ${by} blames ${party}: ${failure.guilty?.reason}`);
  }
}
const columns = [{ title: 'blamed' }, { title: 'bugs', align: 'right' as const }];
print(
  `\n${table(
    columns,
    [...counts].map(([party, bugs]) => [party, `${bugs}`]),
  )}`,
);
