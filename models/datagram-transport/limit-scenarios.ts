/** Scenarios at the limits of an endpoint. Most call its handlers directly, with packets that no correct peer sends in this order. */
import { reboot, type Scenario, scenario } from 'lockstep/model';
import type { Acked, Controller } from '../../impl/congestion-control/controller.ts';
import { newReno } from '../../impl/congestion-control/new-reno.ts';
import { datagramTransport } from '../../impl/datagram-transport/datagram-transport.ts';
import { endpointProgram } from '../../impl/datagram-transport/endpoint.ts';
import { type Settings, settingsOf } from '../../impl/datagram-transport/options.ts';
import { bytesOf, type Frame, type Packet } from '../../impl/datagram-transport/packet.ts';
import type { Endpoint } from '../../impl/datagram-transport/state.ts';
import { compactedCount } from '../lib/compacted-count.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { victim } from './scopes.ts';

/** Each step returns the types of the frames that the server sends. */
interface Server {
  write(data: string): readonly string[];
  receive(number: number, frame: Frame, path?: number): readonly string[];
  timeout(timer: string): readonly string[];
  wait(ticks: number): void;
}

function serverWith(options: Partial<Settings>): Server {
  const program = endpointProgram(settingsOf(options));
  let now = { monotonic: 0, wall: 0 };
  let state: Endpoint = program.start('server', [], new Map(), now).state;
  const take = (step: ReturnType<typeof program.receive>): readonly string[] => {
    state = step?.state ?? state;
    return (step?.effects ?? []).flatMap((effect) =>
      effect.kind === 'send' && effect.message.type === 'Packet' ? effect.message.frame.type : [],
    );
  };
  const header = { type: 'Packet', source: 'client', dest: 'server', connection: 1 } as const;
  return {
    write: (data) => take(program.call?.(state, { type: 'write', stream: 0, data }, now)),
    receive(number, frame, path = state.path) {
      const packet: Packet = { ...header, path, number, frame };
      return take(program.receive(state, packet, now));
    },
    timeout: (timer) => take(program.timeout?.(state, timer, now)),
    wait(ticks) {
      now = { ...now, monotonic: now.monotonic + ticks };
    },
  };
}

const ackUpTo = (largest: number): Frame => ({ type: 'Ack', ranges: [[1, largest]] });
const summary = (...steps: readonly (readonly string[])[]): string =>
  steps.map((sent) => sent.join(' ') || 'nothing').join('; ');

/** What the controller is told when two packets are sent at tick 7, and acknowledged at tick 12. */
function samples(): string {
  const seen: Acked[] = [];
  const controller: Controller = {
    ...newReno,
    grow(window, acked) {
      seen.push(acked);
      return window;
    },
  };
  const server = serverWith({ controller, initialWindow: 2, frameBytes: 1 });
  server.wait(7);
  server.write('ab');
  server.wait(5);
  server.receive(1, ackUpTo(2));
  return seen.map(({ count, now, trip }) => `${count} at ${now} ms, RTT ${trip} ms`).join('; ');
}

function isPublishable(bytes: number): boolean {
  const operation = { type: 'publish', value: 'x'.repeat(bytes) };
  return datagramTransport().validateOperation?.(operation, 'client') === undefined;
}

export const limitScenarios: readonly Scenario[] = [
  scenario('a duplicate of a packet whose range is forgotten is discarded')
    .from('RFC 9000, section 13.2.3')
    .expect(() => {
      const server = serverWith({ rangesMax: 1 });
      return summary(...[1, 3, 1].map((number) => server.receive(number, { type: 'Ping' })));
    }, 'Ack; Ack; nothing'),
  scenario('an ACK of the next packet number, which is not yet sent, is ignored')
    .from('RFC 9000, sections 13.1 and 21.4')
    .expect(() => {
      const server = serverWith({ initialWindow: 1, windowMax: 1, frameBytes: 1 });
      return summary(
        server.write('ab'),
        server.receive(1, ackUpTo(2)),
        server.receive(2, ackUpTo(1)),
      );
    }, 'Stream; nothing; Stream'),
  scenario('a packet of the size of a challenge pays for exactly three')
    .from('RFC 9000, section 8')
    .expect(() => {
      const server = serverWith({});
      const first = server.receive(1, { type: 'Snapshot', sequence: 1, value: '' }, victim);
      const sent = [first, ...[1, 2, 3].map(() => server.timeout('challenge'))].flat();
      return `${sent.filter((type) => type === 'PathChallenge').length} challenges`;
    }, '3 challenges'),
  scenario('a credit counts as its header and three numbers against the amplification limit')
    .from('the README: sizes')
    .expect(() => `${bytesOf({ type: 'Credit', stream: 0, limit: 1, totalLimit: 1 })}`, '45'),
  scenario('the controller is told of each acknowledged packet, with times in milliseconds')
    .from('RFC 9438, section 4.2: the curve is a function of real time')
    .expect(samples, '1 at 120 ms, RTT 50 ms', '1 at 120 ms, RTT 50 ms'),
  scenario('a snapshot has at most 1,200 bytes')
    .from('the README: sizes')
    .expect(() => `${[1_200, 1_201].filter(isPublishable)}`, '1200'),
  scenario('compaction keeps only the last connection')
    .from('the disk must not grow with the number of restarts')
    .play(reboot('server'), reboot('server'))
    .expect(compactedCount('server'), '3 records compact to 1'),
  refusedOptions<Partial<Settings>>(
    datagramTransport,
    [
      [{ streams: 0 }, 'streams must be'],
      [{ initialWindow: 3, windowMax: 2 }, 'initialWindow must be at most windowMax'],
      [{ probeTicksMin: 3, probeTicksMax: 2 }, 'probeTicksMin must be at most probeTicksMax'],
    ],
    [{ initialWindow: 2, windowMax: 2, probeTicksMin: 2, probeTicksMax: 2 }],
  ),
];
