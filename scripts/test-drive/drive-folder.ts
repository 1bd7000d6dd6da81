/**
 * The files of a test drive under out/test-drive/. A drive removes those of the previous one, and
 * leaves whatever else the user has put there.
 */
import { existsSync, lstatSync, mkdirSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Evidence, fileStarting, folderOf, isEmpty } from '../command/evidence.ts';
import { removeOwned, removeOwnedIn, writeOwned } from '../command/owned-path.ts';

export const driveHistory = fileStarting('the history of a test drive', /^\{"(process|fault)":/);

export const driveEvents = fileStarting(
  'the event list of a test drive',
  /^(\{"protocol":.*"events":)?\[\s*(\{"|\])/,
);

const nodeFolder: Evidence = {
  what: 'the folder of a node',
  holds: (path) =>
    lstatSync(path).isDirectory() &&
    ['node.json', 'records', 'files', 'journal', 'lock'].some((name) =>
      existsSync(join(path, name)),
    ),
};

/** A `cluster.json` beside them shows that `lockstep run` has taken the disks over. */
export const driveDisks: Evidence = {
  what: 'the disks of a test drive',
  holds: (path) =>
    !existsSync(join(dirname(path), 'cluster.json')) && folderOf('', () => nodeFolder).holds(path),
};

const roundEntries = new Map([
  ['history.ndjson', driveHistory],
  ['events.json', driveEvents],
  ['nodes', driveDisks],
]);

/** Removes the rounds of the previous drive of a protocol. Throws CommandError. */
export function clearRounds(folder: string): void {
  for (const name of isEmpty(folder) ? [] : readdirSync(folder))
    if (/^round-\d+$/.test(name))
      removeOwnedIn(join(folder, name), (each) => roundEntries.get(each));
}

/**
 * Prepares the folder for the drive of a system. A node may log anything, so the evidence for its
 * log is the history beside it, which is there from the start. Throws CommandError.
 */
export function clearSystemFolder(folder: string, nodes: readonly string[]): void {
  const history = join(folder, 'history.ndjson');
  const hasHistory = existsSync(history);
  mkdirSync(folder, { recursive: true });
  writeOwned(history, '', driveHistory);
  removeOwned(join(folder, 'part.ndjson'), driveHistory);
  if (!hasHistory) return;
  const log = fileStarting('the log of a node', () => true);
  const isLog = (name: string): boolean =>
    /^n\d+\.log$/.test(name) || nodes.some((node) => name === `${node}.log`);
  removeOwnedIn(folder, (name) => (isLog(name) ? log : undefined));
}
