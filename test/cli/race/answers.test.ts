/** The suite must receive the same answers as it does without `lockstep race`. */
import { describe, expect, test } from 'vitest';
import { isInstalled, startPostgres } from '../../../scripts/dev/bench/databases.ts';
import { serve } from '../../concurrent/servers.ts';
import { fixture, newDatabase, node, type Ran, race, workingFolder } from './support.ts';

const folder = workingFolder();
const casesOf = ({ stdout }: Ran): readonly string[] => stdout.match(/^case .*/gm) ?? [];

describe.skipIf(!isInstalled('postgres'))('a client gets the answer of a plain run', () => {
  serve(startPostgres);

  async function compare(name: string, caseCount: number): Promise<Ran> {
    const plain = await node(folder, await newDatabase(), [fixture(name)]);
    const raced = await race(folder, await newDatabase(), fixture(name));
    expect(casesOf(plain)).toHaveLength(caseCount);
    expect(casesOf(raced)).toEqual(casesOf(plain));
    return raced;
  }

  test('whatever the server does to the connection', async () => {
    const { stdout } = await compare('closings', 163);
    expect(stdout).toMatch(/\[ok\] 0 races; 13 pairs raced, 0 skipped/);
  }, 200_000);

  test('if the server exits after it has answered', async () => {
    await compare('last-answer', 1);
  });

  test('if the test passes a request to the server with an imitation of a socket', async () => {
    await compare('mock-socket', 1);
  });
});
