/**
 * Our PlusCal translator against `pcal.trans`, on random algorithms. The shortest cases on which
 * they differ are printed.
 *
 *   npm run fuzz:pluscal -- --cases 2000 --seed 7 --jar tla2tools.jar
 *
 * Exit code 0 when all agree, 1 when they do not, 2 when there is no JDK or no jar.
 */
import fc from 'fast-check';
import { grammarFiles } from '../../../../harness/files.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { natural } from '../../../command/option-values.ts';
import { scriptCommand } from '../../../command/script-command.ts';
import { tapes } from '../choices.ts';
import { findJar, hasJdk, Tlc } from '../tlc.ts';
import { algorithmOf } from './algorithms.ts';
import { compareTranslations } from './compare.ts';

const {
  cases,
  seed,
  jar: given,
} = scriptCommand('fuzz:pluscal', 'random PlusCal algorithms: our translator against pcal.trans')
  .option('--cases <n>', 'how many', natural, 2_000)
  .option('--seed <n>', 'the random seed', natural, 1)
  .option('--jar <file>', 'tla2tools.jar')
  .parse()
  .opts<{ readonly cases: number; readonly seed: number; readonly jar?: string }>();

const shownMax = 3;

const jar = findJar(given);
if (jar === undefined || !hasJdk()) {
  console.error('fuzz:pluscal compares with pcal.trans and needs a JDK and tla2tools.jar');
  process.exit(2);
}
await loadGrammar(grammarFiles);
const tlc = new Tlc(jar);
const tally = new Map<string, number>();
const findings: string[] = [];
try {
  for (const text of fc.sample(tapes(600), { seed, numRuns: cases }).map(algorithmOf)) {
    const { kind, difference } = compareTranslations(text, await tlc.translate('Algorithm', text));
    tally.set(kind, (tally.get(kind) ?? 0) + 1);
    if (difference !== undefined) findings.push(`${text}${kind}:\n${difference}\n`);
  }
} finally {
  tlc.stop();
}
for (const finding of findings.sort((a, b) => a.length - b.length).slice(0, shownMax))
  console.log(finding);
console.log(`algorithms, seed ${seed}: ${[...tally].map((pair) => pair.join(' ')).join(', ')}`);
console.log(findings.length === 0 ? '[ok]' : '[violation] the translators do not agree');
process.exitCode = findings.length === 0 ? 0 : 1;
