/** The moves of the scenarios of isolation. */
import type { Move } from 'lockstep/model';
import { type Access, storeName } from '../../impl/lib/transactions/message.ts';
import type { Mode } from '../../impl/snapshot-isolation/store.ts';
import { call, timer, turns } from '../lib/transactions/moves.ts';

export const configure =
  (mode: Mode): Move =>
  () => [{ type: 'input', node: storeName, input: { type: 'configure', mode } }];
/** The store's timer, if it is set: it sets one for each thing that it may do by itself. */
export const ifDue =
  (name: string): Move =>
  ({ nodes }) =>
    nodes.get(storeName)?.timers.has(name) === true
      ? [{ type: 'timer', node: storeName, timer: name }]
      : [];
export const install = timer('install');
/** An embedded transaction, in the store's own process and without a session. */
export const reads =
  (tx: string): Move =>
  () => [{ type: 'input', node: storeName, input: { type: 'begin', tx, readOnly: true } }];
/** A transaction from its call to the answer. */
export const committed = (client: string, ...accesses: readonly Access[]): readonly Move[] => [
  call(client, ...accesses),
  ...turns(client, 2 + accesses.length),
  install,
  ...turns(client, 1),
];
