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
    shownBy: 'a fill that is overtaken by a purge is not stored',
    spec: brokenSpec('MCPurgeBarrierBrokenLateFill.cfg', barrier),
  },
  {
    name: 'only the edges are purged',
    source: 'a known race of tiered caches',
    harm: 'A purged edge fetches the old page from the shield.',
    code: [patch(file('shield'), 'appendPurge', 'invalidate(shield.cache, uri)', 'shield.cache')],
    spec: brokenSpec('MCPurgeBarrierBrokenShield.cfg', barrier),
  },
  {
    name: 'the key of the cache and of collapsing ignores Vary',
    source: 'RFC 9111, section 4.1',
    harm: "A reader gets the page in another reader's language.",
    code: [patch('impl/http-cache/store.ts', 'select', 'matches(stored, request)', 'true')],
    shownBy: 'a collapsed request for another variant is forwarded on its own',
    spec: brokenSpec('MCPurgeBarrierBrokenVary.cfg', 'VariantRespectedInv'),
  },
  {
    name: 'the waiters of an uncacheable page are collapsed again',
    source: "the reason for Varnish's hit-for-miss",
    harm: 'The last of n readers waits for n requests to the origin, one after another.',
    code: [
      patch('impl/http-cache/serve.ts', 'forward', 'return ', 'return join(state, asker) ?? '),
    ],
    spec: brokenSpec('MCPurgeBarrierBrokenQueue.cfg', 'WaitsOnceProp'),
  },
  {
    name: 'requests are not collapsed',
    source: 'the thundering herd',
    harm: 'Every miss of a burst reaches the origin, and all readers wait for it.',
    code: [patch('impl/http-cache/serve.ts', 'serveOrAsk', ' ?? join(state, asker)', '')],
    shownBy: 'a burst of misses at two edges costs the origin one request',
    spec: brokenSpec('MCPurgeBarrierBrokenNoCollapse.cfg', 'OneFillPerTierInv'),
  },
  {
    name: 'an edge skips the purges that the log has dropped',
    source: 'a bounded log without a gap marker',
    harm: 'An edge that was away keeps a purged page.',
    code: [patch(file('shield'), 'sendBatch', 'truncated: acked < after', 'truncated: false')],
    shownBy: 'an edge that has fallen behind the purge log drops all its pages',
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
    code: [patch(file('router'), 'selected', 'offer.distance < route.feasible', 'true')],
    shownBy: 'an edge that has lost its path does not route through the edge that depends on it',
    spec: brokenSpec('MCOverlayRoutingBrokenInfinity.cfg', 'LoopFreeInv'),
  },
  {
    name: 'the feasible distance is not durable',
    source: 'RFC 3561, section 6.13',
    harm: 'A restarted edge closes a routing loop, in which requests circle.',
    code: [patch(file('router'), 'receiveUpdate', 'isSame ? []', 'true ? []')],
    shownBy: 'a restarted edge does not route through the edge that depends on it',
    spec: brokenSpec('MCOverlayRoutingBrokenRestart.cfg', 'LoopFreeInv'),
  },
  {
    name: 'any gain changes the route',
    source: 'Andersen et al. 2001',
    harm: 'Without hysteresis paths flap, and reorder the traffic.',
    code: [patch(file('router'), 'selected', 'distance + hysteresisTicks', 'distance')],
    spec: brokenSpec('MCOverlayRoutingBrokenFlap.cfg', 'NoFlapProp'),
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
    shownBy: 'an edge that is cut off from all other caches still serves what it has',
  },
  {
    name: 'the backoff of an edge is never reset',
    source: 'RFC 6298, section 5',
    harm: 'After one outage, every lost batch delays a purge by the longest wait.',
    code: [
      patch(file('shield'), 'receiveAck', 'retries: 0', 'retries: cursorOf(shield, edge).retries'),
    ],
    shownBy: 'an edge that has fallen behind the purge log drops all its pages',
  },
  {
    name: 'a write is repeated at another edge',
    source: 'RFC 9110, section 9.2.2',
    harm: 'The first copy arrives late, and overwrites a later write.',
    code: [
      patch(file('client'), 'clientProgram', 'mayRepeat(request) ? attemptsMax : 1', 'attemptsMax'),
    ],
  },
];
