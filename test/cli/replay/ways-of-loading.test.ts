/**
 * A bug has one report, whether its model is in the bundle of the command line or is loaded from a
 * user's file. Each bug becomes a protocol in a copy of the checkout, so that one bundle has all.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { root } from '../../../scripts/repository.ts';
import {
  cases,
  faults,
  mappings,
  oneBid,
  specificationOf,
  workload,
} from '../../harness/conformance/explain/auction-cases.ts';
import { checkoutCopy } from '../checkout-copy.ts';

const checkout = checkoutCopy();
const read = (file: string) => readFileSync(join(root, file), 'utf8');

function write(file: string, text: string) {
  mkdirSync(dirname(join(checkout, file)), { recursive: true });
  writeFileSync(join(checkout, file), text);
}

/** This bug makes the same step as "small quorum". Only the function that ran tells them apart. */
const lookalike = ['low price', oneBid, [/as Sell .*best > 9 is false/, 'sellAtOnce']] as const;

/** The bugs take turns with the mappings. refusal.test.ts has all combinations. */
const auctions = [...cases, ...mappings.map(() => lookalike)].map(([bug, events, says], at) => {
  const [how, byName] = mappings[at % mappings.length]!;
  return {
    bug,
    how,
    byName,
    events,
    says,
    name: `auction-${at}`,
    file: `models/auction-${at}/model.ts`,
  };
});

const commit = {
  bug: 'two votes',
  how: 'in textbook two-phase commit',
  name: 'two-phase-commit/textbook',
  file: 'models/two-phase-commit/textbook.ts',
  events: ['rm1', 'rm2'].flatMap((node) => [
    { type: 'call', node, operation: { type: 'prepare' } },
    { type: 'deliver', message: { type: 'Yes', source: node, dest: 'tm' } },
  ]),
  says: [/as DecideCommit .*votes = RM is false/, /TypeScript +decideCommit/],
};

const bugs = [...auctions, commit];

function addAuction({ name, file, bug, byName }: (typeof auctions)[number]) {
  const code = read('test/harness/conformance/explain/auction.ts');
  write(`impl/${name}/auction.ts`, code.replaceAll('../../../../impl/', '../'));
  write(`specs/${name}/Auction.tla`, specificationOf(byName, 'Sell \\/ Work'));
  write(`specs/${name}/Auction.cfg`, 'INIT Init NEXT Next');
  write(
    file,
    `import { defineModel, mapByName } from 'lockstep/model';
import { auctionWith } from '../../impl/${name}/auction.ts';
const workload = () => ${JSON.stringify(workload())};
const faults = ${JSON.stringify(faults)};
export const model = defineModel({
  name: '${name}',
  replay: { config: 'Auction.cfg', protocol: auctionWith('${bug}'), workload, faults },
  mapping: mapByName(${JSON.stringify(byName)}),
});`,
  );
}

/** A process for each command would take a minute in all. */
const driver = `import { bundled } from './bin/bundle.js';
const { main } = await bundled('replay', 'lockstep');
for (const words of JSON.parse(process.argv[1])) {
  await main([process.execPath, 'bin/lockstep.js', ...words]);
  process.stdout.write('\\0');
}`;

let reports: readonly string[] = [];

beforeAll(() => {
  auctions.forEach(addAuction);
  const code = 'impl/two-phase-commit/textbook.ts';
  write(code, read(code).replace('< state.participants.length) return', '< 2) return'));
  const commands = bugs.flatMap(({ name, file, events }, at) => {
    // Under any other name, a model's file is loaded as a user's own.
    const own = `${dirname(file)}/own.ts`;
    cpSync(join(checkout, file), join(checkout, own));
    write(`${at}.json`, JSON.stringify({ protocol: name, events }));
    return [name, own].map((model) => ['replay', model, '--file', `${at}.json`, '--no-shrink']);
  });
  const words = ['--input-type=module', '--eval', driver, JSON.stringify(commands)];
  const { stdout, stderr } = spawnSync(process.execPath, words, {
    cwd: checkout,
    encoding: 'utf8',
  });
  reports = stdout.split('\0').slice(0, -1);
  expect(reports, stderr).toHaveLength(commands.length);
}, 180_000);

test.each(bugs.map((each, at) => ({ ...each, at })))('$bug, $how', ({ says, at }) => {
  // The last lines have the time, and the command with the model's name.
  const [bundled, own] = reports.slice(2 * at).map((text) => text.split('[violation]')[0]);
  const cause = bundled?.split('\n\n')[0]?.replaceAll('\n', ' ');
  for (const text of says) expect(cause).toMatch(text);
  expect(own).toBe(bundled);
});
