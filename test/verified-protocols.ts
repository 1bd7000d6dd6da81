/**
 * The selected protocols that get all of `verify`. In the full suite those are all. Otherwise they
 * are the ones whose own files differ from the upstream branch, or from `BASE`. .ci/run lists them
 * in `VERIFY`, because it also counts shared code.
 */
import { fileURLToPath } from 'node:url';
import { changedFiles, forkPoint, isOwnFile, upstreamPoint } from '../scripts/dev/ci/changes.ts';
import { isCi } from '../scripts/verify/is-ci.ts';
import { listedIn, selectedProtocols } from './selected-protocols.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

/** Undefined outside a git checkout. */
function changes(): readonly string[] | undefined {
  const { BASE } = process.env;
  const commit = BASE ? forkPoint(root, BASE) : upstreamPoint(root);
  return commit === undefined ? undefined : changedFiles(root, commit);
}

const listed = listedIn('VERIFY') ?? (isCi() ? selectedProtocols : undefined);
const changed = listed === undefined ? changes() : [];

export const knowsChanges: boolean = changed !== undefined;
export const verifiedProtocols: readonly string[] = selectedProtocols.filter(
  (name) => listed?.includes(name) || changed?.some((path) => isOwnFile(name, path)),
);
