/**
 * A front end takes the clients' operations. Metadata goes to the manager, and blocks go straight
 * to the extent nodes.
 */
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import type { Outcome, Program } from '../protocol.ts';
import type { CommitResult, Located } from './blob-index.ts';
import { receiveBlock, receiveLookup, timeOutRead } from './download.ts';
import { type Context, type FrontEnd, type FrontEndStep, finish } from './front-end-state.ts';
import type { Config } from './limits.ts';
import { type Command, managerClient } from './manager.ts';
import type { Message, Operation, Output } from './message.ts';
import type { Extent } from './stream-manager.ts';
import {
  beginUpload,
  receiveAppended,
  receiveCommit,
  receiveExtent,
  receivePong,
  timeOutAppend,
} from './upload.ts';

function answered(
  frontEnd: FrontEnd,
  command: Command,
  outcome: Outcome,
  context: Context,
): FrontEndStep {
  // An extent that was allocated in vain changes no blob. A commit without an answer may still take
  // effect.
  if (outcome.type !== 'ok')
    return finish(frontEnd, command.type === 'allocate' ? { ...outcome, type: 'fail' } : outcome);
  const { output } = outcome;
  if (command.type === 'allocate') return receiveExtent(frontEnd, output as Extent, context);
  if (command.type === 'commit') return receiveCommit(frontEnd, output as CommitResult, context);
  if (command.type === 'get')
    return receiveLookup(frontEnd, command.key, output as Located | null, context);
  return finish(frontEnd, { type: 'ok', output: output as Output });
}

export function frontEndProgram(
  config: Config,
): Program<FrontEnd, Message, BlockTaken, Operation, never, FrontEndStep['effects'][number]> {
  const manager = managerClient<FrontEnd>(config, (state, command, outcome) =>
    answered(state, command, outcome, context),
  );
  const context: Context = { ...config, ask: manager.ask };
  const idle = {
    stream: undefined,
    suspects: [],
    upload: undefined,
    download: undefined,
    failures: 0,
  };
  return {
    start: (self, records) => ({
      state: { self, manager: manager.start(self, records), ...idle },
      effects: [],
    }),
    call(frontEnd, operation) {
      if (operation.type === 'put') return beginUpload(frontEnd, operation, context);
      // An absent `after` may be undefined, which is not JSON.
      const given = Object.entries(operation).filter(([, value]) => value !== undefined);
      return manager.ask(frontEnd, Object.fromEntries(given) as Command);
    },
    receive(frontEnd, message) {
      if (message.type === 'Block') return receiveBlock(frontEnd, message, context);
      if (message.type === 'Appended' || message.type === 'Refused')
        return receiveAppended(frontEnd, message, context);
      if (message.type === 'Pong') return receivePong(frontEnd, message);
      return manager.receive(frontEnd, message);
    },
    timeout(frontEnd, timer) {
      const { upload, download } = frontEnd;
      if (timer !== 'storage') return manager.timeout(frontEnd);
      if (upload !== undefined) return timeOutAppend(frontEnd, upload, context);
      return download && timeOutRead(frontEnd, download, context);
    },
  };
}
