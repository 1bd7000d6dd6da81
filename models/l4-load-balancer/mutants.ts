/** Known bugs of layer 4 balancers, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/l4-load-balancer/${name}.ts`;
const broken = (why: string, killedBy: string) =>
  brokenSpec(`MCL4LoadBalancerBroken${why}.cfg`, killedBy);

export const mutants: readonly Mutant[] = [
  {
    name: 'there is no connection table',
    source: 'Eisenbud et al. 2016, section 3.3',
    harm: 'Adding a backend resets open connections.',
    code: [patch(file('balancer'), 'forward', 'known(balancer, flow) ?? ', '')],
    spec: broken('NoTable', 'PerConnectionConsistencyInv'),
    demonstration: 'a tracked connection survives more pool changes than daisy chaining covers',
  },
  {
    name: 'the hash is taken modulo the number of backends',
    source: 'RFC 2992, section 3',
    harm: 'A pool change resets most untracked connections, not a few.',
    code: [
      patch(
        file('maglev'),
        'ownerOf',
        'table[murmur3(flow, seeds.flow) % table.length]',
        '[...new Set(table)].sort()[murmur3(flow, seeds.flow) % new Set(table).size]',
      ),
    ],
    spec: broken('Modulo', 'MinimalDisruptionInv'),
  },
  {
    name: 'a SYN evicts an established connection',
    source: 'Eisenbud et al. 2016, section 3.3',
    harm: 'During a SYN flood, a pool change resets connections.',
    code: [
      patch(
        file('balancer'),
        'track',
        '.slice(-halfOpenMax)',
        '.slice(-halfOpenMax), tracked: new Map([...tracked].slice(tracked.size >= trackedMax ? 1 : 0))',
      ),
    ],
    spec: broken('Eviction', 'EstablishedSurvivesInv'),
  },
  {
    name: 'an entry is valid again when its backend returns',
    source: 'an entry without a generation',
    harm: 'A flow goes to a backend that has lost its connections.',
    code: [patch(file('balancer'), 'isMemberSince', ' && member.joined <= generation', '')],
    spec: broken('Resurrection', 'NoResurrectionProp'),
  },
  {
    name: 'an ICMP error is hashed by its own source',
    source: 'Cloudflare, Path MTU discovery in practice, 2015',
    harm: 'The wrong backend gets the error, and large answers never reach the client.',
    code: [patch(file('message'), 'flowOf', "packet.kind === 'TooBig' ? packet.quoted : ", '')],
  },
  {
    name: 'a balancer accepts an older pool',
    source: 'a delayed update',
    harm: 'New connections go to a backend that was removed.',
    code: [patch(file('balancer'), 'learnPool', '<= balancer', '=== balancer')],
    demonstration: 'a delayed pool does not bring a removed backend back',
  },
  {
    name: 'a balancer forgets the pool when it restarts',
    source: 'static stability',
    harm: 'While the controller is down, new connections go to the backends of the first pool.',
    code: [patch(file('balancer'), 'learnPool', '[persist(pool)]', '[]')],
  },
];
