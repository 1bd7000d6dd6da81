/** Bugs with a history: windows that shrink too often, too little or to nothing, and windows that grow for no reason. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const reaction = 'impl/congestion-control/reaction.ts';
const newReno = 'impl/congestion-control/new-reno.ts';
const cubic = 'impl/congestion-control/cubic.ts';
const client = 'impl/congestion-control/client.ts';
const sender = 'impl/congestion-control/sender.ts';
const receiver = 'impl/congestion-control/receiver.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'the first new acknowledgement ends the recovery',
    source: 'Fall and Floyd, Simulation-based Comparisons of Tahoe, Reno and SACK TCP, 1996',
    code: [
      patch(
        reaction,
        'ack',
        `phase === 'timeout' ? heard.acked > recover : heard.acked >= recover`,
        `phase !== 'timeout' || heard.acked > recover`,
      ),
    ],
    shownBy: 'two packets of one window are lost: the window is halved once',
    spec: brokenSpec('MCCongestionControlBrokenReno.cfg', 'HalveOncePerWindowProp'),
  },
  {
    name: 'each mark halves the window',
    source: 'RFC 3168, section 6.1.2: once for each window of data',
    code: [patch(reaction, 'hear', ' && heard.acked > flow.recover && !isReacting(flow)', '')],
    shownBy: 1,
    spec: brokenSpec('MCCongestionControlBrokenEachMark.cfg', 'HalveOncePerWindowProp'),
  },
  {
    name: 'the window shrinks to nothing',
    source: 'RFC 5681, equation 4: the threshold is at least two packets',
    code: [
      patch(
        newReno,
        'reduce',
        'Math.max(half, cwndMin)), ssthresh: Math.max(half, 2)',
        'half), ssthresh: half',
      ),
    ],
    shownBy: 'refine',
    spec: brokenSpec('MCCongestionControlBrokenNoFloor.cfg', 'AvoidsCollapseProp'),
  },
  {
    name: 'the timer fires once, and is not set again',
    source: 'RFC 6298, section 5.6',
    code: [
      patch(
        client,
        'clientProgram',
        'return wait(follow(state, rto(state.flow, placeOf(state, home)), home), home);',
        'return follow(state, rto(state.flow, placeOf(state, home)), home);',
      ),
    ],
    shownBy: 'the link is down for a while: one packet asks again and again whether it is back',
    spec: brokenSpec('MCCongestionControlBrokenNoTimer.cfg', 'AvoidsCollapseProp'),
  },
  {
    name: 'after a timeout the window stays as it is',
    source: 'Nagle, RFC 896, 1984: congestion collapse',
    code: [patch(reaction, 'rto', 'place.controller.restart(window)', 'flow.window')],
    shownBy: 'the link is down for a while: one packet asks again and again whether it is back',
    spec: brokenSpec('MCCongestionControlBrokenNoRestart.cfg', 'SsthreshRuleProp'),
  },
  {
    name: 'a window grows that is not used up',
    source: 'RFC 7661; RFC 9002, section 7.8',
    code: [patch(reaction, 'grown', 'if (inflight(flow) + 1 <= window.cwnd) return window;', '')],
    shownBy: 'short transfers do not open the window',
    spec: brokenSpec('MCCongestionControlBrokenIdleGrowth.cfg', 'GrowthIsEarnedProp'),
  },
  {
    name: 'each acknowledgement opens the window, whatever it says',
    source: 'Savage et al., TCP Congestion Control with a Misbehaving Receiver, 1999',
    code: [
      patch(
        reaction,
        'dupAck',
        'return { flow: { ...flow, dups }, sends: [] };',
        `const window = { ...flow.window, cwnd: flow.window.cwnd + 1 };
         return { flow: { ...flow, dups, window }, sends: [] };`,
      ),
    ],
    shownBy: 'refine',
    spec: brokenSpec('MCCongestionControlBrokenAnyAck.cfg', 'GrowthIsEarnedProp'),
  },
  {
    name: 'duplicates behind a timeout are taken for a loss',
    source: 'RFC 6582, section 4: duplicates after a timeout',
    code: [
      patch(
        reaction,
        'isLoss',
        `(phase === 'open' || phase === 'reduced')`,
        `phase !== 'recovery'`,
      ),
    ],
    shownBy:
      'the timer fires too early: what is sent twice is answered with duplicates, and these tell of no loss',
  },
  {
    name: 'the sender does not ask whether the receiver has room',
    source: 'RFC 5681, section 3.1: the smaller of both windows',
    code: [patch(sender, 'send', 'acked + windowMax, ', '')],
    shownBy: 57,
    spec: brokenSpec('MCCongestionControlBrokenNoRoom.cfg', 'BoundedMemoryInv'),
  },
  {
    name: 'the server waits for ever for the packet before a gap',
    source: 'RFC 1122, section 3.3.2: whatever waits for a missing part needs a timeout',
    code: [patch(receiver, 'wait', 'ahead.size > 0', 'false')],
    shownBy: 'Alice crashes, and a packet is missing: the server does not wait for it for ever',
  },
  {
    name: 'CUBIC forgets where the loss was',
    source: 'RFC 9438, section 4.7',
    code: [
      patch(cubic, 'reduce', 'curve: { peak, prior: cwnd }', 'curve: { peak: 0, prior: cwnd }'),
    ],
    shownBy: 'CUBIC: the window comes back to where the loss was, and then goes beyond it',
  },
  {
    name: 'packets that are sent again after a timeout give RTT samples',
    source:
      'RFC 6298, section 3 (Karn). The acknowledgement of the first copy makes the RTO far too short',
    code: [patch(sender, 'send', ' && last > flow.recover', '')],
  },
  {
    name: 'a sender keeps its window while it is idle, and then bursts',
    source: 'RFC 5681, section 4.1',
    code: [patch(client, 'end', 'hasGrown(state, home)', 'false')],
    shownBy: 'soak',
  },
  {
    name: 'marks never shrink a window below two packets',
    source: 'RFC 9438, section 4.6',
    code: [patch(reaction, 'ecnMark', 'reduced(flow, place, 1)', 'reduced(flow, place)')],
    shownBy: 3,
  },
  {
    name: 'the server keeps state for any name in a packet',
    source: 'RFC 4987: state for unverified senders exhausts memory',
    code: [patch(receiver, 'fits', 'setting.clients?.has(sender) === false', 'false')],
    shownBy: 1,
  },
];
