/**
 * Tells the command what this process does out of its sight, and which routes that concerns. A
 * blind spot alone changes no verdict, because a suite may load SQLite and never write to it.
 */
import http2 from 'node:http2';
import Module from 'node:module';
import { watchAddons, watchCalls } from '../../control/native-calls.ts';
import type { BlindSpot } from '../protocol.ts';
import { routeOf } from './describe-request.ts';
import { current, noteOutsideCall, patch, type Work } from './work.ts';

const sqliteAdvice = 'The tests use SQLite, which is not supported. Run them on a database server.';
const http2Advice = 'The service has an HTTP/2 server, whose requests are not seen.';

const reported = new Set<string>();
/** For each database server or native driver whose statements are not seen: the reason. */
const unseenServers = new Map<string, string>();
const watchedDrivers = new WeakSet<object>();
let send: (spot: BlindSpot) => void = () => {};

/** Sends a blind spot to the command, once for each text and route. */
export function reportBlindSpot(hides: BlindSpot['hides'], text: string, route?: string): void {
  const key = `${route} ${text}`;
  if (reported.has(key)) return;
  reported.add(key);
  send({ hides, text, route });
}

/** `target` is the name that the server has in the outside calls of a request. */
export function reportUnseenServer(target: string, text: string): void {
  unseenServers.set(target, text);
  reportBlindSpot('statements', text);
}

/** A call of a driver in native code is an outside call, because no restore undoes its writes. */
function reportNativeDriver(target: string, text: string, exports: object = {}): void {
  reportUnseenServer(target, text);
  if (watchedDrivers.has(exports)) return;
  watchedDrivers.add(exports);
  watchCalls(exports, () => {
    const refusal = noteOutsideCall(target, current.getStore());
    if (refusal !== undefined) throw refusal;
  });
}

/** Reports the route of an answered request that has used a database which is not seen. */
export function reportUnseenStatements(work: Work, route: string): void {
  for (const [target, text] of unseenServers)
    if (work.outside.has(target)) reportBlindSpot('statements', text, route);
}

/** Tools such as nyc rewrite the files that they load, and keep their counters in this global. */
export function reportInstrumentation(): void {
  if (!('__coverage__' in globalThis)) return;
  const text =
    'A coverage tool such as nyc has rewritten the code, so the lines in a finding may be wrong. To get the right lines, run the tests without that tool.';
  reportBlindSpot('lines', text);
}

/** Patches `emit`, because a listener for `request` would change how the server behaves. */
function watchHttp2Server(server: object): void {
  reportBlindSpot('requests', http2Advice);
  const reportRoute = (method: string, url = ''): void =>
    reportBlindSpot('requests', http2Advice, routeOf(method, url, {}));
  patch(server, 'emit', (emit) => (event, ...args) => {
    if (event === 'stream') reportRoute(args[1][':method'], args[1][':path']);
    // With `allowHTTP1`, a request may come without a stream.
    if (event === 'request') reportRoute(args[0].method, args[0].url);
    return emit.call(server, event, ...args);
  });
}

export function watchBlindSpots(onSpot: (spot: BlindSpot) => void): void {
  send = onSpot;
  for (const name of ['createServer', 'createSecureServer'])
    patch(http2, name, (create) => (...args) => {
      const server = create(...args);
      watchHttp2Server(server);
      return server;
    });
  patch(Module, '_load', (load) => (name, ...rest) => {
    const exports = load.call(Module, name, ...rest);
    if (name === 'node:sqlite') reportNativeDriver('SQLite', sqliteAdvice, exports);
    return exports;
  });
  watchNativeDrivers(/sqlite|libsql/i, 'SQLite', sqliteAdvice);
}

/** Reports the addons whose files match, as drivers in native code. */
export function watchNativeDrivers(files: RegExp, target: string, text: string): void {
  watchAddons(process, (file, { exports }) => {
    if (files.test(file)) reportNativeDriver(target, text, Object(exports));
  });
}
