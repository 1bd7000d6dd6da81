/**
 * Links with real keys between real nodes, on sockets of this test: the first copy of each message
 * is lost.
 */
import { expect, onTestFinished, test, vi } from 'vitest';
import { linkAbstractions } from '../../../impl/link-abstractions/link-abstractions.ts';
import type { Link } from '../../../impl/link-abstractions/perfect-link.ts';
import type { Envelope } from '../../../impl/protocol.ts';
import { hmacKeys } from '../../../impl/runtime/hmac.ts';
import { openNode, type RealNode } from '../../../impl/runtime/node.ts';
import { temporaryFolder } from '../../runtime/temporary-folder.ts';

const nodes = ['alice', 'bob', 'carol'];
const setting = { nodes, window: 10, timeoutTicks: [5, 20] } as const;
const waiting = { timeout: 30_000, interval: 5 };

/** Carol has a wrong key. */
function protocolOf(self: string) {
  const key = Buffer.alloc(32, self === 'carol' ? 'another key' : 'our key');
  return linkAbstractions(
    setting,
    hmacKeys(() => key),
  );
}

async function opened(self: string, cluster: string): Promise<RealNode> {
  const sent = new Set<string>();
  const departures = (message: Envelope): readonly number[] => {
    const text = JSON.stringify(message);
    const isFirst = !sent.has(text);
    sent.add(text);
    return isFirst ? [] : [0, 3];
  };
  const onHalt = (reason: string): never => {
    throw new Error(reason);
  };
  const folder = `${cluster}/${self}`;
  const options = { protocol: protocolOf(self), self, cluster, folder, departures, onHalt };
  const node = await openNode({ ...options, tickMillis: 2 });
  onTestFinished(() => node.close());
  return node;
}

const linkOf = (node: RealNode) => node.state as Link;

test('a message arrives once, and one with a wrong tag does not', async () => {
  const cluster = temporaryFolder();
  const open = (self: string) => opened(self, cluster);
  const [alice, bob, carol] = await Promise.all([open('alice'), open('bob'), open('carol')]);
  const ports = new Map([
    ['alice', alice.port],
    ['bob', bob.port],
    ['carol', carol.port],
  ]);
  for (const node of [alice, bob, carol]) node.start(ports);
  // Half a character: the tag covers it, so it must arrive as it was sent.
  const hello = { type: 'send', dest: 'bob', text: 'hello \ud83d' };
  expect(await carol.call(hello)).toEqual({ type: 'ok', output: null });
  // She has sent it again, and that copy was not lost.
  const timeoutOf = (node: RealNode) => linkOf(node).outboxes.get('bob')?.timeoutTicks;
  await vi.waitFor(() => expect(timeoutOf(carol)).toBe(20), waiting);
  expect(await alice.call(hello)).toEqual({ type: 'ok', output: null });
  await vi.waitFor(() => expect(linkOf(alice).outboxes.get('bob')?.unacked).toEqual([]), waiting);
  expect(linkOf(bob).seen).toEqual(new Map([['alice', { epoch: 1, upTo: 1, early: [] }]]));
});
