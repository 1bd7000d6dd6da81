/**
 * The picture for the study site: the stage of the store and of each server, and the table beside
 * its index.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import { type Stage, stages } from '../../impl/schema-evolution/message.ts';
import type { Server } from '../../impl/schema-evolution/server.ts';
import { entriesOf, rowsOf } from '../../impl/schema-evolution/table.ts';
import { tableOf } from './mapping.ts';

function versions(world: World): Widget {
  const { version, newest, older, goal } = tableOf(world).schema;
  const accepted = (stage: Stage): Cell => {
    if (stage === newest) return { text: `v${version}`, tone: 'solid' };
    return stage === older ? { text: `v${version - 1} leased`, tone: 'pending' } : { text: '' };
  };
  const servers = world.protocol.clients.map(
    (label): { label: string; note?: string; cells: Cell[] } => {
      const server = world.nodes.get(label)?.state as Server | undefined;
      if (!server?.version) return { label, note: server ? 'no schema yet' : 'down', cells: [] };
      const tone = server.version < version - Number(older !== newest) ? 'bad' : 'solid';
      const cell: Cell = { text: `v${server.version}`, tone };
      return {
        label,
        cells: stages.map((stage) => (stage === server.stage ? cell : { text: '' })),
      };
    },
  );
  const store = { label: 'store', note: `goal: ${goal}`, cells: stages.map(accepted) };
  return {
    kind: 'table',
    title: 'Schema versions, by the stage of the index',
    columns: stages,
    rows: [store, ...servers],
  };
}

function data(world: World): Widget {
  const table = tableOf(world);
  const values = new Map(rowsOf(table));
  const entries = entriesOf(table).flat();
  const keys = [...new Set([...values.keys(), ...entries.map(([key]) => key)])].sort();
  const rows = keys.map((label): { label: string; note?: string; cells: Cell[] } => {
    const value = values.get(label);
    const indexed = entries.filter(([key]) => key === label).map(([, one]) => one);
    const isOrphan = indexed.some((one) => one !== value);
    const entry: Cell =
      indexed.length === 0
        ? { text: 'none', tone: 'faint' }
        : { text: indexed.join(), tone: isOrphan ? 'bad' : 'solid' };
    return {
      label,
      cells: [value === undefined ? { text: 'deleted', tone: 'faint' } : { text: value }, entry],
    };
  });
  return { kind: 'table', title: 'Rows and their index entries', columns: ['row', 'index'], rows };
}

export const lesson: Lesson = { picture: (world) => [versions(world), data(world)] };
