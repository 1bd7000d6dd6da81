/**
 * Prints five lines for .ci/run: the protocols to verify, the sample for the other tests, the
 * beginnings of the paths of the tests to omit, the reason for this choice, and the tests to omit
 * too if the run is slow. `BASE` names the branch or commit to compare with.
 */
import { protocolNames, root } from '../../repository.ts';
import { changedFiles, forkPoint, testedPoint } from './changes.ts';
import { type Choice, chooseProtocols, sample } from './choose-protocols.ts';
import { omittedIfSlow, omittedInFreshClone, untouchedSuites } from './choose-suites.ts';
import { ImportGraph } from './import-graph.ts';

interface Plan extends Choice {
  readonly omitted: readonly string[];
  readonly reason: string;
}

function planSince(commit: string): Plan {
  const changed = changedFiles(root, commit);
  const choice = chooseProtocols(root, protocolNames(), changed);
  return {
    ...choice,
    omitted: untouchedSuites(new ImportGraph(root), changed).flatMap(({ tests }) => tests),
    reason: `Changed files since ${commit.slice(0, 9)}: ${changed.length}. Protocols that they can affect: ${choice.verified.length}.`,
  };
}

const freshClone: Plan = {
  verified: protocolNames(),
  sampled: sample,
  omitted: omittedInFreshClone,
  reason:
    'Git cannot tell what has changed: BASE is not set, and no upstream branch differs from this checkout. So every protocol is verified.',
};

const { BASE } = process.env;
const commit = BASE ? forkPoint(root, BASE) : testedPoint(root);
const { verified, sampled, omitted, reason } =
  commit === undefined ? freshClone : planSince(commit);
const ifSlow = commit === undefined ? omittedIfSlow : [];
const lines = [verified.join(','), sampled.join(','), omitted.join(' '), reason, ifSlow.join(' ')];
console.log(lines.join('\n'));
