/** The picture for the study site: the table of idempotency keys, and the ledger of charges. */

import type { Cell, Lesson } from 'lockstep/model';
import type { Database } from '../../impl/idempotency-keys/ledger.ts';
import type { Change, Operation } from '../../impl/idempotency-keys/message.ts';
import { bodyOf, changesOf, nameOf } from './mapping.ts';

export const lesson: Lesson = {
  operationText: (operation: Operation) =>
    operation.type === 'charge' ? `charge ${operation.body}, key ${operation.key.name}` : 'balance',
  picture(world) {
    const database = world.nodes.get('database')?.state as Database | undefined;
    const changes = changesOf(world);
    const today = changes.findLast((change) => change.type === 'day')?.today ?? 0;
    const keys = new Map<string, Extract<Change, { type: 'started' | 'done' }>>();
    for (const change of changes)
      if (change.type === 'started' || change.type === 'done') keys.set(nameOf(change.key), change);
    const rows = [...keys].map(([id, change]) => {
      const { account, name, until } = change.key;
      const progress = database?.leased.has(id) ? 'leased' : 'started';
      const state: Cell =
        change.type === 'done'
          ? { text: `${change.receipt.status} #${change.receipt.number}`, tone: 'solid' }
          : { text: progress, tone: 'pending' };
      const cells = [
        { text: bodyOf(change.fingerprint), group: id },
        until < today ? expired : state,
      ];
      return { label: name, note: account, cells };
    });
    const charges = changes.flatMap((change): Cell[] =>
      change.type === 'charged'
        ? [{ text: `${change.key.name}: ${change.amount}`, group: nameOf(change.key) }]
        : [],
    );
    const note = database === undefined ? 'down' : `day ${today}`;
    return [
      { kind: 'table', title: 'Idempotency keys', columns: ['body', 'response'], rows },
      {
        kind: 'log',
        title: 'Charges, with their keys',
        rows: [{ label: 'database', note, cells: charges }],
      },
    ];
  },
};

const expired: Cell = { text: 'expired', tone: 'faint' };
