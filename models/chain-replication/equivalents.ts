/** Equivalent automatic mutants, by the names that `mutants --automatic` gives, each with the reason why it has no observable effect. */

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
    'the driver gives a client one open operation at most (impl/protocol.ts)',
  'client.ts receiveReply: message.request.client !== client.self => false':
    'a reply goes to the client of its request',
  "service.ts answerQuery: request.operation.type !== 'get' => false":
    'receiveRequest has already distinguished the kinds of requests',
  'service.ts acceptUpdate: isQuery(message.request.operation) => false':
    'receiveRequest has already distinguished the kinds of requests',
  'membership.ts receiveRetire: message.server !== self => false':
    'the master sends it to the server that it names',
  "membership.ts receiveRetire: role !== 'Spare' && !isActive(server) => false":
    'any other server has retired, and repeats its report, as repeatRetired does',
  "membership.ts repeatRetired: server.role !== 'Retired' => false":
    'it runs after receiveRetire has refused: the incarnation differs, which the next guard checks, or the server has retired',
  'membership.ts repeatRetired: message.incarnation !== server.incarnation => false':
    'a stale request reaches a server that has retired since, which repeats its report',
  'craq.ts queryVersion: dirty(server, operation.key).length <= operation.bound => false':
    'it runs after readClean has refused: too many versions are dirty, or the server is not a member, which is checked first',
  'craq.ts queryVersion: dirty(server, operation.key).length <= operation.bound => dirty(server, operation.key).length < operation.bound':
    'it runs after readClean has refused: too many versions are dirty, or the server is not a member, which is checked first',
  "membership.ts receiveHandOver: server.role !== 'Joining' => false":
    'a tail hands over to its successor in the same epoch, and the successor of a tail is joining',
  'service.ts receiveUpdate: message.position !== server.hist.size + 1 => false':
    'links are FIFO, and the predecessor continues from the position that the successor has reported',
  'master.ts addServer: 0 => 1':
    'its only caller, receiveRegister, has refused a known incarnation',
  'master.ts addServer: config.incarnation[server] ?? 0 => 0':
    'its only caller, receiveRegister, has refused a known incarnation',
  'master.ts addServer: incarnationNumber <= (config.incarnation[server] ?? 0) => false':
    'its only caller, receiveRegister, has refused a known incarnation',
  'master.ts addServer: incarnationNumber <= (config.incarnation[server] ?? 0) => incarnationNumber < (config.incarnation[server] ?? 0)':
    'its only caller, receiveRegister, has refused a known incarnation',
  'master.ts receiveRegister: 0 => 1': 'a configuration has an incarnation for every server',
  'master.ts askToRetire: 0 => 1': 'a configuration has an incarnation for every server',
  'master.ts masterProgram.timeout: needsAnnouncing(master) ? [rearm] : [] => [rearm]':
    'every step of the master needs announcing, and that does not end: the epoch only grows',
  'master.ts withTimer: step === undefined || needsAnnouncing(was) || !needsAnnouncing(step.state) => step === undefined || needsAnnouncing(was)':
    'every step of the master needs announcing, and that does not end: the epoch only grows',
} as const;

/** The change has no effect in any reachable state. */
const unobservable = {
  'server-program.ts isDue: isActive(server) && predecessorOf(server) !== undefined => (predecessorOf(server) !== undefined)':
    'a server in no chain is empty: its view has epoch 0 and no members, and forwarded is -1',
  'server-program.ts isDue: isActive(server) && forwarded >= 0 => (forwarded >= 0)':
    'a server in no chain is empty: its view has epoch 0 and no members, and forwarded is -1',
  'server.ts isCurrent: isActive(server) && message.epoch === server.view.epoch => message.epoch === server.view.epoch':
    'a server in no chain is empty: its view has epoch 0 and no members, and forwarded is -1',
  'membership.ts receiveAttach: isActive(server) && server.view.epoch === config.epoch => server.view.epoch === config.epoch':
    'a server in no chain is empty: its view has epoch 0 and no members, and forwarded is -1',
  "server-program.ts isDue: role === 'Tail' && successorOf(server) !== undefined => (role === 'Tail')":
    'a server without a successor has forwarded -1, which is not a valid length',
  'membership.ts receiveAttach: isNewer ? roleUnder(config, server) : server.role => roleUnder(config, server)':
    'in the same configuration an active server with a successor has the role that it has',
  'membership.ts mayAdopt: config.chain.includes(self) && config.incarnation[self] === incarnation => config.incarnation[self] === incarnation':
    'configurations go only to their members, and an incarnation that has left the chain has failed or retired',
  'message.ts successor: index < 0 ? undefined : config.chain[index + 1] => config.chain[index + 1]':
    'a server in no chain has the empty view',
  'message.ts position: indexOf => lastIndexOf': 'no server is in a chain twice',
  "client.ts clientProgram.receive: asks === 'chain' ? learn(client, message.config) : undefined => learn(client, message.config)":
    'a client that sends to all servers does so whatever configuration it has learned',
  'client.ts learn: epoch <= client.epoch => epoch < client.epoch':
    'an epoch has one configuration, so adopting it again changes nothing',
} as const;

/** The change affects only an order or a duration that no guarantee depends on. */
const orderAndTime = {
  "client.ts isReply: 'UpdateReply', 'QueryReply' => 'QueryReply', 'UpdateReply'":
    'a list in which something is looked for',
  "client.ts isReply: 'QueryReply', 'ReadReply' => 'ReadReply', 'QueryReply'":
    'a list in which something is looked for',
  "server-program.ts timers: 'handOver', 'register' => 'register', 'handOver'":
    'timers are set in one order or the other; any may fire first',
  'master.ts announce: ...configureServers(master), ...configureClients(master) => ...configureClients(master), ...configureServers(master)':
    'its links have no order, and the master does not fail between two sendings',
  'master.ts masterProgram.timeout: ...(master.config.epoch > 1 ? configureServers(master) : []), ...askToRetire(master) => ...askToRetire(master), ...(master.config.epoch > 1 ? configureServers(master) : [])':
    'its links have no order, and the master does not fail between two sendings',
  'chain-replication.ts chainReplication: master, ...clients => ...clients, master':
    'the order in which nodes are listed is nothing that the protocol knows',
  'chain-replication.ts chainReplication: ...servers, master => master, ...servers':
    'the order in which nodes are listed is nothing that the protocol knows',
  'server-program.ts withTimers: !isWanted && isSet => !isWanted':
    'a timer that is not set is cancelled',
} as const;

export const equivalents: Readonly<Record<string, string>> = {
  ...neverFalse,
  ...unobservable,
  ...orderAndTime,
};
