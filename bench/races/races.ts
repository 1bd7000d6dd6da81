/**
 * `npm run races` searches the public packages of docs/evidence.md for their races, and fails
 * unless it finds them all. `npm run races -- knex` runs the tests whose names contain that word,
 * and prints their shrunk reports.
 */
import '../../concurrent/setup.ts';
import { checkConcurrent } from '../../concurrent/concurrent.ts';
import { isInstalled, startPostgres, startRedis } from '../../scripts/dev/bench/databases.ts';
import { databaseRaces } from './databases.ts';
import { fileRaces } from './files.ts';
import { networkRaces } from './network.ts';
import type { Race } from './race.ts';
import { standInRaces } from './stand-ins.ts';

const servers = {
  postgres: { program: 'initdb', start: startPostgres },
  redis: { program: 'redis-server', start: startRedis },
};

async function isFound({ name, server, report, test }: Race, details: boolean): Promise<boolean> {
  if (server !== undefined && !isInstalled(servers[server].program)) {
    console.log(`NOT RUN    ${name}: ${servers[server].program} is not installed`);
    return false;
  }
  const database = server && (await servers[server].start());
  try {
    const options = { runs: 600, shrink: details, ...(await test(database?.url ?? '')) };
    const { verdict, runs, story = '' } = await checkConcurrent(options);
    const found = verdict === 'violation' && report.test(story);
    console.log(`${found ? 'found    ' : 'NOT FOUND'}  ${name}: [${verdict}] at run ${runs}`);
    if (details || !found) console.log(`\n${story}\n`);
    return found;
  } finally {
    await database?.close();
  }
}

const words = process.argv.slice(2);
const races = [...standInRaces, ...databaseRaces, ...fileRaces, ...networkRaces].filter(
  ({ name }) => words.length === 0 || words.some((word) => name.includes(word)),
);
let found = 0;
for (const race of races) if (await isFound(race, words.length > 0)) found++;
console.log(`${found} of ${races.length} races found`);
process.exitCode = found > 0 && found === races.length ? 0 : 1;
