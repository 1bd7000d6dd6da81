/**
 * A fixture for Raft's scenarios: short moves, a world with a clock, and the trace of a run.
 * `judge` checks every step against the specification.
 */
import { bind } from '../../../harness/conformance/mapping/session.ts';
import { loseAll, synced, timer, work } from '../../../harness/conformance/moves.ts';
import { toHistory } from '../../../harness/conformance/replay/operations.ts';
import type { Move } from '../../../harness/conformance/scenario.ts';
import type { Applied } from '../../../harness/simulation/apply.ts';
import { enabledEvents } from '../../../harness/simulation/enabled.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { World } from '../../../harness/simulation/world.ts';
import type { Protocol } from '../../../impl/protocol.ts';
import type { Node } from '../../../impl/raft/node-state.ts';
import type { Server } from '../../../impl/raft/server.ts';
import { mapping } from '../../../models/raft/mapping.ts';
import { model } from '../../../models/raft/model.ts';
import { deliver, elect } from '../../../models/raft/moves.ts';
import {
  configured,
  replayedRaft,
  type Setting,
  sectorBytes,
} from '../../../models/raft/scopes.ts';
import { loadSpecFile } from '../../../scripts/engine/engine.ts';
import { PlainStage } from '../../stage.ts';

const folder = `${import.meta.dirname}/../../../specs/raft`;
const specification = loadSpecFile(
  `${folder}/MCRaftReplay.tla`,
  `${folder}/configs/MCRaftReplay.cfg`,
);

export class Stage extends PlainStage {
  readonly #first: World;
  /** When timers are due, by `node timer`. */
  readonly #due = new Map<string, number>();
  #now = 0;

  constructor(options: Partial<Setting> = {}, protocol?: Protocol) {
    const played = protocol ?? configured({ ...replayedRaft, snapshotEntries: 100, ...options });
    super(createWorld(played, { strict: true, network: 'copies', sectorBytes }), mapping);
    this.#first = this.world;
  }

  play(...moves: readonly (Move | Event)[]): this {
    for (const move of moves) {
      const events = typeof move === 'function' ? move(this.world) : [move];
      for (const event of events) this.take(event);
    }
    return this;
  }

  override take(event: Event): Applied {
    const step = super.take(event);
    if (event.type === 'timer') {
      const key = `${event.node} ${event.timer}`;
      this.#now = Math.max(this.#now, this.#due.get(key) ?? 0);
      this.#due.delete(key);
    }
    for (const effect of step.effects) {
      if (effect.kind !== 'setTimer') continue;
      this.#due.set(`${step.node} ${effect.timer}`, this.#now + effect.ticks);
    }
    return step;
  }

  synced(...names: readonly string[]): this {
    return this.play(synced(...names));
  }

  work(...among: readonly string[]): this {
    return this.play(work(...among));
  }

  lose(): this {
    return this.play(loseAll);
  }

  /** All nodes run for this many ticks, as far as the network allows. */
  pass(ticks: number): this {
    const end = this.#now + ticks;
    for (let limit = 0; limit < 5_000; limit++) {
      this.work(...this.world.nodes.keys());
      const timers = enabledEvents(this.world).filter((event) => event.type === 'timer');
      const [first] = timers
        .map((event) => ({ event, due: this.#due.get(`${event.node} ${event.timer}`) ?? 0 }))
        .sort((a, b) => a.due - b.due);
      if (first === undefined || first.due > end) return this;
      this.take(first.event);
    }
    throw new Error('too much happens');
  }

  elect(candidate: string, ...voters: readonly string[]): this {
    return this.play(...elect(candidate, ...voters));
  }

  /** A server is elected by one voter, and has sent nothing since. */
  win(candidate: string, voter: string): this {
    this.play(timer(candidate, 'election'));
    this.play(deliver('PreVoteRequest', candidate, voter));
    this.play(deliver('PreVoteResponse', voter, candidate)).synced(candidate);
    if (this.server(candidate).role !== 'Candidate') return this;
    this.play(deliver('RequestVoteRequest', candidate, voter)).synced(voter);
    return this.play(deliver('RequestVoteResponse', voter, candidate)).synced(candidate);
  }

  server(name: string): Server {
    const state = this.world.nodes.get(name)?.state as Node | undefined;
    if (state === undefined) throw new Error(`${name} is down`);
    return state.server;
  }

  /** `1 1 3`: the terms of the entries after the snapshot. */
  terms(name: string): string {
    return this.server(name)
      .log.map(({ term }) => term)
      .join(' ');
  }

  history() {
    return toHistory(this.world.history);
  }

  /** The first step that the specification does not allow, or invariant that is false; undefined if there is none. */
  async judge(): Promise<string | undefined> {
    const session = bind(await specification, mapping, {
      ...model.replay,
      protocol: this.#first.protocol,
    });
    for (const step of this.steps) {
      const answer = session.explains(step);
      if (answer.kind === 'forbidden') {
        return `${step.before.time}: ${JSON.stringify(step.event)} ${this.actionsOf(step).join(' ')}`;
      }
      const violated = session.violatedInvariant(session.stateOf(step.after));
      if (violated !== undefined) return `${step.before.time}: ${violated}`;
    }
    return undefined;
  }
}
