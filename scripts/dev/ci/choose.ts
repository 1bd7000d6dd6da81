/**
 * Prints three lines for .ci/run: the protocols to verify, the sample for the other tests, and the
 * beginnings of the paths of the tests to omit. `BASE` names the branch or commit to compare with.
 */
import { protocolNames, root } from '../../repository.ts';
import { changedFiles, forkPoint, recentPoint } from './changes.ts';
import { chooseProtocols } from './choose-protocols.ts';
import { untouchedSuites } from './choose-suites.ts';

const { BASE } = process.env;
const changed = changedFiles(root, BASE ? forkPoint(root, BASE) : recentPoint(root));
const { verified, sampled } = chooseProtocols(root, protocolNames(), changed);
const omitted = untouchedSuites(changed).flatMap(({ tests }) => tests);
console.log([verified.join(','), sampled.join(','), omitted.join(' ')].join('\n'));
