/** The files in out/race/: JUnit XML for CI systems, and SARIF for code hosts. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { PairAccount } from '../../concurrent/race/coverage.ts';
import { junitOf, type Problem, sarifOf } from '../../harness/conformance/api.ts';
import { pathFrom, textOf } from '../../harness/files.ts';
import { fileStarting } from '../command/evidence.ts';
import { plain } from '../command/output.ts';
import { writeOwned } from '../command/owned-path.ts';
import { outFolder, repositoryRoot, version } from '../repository.ts';
import { detailLines, letterOf, summaryOf } from './race-report.ts';
import { type RaceResult, type ReportedRace, reasonOfRace } from './race-result.ts';

const rule = {
  id: 'race',
  claim: 'Two concurrent requests have the outcome of some serial order.',
};
const ownFile = fileStarting(
  'a report of `race`',
  /<testsuites name="lockstep race"|"driver":\s*\{\s*"name":\s*"lockstep"/,
);

const reportOf = (race: ReportedRace): string => [summaryOf(race), ...detailLines(race)].join('\n');

function undecided(verdict: 'unknown' | 'vacuous', summary: string): Problem {
  return { verdict, summary, reasonCode: reasonOfRace(verdict) };
}

function junitText({ verdict, pairs, races, problems }: RaceResult): string {
  const caseOf = ({ name, outcome, reason = outcome, seconds }: PairAccount) => {
    const found = races.filter((race) => race.name === name);
    const isSkipped = ['skipped', 'accepted', 'same cause'].includes(outcome);
    return {
      name,
      seconds,
      skipped: isSkipped
        ? `${outcome === 'same cause' ? 'same cause as ' : ''}${reason}`
        : undefined,
      problems: [
        ...found.map((race) => ({
          verdict: 'violation' as const,
          summary: summaryOf(race),
          report: reportOf(race),
        })),
        ...(outcome === 'unknown' ? [undecided(outcome, reason)] : []),
      ],
    };
  };
  const kind = verdict === 'vacuous' ? verdict : ('unknown' as const);
  const whole = problems.map((summary) => undecided(kind, summary));
  const cases = [...pairs.map(caseOf), { name: 'the command', seconds: 0, problems: whole }];
  return junitOf('race', [{ name: 'race', cases }]);
}

/** A race is located at its last write. A finding without a place would invalidate the file. */
function sarifText({ races }: RaceResult): string {
  const findings = races.map((race) => ({
    summary: `${summaryOf(race)}. ${race.advice.replaceAll('\n', ' ')}`,
    report: reportOf(race),
    at: race.steps.findLast(({ mayWrite, places }) => mayWrite && places.length > 0)?.places[0] ?? {
      file: join(process.cwd(), 'package.json'),
      line: 1,
    },
    flow: race.steps.map(({ request, statement, places }) => ({
      text: `${letterOf(request)}: ${statement}`,
      places: places.slice(0, 1),
    })),
  }));
  const top = repositoryRoot();
  return sarifOf(version(), rule, findings, (file) => {
    const inside = pathFrom(top, file);
    return {
      path: inside.startsWith('../') ? file : inside,
      lines: textOf(file)?.split(/\r?\n/) ?? [],
    };
  });
}

/** A file that cannot be written is a warning, and does not change the verdict. */
export function writeReports(result: RaceResult): void {
  const folder = outFolder('race');
  const files = { 'junit.xml': junitText(result), 'results.sarif': sarifText(result) };
  for (const [name, text] of Object.entries(files)) {
    try {
      mkdirSync(folder, { recursive: true });
      writeOwned(join(folder, name), text, ownFile);
    } catch (error) {
      process.stderr.write(`warning: ${plain((error as Error).message)}\n`);
    }
  }
}
