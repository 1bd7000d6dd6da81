/** The data of the page's protocol, loaded on first use. */
import { grammarOf, sharedModule } from 'virtual:page';
import { loadGrammar } from '../../harness/tla/syntax/grammar.ts';
import type { Bug, ProtocolData } from '../player/data.ts';
import { createPlayer, type Player } from '../player/player.ts';
import { bytesOf } from './packed.ts';
import { loadPart, once } from './scripts.ts';

const name = (): string => document.body.dataset.protocol ?? '';

export async function playerFor(data: ProtocolData): Promise<Player> {
  await loadGrammar(grammarOf(bytesOf));
  return createPlayer(data, sharedModule);
}

export const protocolData = once(() => loadPart<ProtocolData>('data', `${name()}.js`));
export const protocolPlayer = once(async () => playerFor(await protocolData()));
export const protocolBugs = once(() => loadPart<readonly Bug[]>('bugs', `${name()}.bugs.js`));
