/** Known bugs: windows that shrink too often, too little or to zero, and windows that grow without evidence. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const reaction = 'impl/congestion-control/reaction.ts';
const newReno = 'impl/congestion-control/new-reno.ts';
const cubic = 'impl/congestion-control/cubic.ts';
const client = 'impl/congestion-control/client.ts';
const sender = 'impl/congestion-control/sender.ts';
const queue = 'impl/congestion-control/queue.ts';
const receiver = 'impl/congestion-control/receiver.ts';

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
    shownBy: 'two losses in one window halve it once',
  },
  {
    name: 'every ECN mark halves the window',
    source: 'RFC 3168, section 6.1.2: once for each window of data',
    harm: 'One long queue shrinks the window to a single packet, and the link goes idle.',
    code: [
      patch(reaction, 'receiveAck', ' && feedback.acked > flow.recover && !isReacting(flow)', ''),
    ],
    shownBy: 1,
    spec: brokenSpec('MCCongestionControlBrokenEachMark.cfg', 'HalveOncePerWindowProp'),
  },
  {
    name: 'the window can shrink to zero',
    source: 'RFC 5681, equation 4: the threshold is at least two packets',
    harm: 'The sender never sends again, and its transfer hangs.',
    code: [
      patch(
        newReno,
        'reduce',
        'Math.max(half, cwndMin)), ssthresh: Math.max(half, 2)',
        'half), ssthresh: half',
      ),
    ],
    spec: brokenSpec('MCCongestionControlBrokenNoFloor.cfg', 'AvoidsCollapseProp'),
    shownBy: 'refine',
  },
  {
    name: 'the retransmission timer is not restarted after a timeout',
    source: 'RFC 6298, section 5.6',
    harm: 'If a retransmission is lost too, the transfer hangs for ever.',
    code: [patch(client, 'clientProgram', 'return withTimer(', 'return ((step) => step)(')],
    spec: brokenSpec('MCCongestionControlBrokenNoTimer.cfg', 'AvoidsCollapseProp'),
    shownBy: 'during an outage, one packet is retransmitted with exponential backoff',
  },
  {
    name: 'a timeout does not reduce the window',
    source: 'Nagle, RFC 896, 1984: congestion collapse',
    harm: 'Senders retransmit whole windows into a congested network, until little new data arrives.',
    code: [patch(reaction, 'rto', 'context.controller.restart(window)', 'flow.window')],
    spec: brokenSpec('MCCongestionControlBrokenNoRestart.cfg', 'SsthreshRuleProp'),
    shownBy: 'a timeout restarts slow start with one packet',
  },
  {
    name: 'the window grows while the sender is application-limited',
    source: 'RFC 7661; RFC 9002, section 7.8',
    harm: 'A later transfer starts with a burst that overflows the shared queue.',
    code: [patch(reaction, 'grown', 'if (inflight(flow) + 1 <= window.cwnd) return window;', '')],
    spec: brokenSpec('MCCongestionControlBrokenIdleGrowth.cfg', 'GrowthIsEarnedProp'),
    shownBy: 'short transfers do not open the window',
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
    shownBy: 'three duplicate ACKs trigger a fast retransmit',
  },
  {
    name: 'duplicate ACKs after a timeout count as a new loss',
    source: 'RFC 6582, section 4: duplicates after a timeout',
    harm: 'Packets that have already arrived are retransmitted, and waste the link.',
    code: [
      patch(
        reaction,
        'isLoss',
        `(phase === 'open' || phase === 'reduced')`,
        `phase !== 'recovery'`,
      ),
    ],
    shownBy: 'duplicate ACKs after a spurious timeout show no loss',
  },
  {
    name: 'the sender ignores the receive window',
    source: 'RFC 5681, section 3.1: the smaller of both windows',
    harm: 'The server drops packets that have already crossed the bottleneck.',
    code: [patch(sender, 'send', 'acked + windowMax, ', '')],
    shownBy: 14,
    spec: brokenSpec('MCCongestionControlBrokenNoRoom.cfg', 'BoundedMemoryInv'),
  },
  {
    name: 'out-of-order packets never expire',
    source: 'RFC 1122, section 3.3.2: the reassembly timeout',
    harm: "The packets of senders that have gone stay in the server's memory for ever.",
    code: [patch(receiver, 'reassemblyTimer', 'outOfOrder.size > 0', 'false')],
    shownBy: 'out-of-order packets of a crashed sender expire',
  },
  {
    name: 'CUBIC forgets the window of the last loss',
    source: 'RFC 9438, section 4.7',
    harm: 'After each loss the sender needs much longer to regain its rate.',
    code: [
      patch(cubic, 'reduce', 'curve: { peak, prior: cwnd }', 'curve: { peak: 0, prior: cwnd }'),
    ],
    shownBy: 'CUBIC returns to the window of the last loss, and then exceeds it',
  },
  {
    name: 'retransmissions after a timeout give RTT samples',
    source: 'RFC 6298, section 3 (Karn)',
    harm: 'The RTO becomes far too short, and spurious timeouts slow the transfer down.',
    code: [patch(sender, 'send', ' && last > flow.recover', '')],
    shownBy: 'duplicate ACKs after a spurious timeout show no loss',
    spec: brokenSpec('MCRttSamplingBrokenAnyPacket.cfg', 'KarnInv'),
  },
  {
    name: 'an idle sender keeps its window',
    source: 'RFC 5681, section 4.1',
    harm: 'After a pause, a whole old window is sent at once and overflows the queue.',
    code: [patch(client, 'end', 'hasGrown(state, options)', 'false')],
    shownBy: 'an idle sender returns to the initial window',
  },
  {
    name: 'ECN marks never shrink a window below two packets',
    source: 'RFC 9438, section 4.6',
    harm: 'With many senders the queue stays long, and every transfer is delayed.',
    code: [patch(reaction, 'ecnMark', 'reduced(flow, context, 1)', 'reduced(flow, context)')],
    shownBy: 3,
  },
  {
    name: 'a full queue always drops the arriving packet',
    source: 'RFC 2309, section 2: lock-out',
    harm: 'Other senders keep the queue full, and a transfer waits through one timeout after another.',
    code: [patch(queue, 'pushOut', 'counts.get(sender) === most', 'true')],
    shownBy: 46,
  },
  {
    name: 'the server keeps state for any sender name',
    source: 'RFC 4987: state for unverified senders exhausts memory',
    harm: "Packets with invented names exhaust the server's memory.",
    code: [patch(receiver, 'fits', 'setting.clients?.has(sender) === false', 'false')],
    shownBy: 'short transfers do not open the window',
  },
  {
    name: 'an ACK of a packet that was never sent is accepted',
    source: 'Savage et al., 1999: optimistic acknowledgements',
    harm: 'A transfer is reported as complete although its packets were never sent.',
    code: [patch(client, 'receiveFeedback', 'message.acked > highestSent(flow)', 'false')],
    shownBy: 'slow start doubles the window in each round trip',
  },
];
