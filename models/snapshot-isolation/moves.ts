/** The moves of the scenarios of isolation. */
import { input, type Move } from 'lockstep/model';
import { type Access, storeName } from '../../impl/lib/transactions/message.ts';
import type { Mode } from '../../impl/snapshot-isolation/store.ts';
import { call, timer, turns } from '../lib/transactions/moves.ts';

export const configure =
  (mode: Mode): Move =>
  () => [input(storeName, { type: 'configure', mode })];
export const install = timer('install');
/** A transaction from its call to the answer. */
export const committed = (client: string, ...accesses: readonly Access[]): readonly Move[] => [
  call(client, ...accesses),
  ...turns(client, 2 + accesses.length),
  install,
  ...turns(client, 1),
];
