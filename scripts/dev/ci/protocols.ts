/** Prints the protocols that .ci/run checks in full, as a value for `ONLY`. `BASE` names the branch or commit to compare with. */

import { protocolNames, root } from '../../repository.ts';
import { changesSince, chooseProtocols } from './choose-protocols.ts';

const changes = changesSince(root, process.env.BASE || undefined);
const { checked, left } = chooseProtocols(root, protocolNames(), changes);
console.error(`Checked in full: ${checked.join(', ')}`);
if (left.length > 0) console.error(`Changed, but left to npm run test:all: ${left.join(', ')}`);
console.log(checked.join(','));
