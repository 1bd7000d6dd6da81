/**
 * Known bugs: windows that shrink too often, too little or to zero, and windows that grow without
 * evidence.
 */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const reaction = 'impl/congestion-control/reaction.ts';
const cubic = 'impl/congestion-control/cubic.ts';
const client = 'impl/congestion-control/client.ts';
const sender = 'impl/congestion-control/sender.ts';
const queue = 'impl/congestion-control/queue.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a partial ACK ends fast recovery',
    source: 'Fall and Floyd, Simulation-based Comparisons of Tahoe, Reno and SACK TCP, 1996',
    harm: 'Two losses in one window halve it twice or cost a timeout, so the transfer slows down.',
    code: [
      patch(
        reaction,
        'ack',
        `phase === 'timeout' ? feedback.acked > recover : feedback.acked >= recover`,
        `phase !== 'timeout' || feedback.acked > recover`,
      ),
    ],
    spec: brokenSpec('MCCongestionControlBrokenReno.cfg', 'HalveOncePerWindowProp'),
  },
  {
    name: 'the retransmission timer is not restarted after a timeout',
    source: 'RFC 6298, section 5.6',
    harm: 'If a retransmission is lost too, the transfer hangs for ever.',
    code: [patch(client, 'clientProgram', 'return withTimer(', 'return ((step) => step)(')],
    spec: brokenSpec('MCCongestionControlBrokenNoTimer.cfg', 'AvoidsCollapseProp'),
    demonstration: 'the loss of the last packet needs a timeout',
  },
  {
    name: 'a timeout does not reduce the window',
    source: 'Nagle, RFC 896, 1984: congestion collapse',
    harm: 'Senders retransmit whole windows into a congested network, until little new data arrives.',
    code: [patch(reaction, 'rto', 'context.controller.restart(window)', 'flow.window')],
    spec: brokenSpec('MCCongestionControlBrokenNoRestart.cfg', 'SsthreshRuleProp'),
    demonstration: 'a timeout restarts slow start with one packet',
  },
  {
    name: 'the window grows while the sender is application-limited',
    source: 'RFC 7661; RFC 9002, section 7.8',
    harm: 'A later transfer starts with a burst that overflows the shared queue.',
    code: [patch(reaction, 'grown', 'if (inflight(flow) + 1 <= window.cwnd) return window;', '')],
    spec: brokenSpec('MCCongestionControlBrokenIdleGrowth.cfg', 'GrowthIsEarnedProp'),
    demonstration: 'short transfers do not open the window',
  },
  {
    name: 'duplicate ACKs grow the window',
    source: 'Savage et al., TCP Congestion Control with a Misbehaving Receiver, 1999',
    harm: 'A receiver that repeats its ACKs takes the bandwidth of all other flows.',
    code: [
      patch(
        reaction,
        'dupAck',
        'return { flow: { ...flow, dups }, sends: [] };',
        `const window = { ...flow.window, cwnd: flow.window.cwnd + 1 };
         return { flow: { ...flow, dups, window }, sends: [] };`,
      ),
    ],
    spec: brokenSpec('MCCongestionControlBrokenAnyAck.cfg', 'GrowthIsEarnedProp'),
    demonstration: 'three duplicate ACKs trigger a fast retransmit',
  },
  {
    name: 'CUBIC forgets the window of the last loss',
    source: 'RFC 9438, section 4.7',
    harm: 'After each loss the sender needs much longer to regain its rate.',
    code: [
      patch(cubic, 'reduce', 'curve: { peak, prior: cwnd }', 'curve: { peak: 0, prior: cwnd }'),
    ],
  },
  {
    name: 'retransmissions after a timeout give RTT samples',
    source: 'RFC 6298, section 3 (Karn)',
    harm: 'The RTO becomes far too short, and spurious timeouts slow the transfer down.',
    code: [patch(sender, 'send', ' && last > flow.recover', '')],
    spec: brokenSpec('MCRttSamplingBrokenAnyPacket.cfg', 'KarnInv'),
  },
  {
    name: 'a full queue always drops the arriving packet',
    source: 'RFC 2309, section 2: lock-out',
    harm: 'Other senders keep the queue full, and a transfer waits through one timeout after another.',
    code: [patch(queue, 'pushOut', 'counts.get(sender) === most', 'true')],
  },
];
