/**
 * The page's entry point. The URL fragment selects what is shown (`#story=…&step=3`, `#bug=…`,
 * `#path=…`), so every step has a link and the browser's history works. In a worker, the same
 * script runs the model checker.
 */
import { grammarOf, sharedModule } from 'virtual:page';
import { loadGrammar } from '../../harness/tla/syntax/grammar.ts';
import { createPlayer } from '../player/player.ts';
import { readStoredData } from '../player/stored-data.ts';
import { answerQuestions } from './model-checker.ts';
import { bytesOf, unpackedText } from './packed.ts';
import { showProtocol } from './protocol-view.ts';

declare global {
  /** Data scripts push onto this. Those that load before this script wait in the array. */
  var lockstep: { push(packed: string): void } | string[];
  /** The modules that pages share. Their scripts load before the page's data script. */
  var lockstepModules: string[] | undefined;
}

async function open(packed: string): Promise<void> {
  const own = readStoredData(await unpackedText(packed));
  const shared = await Promise.all((globalThis.lockstepModules ?? []).map(unpackedText));
  const data = { ...own, modules: [...own.modules, ...shared.map((text) => JSON.parse(text))] };
  await loadGrammar(grammarOf(bytesOf));
  await showProtocol(createPlayer(data, sharedModule));
}

if (typeof document === 'undefined') answerQuestions(() => loadGrammar(grammarOf(bytesOf)));
else {
  const waiting = Array.isArray(globalThis.lockstep) ? globalThis.lockstep : [];
  globalThis.lockstep = { push: (packed: string) => void open(packed) };
  for (const packed of waiting) void open(packed);
}
