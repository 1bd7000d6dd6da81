/**
 * Online schema change: a table gains or loses an index while servers use it (Rae et al., "Online,
 * Asynchronous Schema Change in F1", VLDB 2013).
 */

import { blockOf } from '../lib/client/request-numbers.ts';
import { setTimer } from '../lib/effects.ts';
import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkDurations } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { type Setting, ticks } from './message.ts';
import { type RunnerProgram, runnerProgram } from './runner.ts';
import { type ServerProgram, serverProgram } from './server.ts';
import { schemaEvolutionShapes } from './shapes.ts';
import { type StoreProgram, storeProgram } from './store.ts';

export type SchemaProgram = StoreProgram | RunnerProgram | ServerProgram;

type Options = Pick<Setting, 'store' | 'runner' | 'servers'> & Partial<Setting>;

const retryTimer = setTimer('retry', ticks.retry);

/** Throws RangeError if `numbersAtOnce` or the duration of `retry` is not a positive integer. */
export function schemaEvolution(options: Options): Protocol<SchemaProgram> {
  const { store, runner, servers, retry = [retryTimer] } = options;
  const numbersAtOnce = blockOf(options.numbersAtOnce);
  for (const { ticks } of retry) checkDurations({ 'the ticks of retry': ticks });
  const setting = { store, runner, servers, numbersAtOnce, retry };
  const ofRunner = runnerProgram(setting);
  const ofServer = serverProgram(setting);
  const protocol: Protocol<SchemaProgram> = {
    name: 'schema-evolution',
    nodes: [store, runner].concat(servers),
    clients: servers,
    program(node) {
      if (node === store) return storeProgram;
      return node === runner ? ofRunner : ofServer;
    },
  };
  const checked = inPieces(validated(protocol, schemaEvolutionShapes(store, servers)));
  return withOptions(checked, setting, {
    fixed: ['store', 'runner', 'servers', 'numbersAtOnce'],
    changeable: ['retry'],
    growing: ['servers'],
  });
}
