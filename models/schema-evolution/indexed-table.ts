/** The sequential object: a table whose operations are atomic. The index is not visible. */
import type { SequentialObject } from 'lockstep/model';
import type { Operation, Output } from '../../impl/schema-evolution/message.ts';

type Rows = ReadonlyMap<string, string>;

export const indexedTable: SequentialObject<Rows, Operation, Output> = {
  name: 'table with an index',
  initial: new Map(),
  apply(rows, operation) {
    switch (operation.type) {
      case 'get':
        return [{ state: rows, output: rows.get(operation.key) ?? null }];
      case 'find': {
        const found = [...rows].filter(([, value]) => value === operation.value);
        return [{ state: rows, output: found.map(([key]) => key).sort() }];
      }
      case 'put': {
        const { key, value } = operation;
        const next = new Map(rows);
        if (value === null) next.delete(key);
        else next.set(key, value);
        return [{ state: next, output: null }];
      }
    }
  },
  key: (rows) => JSON.stringify([...rows].sort(([one], [other]) => (one < other ? -1 : 1))),
  isRead: ({ type }) => type !== 'put',
  describe(operation, output, outcome) {
    const { type, ...about } = operation;
    const words = [type, ...Object.values(about).map((part) => JSON.stringify(part))].join(' ');
    return `${words} -> ${outcome === 'ok' ? JSON.stringify(output) : outcome}`;
  },
};
