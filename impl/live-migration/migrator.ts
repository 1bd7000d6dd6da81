/**
 * The migrator decides which phase it is, and carries rows and changes from one store to the other. A decision is one durable record.
 * It remembers nothing else.
 */

import { isCopyComplete } from '../lib/batch-copier.ts';
import { persist, send, setTimer } from '../lib/effects.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import { type Message, type MigrationEffect, type Setting, ticks } from './message.ts';
import { isClosed, type Phase, type PhaseName, phaseAfter, stepOf } from './phase.ts';

export interface Migrator {
  readonly setting: Setting;
  readonly self: NodeId;
  readonly phase: Phase;
}

/** An operator names the phase that is to come: a command that is given twice does nothing more. */
export interface Command {
  readonly to: PhaseName;
}

type MigratorStep = Step<Migrator, MigrationEffect> | undefined;

/** @spec OrderedMigration!Forward */
export function forward(state: Migrator): MigratorStep {
  return decide(state, stepOf(state.phase).onward);
}

/** @spec OrderedMigration!Back */
export function back(state: Migrator): MigratorStep {
  return decide(state, stepOf(state.phase).backward);
}

/** On disk before a store is told. */
function decide(state: Migrator, name: PhaseName | undefined): MigratorStep {
  if (name === undefined) return undefined;
  const next = { ...state, phase: phaseAfter(state.phase, name) };
  return {
    state: next,
    effects: [persist(next.phase), ...watch(next), ...tell(next)],
  };
}

/** If the other store is away, the one that has closed must open again. */
function watch({ phase, setting }: Migrator): readonly MigrationEffect[] {
  if (!isClosed(phase)) return [];
  return [setTimer('give up', setting.giveUpAfter)];
}

/** Both stores, from time to time: the one that follows answers, and both streams go on. */
function tell({ self: source, setting, phase }: Migrator): readonly MigrationEffect[] {
  return [
    ...[setting.x, setting.y].map((dest) => send({ type: 'Phase', source, dest, phase })),
    setTimer('tell', ticks.tell),
  ];
}

/** Copying and switching end by themselves. */
function command(state: Migrator, { to }: Command): MigratorStep {
  const { onward, backward, copiesRows } = stepOf(state.phase);
  if (to === backward) return back(state);
  if (to !== onward || copiesRows || isClosed(state.phase)) return undefined;
  return forward(state);
}

function receive(state: Migrator, message: Message): MigratorStep {
  const { self: source, setting, phase } = state;
  const { follows } = stepOf(phase);
  const pass = (next: Message): MigratorStep => ({ state, effects: [send(next)] });
  const [follower, other] = follows === 'x' ? [setting.x, setting.y] : [setting.y, setting.x];
  switch (message.type) {
    case 'RowsTaken': {
      const { number, copied: from } = message;
      if (number !== phase.number) return undefined;
      if (isCopyComplete(from)) return forward(state);
      return pass({ type: 'ReadRows', source, dest: setting.x, number, from });
    }
    case 'Rows':
      return pass({ ...message, source, dest: setting.y });
    case 'LogTaken':
      return pass({
        type: 'ReadLog',
        source,
        dest: other,
        copy: message.copy,
        after: message.last,
      });
    case 'Log':
      if (message.changes.length > 0) {
        // While the other store still serves, a switch costs nothing, and may wait for a follower that is catching up.
        const wait = message.closed === null ? watch(state) : [];
        return { state, effects: [send({ ...message, source, dest: follower }), ...wait] };
      }
      // The other store has closed for this phase, and nothing is left in its log.
      return message.closed === phase.number ? forward(state) : undefined;
    default:
      return undefined;
  }
}

export type MigratorProgram = Program<Migrator, Message, Phase, never, Command, MigrationEffect>;

export function migratorProgram(setting: Setting): MigratorProgram {
  return {
    start(self, records) {
      const state = { setting, self, phase: records.at(-1) ?? setting.first };
      return { state, effects: [...watch(state), ...tell(state)] };
    },
    compacted: (_self, records) => records.slice(-1),
    receive,
    timeout(state, timer) {
      if (timer === 'tell') return { state, effects: tell(state) };
      return isClosed(state.phase) ? back(state) : undefined;
    },
    input: command,
  };
}
