/** The data of the page's protocol, or of its textbook version, loaded on first use. */
import { grammarOf, sharedModule } from 'virtual:page';
import { loadGrammar } from '../../harness/tla/syntax/grammar.ts';
import type { Bug, ProtocolData } from '../player/data.ts';
import { createPlayer, type Player } from '../player/player.ts';
import { bytesOf } from './packed.ts';
import { loadPart } from './scripts.ts';

export async function playerFor(data: ProtocolData): Promise<Player> {
  await loadGrammar(grammarOf(bytesOf));
  return createPlayer(data, sharedModule);
}

/** Each function takes the name of a page. Default: this page. */
function byPage<T>(load: (page: string) => T): (page?: string) => T {
  const loaded = new Map<string, T>();
  return (page = document.body.dataset.protocol ?? '') => {
    if (!loaded.has(page)) loaded.set(page, load(page));
    return loaded.get(page) as T;
  };
}

export const protocolData = byPage((page) => loadPart<ProtocolData>('data', `${page}.js`));
export const protocolPlayer = byPage(async (page) => playerFor(await protocolData(page)));
export const protocolBugs = byPage((page) => loadPart<readonly Bug[]>('bugs', `${page}.bugs.js`));
