/** Known bugs of Paxos and its clients, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const acceptor = 'impl/paxos/acceptor.ts';
const client = 'impl/paxos/client.ts';
const removal = 'impl/paxos/removal.ts';
const register = 'impl/paxos/register.ts';
const proposer = 'impl/paxos/single-decree/proposer.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'one acceptor is enough',
    source: 'the naive design: use whichever replica answers',
    harm: 'Two clients both fill the same empty register.',
    code: [
      patch(client, 'countPromise', 'state.setting.prepareQuorum', '1'),
      patch(client, 'countAcceptance', 'state.setting.acceptQuorum', '1'),
    ],
    demonstration: 'Alice and Bob reach one acceptor each, and both wait',
  },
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
    demonstration:
      "Alice's value is chosen, and Bob's proposal takes it over, though he wants another one",
    spec: brokenSpec('MCPaxosBrokenOwnValue.cfg', 'AgreementInv'),
  },
  {
    name: 'an acceptor accepts below its promise',
    source: 'a promise that phase 2 does not check',
    harm: 'Two conflicting writes both succeed, and one is lost.',
    code: [patch(acceptor, 'accept', 'if (isBelow(ballot, promised)) return undefined;', '')],
    spec: brokenSpec('MCCasPaxosBrokenBelow.cfg', 'ChainInv'),
  },
  {
    name: 'an acceptor with an empty disk takes part',
    source:
      'Chandra, Griesemer and Redstone, Paxos Made Live, 2007, section 5.1: a replica with a lost disk must wait',
    harm: 'A quorum misses an acknowledged write.',
    code: [patch(acceptor, 'receive', 'if (!state.formatted) return undefined;', '')],
    spec: brokenSpec('MCPaxosBrokenAmnesia.cfg', 'AgreementInv'),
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
    demonstration: 'Alice retries, and learns that her compare-and-set has succeeded after all',
    spec: brokenSpec('MCCasPaxosBrokenAgain.cfg', 'OnceInv'),
  },
  {
    name: 'a deleted register is removed before all acceptors know',
    source:
      'Rystsov, CASPaxos, 2018, section 3.1: a majority is enough to delete, and not to remove',
    harm: 'A deleted value comes back.',
    code: [patch(removal, 'announce', 'waiting.length > 0', 'waiting.length > 1')],
    spec: brokenSpec('MCRemovalBrokenMajority.cfg', 'NoResurrectionInv'),
  },
  {
    name: 'a client waits after a refusal, and retries with a round that is stale by then',
    source: 'Lamport, Paxos Made Simple, 2001, section 2.4',
    harm: 'The proposer that loses a duel starves, and its client gets no answer.',
    code: [patch(client, 'receiveRefused', `cause !== 'refusal'`, `cause === 'call'`)],
    spec: brokenSpec('MCContentionBrokenStaleRound.cfg', 'NoStarvationInv'),
  },
  {
    name: 'single decree: a proposer proposes its own value although a vote was reported',
    source: 'Lamport, Paxos Made Simple, 2001, section 2.2',
    harm: 'Two clients learn different values.',
    code: [patch(proposer, 'propose', "safe === 'any' ? open.value : safe[0]", 'open.value')],
  },
];
