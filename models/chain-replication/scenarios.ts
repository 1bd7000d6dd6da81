/**
 * Scenarios of chain replication: request routing, the cost of a run without faults, and the retransmissions of the master and the
 * servers. No invariant covers these, and safety does not depend on them.
 */
import {
  arrive,
  crash,
  type Event,
  type Moves,
  type NodeId,
  type NodeWorld,
  type RunCheck,
  reboot,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Master } from '../../impl/chain-replication/master.ts';
import type { Configuration, Message } from '../../impl/chain-replication/message.ts';
import type { Operation } from '../../impl/chain-replication/store.ts';

const call = (node: NodeId, operation: Operation): Event => ({ type: 'call', node, operation });
const deliver = (message: Message): Event => ({ type: 'deliver', message });
const drop = (message: Message): Event => ({ type: 'drop', message });
const masterInput = (type: 'Failed' | 'Retire', server: NodeId): Event => {
  return { type: 'input', node: 'master', input: { type, server } };
};

const get: Operation = { type: 'get', key: 'x' };
const put = (value: string): Operation => ({ type: 'put', key: 'x', value });
const read = (bound: number): Operation => ({ type: 'read', key: 'x', bound });

const request = (client: NodeId, number: number, operation: Operation) => {
  return { client, number, operation };
};
const ask = (dest: NodeId, asked: ReturnType<typeof request>): Message => {
  return { type: 'Request', source: asked.client, dest, request: asked };
};
/** One request, asked of these servers one after another; all of it is lost, and the client gives up. */
const unanswered = (asked: ReturnType<typeof request>, dests: string): readonly Event[] => [
  call(asked.client, asked.operation),
  ...[...dests].flatMap((dest) => [drop(ask(dest, asked)), timer(asked.client, 'retry')]),
];

const swap: Operation = { type: 'cas', key: 'x', from: null, to: 'v1' };
const first = request('c1', 1, swap);
const update = (source: NodeId, dest: NodeId): Message => {
  return { type: 'Update', source, dest, epoch: 1, position: 1, request: first };
};
const reply: Message = {
  type: 'UpdateReply',
  source: 'c',
  dest: 'c1',
  request: first,
  position: 1,
  answer: true,
};
/** To the end of the chain, and processed there. */
const processed: readonly Event[] = [
  call('c1', first.operation),
  deliver(ask('a', first)),
  timer('a', 'forward'),
  deliver(update('a', 'b')),
  timer('b', 'forward'),
  deliver(update('b', 'c')),
  timer('c', 'commit'),
];

const shorter = (...chain: readonly NodeId[]): Configuration => {
  return { epoch: 2, chain, incarnation: { a: 1, b: 1, c: 1, d: 0 } };
};
const longer = (...chain: readonly NodeId[]): Configuration => {
  return { epoch: 3, chain, incarnation: { a: 1, b: 1, c: 1, d: 1 } };
};
const register = (source: NodeId, incarnation: number): Message => {
  return { type: 'Register', source, dest: 'master', incarnation };
};
const configure = (dest: NodeId, config: Configuration): Message => {
  return { type: 'Configure', source: 'master', dest, config };
};
const retireOf = (server: NodeId): Message => {
  return { type: 'Retire', source: 'master', dest: server, server, incarnation: 1 };
};
const retiredOf = (server: NodeId): Message => {
  return { type: 'Retired', source: server, dest: 'master', server, incarnation: 1 };
};
const [retire, retired] = [retireOf('b'), retiredOf('b')];

/** A read for which it is b's turn. */
const wanted = request('c2', 3, read(0));
const write = request('c1', 1, put('v3'));
const written = (source: NodeId, dest: NodeId): Message => {
  return { type: 'Update', source, dest, epoch: 1, position: 1, request: write };
};
/** An update has reached b, and no later server. */
const dirtyAtB: Moves = [
  call('c2', get),
  'settle' as const,
  call('c2', get),
  'settle' as const,
  call('c1', write.operation),
  deliver(ask('a', write)),
  timer('a', 'forward'),
  deliver(written('a', 'b')),
];
const question: Message = {
  type: 'VersionQuery',
  source: 'b',
  dest: 'c',
  server: 'b',
  tail: 'c',
  request: wanted,
};
const version: Message = {
  type: 'VersionReply',
  source: 'c',
  dest: 'b',
  server: 'b',
  request: wanted,
  version: 0,
};

/** The number of messages of each type, such as `Update 2`, without the periodic ones. */
function costing(wanted: string): RunCheck {
  return ({ steps }) => {
    const sent = new Map<string, number>();
    for (const effect of steps.flatMap(({ effects }) => effects)) {
      if (effect.kind !== 'send' || effect.message.type === 'Register') continue;
      sent.set(effect.message.type, (sent.get(effect.message.type) ?? 0) + 1);
    }
    const costs = [...sent].map(([type, count]) => `${type} ${count}`).join(', ');
    return costs === wanted ? undefined : `it took ${costs}; wanted: ${wanted}`;
  };
}

function answering(wanted: string): RunCheck {
  return ({ world }) => {
    const answers = world.history.map(({ outcome }) =>
      outcome?.type === 'ok' ? String(outcome.output) : (outcome?.type ?? 'none'),
    );
    return answers.join() === wanted ? undefined : `answers: ${answers.join()}; wanted: ${wanted}`;
  };
}

function chained(wanted: string): RunCheck {
  return ({ world }) => {
    const { chain } = ((world.nodes.get('master') as NodeWorld).state as Master).config;
    return chain.join() === wanted ? undefined : `the chain is ${chain.join()}`;
  };
}

export const scenarios: readonly Scenario[] = [
  scenario('a write, a query and a read, without faults')
    .from('van Renesse and Schneider 2004, section 3; Terrace and Freedman 2009, section 2.3')
    .play(call('c1', put('v1')))
    .settle()
    .play(call('c1', get))
    .settle()
    .play(call('c2', read(0)))
    .settle()
    .check(costing('Request 3, Update 2, UpdateReply 1, Ack 2, QueryReply 1, ReadReply 1'))
    .check(answering('null,v1,v1')),
  scenario('a client gets no reply, and tries one server after another')
    .from('impl/chain-replication/client.ts: the configuration of a client may be stale')
    .play(
      unanswered(request('c1', 1, get), 'cccdca'),
      unanswered(request('c1', 2, put('v2')), 'adaaab'),
    )
    .play(unanswered(request('c1', 3, read(0)), 'bcabca'))
    .check(answering('info,info,info')),
  scenario('an answer is lost, and the client asks again')
    .from(
      'van Renesse and Schneider 2004, section 2: a client cannot tell a lost request from a lost answer',
    )
    .play(processed, drop(reply), timer('c1', 'retry'), deliver(ask('c', first)), deliver(reply))
    .settle()
    .check(costing('Request 2, Update 2, UpdateReply 2, Ack 2'), answering('true')),
  scenario('an answer is lost, and the head repeats it')
    .from('impl/chain-replication/client.ts: the retries of an update may never reach the tail')
    .play(processed, drop(reply), timer('c', 'acknowledge'), arrive('Ack c b'))
    .play(timer('b', 'acknowledge'), arrive('Ack b a'))
    .play(timer('c1', 'retry'), drop(ask('c', first)), timer('c1', 'retry'))
    .play(deliver(ask('a', first)))
    .settle()
    .check(costing('Request 3, Update 2, UpdateReply 2, Ack 2'), answering('true')),
  scenario('a client crashes, and starts afresh')
    .from('Liskov and Cowling 2012: a client that recovers continues with larger numbers')
    .play(call('c1', swap))
    .settle()
    .play(reboot('c1'), call('c1', put('v2')))
    .settle()
    .play(call('c1', get))
    .settle()
    .check(answering('true,null,v2')),
  scenario('a server with a dirty key asks the tail which version counts')
    .from('Terrace and Freedman 2009, section 2.3')
    .play(call('c2', get))
    .settle()
    .play(call('c2', get))
    .settle()
    .play(call('c1', put('v3')))
    .settle()
    .play(call('c1', put('v4')), deliver(ask('a', request('c1', 2, put('v4')))))
    .play(timer('a', 'forward'))
    .play(
      deliver({
        type: 'Update',
        source: 'a',
        dest: 'b',
        epoch: 1,
        position: 2,
        request: request('c1', 2, put('v4')),
      } as Message),
    )
    .play(call('c2', read(0)))
    .settle()
    .check(
      costing(
        'Request 5, QueryReply 2, Update 4, UpdateReply 2, Ack 4, VersionQuery 1, VersionReply 1, ReadReply 1',
      ),
    )
    .check(answering('null,null,null,null,v3')),
  scenario('the head crashes, and the chain continues without it')
    .from('van Renesse and Schneider 2004, section 3: the master informs the clients')
    .play({ type: 'crash', node: 'a' } as const, masterInput('Failed', 'a'))
    .play(['b', 'c', 'c1', 'c2', 'c3'].map((dest) => deliver(configure(dest, shorter('b', 'c')))))
    .play(timer('master', 'announce'), drop(configure('b', shorter('b', 'c'))))
    .play(timer('master', 'announce'), drop(configure('c', shorter('b', 'c'))))
    .play(call('c1', first.operation), deliver(ask('b', first)))
    .settle()
    .check(answering('true')),
  scenario('the tail crashes, and the new one first processes its backlog')
    .from(
      'van Renesse and Schneider 2004, section 3: what the old tail answered must not be missing',
    )
    .play(processed, deliver(reply), crash('c'), masterInput('Failed', 'c'))
    .play(['b', 'a', 'c2', 'c3'].map((dest) => deliver(configure(dest, shorter('a', 'b')))))
    // Neither the tail nor a server that queries it returns the older value.
    .play(call('c2', get), arrive('Request c2 b'))
    .play(call('c3', read(0)), arrive('Request c3 a', 'VersionQuery a b'))
    .settle()
    .check(answering('true,v1,v1')),
  scenario('the tail crashes, and the new one processes its backlog before it names a version')
    .from('Terrace and Freedman 2009, section 2.3: the tail names the last committed version')
    .play(processed, deliver(reply), crash('c'), masterInput('Failed', 'c'))
    .play(['b', 'a', 'c3'].map((dest) => deliver(configure(dest, shorter('a', 'b')))))
    .play(call('c3', read(0)), arrive('Request c3 a', 'VersionQuery a b'))
    .settle()
    .check(answering('true,v1')),
  scenario('b crashes before its update has left it, and a sends it to c')
    .from('van Renesse and Schneider 2004, section 3, failure of other servers: Sent is sent again')
    .play(call('c1', first.operation), deliver(ask('a', first)))
    .play(timer('a', 'forward'), deliver(update('a', 'b')), timer('b', 'forward'))
    .play(crash('b'), drop(update('b', 'c')), masterInput('Failed', 'b'))
    .settle()
    .check(answering('true')),
  scenario('a server that joins answers nothing before it has taken over')
    .from('van Renesse and Schneider 2004, section 3, extending a chain')
    .play(call('c2', put('v2')))
    .settle()
    .play(crash('a'), masterInput('Failed', 'a'), timer('d', 'register'), deliver(register('d', 1)))
    .play(['d', 'c1'].map((dest) => deliver(configure(dest, longer('b', 'c', 'd')))))
    .play(call('c1', read(0)), arrive('Request c1 d'))
    .settle()
    .check(answering('null,v2')),
  scenario('an update of an older chain arrives late')
    .from('Oki and Liskov, Viewstamped Replication, 1988: messages carry their view')
    .play(call('c1', put('v1')), arrive('Request c1 a'), timer('a', 'forward'))
    .play(crash('c'), masterInput('Failed', 'c'), deliver(configure('b', shorter('a', 'b'))))
    .play(arrive('Update a b'))
    .settle()
    .check(answering('null')),
  scenario('a server restarts, and the chain names its earlier incarnation')
    .from('Michael et al. 2017: a server that has lost its memory is another one')
    .play(
      crash('a'),
      masterInput('Failed', 'a'),
      reboot('b'),
      deliver(configure('b', shorter('b', 'c'))),
    )
    .settle()
    .play(call('c1', get))
    .settle()
    .check(answering('null')),
  scenario('a server is retired, though messages get lost')
    .from('impl/chain-replication/master.ts: links to the master lose messages')
    .play(masterInput('Retire', 'b'), drop(retire), timer('master', 'announce'), deliver(retire))
    .play(drop(retired), timer('master', 'announce'), deliver(retire), deliver(retired))
    .play(['a', 'c'].map((dest) => deliver(configure(dest, shorter('a', 'c')))))
    .play(['c1', 'c2', 'c3'].map((dest) => drop(configure(dest, shorter('a', 'c')))))
    .settle()
    .play(call('c1', first.operation))
    .settle()
    .check(answering('true')),
  scenario('an answer is lost while two others write')
    .from('impl/chain-replication/store.ts: the last update of each client')
    .play(processed, drop(reply), call('c2', put('v2')), call('c3', put('v3')))
    .settle()
    .play(call('c2', get), deliver(ask('c', request('c2', 2, get))))
    .play(
      deliver({
        type: 'QueryReply',
        source: 'c',
        dest: 'c2',
        request: request('c2', 2, get),
        answer: 'v3',
      } as Message),
    )
    .check(answering('true,null,null,v3'))
    .check(({ world }) =>
      (world.nodes.get('c2')?.timers.size ?? 0) > 0 ? 'c2 waits for what it has' : undefined,
    ),
  scenario('a dirty version is read, since the tail has it')
    .from('Terrace and Freedman 2009, section 2.3')
    .play(dirtyAtB, timer('b', 'forward'), deliver(written('b', 'c')), timer('c', 'commit'))
    .play(call('c2', wanted.operation))
    .settle()
    .check(
      costing(
        'Request 4, QueryReply 2, Update 2, UpdateReply 1, VersionQuery 1, VersionReply 1, ReadReply 1, Ack 2',
      ),
    )
    .check(answering('null,null,null,v3')),
  scenario('the tail names a version that has been overwritten since')
    .from('specs/chain-replication/Craq.tla: a newer one is clean, the client will ask again')
    .play(dirtyAtB, call('c2', wanted.operation), deliver(ask('b', wanted)), deliver(question))
    .play(timer('b', 'forward'), deliver(written('b', 'c')), timer('c', 'commit'))
    .play(timer('c', 'acknowledge'))
    .play(deliver({ type: 'Ack', source: 'c', dest: 'b', epoch: 1, number: 1 } as Message))
    .play(deliver(version))
    .settle()
    .check(answering('null,null,null,v3')),
  scenario('an older configuration arrives late')
    .from('impl/chain-replication/client.ts: links to clients overtake')
    .play({ type: 'crash', node: 'a' } as const, masterInput('Failed', 'a'))
    .play(timer('d', 'register'), deliver(register('d', 1)))
    .play(deliver(configure('c1', longer('b', 'c', 'd'))))
    .play(deliver(configure('c1', shorter('b', 'c'))))
    .play(call('c1', get), drop(ask('d', request('c1', 1, get))))
    .settle()
    .check(answering('null')),
  scenario('a server is retired before it has joined')
    .from('van Renesse and Schneider 2004, section 3')
    .play({ type: 'crash', node: 'a' } as const, masterInput('Failed', 'a'))
    .play(timer('d', 'register'), deliver(register('d', 1)), masterInput('Retire', 'd'))
    .play(deliver(retireOf('d')), deliver(retiredOf('d')))
    .check(chained('b,c')),
  scenario('a chain of three shrinks to a single server')
    .from('van Renesse and Schneider 2004, section 3')
    .play(masterInput('Retire', 'b'), deliver(retire), deliver(retired), reboot('b'))
    .play(masterInput('Retire', 'c'), deliver(retireOf('c')), deliver(retiredOf('c')))
    .check(chained('a')),
  scenario('a Retired message of an earlier incarnation arrives late')
    .from('impl/chain-replication/message.ts: who came back is not who was meant')
    .play(masterInput('Retire', 'b'), deliver(retire), {
      type: 'duplicate',
      message: retired,
    } as const)
    .play(deliver(retired), reboot('b'), timer('b', 'register'), deliver(register('b', 2)))
    .play(masterInput('Retire', 'b'), deliver(retired))
    .check(chained('a,c,b')),
  scenario('the head crashes with an update that it has not passed on, and has not acknowledged')
    .from('van Renesse and Schneider 2004, section 3, failure of the head')
    .play(call('c1', put('v1')), arrive('Request c1 a'))
    // Only a faulty head has this timer.
    .play(({ nodes }) => (nodes.get('a')?.timers.has('commit') ? [timer('a', 'commit')] : []))
    .play(work('a', 'c1'), crash('a'), call('c2', get), work('c2', 'c'))
    .expect(
      ({ world }) => world.history.map(({ outcome }) => outcome?.type ?? 'waits').join(),
      'waits,ok',
    ),
];
