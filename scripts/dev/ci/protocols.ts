/**
 * Prints two lines for .ci/run: the protocols to verify, and the sample for the other tests. `BASE`
 * names the branch or commit to compare with.
 */
import { protocolNames, root } from '../../repository.ts';
import { changedFiles, forkPoint, recentPoint } from './changes.ts';
import { chooseProtocols } from './choose-protocols.ts';

const { BASE } = process.env;
const changed = changedFiles(root, BASE ? forkPoint(root, BASE) : recentPoint(root));
const { verified, sampled } = chooseProtocols(root, protocolNames(), changed);
console.log(`${verified.join(',')}\n${sampled.join(',')}`);
