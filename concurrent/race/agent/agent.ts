/**
 * The agent, which `--require` loads into every Node process of the suite. It patches Node's own
 * modules, so it needs to know no framework and no driver.
 */
import net from 'node:net';
import timers from 'node:timers/promises';
import {
  type AgentMethods,
  type CommandMethods,
  connectMethods,
  type Settings,
  settingsVariable,
} from '../protocol.ts';
import { redirectDatabase } from './database-sockets.ts';
import { recordHttpCalls } from './http-calls.ts';
import { watchOutsideCalls } from './outside-calls.ts';
import { patchTimers, setPaused, shortTimersOf } from './pause.ts';
import { repeat } from './repeat.ts';
import { recorded, watchRequests } from './requests.ts';
import { adjustRunner } from './runners.ts';
import { lastPlaces } from './source-lines.ts';
import { works } from './work.ts';

/** Taken now, because a test's fake timers replace it. */
const { setImmediate: turn } = timers;

const methods: AgentMethods = {
  pause: setPaused,
  repeat,
  async settle(id) {
    const work = works.get(id)!;
    await turn();
    await shortTimersOf(work);
    await turn();
    const hosts = work.calls.map(({ host }) => host);
    return { outside: [...work.outside], recorded: [...new Set(hosts)] };
  },
  where: (id) => lastPlaces(works.get(id)!),
  forget(id) {
    works.delete(id);
    recorded.delete(id);
  },
};

function start(settings: Settings): void {
  const socket = net.connect(settings.control).unref();
  socket.on('close', () => setPaused(false));
  watchOutsideCalls();
  redirectDatabase(settings);
  recordHttpCalls();
  patchTimers();
  watchRequests(connectMethods<CommandMethods>(socket, methods), socket);
  adjustRunner();
}

const settings = process.env[settingsVariable];
const started = Symbol.for('lockstep.race');
if (settings !== undefined && !(started in net)) {
  Object.defineProperty(net, started, { value: true });
  start(JSON.parse(settings));
}
