/** Properties of the migrator and the instances, and the check that no node acts on a message of an earlier phase. */
import { type NodeStep, type StepProperty, sameData, stepProperty } from 'lockstep/model';
import { pieces } from '../../impl/lib/collections/large-map.ts';
import type { Instance } from '../../impl/live-migration/instance.ts';
import type { Message } from '../../impl/live-migration/message.ts';
import type { Command, Migrator } from '../../impl/live-migration/migrator.ts';
import { isClosed, type PhaseName, rulesOf } from '../../impl/live-migration/phase.ts';
import type { Store } from '../../impl/live-migration/store.ts';
import { ignoresStale } from '../lib/stale-messages.ts';
import { isTimer, persistsFirst } from '../lib/step-io.ts';
import { isInstance } from './projection.ts';
import { follows, received, sent } from './properties.ts';

/** The phase after the step. The specification allows any step forward that is safe, and any step back. */
function dueName(step: NodeStep<Migrator>): PhaseName | undefined {
  const {
    event,
    before: { phase },
  } = step;
  const { onward, backward } = rulesOf(phase);
  if (event.type === 'input') return (event.input as Command).to;
  if (isTimer(step, 'give up') && isClosed(phase)) return backward;
  const [rows, log] = [received(step, 'RowsTaken'), received(step, 'Log')];
  const hasAllRows = rows?.number === phase.number && rows.copied === pieces;
  const hasAllChanges = log?.closed === phase.number && log.changes.length === 0;
  return hasAllRows || hasAllChanges ? onward : phase.name;
}

/** Whether the new phase must compare fingerprints. */
function mustCompare({ event, before, after }: NodeStep<Migrator>): boolean {
  if (after.phase.name === 'verify') return before.phase.compares === true;
  if (after.phase.name !== 'copy' || event.type !== 'input') return false;
  return (event.input as Command).compare ?? before.setting.compare;
}

/** The message that the migrator must pass on, without its source. */
function relayed({ phase }: Migrator, message: Message): object | undefined {
  const [follower, leader] = rulesOf(phase).follows === 'x' ? ['x', 'y'] : ['y', 'x'];
  const { source: _, ...content } = message;
  if (message.type === 'Log')
    return message.changes.length > 0 ? { ...content, dest: follower } : undefined;
  if (message.type === 'LogTaken')
    return { type: 'ReadLog', dest: leader, copy: message.copy, after: message.last };
  if (message.type !== 'RowsTaken') return { ...content, dest: 'y' };
  const { number, copied: from, differs } = message;
  if (number !== phase.number || from === pieces) return undefined;
  const needsRows = phase.name === 'copy' || !phase.compares || differs;
  return { type: needsRows ? 'ReadRows' : 'ReadFingerprints', dest: 'x', number, from };
}

export const migratorProperties: readonly StepProperty[] = [
  stepProperty<Migrator>(
    'a phase ends exactly at a command, at the timeout of a switch, or at a report that this very phase is complete',
    ({ node }) => node === 'migrator',
    (step) => {
      const due = dueName(step);
      // An exhaustive scope refuses steps beyond its last phase.
      const isBounded =
        step.world.options.network === 'set' && step.after.phase === step.before.phase;
      return isBounded || step.after.phase.name === due || `the phase must be ${due}`;
    },
  ),
  stepProperty<Migrator>(
    'a new phase is durable first, is sent to both stores, and compares if its attempt does',
    ({ node, before, after }) => node === 'migrator' && before.phase !== after.phase,
    (step) =>
      persistsFirst(step) &&
      sent(step, 'Phase').filter(({ phase }) => phase === step.after.phase).length === 2 &&
      (step.after.phase.compares === true) === mustCompare(step),
  ),
  stepProperty<Migrator>(
    'the migrator relays each position and each batch once, unchanged, to the store that needs it',
    ({ node, event, before, after }) =>
      node === 'migrator' && event.type === 'deliver' && before.phase === after.phase,
    ({ event, before, effects }) => {
      const expected = event.type === 'deliver' && relayed(before, event.message as Message);
      const messages = effects.flatMap((effect) =>
        effect.kind === 'send' ? [effect.message] : [],
      );
      return sameData(messages, expected ? [{ ...expected, source: 'migrator' }] : []);
    },
  ),
  stepProperty<Migrator>(
    'the deadline of a switch starts with it, and restarts only while a store still serves and its follower catches up',
    // The migrator of an exhaustive scope has no timers.
    ({ node, after, world }) =>
      node === 'migrator' && isClosed(after.phase) && world.options.network !== 'set',
    (step) => {
      const { before, after, effects } = step;
      const isDue = before.phase !== after.phase || received(step, 'Log')?.closed === null;
      const durations = effects.flatMap((effect) =>
        effect.kind === 'setTimer' && effect.timer === 'give up' ? [effect.ticks] : [],
      );
      return sameData(durations, isDue ? [after.setting.giveUpAfter] : []);
    },
  ),
  stepProperty<Instance>(
    'an instance turns to the other store at each retry, and otherwise stays with its store',
    ({ node }) => isInstance(node),
    (step) =>
      (step.after.store !== step.before.store) === isTimer(step, 'retry') &&
      sent(step, 'Request').every(({ dest }) => dest === step.after.store),
  ),
];

function isStale(message: Message, state: Migrator | Store | Instance): boolean {
  if (message.type === 'Answer') return message.number !== (state as Instance).number;
  const store = state as Store;
  const { number, copy } = store.phase;
  if (message.dest === 'migrator') {
    if (message.type === 'RowsTaken') return message.number !== number;
    return message.type === 'Log' && message.changes.length === 0 && message.closed !== number;
  }
  switch (message.type) {
    case 'ReadRows':
    case 'ReadFingerprints':
      return message.number !== number;
    case 'Rows':
      return message.number !== number || message.copy.from !== store.copied;
    case 'Fingerprints':
      return message.number !== number || message.copy.from !== store.copied || store.isRepairing;
    case 'ReadLog':
      return message.copy !== copy || follows(store);
    case 'Log':
      return message.copy !== copy || !follows(store) || message.after !== store.last;
    default:
      return false;
  }
}

export const ignoresEarlierPhases: StepProperty = ignoresStale(
  'messages of other phases, attempts, positions and requests are ignored',
  isStale,
);
