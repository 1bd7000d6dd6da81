/** Automatic mutants that are no bugs: what they change shows nowhere, and why. By the names that `mutants --automatic` gives. */

/** The guard is that of the specification; where the code calls the function it is never false. */
const neverFalse = {
  'service.ts acknowledge: !isActive(server) => false':
    'its timer is set while the action is due and cancelled where it is not (isDue, NoIdleTimer)',
  'service.ts acknowledge: announced >= committed => announced > committed':
    'its timer is set while the action is due and cancelled where it is not (isDue, NoIdleTimer)',
  'service.ts acknowledge: announced >= committed => false':
    'its timer is set while the action is due and cancelled where it is not (isDue, NoIdleTimer)',
  "service.ts commit: role !== 'Tail' => false":
    'its timer is set while the action is due and cancelled where it is not (isDue, NoIdleTimer)',
  'service.ts forward: !isActive(server) => false':
    'its timer is set while the action is due and cancelled where it is not (isDue, NoIdleTimer)',
  "membership.ts handOver: role !== 'Tail' => false":
    'its timer is set while the action is due and cancelled where it is not (isDue, NoIdleTimer)',
  'membership.ts handOver: forwarded !== hist.size => false':
    'its timer is set while the action is due and cancelled where it is not (isDue, NoIdleTimer)',
  'client.ts invoke: client.open !== undefined => false':
    'who drives a client lets it have one operation open (impl/protocol.ts)',
  'client.ts receiveReply: message.request.client !== client.self => false':
    'a reply goes to the client of its request',
  "service.ts answerQuery: request.operation.type !== 'get' => false":
    'called for what receiveRequest has told apart',
  'service.ts acceptUpdate: isQuery(message.request.operation) => false':
    'called for what receiveRequest has told apart',
  "store.ts isQuery: operation.type === 'get' || operation.type === 'read' => operation.type === 'get'":
    'nobody asks it of a read and needs the answer: receiveRequest tells reads apart, and serverToAsk asks everybody in turn',
  'membership.ts receiveRetire: message.server !== self => false':
    'the master sends it to the server that it names',
  "membership.ts receiveRetire: role !== 'Spare' && !isActive(server) => false":
    'who is neither has retired: it stops once more and says the same, as sayRetiredAgain does',
  "membership.ts sayRetiredAgain: server.role !== 'Retired' => false":
    'called after receiveRetire has refused: the incarnation is another one, which the next guard asks, or it has retired',
  'membership.ts sayRetiredAgain: message.incarnation !== server.incarnation => false':
    'an old request meets one that has retired since: it says of itself what it has said',
  'craq.ts queryVersion: dirty(server, operation.key).length <= operation.bound => false':
    'called after readClean has refused: too many are dirty, or it is no member, which is asked first',
  'craq.ts queryVersion: dirty(server, operation.key).length <= operation.bound => dirty(server, operation.key).length < operation.bound':
    'called after readClean has refused: too many are dirty, or it is no member, which is asked first',
  "membership.ts receiveHandOver: server.role !== 'Joining' => false":
    'a tail hands over to its successor in the same epoch, and the successor of a tail is joining',
  'service.ts receiveUpdate: message.position !== server.hist.size + 1 => false':
    'links are FIFO, and the predecessor goes on from where the successor has said that it is',
  'master.ts addServer: 0 => 1':
    'receiveRegister, which alone calls it, has refused a life that is known',
  'master.ts addServer: config.incarnation[server] ?? 0 => 0':
    'receiveRegister, which alone calls it, has refused a life that is known',
  'master.ts addServer: life <= (config.incarnation[server] ?? 0) => false':
    'receiveRegister, which alone calls it, has refused a life that is known',
  'master.ts addServer: life <= (config.incarnation[server] ?? 0) => life < (config.incarnation[server] ?? 0)':
    'receiveRegister, which alone calls it, has refused a life that is known',
  'master.ts receiveRegister: 0 => 1': 'a configuration has an incarnation for every server',
  'master.ts askToRetire: 0 => 1': 'a configuration has an incarnation for every server',
  'master.ts masterProgram.timeout: hasNews(master) ? [rearm] : [] => [rearm]':
    'every step of the master is news, and news does not end: the epoch only grows',
  'master.ts withTimer: step === undefined || hasNews(was) || !hasNews(step.state) => step === undefined || hasNews(was)':
    'every step of the master is news, and news does not end: the epoch only grows',
} as const;

/** What is changed shows in no state that the code can be in, or to nobody. */
const nobodySees = {
  'server-program.ts isDue: isActive(server) && before(server) !== undefined => (before(server) !== undefined)':
    'who is in no chain is empty: its view has epoch 0 and nobody in it, and forwarded is -1',
  'server-program.ts isDue: isActive(server) && forwarded >= 0 => (forwarded >= 0)':
    'who is in no chain is empty: its view has epoch 0 and nobody in it, and forwarded is -1',
  'server.ts isCurrent: isActive(server) && message.epoch === server.view.epoch => message.epoch === server.view.epoch':
    'who is in no chain is empty: its view has epoch 0 and nobody in it, and forwarded is -1',
  'membership.ts receiveAttach: isActive(server) && server.view.epoch === config.epoch => server.view.epoch === config.epoch':
    'who is in no chain is empty: its view has epoch 0 and nobody in it, and forwarded is -1',
  "server-program.ts isDue: role === 'Tail' && behind(server) !== undefined => (role === 'Tail')":
    'a server without a successor has forwarded -1, which is no length',
  'membership.ts receiveAttach: isNews ? roleUnder(config, server) : server.role => roleUnder(config, server)':
    'in the same configuration an active server with a successor has the role that it has',
  'membership.ts mayAdopt: config.chain.includes(self) && config.incarnation[self] === incarnation => config.incarnation[self] === incarnation':
    'configurations go to those in their chain, and who has left it in this life has failed or retired',
  'message.ts successor: index < 0 ? undefined : config.chain[index + 1] => config.chain[index + 1]':
    'who is not in a chain has the empty one for its view',
  'message.ts position: indexOf => lastIndexOf': 'nobody is in a chain twice',
  "client.ts clientProgram.receive: asks === 'chain' ? learn(client, message.config) : undefined => learn(client, message.config)":
    'who asks everybody asks the same whatever it has learned',
  'client.ts learn: epoch <= client.epoch => epoch < client.epoch':
    'an epoch has one configuration: it learns what it knows',
  "service.ts answerAgain: server.role !== 'Tail' => false":
    "a server's store holds what the tail has processed, so the answer is the tail's; it comes more often",
} as const;

/** An order that nobody relies on, or how long something takes. */
const orderAndTime = {
  "client.ts isReply: 'UpdateReply', 'QueryReply' => 'QueryReply', 'UpdateReply'":
    'a list in which something is looked for',
  "client.ts isReply: 'QueryReply', 'ReadReply' => 'ReadReply', 'QueryReply'":
    'a list in which something is looked for',
  "server-program.ts timers: 'handOver', 'register' => 'register', 'handOver'":
    'timers are set in one order or the other; any may fire first',
  'master.ts announce: ...tellServers(master), ...tellClients(master) => ...tellClients(master), ...tellServers(master)':
    'its links have no order, and the master does not fail between two sendings',
  'master.ts masterProgram.timeout: ...(master.config.epoch > 1 ? tellServers(master) : []), ...askToRetire(master) => ...askToRetire(master), ...(master.config.epoch > 1 ? tellServers(master) : [])':
    'its links have no order, and the master does not fail between two sendings',
  'chain-replication.ts chainReplication: master, ...clients => ...clients, master':
    'the order in which nodes are listed is nothing that the protocol knows',
  'chain-replication.ts chainReplication: ...servers, master => master, ...servers':
    'the order in which nodes are listed is nothing that the protocol knows',
  'master.ts withTimer: step === undefined || hasNews(was) => (step === undefined)':
    'a timer that is set is set once more: it takes longer',
  'server-program.ts withTimers: isWanted && !isSet => isWanted':
    'a timer that is set is set once more: it takes longer',
  'server-program.ts withTimers: !isWanted && isSet => !isWanted':
    'a timer that is not set is cancelled',
} as const;

export const equivalents: Readonly<Record<string, string>> = {
  ...neverFalse,
  ...nobodySees,
  ...orderAndTime,
};
