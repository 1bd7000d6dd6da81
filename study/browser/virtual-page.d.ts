/**
 * What bin/study.js puts into the page beside our sources: the grammar's bytes, and the modules
 * that models import.
 */
declare module 'virtual:page' {
  import type { GrammarFiles } from '../../harness/tla/syntax/grammar.ts';
  export function grammarOf(unpack: (packed: string) => Promise<Uint8Array>): GrammarFiles;
  export function sharedModule(specifier: string): Promise<object>;
}
