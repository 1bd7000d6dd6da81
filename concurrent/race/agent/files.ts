/**
 * Keeps repetitions from changing files. A write to a path goes to a private copy (file-copies.ts).
 * A write to a file that was open already, such as a log, is dropped. Any other change is refused,
 * as an outside call is.
 */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { FileCopies, isFolder } from './file-copies.ts';
import { noteResource } from './memory/late-modules.ts';
import { attributeBackgroundWrite, transport } from './strays.ts';
import { current, dropWrite, type Method, noteOutsideCall, patch, type Work } from './work.ts';

/** What a function does with an argument that is a path or a descriptor. */
type Use = 'read' | 'write' | 'open' | 'makeFolder' | 'makeTemporary' | 'link';

/** The names of the functions of `fs`, with the uses of their first arguments. */
const functions: readonly (readonly [names: string, uses: readonly Use[]])[] = [
  ['access exists lstat opendir readdir readFile stat', ['read']],
  ['appendFile writeFile truncate unlink rm rmdir', ['write']],
  ['chmod chown lchmod lchown lutimes utimes', ['write']],
  ['write writev ftruncate fchmod fchown futimes', ['write']],
  ['copyFile cp', ['read', 'write']],
  ['rename', ['write', 'write']],
  ['open', ['open']],
  ['mkdir', ['makeFolder']],
  ['mkdtemp', ['makeTemporary']],
  ['link symlink', ['read', 'link']],
];
const writesOfHandle = 'appendFile chmod chown truncate utimes write writeFile writev';
/** How a function gives its result. */
type Style = 'return' | 'callback' | 'promise';

let parentFolder = '';
let latest: { readonly run: number; readonly copies: FileCopies } | undefined;

/** The copies that the requests of this run share. Those of the run before it are deleted. */
export function copiesFor(run: number): FileCopies {
  if (latest?.run === run) return latest.copies;
  current.run(transport, () => latest?.copies.discard());
  latest = { run, copies: new FileCopies(parentFolder) };
  return latest.copies;
}

const descriptorOf = (file: unknown): number | undefined =>
  typeof file === 'number' ? file : Object(file).fd;

const pathOf = (file: unknown): string =>
  resolve(Object(file).protocol === 'file:' ? fileURLToPath(String(file)) : String(file));

function opensForWriting(flags: unknown): boolean {
  const { O_WRONLY, O_RDWR, O_CREAT, O_TRUNC } = fs.constants;
  if (typeof flags === 'number') return (flags & (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC)) !== 0;
  return typeof flags === 'string' && /[wa+]/.test(flags);
}

const writes = (use: Use, args: readonly unknown[]): boolean =>
  use === 'open' ? opensForWriting(args[1]) : use !== 'read';

/** The argument that a repetition's call gets in place of `file`. Throws if it is refused. */
function redirected(file: unknown, use: Use, isWrite: boolean, work: Work): unknown {
  const copies = work.files!;
  if (descriptorOf(file) !== undefined) return file;
  const path = pathOf(file);
  if (use === 'makeTemporary') return copies.newPath();
  // To make a folder that exists changes nothing.
  if (!isWrite || (use === 'makeFolder' && isFolder(path))) return copies.find(path) ?? file;
  if (use === 'open') noteResource(work);
  // A write through a link would reach the real file.
  const copy = use === 'link' ? undefined : copies.forWriting(path);
  if (copy === undefined) throw noteOutsideCall(`the file system at ${path}`, work);
  return copy;
}

/** Ends a call that has not been made, in the function's style. `outcome` may throw. */
function finish(style: Style, args: readonly unknown[], outcome: () => unknown): unknown {
  if (style === 'return') return outcome();
  const promise = new Promise((settle) => settle(outcome()));
  if (style === 'promise') return promise;
  const callback = args.at(-1) as Method;
  promise.then((result) => callback(null, result, args[1]), callback);
  return undefined;
}

/** The number of bytes that `write` or `writev` reports, given the arguments after the file. */
function byteCountOf([data, offset, length]: readonly unknown[]): number {
  if (Array.isArray(data)) return data.reduce((sum, part) => sum + part.byteLength, 0);
  if (typeof data === 'string') return Buffer.byteLength(data);
  if (typeof length === 'number') return length;
  return (Object(data).byteLength ?? 0) - (typeof offset === 'number' ? offset : 0);
}

function isDropped(file: unknown): boolean {
  const descriptor = descriptorOf(file);
  const copies = current.getStore()?.files;
  return copies !== undefined && descriptor !== undefined && !copies.descriptors.has(descriptor);
}

/** Notes the descriptor that `open` gives. A handle has methods that bypass the patched ones. */
function adopt<Opened>(opened: Opened, work: Work | undefined): Opened {
  const descriptor = descriptorOf(opened);
  if (descriptor !== undefined) work?.files?.descriptors.add(descriptor);
  if (typeof opened !== 'object' || opened === null) return opened;
  for (const name of writesOfHandle.split(' '))
    patch(opened, name, (write) => async (...args) => {
      if (isDropped(opened)) return { bytesWritten: byteCountOf(args), buffer: args[0] };
      // This throws if the write is refused.
      argumentsFor([opened], ['write']);
      return write.apply(opened, args);
    });
  return opened;
}

function adopting(open: Method, style: Style): Method {
  return (...args) => {
    const work = current.getStore();
    if (style === 'return') return adopt(open(...args), work);
    if (style === 'promise') return open(...args).then((handle: object) => adopt(handle, work));
    const callback = args.at(-1);
    if (!work?.files || typeof callback !== 'function') return open(...args);
    const onOpen: Method = (error, descriptor) => callback(error, adopt(descriptor, work));
    return open(...args.slice(0, -1), onOpen);
  };
}

/** The arguments with which the call is to be made. Throws if the call is refused. */
function argumentsFor(args: readonly unknown[], uses: readonly Use[]): readonly unknown[] {
  const work = current.getStore();
  if (work?.files !== undefined)
    return current.run(transport, () =>
      args.map((arg, at) =>
        uses[at] ? redirected(arg, uses[at], writes(uses[at], args), work) : arg,
      ),
    );
  // The standard streams are not files of the service.
  const isToFile = uses.some((use) => writes(use, args)) && args[0] !== 1 && args[0] !== 2;
  const target = 'the file system';
  const refusal = isToFile && noteOutsideCall(target, attributeBackgroundWrite(target));
  if (refusal) throw refusal;
  return args;
}

function guarded(call: Method, uses: readonly Use[], style: Style): Method {
  return function (...args) {
    if (uses[0] === 'write' && isDropped(args[0]))
      return finish(style, args, () => byteCountOf(args.slice(1)));
    let newArgs: readonly unknown[];
    try {
      newArgs = argumentsFor(args, uses);
    } catch (error) {
      return finish(style, args, () => {
        throw error;
      });
    }
    return call.call(this, ...newArgs);
  };
}

/**
 * Drops a repetition's chunks before a shared stream buffers them. The stream may write its buffer
 * later, as part of any request.
 */
function patchWriteStreams(): void {
  const openers = new WeakMap<object, FileCopies | undefined>();
  const { prototype } = fs.WriteStream;
  patch(
    prototype,
    '_construct',
    (construct) =>
      function (...args) {
        openers.set(this, current.getStore()?.files);
        return construct.apply(this, args);
      },
  );
  patch(
    prototype,
    'write',
    (write) =>
      function (...args) {
        const copies = current.getStore()?.files;
        // A stream that is not constructed yet was created in this tick, and so by this request.
        const isShared = copies !== undefined && openers.has(this) && openers.get(this) !== copies;
        return isShared ? dropWrite(args) : write.apply(this, args);
      },
  );
}

/** The copies are kept in `folder`. */
export function watchFiles(folder: string): void {
  parentFolder = folder;
  for (const [names, uses] of functions)
    for (const name of names.split(' ')) {
      const forms = [
        [fs, name, 'callback'],
        [fs, `${name}Sync`, 'return'],
        [fs.promises, name, 'promise'],
      ] as const;
      for (const [object, key, style] of forms)
        if (typeof Reflect.get(object, key) === 'function')
          patch(object, key, (call) =>
            guarded(name === 'open' ? adopting(call, style) : call, uses, style),
          );
    }
  // A log that a repetition rotates must stay open, because the rollback returns to it.
  for (const [name, style] of [
    ['close', 'callback'],
    ['closeSync', 'return'],
  ] as const)
    patch(
      fs,
      name,
      (close) =>
        (...args) =>
          isDropped(args[0])
            ? finish(style, [args[1] ?? (() => {})], () => undefined)
            : close(...args),
    );
  patchWriteStreams();
  syncBuiltinESMExports();
}
