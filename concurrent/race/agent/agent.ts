/**
 * The agent, which `--require` loads into every Node process of the suite. It patches Node's own
 * modules, so it needs to know no framework and no driver.
 */

import net from 'node:net';
import timers from 'node:timers/promises';
import {
  type AgentMethods,
  type CommandMethods,
  type Effects,
  type Settings,
  settingsVariable,
} from '../protocol.ts';
import { connectMethods } from '../rpc.ts';
import { watchBlindSpots } from './blind-spots.ts';
import { followChildren } from './children.ts';
import { inEachContext } from './contexts.ts';
import { catchCrashes } from './crashes.ts';
import { redirectDatabase } from './database-sockets.ts';
import { watchFiles } from './files.ts';
import { recordHttpCalls } from './http-calls.ts';
import { wasRunDisturbed } from './memory/hiding.ts';
import { isComputing } from './memory/operations.ts';
import { wrapCallbacksOfNode, wrapResolvers } from './memory/resolvers.ts';
import {
  prepareRollback,
  rollBackMemory,
  unwatchMemory,
  watchLateWork,
} from './memory/rollback.ts';
import { guardStreams } from './memory/streams.ts';
import { fireTimers } from './memory/timers.ts';
import { watchWasm } from './memory/wasm.ts';
import { isWorkerKeptAsleep } from './memory/workers.ts';
import { databaseSockets, watchOutsideCalls } from './outside-calls.ts';
import { awaitTimersOf, patchTimers, setHeld, setPaused } from './pause.ts';
import { endWaits, repeat } from './repeat.ts';
import { recorded, watchRequests } from './requests.ts';
import { adjustRunner } from './runners.ts';
import { lastPlaces } from './source-lines.ts';
import { awaitWorkers, endRace, refusedStrays, watchServers } from './strays.ts';
import { current, type Work, works } from './work.ts';

/**
 * Waits for one turn of the event loop. It is saved now, because a test's fake timers replace it.
 */
const { setImmediate: turn } = timers;

function effectsOf({ httpCalls, outside, isRepetition, crash }: Work): Effects {
  const strays = isRepetition ? refusedStrays() : [];
  const recordedHosts = [...new Set(httpCalls.map(({ host }) => host))];
  return { outside: [...new Set([...outside, ...strays])], recorded: recordedHosts, crash };
}

function pause(isPaused: boolean): void {
  if (!isPaused) unwatchMemory();
  setPaused(isPaused);
}

const methodsFor = ({ parser }: Settings): AgentMethods => ({
  hold: setHeld,
  pause,
  prepareRollback: () => prepareRollback(parser),
  repeat,
  isWorkerKeptAsleep,
  endWaits,
  wasRunDisturbed,
  fireTimers,
  isComputing,
  rollBackMemory,
  async settle(id) {
    const work = works.get(id)!;
    await turn();
    await awaitTimersOf(work);
    await turn();
    return effectsOf(work);
  },
  awaitWorkers: (id) => awaitWorkers().then(() => effectsOf(works.get(id)!)),
  endRace,
  where: (id) => lastPlaces(works.get(id)!),
  forget(id) {
    works.delete(id);
    recorded.delete(id);
  },
});

function start(settings: Settings): void {
  const socket = net.connect(settings.control).unref();
  socket.on('close', () => {
    setHeld(false);
    pause(false);
    void endRace();
  });
  const ask = connectMethods<CommandMethods>(socket, methodsFor(settings));
  watchLateWork(
    (reason) => void current.run(undefined, () => ask('memoryDamaged', reason).catch(() => {})),
    (one) => (databaseSockets.has(one) ? 'database' : one === socket ? 'command' : 'outside'),
  );
  watchBlindSpots((spot) => current.run(undefined, () => ask('blindSpot', spot).catch(() => {})));
  followChildren(settings);
  guardStreams();
  inEachContext(watchWasm);
  inEachContext(wrapResolvers);
  wrapCallbacksOfNode();
  watchOutsideCalls();
  redirectDatabase(settings);
  recordHttpCalls();
  patchTimers();
  watchFiles(settings.folder);
  watchServers();
  catchCrashes();
  watchRequests(ask, socket);
  adjustRunner();
}

const settings = process.env[settingsVariable];
// This mark on a built-in module keeps a second copy of the agent from starting in the process.
const started = Symbol.for('lockstep.race');
if (settings !== undefined && !(started in net)) {
  Object.defineProperty(net, started, { value: true });
  start(JSON.parse(settings));
}
