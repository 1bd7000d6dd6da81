/**
 * Guards the built-in objects whose state no code can put back, such as a generator. A repetition
 * may use one that it has made itself. Its call of an older one counts as an outside call.
 */
import crypto from 'node:crypto';
import { types } from 'node:util';
import { current, isRepeating, type Method, noteOutsideCall } from '../work.ts';
import { logOf, noting } from './undo-log.ts';
import { callerKind } from './watched-code.ts';

interface Guard {
  readonly what: string;
  readonly owners: readonly object[];
  readonly methods: RegExp;
  /** The object that a call changes, if that is not `this`. */
  readonly subjectOf?: (args: readonly unknown[]) => unknown;
  /** Takes the place of a call that is dropped instead of refused. */
  readonly instead?: () => unknown;
}

/** The guarded contexts and iterators, each with the functions that put its methods back. */
const guarded = new Map<object, readonly (() => void)[]>();

const prototypesOf = (...classes: readonly { prototype: object }[]): readonly object[] =>
  classes.map(({ prototype }) => prototype);

function guardsOf(globals: typeof globalThis): readonly Guard[] {
  const generators: readonly object[] = globals.Function(
    'return [function* () {}, async function* () {}]',
  )();
  const ciphers = ['Hash', 'Hmac', 'Cipheriv', 'Decipheriv', 'Sign', 'Verify'];
  const controllers = prototypesOf(ReadableStreamDefaultController, ReadableByteStreamController);
  const inlets = [...controllers, ...prototypesOf(TransformStreamDefaultController)];
  const writers = prototypesOf(WritableStreamDefaultWriter);
  const streams = prototypesOf(ReadableStream, WritableStream, ReadableStreamDefaultReader);
  const what = 'a web stream';
  return [
    {
      what: 'a generator',
      owners: prototypesOf(...generators.map(Object.getPrototypeOf)),
      methods: /^(next|return|throw)$/,
    },
    {
      what: 'a hash or cipher',
      owners: ciphers.map((name) => Reflect.get(crypto, name).prototype),
      methods: /^(update|digest|final|sign|verify)$/,
    },
    {
      what: 'a list of parameters',
      owners: prototypesOf(URLSearchParams, FormData),
      methods: /^(append|set|delete)$/,
    },
    {
      what: 'a shared buffer',
      owners: [globals.Atomics],
      methods: /^(add|sub|and|x?or|store|(compareE|e)xchange|notify)$/,
      subjectOf: ([array]) => Object(array).buffer,
    },
    // The rollback puts the suite's controller back into its variable, as it does with a timer.
    {
      what: 'a signal',
      owners: prototypesOf(AbortController),
      methods: /^abort$/,
      instead: () => {},
    },
    { what, owners: inlets, methods: /^enqueue$/, instead: () => {} },
    { what, owners: writers, methods: /^write$/, instead: async () => {} },
    {
      what,
      owners: [...inlets, ...writers, ...streams],
      methods: /^(abort|cancel|close|error|terminate|getReader|getWriter|read|tee)$/,
    },
    { what, owners: streams, methods: /^pipeTo$/, subjectOf: ([sink]) => sink },
  ];
}

/** The log keeps the age that the object had at its first use. */
function isOlder(subject: unknown): boolean {
  let isOld = false;
  if (Object(subject) === subject) noting(() => (isOld = logOf(subject as object).isOld));
  return isOld;
}

const guardedMethod = (
  method: Method,
  { what, subjectOf, instead }: Omit<Guard, 'owners' | 'methods'>,
): Method =>
  function (...args) {
    const isBarred =
      isRepeating() && isOlder(subjectOf ? subjectOf(args) : this) && callerKind(1) === 'watched';
    if (!isBarred) return method.apply(this, args);
    if (instead !== undefined) return instead();
    throw noteOutsideCall(`${what} that outlives the request`, current.getStore());
  };

export function guardHiddenState(globals: typeof globalThis): void {
  if (guarded.has(globals)) return;
  const ends: (() => void)[] = [];
  for (const guard of guardsOf(globals))
    for (const owner of guard.owners)
      for (const name of Object.getOwnPropertyNames(owner)) {
        if (!guard.methods.test(name)) continue;
        const method: Method = Reflect.get(owner, name);
        Reflect.set(owner, name, guardedMethod(method, guard));
        ends.push(() => Reflect.set(owner, name, method));
      }
  guarded.set(globals, ends);
}

/**
 * Must be called before watched code calls the object's `next`. A built-in iterator gets a guard of
 * its own, because a patch of its prototype would slow down every loop of the process for good.
 */
export function guardIterator(object: { next: Method }): undefined {
  const isBuiltIn =
    !types.isProxy(object) && / Iterator]$/.test(Object.prototype.toString.call(object));
  if (!isBuiltIn || !isRepeating() || guarded.has(object) || !logOf(object).isOld) return;
  const value = guardedMethod(object.next, { what: 'an iterator' });
  Object.defineProperty(object, 'next', { value, configurable: true });
  guarded.set(object, [() => Reflect.deleteProperty(object, 'next')]);
}

export function unguardHiddenState(): void {
  for (const end of [...guarded.values()].flat().reverse()) end();
  guarded.clear();
}
