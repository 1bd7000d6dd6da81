/** Known bugs of CDNs, planted in the code and in the specifications. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/cdn/${name}.ts`;
const barrier = 'NoServeAfterPurgeAckInv';

export const mutants: readonly Mutant[] = [
  {
    name: 'a fill from before a purge is stored after it',
    source: 'Nishtala et al. 2013, stale sets',
    harm: 'The old page is served until it expires.',
    code: [
      patch(
        file('edge'),
        'applyBatch',
        'unseen.reduce(invalidate, edge.cache)',
        '{ ...unseen.reduce(invalidate, edge.cache), open: edge.cache.open }',
      ),
    ],
    spec: brokenSpec('MCPurgeBarrierBrokenLateFill.cfg', barrier),
    demonstration: 'a fill that is overtaken by a purge is not stored',
  },
  {
    name: 'only the edges are purged',
    source: 'a known race of tiered caches',
    harm: 'A purged edge fetches the old page from the shield.',
    code: [patch(file('shield'), 'purge', '{ ...shield, cache }', 'shield')],
    spec: brokenSpec('MCPurgeBarrierBrokenShield.cfg', barrier),
  },
  {
    name: 'requests are not collapsed',
    source: 'the naive design, in which a burst of misses is a thundering herd',
    harm: 'Every miss of a burst reaches the origin, and all readers wait for it.',
    code: [patch('impl/http-cache/serve.ts', 'serveOrAsk', ' ?? join(state, asker)', '')],
    spec: brokenSpec('MCPurgeBarrierBrokenNoCollapse.cfg', 'OneFillPerTierInv'),
    demonstration: 'a burst of misses at two edges costs the origin one request',
  },
  {
    name: 'an edge skips the purges that the log has dropped',
    source: 'a bounded log without a gap marker',
    harm: 'An edge that was away keeps a purged page.',
    code: [patch(file('shield'), 'sendBatch', 'truncated: acked < after', 'truncated: false')],
    spec: brokenSpec('MCPurgeLogBrokenGap.cfg', 'NoSilentGapInv'),
  },
  {
    name: 'the first acknowledgement completes a purge',
    source: 'an asynchronous purge API that is taken for a barrier',
    harm: 'Other edges still serve the old page.',
    code: [patch(file('shield'), 'receiveAck', 'Math.min(', 'Math.max(')],
    spec: brokenSpec('MCPurgeLogBrokenFirstAck.cfg', 'ConfirmedEverywhereInv'),
  },
  {
    name: 'any route is feasible',
    source: 'counting to infinity, RFC 8966, section 2.3',
    harm: 'Requests circle between two edges, and their readers get no page.',
    code: [patch(file('router'), 'isFeasible', 'offer.distance < route.feasible', 'true')],
    spec: brokenSpec('MCOverlayRoutingBrokenInfinity.cfg', 'LoopFreeInv'),
    demonstration:
      'an edge that has lost its path does not route through the edge that depends on it',
  },
  {
    name: 'an edge without a route withdraws from service',
    source: 'Facebook, 4 October 2021',
    harm: 'When all sites are cut off at once, readers get nothing at all.',
    code: [
      patch(
        file('edge'),
        'edgeProgram',
        "payload.type === 'Purge' ? applyBatch(edge, payload) : undefined",
        `payload.type === 'Purge' ? applyBatch(edge, payload)
          : payload.type === 'Request' && edge.overlay.round > 1 && edge.overlay.router.costs.size === 0
            ? { state: edge, effects: [] } : undefined`,
      ),
    ],
    demonstration: 'an edge that is cut off from all other caches still serves what it has',
  },
];
