/** The picture of the log lab: the logs as rows of entries, as in the lesson on Raft. */
import type { Cell, Envelope, Lesson, Widget, World } from 'lockstep/model';
import { fieldsOf, lesson, ownFields } from '../lab.ts';
import type { Operation } from '../node.ts';

interface Entry {
  readonly term: number;
  readonly operation?: Operation;
}

/** A draft may keep anything in its fields and messages. */
const isLog = (value: unknown): value is readonly Entry[] =>
  Array.isArray(value) && value.every((entry) => typeof entry?.term === 'number');

function entryText({ term, operation }: Entry): string {
  const { type = '', key = '', value } = operation ?? {};
  return `t${term} ${type === 'put' ? `${key}=${value}` : `${type} ${key}`}`.trim();
}

function picture({ nodes }: World): readonly Widget[] {
  const servers = [...nodes].map(([label, { up, state, records }]) => {
    const { role, term, log, commit, ...others } = ownFields(up ? state : records.at(-1));
    const entries = (isLog(log) ? log : []).map(
      (entry, index): Cell => ({
        text: entryText(entry),
        group: entry.term,
        tone: index < Number(commit) ? 'solid' : 'pending',
      }),
    );
    const fields = up ? fieldsOf({ commit, ...(!isLog(log) && { log }), ...others }) : [];
    return { label, note: up ? `${role}, term ${term}` : 'down', entries, fields };
  });
  return [
    {
      kind: 'nodes',
      title: 'Each node shows its other fields.',
      rows: servers.map(({ label, note, fields }) => ({
        label,
        note,
        cells: fields.map((text) => ({ text })),
      })),
    },
    {
      kind: 'log',
      title: 'Logs (t1: term 1, solid: committed)',
      rows: servers.map(({ label, note, entries }) => ({ label, note, cells: entries })),
    },
  ];
}

/** A label has room only for the terms of the entries. */
function messageText({ type, source: _, dest: __, ...fields }: Envelope): string {
  const short = Object.entries(fields).map(([name, value]) => [
    name,
    isLog(value) ? value.map(({ term }) => `t${term}`) : value,
  ]);
  return [type, ...fieldsOf(Object.fromEntries(short))].join(' ');
}

export const logLesson: Lesson = { ...lesson, picture, messageText };
