/** The follower of PostgreSQL's protocol knows when the server owes an answer. */
import { expect, test } from 'vitest';
import { encode } from '../../concurrent/services/databases/postgres-messages.ts';
import { PostgresProtocol } from '../../concurrent/services/databases/postgres-protocol.ts';

/** Each turn has the types of the client's messages, and those of the answers that it waits for. */
test.each([
  ['a simple query', 'Q:TDCZ'],
  ['two queries that are sent together', 'QQ:CZEZ'],
  ['a statement that is prepared before it is executed', 'PDH:1tT BES:2DCZ'],
  ['an error, after which messages up to the Sync are ignored', 'PBEH:1E BEH: S:Z'],
  ['an error in the first of two batches', 'PBESPBES:EZ12CZ'],
  ['a COPY in a simple query', 'Q:G dd: c:CZ'],
  ['a COPY in an extended query, whose first Sync is ignored', 'PBES:12G d: c:C S:Z'],
])('the server is busy until its last answer: %s', (_, turns) => {
  const protocol = new PostgresProtocol();
  for (const turn of turns.split(' ')) {
    const [requests = '', answers = ''] = turn.split(':');
    protocol.sent([...requests].map((type) => encode(type)));
    for (const type of answers) {
      expect(protocol.isBusy, turn).toBe(true);
      protocol.received(encode(type, 'I'));
    }
    expect(protocol.isBusy, turn).toBe(false);
  }
  expect(protocol.isReady).toBe(true);
});
