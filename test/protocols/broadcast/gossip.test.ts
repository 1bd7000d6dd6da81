/**
 * Gossip in a large group: how fast a message spreads, what it costs, and that peers are chosen at
 * random.
 */
import { expect, test } from 'vitest';
import { nodeNames } from '../../../harness/conformance/model/node-names.ts';
import { broadcastGroup } from '../../../impl/broadcast/broadcast.ts';
import type { Member, MemberStep } from '../../../impl/broadcast/member.ts';
import type { Message } from '../../../impl/broadcast/message.ts';
import { Stage } from './stage.ts';

const size = 64;
const nodes = nodeNames('n', size);

/**
 * Spreads one message. In a round all messages in flight arrive; if the network is empty, all
 * timers fire.
 */
function spread(fanout: number, seed: number) {
  const program = broadcastGroup({ nodes, window: 1, kind: 'reliable', fanout, seed }).program(
    'n1',
  );
  const states = new Map(nodes.map((node) => [node, program.start(node, [], new Map()).state]));
  const stateOf = (node: string) => states.get(node) as Member;
  const apply = (step: MemberStep | undefined): readonly Message[] => {
    if (step === undefined) return [];
    states.set(step.state.self, step.state);
    return step.effects.flatMap((effect) => (effect.kind === 'send' ? effect.message : []));
  };
  const informed = () => nodes.filter((node) => stateOf(node).delivered[0] === 1);
  let inFlight = apply(program.call?.(stateOf('n1'), { type: 'broadcast', value: 'rumor' }));
  const figures = { rounds: 0, periods: 0, copies: 0 };
  for (; informed().length < size && figures.rounds < 100; figures.rounds++) {
    figures.copies += inFlight.filter(({ type }) => type === 'Copy').length;
    if (inFlight.length > 0) {
      inFlight = inFlight.flatMap((one) => apply(program.receive(stateOf(one.dest), one)));
    } else {
      figures.periods++;
      inFlight = informed().flatMap((node) => apply(program.timeout?.(stateOf(node), 'gossip')));
    }
  }
  return figures;
}

test.each([1, 2, 3])(
  'with a fanout of 3, 64 nodes need O(log n) rounds and O(n) copies (seed %i)',
  (seed) => {
    const { rounds, periods, copies } = spread(3, seed);
    expect(rounds).toBeLessThanOrEqual(3 * Math.log2(size));
    expect(periods).toBeLessThanOrEqual(2);
    expect(copies).toBeLessThanOrEqual(4 * size);
  },
);

function firstPeers(seed: number, sender: string): readonly string[] {
  const stage = new Stage({
    nodes: nodes.slice(0, 5),
    window: 200,
    kind: 'reliable',
    fanout: 1,
    seed,
  });
  for (let count = 0; count < 200; count++) stage.say(sender, `${count}`);
  return stage.world.network.inFlight.map(({ dest }) => dest);
}

test('each peer is chosen about equally often, and the choices depend on the seed and the node', () => {
  const peers = firstPeers(1, 'n1');
  for (const peer of nodes.slice(1, 5))
    expect(peers.filter((chosen) => chosen === peer).length).toBeGreaterThan(30);
  expect(firstPeers(2, 'n1')).not.toEqual(peers);
  const alike = firstPeers(1, 'n2').filter((peer, index) => peer === peers[index]);
  expect(alike.length).toBeLessThan(80);
});
