/** Scenarios of a client alone, with replies that the replay scope does not have. They call the implementation directly. */
import { type Scenario, scenario } from 'lockstep/model';
import type { Message } from '../../impl/raft/message.ts';
import { raft } from '../../impl/raft/raft.ts';
import { DirectNode, messagesIn } from '../lib/direct-node.ts';

const source = 'impl/raft/client.ts';
const operation = { type: 'append', key: 'x', value: 'a' };
const toClient = { source: 's1', dest: 'c1' };

function waitingClient(): DirectNode<Message> {
  const client = new DirectNode<Message>(
    raft({ servers: ['s1', 's2', 's3'], clients: ['c1'] }),
    'c1',
  );
  client.invoke(operation);
  return client;
}

const responseOf = (answer: unknown): Message => ({
  ...toClient,
  type: 'ClientResponse',
  request: { client: 'c1', number: 1, operation },
  answer,
});
const redirectTo = (leader: string): Message => ({
  ...toClient,
  type: 'Redirect',
  number: 1,
  leader,
});

function refusedAppend(): string {
  const effects = waitingClient().deliver(responseOf(false));
  const outcome = effects.find((effect) => effect.kind === 'complete')?.outcome;
  return outcome?.type === 'fail' ? `${outcome.reason}` : `${outcome?.type}`;
}

function nextDestination(): string {
  const client = waitingClient();
  client.deliver(redirectTo('s2'), responseOf(null), redirectTo('s3'));
  return `${messagesIn<Message>(client.invoke(operation))[0]?.dest}`;
}

function attempts(): string {
  const client = waitingClient();
  const ticks = client.timers.get('retry');
  let count = 1;
  while (count < 100 && messagesIn(client.fire('retry')).length > 0) count++;
  return `${count} attempts of ${ticks} ticks`;
}

export const clientScenarios: readonly Scenario[] = [
  scenario('an append beyond the limit of a value fails, and names the limit')
    .from(source)
    .expect(refusedAppend, 'the value would exceed the limit of 1048576 bytes'),
  scenario('a late redirect does not replace the server that has answered')
    .from(source)
    .expect(nextDestination, 's2'),
  scenario('by default a client gives up after six attempts')
    .from('the documentation of the options')
    .expect(attempts, '6 attempts of 60 ticks'),
];
