/** Races in packages that run on several simulated hosts, over TCP. */
import net from 'node:net';
import fc from 'fast-check';
import { type Options, unique } from '../../concurrent/concurrent.ts';
import { ignore, load, type Race, sleep, type Untyped } from './race.ts';

/**
 * A broker, a publisher and a subscriber with QoS 2. `allows` gets the number of deliveries of each
 * confirmed message.
 */
async function mqttTest(allows: (deliveries: number) => boolean): Promise<Options<Untyped>> {
  const { Aedes } = await load('aedes');
  const { default: mqtt } = await load('mqtt');
  async function connect(clientId: string): Promise<Untyped> {
    const options = { clientId, clean: false, keepalive: 0, reconnectPeriod: 100 };
    return (await mqtt.connectAsync('mqtt://broker:1883', options)).on('error', ignore);
  }
  return {
    async create(env) {
      const [confirmed, received]: [string[], string[]] = [[], []];
      await env.host('broker', async () =>
        net.createServer((await Aedes.createBroker()).handle).listen(1883),
      );
      const hosts = {
        pub: await env.host('pub', () => connect('pub')),
        sub: await env.host('sub', async () =>
          (await connect('sub'))
            .on('message', (_topic: string, payload: Buffer) => received.push(`${payload}`))
            .subscribeAsync('topic', { qos: 2 }),
        ),
      };
      return {
        async publish(value: number) {
          await hosts.pub.call((client) => client.publishAsync('topic', `${value}`, { qos: 2 }));
          confirmed.push(`${value}`);
        },
        disconnect: (name: keyof typeof hosts) => hosts[name].inject('disconnect'),
        deliveries: () => confirmed.map((text) => received.filter((each) => each === text).length),
      };
    },
    calls: { publish: { value: unique }, disconnect: { name: fc.constantFrom('pub', 'sub') } },
    async atEnd({ deliveries }, env) {
      await sleep(5000);
      for (const count of deliveries())
        env.assert(allows(count), `a confirmed message arrives ${count} times`);
    },
    indeterminate: /Connection closed/,
    earlyTimersMax: 0,
  };
}

/**
 * liferaft leaves the transport to a subclass. This one opens a connection for each packet and its
 * reply.
 */
function overTcp(Raft: Untyped): Untyped {
  const onPacket = (socket: net.Socket, handle: (packet: unknown) => void): net.Socket =>
    socket.on('error', ignore).once('data', (bytes) => handle(JSON.parse(`${bytes}`)));
  return class extends Raft {
    initialize(): void {
      const serve = (socket: net.Socket): void => {
        const reply = async (packet: unknown) => socket.end(JSON.stringify(await packet) ?? '');
        onPacket(socket, (packet) => this.emit('data', packet, reply));
      };
      net.createServer(serve).listen(7000);
    }
    write(packet: unknown, done: (error: undefined, reply: unknown) => void): void {
      const socket = onPacket(net.connect(7000, this.address), (reply) => done(undefined, reply));
      socket.write(JSON.stringify(packet));
    }
  };
}

/** All nodes commit the same sequence of commands. */
const liferaft: Race = {
  name: 'liferaft',
  report: /commits \d+ where another node committed \d+/,
  async test() {
    const { default: Raft } = await load('@markwylde/liferaft');
    const { default: Log } = await load('@markwylde/liferaft/log.js');
    const { default: adapter } = await load('memdown');
    const Server = overTcp(Raft);
    const names = ['s1', 's2', 's3'];
    const options = { Log, adapter, heartbeat: 100, 'election min': 250, 'election max': 500 };
    return {
      async create(env) {
        const chosen: number[] = [];
        function main(name: string): Untyped {
          const server = new Server(name, { ...options });
          for (const other of names) server.join(other);
          let index = 0;
          return server.on('commit', (command: number) => {
            chosen[index] ??= command;
            const first = chosen[index++];
            env.assert(
              command === first,
              `${name} commits ${command} where another node committed ${first}`,
            );
          });
        }
        const hosts = await Promise.all(names.map((name) => env.host(name, () => main(name))));
        await sleep(600);
        const leader = () => hosts.find(({ app }) => app.state === Raft.LEADER);
        return { submit: async (value: number) => leader()?.call((app) => app.command(value)) };
      },
      calls: { submit: { value: unique }, sleep: { ms: fc.constantFrom(50, 600) } },
      atEnd: () => sleep(500),
      refusals: /NOTLEADER/,
    };
  },
};

export const networkRaces: readonly Race[] = [
  {
    name: 'aedes-duplicate',
    report: /arrives [2-9] times/,
    test: () => mqttTest((count) => count <= 1),
  },
  { name: 'aedes-loss', report: /arrives 0 times/, test: () => mqttTest((count) => count >= 1) },
  liferaft,
];
