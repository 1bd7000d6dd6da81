/** The protocols that the slow tests of every protocol cover: all of them, or those listed in `ONLY`, such as `ONLY=raft,tcp`. */
import { protocolNames } from '../scripts/repository.ts';

const all = protocolNames();
const selected = process.env.ONLY?.split(',') ?? all;
const unknown = selected.filter((name) => !all.includes(name));
if (unknown.length > 0) throw new Error(`ONLY lists unknown protocols: ${unknown.join(', ')}`);

export const selectedProtocols: readonly string[] = selected;
