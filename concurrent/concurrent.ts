/**
 * The entry `lockstep/concurrent`, which tests ordinary async code. It loads the TLA+ engine only
 * when a test names a specification. docs/api.md lists every export.
 */

export { assertConcurrent, checkConcurrent } from './check.ts';
export type { Result } from './result.ts';
export { type DriveOptions, type DriveOutcome, type Driver, driveBySpec } from './drive.ts';
export type {
  Calls,
  DatabaseOptions,
  Env,
  Fault,
  Host,
  HostFault,
  HostOptions,
  Options,
  WrapOptions,
} from './options.ts';
export { blocked } from './oracles/class-object.ts';
export { client, unique } from './search/programs.ts';

// The sequential objects, so that a test needs no other entry.
export { bank } from '../harness/consistency/objects/bank.ts';
export { casRegister } from '../harness/consistency/objects/cas-register.ts';
export { counter } from '../harness/consistency/objects/counter.ts';
export { fencingLock } from '../harness/consistency/objects/fencing-lock.ts';
export { keyValueStore, kv } from '../harness/consistency/objects/kv.ts';
export { lock } from '../harness/consistency/objects/lock.ts';
export { log } from '../harness/consistency/objects/log.ts';
export { mutex } from '../harness/consistency/objects/mutex.ts';
export { priorityQueue } from '../harness/consistency/objects/priority-queue.ts';
export { queue } from '../harness/consistency/objects/queue.ts';
export { register } from '../harness/consistency/objects/register.ts';
export { set, snapshotSet } from '../harness/consistency/objects/set.ts';
export { stack } from '../harness/consistency/objects/stack.ts';
