/** Tells the command what this process does out of its sight, to explain a run without a race. */
import http2 from 'node:http2';
import Module from 'node:module';
import type { BlindSpot } from '../protocol.ts';
import { patch } from './work.ts';

const reported = new Set<string>();
let send: (spot: BlindSpot) => void = () => {};

/** Sends a blind spot to the command, once for each text. */
export function reportBlindSpot(hides: BlindSpot['hides'], text: string): void {
  if (reported.has(text)) return;
  reported.add(text);
  send({ hides, text });
}

function reportSqlite(): void {
  const text = 'The tests use SQLite, which is not supported. Run them on a database server.';
  reportBlindSpot('statements', text);
}

/** Tools such as nyc rewrite the files that they load, and keep their counters in this global. */
export function reportInstrumentation(): void {
  if (!('__coverage__' in globalThis)) return;
  const text =
    'A coverage tool such as nyc has rewritten the code, so the lines in a finding may be wrong. To get the right lines, run the tests without that tool.';
  reportBlindSpot('lines', text);
}

export function watchBlindSpots(onSpot: (spot: BlindSpot) => void): void {
  send = onSpot;
  for (const name of ['createServer', 'createSecureServer'])
    patch(http2, name, (create) => (...args) => {
      reportBlindSpot('requests', 'The service has an HTTP/2 server, whose requests are not seen.');
      return create(...args);
    });
  patch(Module, '_load', (load) => (name, ...rest) => {
    if (name === 'node:sqlite') reportSqlite();
    return load.call(Module, name, ...rest);
  });
  patch(
    process,
    'dlopen',
    (dlopen) =>
      function (...args) {
        if (/sqlite|libsql/i.test(args[1])) reportSqlite();
        return dlopen.apply(this, args);
      },
  );
}
