/**
 * A stateless client that accepts every call. Only the world knows whether an operation is open.
 */
import type { Program, Protocol } from '../../../../impl/protocol.ts';

const program: Program<null> = {
  start: () => ({ state: null, effects: [] }),
  receive: () => undefined,
  call: () => ({ state: null, effects: [] }),
};

export const forgetful: Protocol = {
  name: 'forgetful',
  nodes: ['a'],
  clients: ['a'],
  program: () => program,
};
