/**
 * The program of one thread of `--workers`: it serves the searches that search-threads.ts sends it.
 */
import { on } from 'node:events';
import { parentPort } from 'node:worker_threads';
import { grammarFiles } from '../../harness/files.ts';
import {
  loadGrammar,
  loadSpecification,
  type Opening,
  type Specification,
  serve,
} from '../../harness/tla/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { memory } from './memory.ts';
import { type Connection, channelOf, lookupKey, type RecordedFiles } from './search-threads.ts';

export async function searchThread(): Promise<void> {
  if (parentPort === null)
    throw new CommandError(exitCodes.usage, 'search-thread is started by lockstep check --workers');
  await loadGrammar(grammarFiles);
  for await (const [message] of on(parentPort, 'message')) {
    const { files, opening, port } = message as Connection;
    serve(() => load(files), opening as Opening, channelOf(port), memory);
    port.close();
  }
}

function load({ texts, paths, ...given }: RecordedFiles): Specification {
  return loadSpecification({
    ...given,
    resolver: {
      read: (path) => texts.get(path),
      find: (name, from) => paths.get(lookupKey(name, from)),
    },
  });
}
