/**
 * A global that reads a clock or does I/O unnoticed gives a false `ok`. So each global of the
 * running Node must be classified here, and a new version of Node fails this test until it is.
 */
import { execFileSync } from 'node:child_process';
import crypto from 'node:crypto';
import fs, { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Volume } from 'memfs';
import { expect, test } from 'vitest';
import { derivations, randomFunctions } from '../../concurrent/control/globals.ts';
import { unsupportedFunctions } from '../../concurrent/services/files.ts';
import { root } from '../../scripts/repository.ts';
import { simulate, sleep } from './support.ts';

const words = (text: string): readonly string[] => text.trim().split(/\s+/);

/**
 * They read no clock and no random numbers, and schedule only microtasks or work that a run waits
 * for.
 */
const pure = words(`
  AbortController AggregateError Array ArrayBuffer AsyncDisposableStack BigInt BigInt64Array
  BigUint64Array Blob Boolean Buffer ByteLengthQueuingStrategy CompressionStream CountQueuingStrategy
  CryptoKey DOMException DataView DecompressionStream DisposableStack Error EvalError EventTarget
  Float16Array Float32Array Float64Array FormData Function Headers Infinity Int16Array Int32Array
  Int8Array Iterator JSON Map NaN Number Object Promise Proxy QuotaExceededError RangeError
  ReadableByteStreamController ReadableStream ReadableStreamBYOBReader ReadableStreamBYOBRequest
  ReadableStreamDefaultController ReadableStreamDefaultReader ReferenceError Reflect RegExp Request
  Response Set SharedArrayBuffer String SuppressedError Symbol SyntaxError TextDecoder
  TextDecoderStream TextEncoder TextEncoderStream TransformStream TransformStreamDefaultController
  TypeError URIError URL URLPattern URLSearchParams Uint16Array Uint32Array Uint8Array
  Uint8ClampedArray WeakMap WeakSet WritableStream WritableStreamDefaultController
  WritableStreamDefaultWriter atob btoa decodeURI decodeURIComponent encodeURI encodeURIComponent
  escape eval global globalThis isFinite isNaN parseFloat parseInt queueMicrotask structuredClone
  undefined unescape`);

/** A run replaces what they read or schedule. */
const controlled = words(`
  AbortSignal Crypto Date Intl Math SubtleCrypto Temporal clearImmediate clearInterval clearTimeout
  console crypto fetch performance process setImmediate setInterval setTimeout`);

/** Their I/O is simulated, or is detected and gives `unknown`. */
const watched = words('BroadcastChannel MessageChannel MessagePort WebSocket');

/** What goes unnoticed, by the name under which the manual lists it. */
const unnoticed: Readonly<Record<string, readonly string[]>> = {
  'Atomics.wait': ['Atomics'],
  timeStamp: words('CloseEvent CustomEvent ErrorEvent Event MessageEvent'),
  lastModified: ['File'],
  WeakRef: words('FinalizationRegistry WeakRef'),
  'navigator.locks': words('Navigator navigator'),
  'performance.mark': words(`Performance PerformanceEntry PerformanceMark PerformanceMeasure
    PerformanceObserver PerformanceObserverEntryList PerformanceResourceTiming`),
  localStorage: words('Storage localStorage sessionStorage'),
  WebAssembly: ['WebAssembly'],
};

const node = (flags: readonly string[], script: string): string =>
  execFileSync(process.execPath, [...flags, '--input-type=module', '-e', script], {
    encoding: 'utf8',
  });

test('every global of this Node is classified', () => {
  // The option -e adds Node's modules as globals.
  const script = `import { builtinModules } from 'node:module';
    console.log(Object.getOwnPropertyNames(globalThis).filter((name) => !builtinModules.includes(name)).join(' '))`;
  const known = [...pure, ...controlled, ...watched, ...Object.values(unnoticed).flat()];
  expect(words(node([], script)).filter((name) => !known.includes(name))).toEqual([]);
});

/**
 * The functions of `node:crypto` that are synchronous, and whose results a run does not control.
 */
const synchronousCrypto =
  /^(create|get(Ciphers|CipherInfo|Curves|DiffieHellman|Fips|Hashes|Macs)$|(private|public)(En|De)crypt$|set(Engine|Fips)$|(hash|parsePKCS12|secureHeapUsed|timingSafeEqual)$)|Sync$/;

/** The functions of `node:fs` that only call others of its functions. */
const indirectFiles = /^(create(Read|Write)Stream|unwatchFile)$/;

test('every function of node:crypto and node:fs is classified', () => {
  const functionsOf = (module: object) =>
    Object.keys(module).filter(
      (name) => /^[a-z]/.test(name) && typeof Reflect.get(module, name) === 'function',
    );
  const intercepted = [...derivations, ...randomFunctions, 'getRandomValues'];
  const isKnown = (name: string) => intercepted.includes(name) || synchronousCrypto.test(name);
  expect(functionsOf(crypto).filter((name) => !isKnown(name))).toEqual([]);
  const volume = new Volume();
  const isSimulated = (name: string) => `${name.replace(/Sync$/, '')}Sync` in volume;
  const files = [...functionsOf(fs), ...functionsOf(fs.promises)];
  expect(
    files.filter(
      (name) =>
        !(
          isSimulated(name) ||
          indirectFiles.test(name) ||
          unsupportedFunctions.test(name.replace(/Sync$/, ''))
        ),
    ),
  ).toEqual([]);
});

test('a clock that a module saves after the import of Lockstep is virtual', async () => {
  const { now } = Date;
  expect(await simulate(async () => expect(now()).toBe(Date.UTC(2030, 0)))).toBe('[ok]');
});

test('the manual lists what goes unnoticed', () => {
  const [, section] = readFileSync(join(root, 'docs/reference/simulation.md'), 'utf8').split(
    'go unnoticed',
  );
  for (const name of Object.keys(unnoticed)) expect(section).toContain(name);
});

test.runIf('Temporal' in globalThis)('every reading of Temporal.Now is virtual', async () => {
  const { Now } = Reflect.get(globalThis, 'Temporal');
  const readings = Object.getOwnPropertyNames(Now).filter((name) => name !== 'timeZoneId');
  const result = await simulate(async () => {
    await sleep(3_600_000);
    expect(Object.fromEntries(readings.map((name) => [name, String(Now[name]('+01:00'))]))).toEqual(
      {
        instant: '2030-01-01T01:00:00Z',
        zonedDateTimeISO: '2030-01-01T02:00:00+01:00[+01:00]',
        plainDateTimeISO: '2030-01-01T02:00:00',
        plainDateISO: '2030-01-01',
        plainTimeISO: '02:00:00',
      },
    );
    expect(Now.zonedDateTimeISO().epochMilliseconds).toBe(Date.now());
  });
  expect(result).toBe('[ok]');
});
