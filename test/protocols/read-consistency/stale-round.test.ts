/** Rounds restart in each term, so a message of an earlier term must not confirm a read. */
import { expect, test } from 'vitest';
import {
  arrive,
  createWorld,
  heal,
  loseAll,
  played,
  timer,
  work,
} from '../../../harness/model-api.ts';
import type { Envelope } from '../../../impl/protocol.ts';
import { cutOff, summary, timeIsOver } from '../../../models/read-consistency/moves.ts';
import { clients, replayed, replicas } from '../../../models/read-consistency/scopes.ts';
import { elect, put, read } from '../../../models/read-consistency/workload.ts';

test('the refusal of a delayed AppendEntries confirms no read of a later term', () => {
  const all = work(...replicas, ...clients);
  let world = createWorld(replayed, { network: 'copies' });
  const play = (...moves: unknown[]) => {
    const run = played(world, moves.flat() as never);
    if (typeof run === 'string') throw new Error(run);
    world = run.world;
  };
  const setInFlight = (inFlight: readonly Envelope[]) => {
    world = { ...world, network: { ...world.network, inFlight } };
  };
  /** Takes the message to or from r3 out of the network, and returns the function that delivers it. */
  const delay = (type: string) => {
    const { inFlight } = world.network;
    const message = inFlight.find(
      (one) => one.type === type && [one.source, one.dest].includes('r3'),
    ) as Envelope;
    setInFlight(inFlight.filter((one) => one !== message));
    return () => {
      setInFlight([message]);
      play({ type: 'deliver', message });
    };
  };

  play(all, elect('r1'), all, put('alice', 'old'), all, read('bob', 'strong'), arrive('Read'));
  const deliverRequest = delay('AppendEntriesRequest');
  play(all, elect('r2'), all, elect('r1'), all);
  deliverRequest();
  const deliverRefusal = delay('AppendEntriesResponse');
  play(cutOff('r1', 'carol'), timeIsOver('promise', 'r2', 'r3'));
  play(timer('r3', 'election'), loseAll, timer('r2', 'election'), all);
  play(put('alice', 'new', 'x', 'r2'), all, read('carol', 'strong', 'r1'), all, loseAll, heal);
  deliverRefusal();
  play(work('r1', 'carol'));

  const [write, lastRead] = world.history.slice(-2);
  expect([write?.outcome?.type, lastRead?.process]).toEqual(['ok', 'carol']);
  expect(summary({ world } as never)).not.toContain('carol strong old');
});
