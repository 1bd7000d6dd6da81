/** Chooses what .ci/run does for each protocol, from the files that have changed. */
import { basename, join } from 'node:path';
import { withImports } from '../../../harness/conformance/mutants/imported-file.ts';
import { filesBelow, textOf } from '../../../harness/files.ts';
import { isOwnFile } from './changes.ts';

/**
 * Unlike designs, which between them use settings, clocks, further mappings, disk faults and
 * listeners.
 */
export const sample: readonly string[] = [
  'two-phase-commit',
  'raft',
  'dns-resolution',
  'write-ahead-log',
];

/**
 * The most changed protocols that join the sample. Each costs about as much again as its `verify`.
 */
const sampledMax = 4;

/** The files on which the verification of every protocol depends. */
const harness = /^(harness\/(?!validation\/)|package-lock\.json$)/;

export interface Choice {
  /** The protocols that the change can affect. All of them are verified. */
  readonly verified: readonly string[];
  /** The protocols with which the other tests try TLC, real clusters, the study site and so on. */
  readonly sampled: readonly string[];
}

export function chooseProtocols(
  root: string,
  protocols: readonly string[],
  changed: readonly string[],
): Choice {
  const verified = changed.some((path) => harness.test(path))
    ? protocols
    : protocols.filter((name) => isAffected(root, name, changed));
  const ownChanges = (name: string): number =>
    changed.filter((path) => isOwnFile(name, path)).length;
  const mostChanged = protocols
    .filter((name) => !sample.includes(name) && ownChanges(name) > 0)
    .sort((one, other) => ownChanges(other) - ownChanges(one));
  return { verified, sampled: [...sample, ...mostChanged.slice(0, sampledMax)] };
}

/**
 * Whether a file of its own has changed, or one that its model imports, or a shared module that it
 * names.
 */
function isAffected(root: string, protocol: string, changed: readonly string[]): boolean {
  const imports = withImports([`models/${protocol}/model.ts`], (path) => textOf(join(root, path)));
  const modules = modulesOf(root, protocol);
  return changed.some(
    (path) => isOwnFile(protocol, path) || imports.has(path) || modules.has(path),
  );
}

/**
 * The paths of the shared modules whose names occur in the protocol's modules, or in such a shared
 * one.
 */
function modulesOf(root: string, protocol: string): ReadonlySet<string> {
  const shared = filesBelow(join(root, 'specs', 'lib'), '.tla');
  const reached = new Set(filesBelow(join(root, 'specs', protocol), '.tla'));
  for (const path of reached) {
    const words = new Set(textOf(path)?.match(/\w+/g));
    for (const module of shared) if (words.has(basename(module, '.tla'))) reached.add(module);
  }
  return new Set([...reached].map((path) => `specs/lib/${basename(path)}`));
}
