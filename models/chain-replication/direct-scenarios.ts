/** Scenarios that drive one node directly, for orders of commands and messages that random histories rarely have. */
import { type NodeId, type Scenario, scenario } from 'lockstep/model';
import { chainReplication } from '../../impl/chain-replication/chain-replication.ts';
import type { ClientOptions } from '../../impl/chain-replication/client.ts';
import type { Master, MasterInput } from '../../impl/chain-replication/master.ts';
import type { Message } from '../../impl/chain-replication/message.ts';
import type { Server } from '../../impl/chain-replication/server.ts';
import { DirectNode, messagesIn } from '../lib/direct-node.ts';

const source = 'the README: a retirement needs a successor';
const fencing = 'impl/chain-replication/message.ts: epochs and incarnations';

const options = {
  servers: ['a', 'b', 'c'],
  founders: ['a', 'b'],
  clients: ['alice'],
  chainLength: 3,
};
const protocol = chainReplication(options);

const retire = (server: NodeId): MasterInput => ({ type: 'Retire', server });
const failed = (server: NodeId): MasterInput => ({ type: 'Failed', server });

function report(
  type: 'Register' | 'CaughtUp' | 'Retired',
  server: NodeId,
  incarnation: number,
): Message {
  const message = { source: server, dest: 'master', incarnation };
  return type === 'Retired' ? { type, server, ...message } : { type, ...message };
}

const masterAfter =
  (...events: readonly (MasterInput | Message)[]) =>
  (): string => {
    const master = new DirectNode<Message, Master>(protocol, 'master');
    for (const event of events) {
      if ('dest' in event) master.deliver(event);
      else master.input(event);
    }
    const { config, leaving } = master.state;
    return `chain ${config.chain.join(' ')}, retiring ${leaving ?? 'none'}`;
  };

/** Server b has failed, and its second incarnation is joining. */
const rejoining = [failed('b'), report('Register', 'b', 2)];

/** Server c is joining in epoch 3. */
const roleAfterHandOver = (epoch: number) => (): string => {
  const server = new DirectNode<Message, Server>(protocol, 'c');
  const config = { epoch: 3, chain: ['a', 'c'], incarnation: { a: 1, b: 1, c: 1 } };
  server.deliver(
    { type: 'Configure', source: 'master', dest: 'c', config },
    { type: 'HandOver', source: epoch === 3 ? 'a' : 'b', dest: 'c', epoch, committed: 0 },
  );
  return server.state.role;
};

const askedBy = (asks: ClientOptions['asks']) => (): string => {
  const client = new DirectNode(chainReplication({ ...options, asks }), 'alice');
  const requests = messagesIn<Message>(client.invoke({ type: 'get', key: 'x' }));
  return requests.map(({ dest }) => dest).join(' ');
};

export const directScenarios: readonly Scenario[] = [
  scenario('a client sends a query to the tail, or to all servers')
    .from('the documentation of `asks`')
    .expect(askedBy('chain'), 'b')
    .expect(askedBy('everybody'), 'a b c'),
  scenario('the master retires one server at a time, and only a server of the chain')
    .from(source)
    .expect(masterAfter(retire('a'), retire('b')), 'chain a b, retiring a')
    .expect(masterAfter(retire('c')), 'chain a b, retiring none'),
  scenario('the chain does not become empty if the other server fails during a retirement')
    .from(source)
    .expect(
      masterAfter(retire('a'), failed('b'), report('Retired', 'a', 1)),
      'chain a, retiring a',
    ),
  scenario('a CaughtUp message of an earlier incarnation does not allow a retirement')
    .from(fencing)
    .expect(
      masterAfter(...rejoining, report('CaughtUp', 'b', 1), retire('a')),
      'chain a b, retiring none',
    )
    .expect(
      masterAfter(...rejoining, report('CaughtUp', 'b', 2), retire('a')),
      'chain a b, retiring a',
    ),
  scenario('a joining server ignores a hand-over of an earlier epoch')
    .from(fencing)
    .expect(roleAfterHandOver(2), 'Joining')
    .expect(roleAfterHandOver(3), 'Tail'),
];
