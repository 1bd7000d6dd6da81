/** Known bugs of Paxos and its clients, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const acceptor = 'impl/paxos/acceptor.ts';
const client = 'impl/paxos/client.ts';
const removal = 'impl/paxos/removal.ts';
const register = 'impl/paxos/register.ts';
const proposer = 'impl/paxos/single-decree/proposer.ts';
const decreeAcceptor = 'impl/paxos/single-decree/acceptor.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a proposer ignores the value that is reported to it',
    source:
      'Lamport, Paxos Made Simple, 2001, section 2.2: phase 2 is free only if nothing was reported',
    harm: 'An acknowledged write is lost.',
    code: [
      patch(
        client,
        'propose',
        '= latest(promises);',
        '= { register: { ...latest(promises).register, value: null, recent: [] } };',
      ),
    ],
    shownBy:
      "Alice's value is chosen, and Bob's proposal takes it over, though he wants another one",
    spec: brokenSpec('MCPaxosBrokenOwnValue.cfg', 'AgreementInv'),
  },
  {
    name: 'a proposer continues from the lowest ballot that is reported to it',
    source:
      'Lamport, Paxos Made Simple, 2001, section 2.2: the value of the highest-numbered proposal',
    harm: 'An old value replaces an acknowledged write.',
    code: [
      patch(
        client,
        'latest',
        'isBelow(last.ballot, other.ballot)',
        'isBelow(other.ballot, last.ballot)',
      ),
    ],
    shownBy: "Alice writes, Bob's compare-and-set takes place, and Carol's comes too late",
    spec: brokenSpec('MCCasPaxosBrokenLowest.cfg', 'ChainInv'),
  },
  {
    name: 'an acceptor accepts below its promise',
    source: 'a promise that phase 2 does not check',
    harm: 'Two conflicting writes both succeed, and one is lost.',
    code: [patch(acceptor, 'accept', 'if (isBelow(ballot, promised)) return undefined;', '')],
    shownBy: 'Alice and Bob duel, until one of them proceeds alone',
    spec: brokenSpec('MCCasPaxosBrokenBelow.cfg', 'ChainInv'),
  },
  {
    name: 'an acceptor with an empty disk takes part',
    source:
      'Chandra, Griesemer and Redstone, Paxos Made Live, 2007, section 5.1: a replica with a lost disk must wait',
    harm: 'A quorum misses an acknowledged write.',
    code: [patch(acceptor, 'receive', 'if (!state.formatted) return undefined;', '')],
    shownBy:
      'an acceptor loses its disk and restarts with amnesia: it stays silent, and nothing is lost',
    spec: brokenSpec('MCPaxosBrokenAmnesia.cfg', 'AgreementInv'),
  },
  {
    name: 'an acceptor replies before its state is durable',
    source: 'Lamport, Paxos Made Simple, 2001, section 2.5: stable storage before the response',
    harm: 'A crash loses an acknowledged write.',
    code: [
      patch(acceptor, 'write', `[persist(record), ...replies]`, `[...replies, persist(record)]`),
    ],
    shownBy: 'an acceptor crashes before it sends its promise to Bob, and keeps that promise',
  },
  {
    name: 'one acceptor is mistaken for a quorum',
    source: 'Howard, Malkhi and Spiegelman 2016: the quorums of the two phases must intersect',
    harm: 'A read misses an acknowledged write.',
    code: [
      patch(
        client,
        'countAcceptance',
        'acceptances.size < state.setting.acceptQuorum',
        'acceptances.size < 1',
      ),
    ],
    shownBy: 'one acceptor has accepted the value of Alice, which is not enough to answer her',
    spec: brokenSpec('MCCasPaxosBrokenOneAnswer.cfg', 'ChainInv'),
  },
  {
    name: 'a client counts acceptances of different ballots together',
    source:
      'Lamport, Paxos Made Simple, 2001, section 2.2: a value is chosen when a majority has accepted one proposal',
    harm: 'A write is acknowledged, and later lost.',
    code: [
      patch(
        client,
        'receive',
        '!isSame(message.ballot, attempt.ballot)',
        `message.ballot.number !== attempt.ballot.number ||
         (message.type === 'Promise' && !isSame(message.ballot, attempt.ballot))`,
      ),
    ],
    shownBy: "two acceptors have accepted Alice's value in two ballots, which is not enough either",
    spec: brokenSpec('MCVotingBrokenAnyBallot.cfg', 'AgreementInv'),
  },
  {
    name: 'a read does not write, where a quorum reports one and the same ballot',
    source: 'reads in one round trip, which are linearizable but not strictly so',
    harm: 'An abandoned write can appear after a read that did not show it.',
    code: [
      patch(
        client,
        'propose',
        'const phase: Accepting',
        `if (operation.type === 'get' && [...promises.values()].every(
          (one) => isSame(one.ballot, latest(promises).ballot)))
          return finish(state, { type: 'ok', output: execution.answer });
        const phase: Accepting`,
      ),
    ],
    shownBy:
      'Alice dies in the middle of a write, Bob reads nothing, and her write does not show up later',
  },
  {
    name: 'a retried compare-and-set is executed again',
    source: 'a retry after a lost reply finds its own value',
    harm: 'A compare-and-set that took effect is reported as failed.',
    code: [
      patch(
        register,
        'execute',
        'other.number === number',
        'other.number === number && number < 0',
      ),
    ],
    shownBy: 'Alice retries, and learns that her compare-and-set has succeeded after all',
    spec: brokenSpec('MCCasPaxosBrokenAgain.cfg', 'OnceInv'),
  },
  {
    name: 'a client reuses its ballots after a crash',
    source: 'ballots counted in memory',
    harm: 'One ballot gets two values, and an acknowledged write can be lost.',
    code: [patch(client, 'call', '[...takeBlock(number), ...step.effects]', 'step.effects')],
    shownBy: 'Alice crashes, and her next request is not mistaken for the last one',
    spec: brokenSpec('MCCasPaxosBrokenSameBallot.cfg', 'RefinesAtomicRegister'),
  },
  {
    name: 'a request that was proposed and not confirmed is called a failure',
    source: 'Jepsen: a timeout that is reported as an error',
    harm: 'A write that was reported as failed takes effect later.',
    code: [patch(client, 'retry', `: 'info'`, `: 'fail'`)],
    shownBy:
      'no quorum is there: a request that was never proposed has failed, and another one may yet succeed',
  },
  {
    name: 'a client takes a request that the register has forgotten for one that was never done',
    source: 'a bounded table of requests whose bound the client ignores',
    harm: 'A write is applied twice, and undoes a later one.',
    code: [
      patch(register, 'execute', 'if (!isBelow(register.forgotten, first)) return undefined;', ''),
    ],
    shownBy: 'the register has forgotten the request of Alice, and her outcome is unknown',
  },
  {
    name: 'a deleted register is removed before all acceptors know',
    source:
      'Rystsov, CASPaxos, 2018, section 3.1: a majority is enough to delete, and not to remove',
    harm: 'A deleted value comes back.',
    code: [patch(removal, 'announce', 'waiting.length > 0', 'waiting.length > 1')],
    shownBy:
      'one acceptor has missed that Bob deletes the value of Alice, and the others must not forget it',
    spec: brokenSpec('MCRemovalBrokenMajority.cfg', 'NoResurrectionInv'),
  },
  {
    name: 'an acceptor forgets with a register which ballot it has joined',
    source: 'Rystsov, CASPaxos, 2018, section 3.1: removal must keep the promise',
    harm: 'A delayed message brings a deleted value back.',
    code: [patch(acceptor, 'cellOf', 'promised: removed', 'promised: noBallot')],
    shownBy:
      'Bob deletes a register, which takes no memory then, and a late proposal of Alice does not bring it back',
  },
  {
    name: 'a register that was removed is mistaken for one that was never used',
    source: 'a retry finds no record of its request',
    harm: 'A write is applied again after the key was deleted.',
    code: [patch(acceptor, 'cellOf', 'emptyRegister(removed)', 'emptyRegister(noBallot)')],
    shownBy: 'Alice tries again after her value was read and deleted, and does not write it again',
  },
  {
    name: 'phase 2 waits for the quorum of phase 1',
    source: 'Howard, Malkhi and Spiegelman 2016',
    harm: 'With unequal quorums, an acknowledged write is lost.',
    code: [patch(client, 'countAcceptance', 'setting.acceptQuorum', 'setting.prepareQuorum')],
    shownBy: 52,
  },
  {
    name: 'a client waits after a refusal, and retries with a round that is stale by then',
    source: 'Lamport, Paxos Made Simple, 2001, section 2.4',
    harm: 'The proposer that loses a duel starves, and its client gets no answer.',
    code: [patch(client, 'receiveRefused', `cause !== 'refusal'`, `cause === 'call'`)],
    shownBy: 'Bob has written since, and Alice still learns that her compare-and-set has succeeded',
    spec: brokenSpec('MCContentionBrokenStaleRound.cfg', 'NoStarvationInv'),
  },
  {
    name: 'a request gives way to a ballot with priority only until its own timeout',
    source: 'Lamport, Paxos Made Simple, 2001, section 2.4',
    harm: 'If every quorum needs a slow acceptor, proposers duel and a client starves.',
    code: [patch(client, 'receiveRefused', `[setTimer('retry', giveWayTicks)]`, '[]')],
    shownBy: 'soak',
  },
  {
    name: 'a client tracks only its last empty register',
    source: 'Rystsov, CASPaxos, 2018, section 3.1',
    harm: 'With one slow acceptor, every read of an absent key leaves a register for the acceptors to collect.',
    code: [patch(removal, 'track', '-removalsMax', '-1')],
    shownBy: 'an old removal arrives late, and a deleted register still refuses an old proposal',
  },
  {
    name: 'an acceptor does not report that it holds nothing for a register',
    source: 'Rystsov, CASPaxos, 2018, section 3.1',
    harm: 'A removal overtakes the proposal for another key, whose register stays in memory.',
    code: [
      patch(acceptor, 'refuse', ', ...report(state, message)', ''),
      patch(acceptor, 'confirm', "[send({ type: 'Absent', ...about })]", '[]'),
    ],
    shownBy: 4,
  },
  {
    name: 'a removal is not retried after a lost message',
    source: 'Rystsov, CASPaxos, 2018, section 3.1',
    harm: 'After a lost message, an empty register takes memory until an acceptor collects it.',
    code: [patch(removal, 'track', "isFirst ? optionalTimer('removal', removalTicks) : []", '[]')],
    shownBy: 66,
  },
  {
    name: 'only clients remove empty registers',
    source: 'Rystsov, CASPaxos, 2018, section 3.1: garbage collection is a background process',
    harm: 'Each client that crashes or gives up leaks a register, until the acceptors run out of memory.',
    code: [patch('impl/paxos/collector.ts', 'collect', 'periods < abandonedAge', 'true')],
    shownBy: 83,
  },
  {
    name: 'single decree: a proposer proposes its own value although a vote was reported',
    source: 'Lamport, Paxos Made Simple, 2001, section 2.2',
    harm: 'Two clients learn different values.',
    code: [patch(proposer, 'propose', 'value: last.value', 'value: open.value')],
    shownBy: 51,
  },
  {
    name: 'single decree: an acceptor accepts below its promise',
    source: 'Lamport, Paxos Made Simple, 2001, section 2.2',
    harm: 'A delayed proposal replaces the chosen value.',
    code: [
      patch(decreeAcceptor, 'accept', 'if (proposal.ballot < promised) return undefined;', ''),
    ],
    shownBy: 51,
  },
  {
    name: 'single decree: a proposer counts replies to an earlier ballot',
    source: 'Lamport, Paxos Made Simple, 2001, section 2.2',
    harm: 'A client learns a value that is not chosen.',
    code: [
      patch(proposer, 'countReply', 'state.open?.ballot !== ballot', 'state.open === undefined'),
    ],
    shownBy: 67,
  },
  {
    name: 'single decree: an acceptor forgets its vote in a restart',
    source: 'Lamport, Paxos Made Simple, 2001, section 2.5',
    harm: 'A second value is chosen, so two clients learn different values.',
    code: [
      patch(decreeAcceptor, 'restart', '...records.at(-1)', '...records.at(-1), accepted: null'),
    ],
    shownBy: 51,
  },
];
