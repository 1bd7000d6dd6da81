/**
 * Protects the data of a system that Lockstep has not started. A workload would overwrite that
 * data, and the checker would take it for a violation. So the workload may use a key only after a
 * read has shown that the key is empty.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import {
  contentKey,
  createRecorder,
  type Operation,
  sameContent,
} from '../../../harness/consistency/api.ts';
import type { SystemInput } from '../../../harness/system.ts';
import { CommandError } from '../../command/command-error.ts';
import { exitCodes } from '../../command/exit-codes.ts';
import type { Client } from './client.ts';
import { type FinalReadOptions, pollMillis, Readers } from './final-reads.ts';
import { keyOf } from './ledger.ts';
import type { Workload } from './workloads.ts';

type Options = Omit<FinalReadOptions, 'recorder' | 'onRefused'>;

const unchanged = 'Nothing was changed.';
const hint =
  'A system without `start` must have none of the data that the workload uses. Let its `setup` remove earlier data.';

function earlierData({ input, output }: Operation, consequence: string): CommandError {
  // The message has the only copy of an element that was removed.
  const lengthMax = (input as SystemInput).type === 'dequeue' ? Infinity : 200;
  const reply = `${JSON.stringify(input)} returned ${contentKey(output).slice(0, lengthMax)}`;
  const message = `the system is not in the workload's initial state: ${reply}. ${consequence}`;
  return new CommandError(exitCodes.usage, message, hint);
}

/** Whether a read or a dequeue has found nothing, in one of the forms that `judge` accepts. */
function isEmpty({ input, output }: Operation, { object }: Workload): boolean {
  if (object === 'set') return sameContent(output ?? [], []);
  if (object === 'counter') return output === null || output === 0 || output === '0';
  if ((input as SystemInput).type !== 'txn') return output === null;
  const access: unknown = Array.isArray(output) ? output[0] : undefined;
  return Array.isArray(access) && sameContent(access[2] ?? [], []);
}

/** The reads of the keys that a request uses. */
function readsFor(input: SystemInput): readonly SystemInput[] {
  if (input.type === 'txn')
    return input.accesses.map(([, key]) => ({ type: 'txn', accesses: [['r', key, null]] }));
  return 'key' in input ? [{ type: 'get', key: input.key }] : [];
}

/** Sends a request that is not part of the history. Rejects unless every node answers. */
async function ask(
  input: SystemInput,
  options: Options,
  nodes?: readonly string[],
): Promise<readonly Operation[]> {
  const recorder = createRecorder();
  const refusals: string[] = [];
  const onRefused = (error: string) => refusals.push(error);
  const readers = new Readers({ ...options, recorder, onRefused }, nodes);
  const replies = await readers.read(input).finally(() => readers.close());
  const [silent] = readers.close();
  if (silent === undefined) return replies;
  const failure = recorder.history().findLast(({ node }) => node === silent);
  throw new CommandError(
    exitCodes.unavailable,
    `the system may hold earlier data, because ${silent} did not answer ${JSON.stringify(input)}: ` +
      `${failure?.error ?? refusals.at(-1)}. The workload was not started.`,
  );
}

/** A request that changes the system goes to one node, and is not repeated. */
async function askOnce(input: SystemInput, options: Options): Promise<Operation> {
  const first = options.deployment.entries.slice(0, 1);
  return (await ask(input, { ...options, recoveryMillis: 0 }, first))[0]!;
}

/** A replica may need time to see that `setup` has removed the data. */
async function requireEmpty(read: SystemInput, options: Options): Promise<void> {
  const deadline = performance.now() + (options.allowsStale ? options.recoveryMillis : 0);
  for (; ; await sleep(pollMillis)) {
    const found = (await ask(read, options)).find((reply) => !isEmpty(reply, options.workload));
    if (found === undefined) return;
    if (performance.now() > deadline) throw earlierData(found, unchanged);
  }
}

/** A queue can be read only by removing an element, so `setup` must have had its chance first. */
async function requireEmptyQueue(options: Options): Promise<void> {
  if (options.deployment.system.setup === undefined) {
    const message = `the queue may hold earlier data, and reading it would remove an element. ${unchanged}`;
    throw new CommandError(exitCodes.usage, message, hint);
  }
  const reply = await askOnce({ type: 'dequeue' }, options).catch((error: CommandError) => {
    const message = `${error.message.replace(/\.?$/, '.')} That request may have removed an element.`;
    throw error instanceof CommandError ? new CommandError(error.exitCode, message, hint) : error;
  });
  if (!isEmpty(reply, options.workload))
    throw earlierData(reply, 'That request has removed the element. Nothing else was changed.');
}

/** A lock has no read, but acquiring and releasing a free lock leaves it free. */
async function requireFreeLock(options: Options): Promise<void> {
  const owner = 'c1';
  const reply = await askOnce({ type: 'acquire', owner }, options);
  if (!reply.output) throw earlierData(reply, unchanged);
  const token = options.workload.object === 'fencing-lock' && { token: Number(reply.output) };
  await askOnce({ type: 'release', owner, ...token }, options);
}

/**
 * Rejects if the system is not in the workload's initial state. Otherwise returns the workload to
 * run, which also reads each key that comes into use later.
 */
export async function guardedWorkload(options: Options): Promise<Workload> {
  const { workload } = options;
  const reads = workload.finalReads();
  if (workload.object === 'queue') await requireEmptyQueue(options);
  else for (const read of reads) await requireEmpty(read, options);
  if (workload.object?.endsWith('lock')) await requireFreeLock(options);

  const ownKeys = new Set(reads.map(keyOf));
  let refusal: CommandError | undefined;
  const claim = async (read: SystemInput, client: Pick<Client, 'call'>): Promise<boolean> => {
    const key = keyOf(read);
    const reply = ownKeys.has(key) ? undefined : await client.call(read);
    // Another client may have claimed the key meanwhile, and written the value that was read.
    if (ownKeys.has(key) || reply?.outcome !== 'ok') return ownKeys.has(key);
    if (!isEmpty(reply, workload))
      refusal ??= earlierData(reply, 'The run has written only to keys that were empty.');
    if (refusal !== undefined) throw refusal;
    ownKeys.add(key);
    return true;
  };
  return {
    ...workload,
    step: (client) =>
      workload.step({
        name: client.name,
        async call(input) {
          for (const read of readsFor(input)) if (!(await claim(read, client))) return undefined;
          return client.call(input);
        },
      }),
    finalReads: () => workload.finalReads().filter((read) => ownKeys.has(keyOf(read))),
  };
}
