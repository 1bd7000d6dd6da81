/** The picture of the circuit breaker for the study site. */
import { type Cell, type Lesson, setupOf, type Widget, type World } from 'lockstep/model';
import { charts } from './charts.ts';
import { breakerOf, failingIn, type Setup } from './scopes.ts';

const tones = { closed: 'solid', 'half-open': 'pending', open: 'bad' } as const;

function picture(world: World): readonly Widget[] {
  const { shards, limits } = setupOf<Setup>(world);
  const breaker = breakerOf(world);
  const calls = [...(breaker?.calls.values() ?? [])];
  const circuitOf = (shard: string): readonly Cell[] => {
    if (breaker === undefined) return [{ text: 'down', tone: 'faint' }];
    const circuit = breaker.circuits.known.get(shard);
    if (circuit === undefined) return [{ text: 'not tracked', tone: 'faint' }];
    const { mode, failures, probesPassed } = circuit;
    return [
      { text: mode, tone: tones[mode] },
      { text: mode === 'closed' ? `${failures.length} of ${limits.threshold}` : '' },
      { text: mode === 'half-open' ? `${probesPassed} of ${limits.probes}` : '' },
    ];
  };
  const callsTo = (shard: string): readonly Cell[] =>
    calls
      .filter(({ ticket }) => ticket.shard === shard)
      .map(({ client, ticket }) =>
        ticket.epoch === breaker?.circuits.known.get(shard)?.epoch
          ? { text: client, tone: 'pending' }
          : { text: `${client}, late`, tone: 'faint' },
      );
  return [
    {
      kind: 'table',
      title: 'The circuit of each shard',
      columns: ['state', 'failures', 'good probes'],
      rows: shards.map((shard) => ({
        label: shard,
        note: failingIn(world).has(shard) ? 'failing' : 'healthy',
        cells: circuitOf(shard),
      })),
    },
    {
      kind: 'queue',
      title: 'Calls in flight',
      rows: shards.map((shard) => ({ label: shard, cells: callsTo(shard) })),
    },
  ];
}

export const lesson: Lesson = { picture, charts };
