/** Two small protocols with durations, and a model whose specification allows every step. */

import { defineMapping } from '../../../../harness/conformance/model/mapping.ts';
import type { Model } from '../../../../harness/conformance/model/model.ts';
import { noConfig } from '../../../../harness/conformance/model/no-specification.ts';
import { grammarFiles } from '../../../../harness/files.ts';
import type { Event } from '../../../../harness/simulation/event.ts';
import { loadSpec } from '../../../../harness/tla/engine.ts';
import { memoryResolver } from '../../../../harness/tla/resolver.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { cancelTimer, send, setTimer } from '../../../../impl/lib/effects.ts';
import type { Effect, Envelope, Program, Protocol, Time } from '../../../../impl/protocol.ts';

await loadGrammar(grammarFiles);

export const anySpec = loadSpec({
  resolver: memoryResolver({
    'Any.tla': "---- MODULE Any ----\nVARIABLE x\nInit == x = 0\nNext == x' = x\n====",
  }),
  specPath: 'Any.tla',
  config: { text: 'INIT Init\nNEXT Next', file: 'Any.cfg' },
});

export function modelOf(
  protocol: Protocol,
  workload: readonly Event[],
  scope: Partial<Model['replay']>,
  timed: NonNullable<Model['timed']>,
): Model {
  const base = { config: noConfig, protocol, options: {}, workload: () => workload };
  const bounds = { ...base, faults: [], crashesMax: 0 };
  return {
    name: protocol.name,
    configs: [],
    mapping: defineMapping({ module: 'Any', abstraction: () => ({ x: 0 }), actions: {} }),
    replay: { ...bounds, histories: 40, eventsMax: 60, clock: { share: 1 }, ...scope },
    refine: { ...bounds, worldsMax: 1000 },
    timed,
    evidence: { operations: 0, effectiveFaults: {} },
    mutants: [],
  };
}

export const input = (node: string, value: string): Event => ({
  type: 'input',
  node,
  input: value,
});

interface Numbered extends Envelope {
  readonly number: number;
}

const message = (type: string, source: string, dest: string, number: number): Effect<Numbered> =>
  send({ type, source, dest, number });

export interface Sender {
  readonly next: number;
  readonly unacknowledged: readonly number[];
}

/**
 * Node `a` retransmits to `b` after `ticks`. With `pushesBack`, every new message restarts the
 * timer.
 */
export function retransmitter({ ticks = 10, pushesBack = false } = {}): Protocol {
  const timer = setTimer('retransmit', ticks);
  const data = (number: number): Effect<Numbered> => message('Data', 'a', 'b', number);
  const program: Program<Sender, Numbered> = {
    start: () => ({ state: { next: 1, unacknowledged: [] }, effects: [] }),
    input: ({ next, unacknowledged }) => ({
      state: { next: next + 1, unacknowledged: [...unacknowledged, next] },
      effects: pushesBack || unacknowledged.length === 0 ? [data(next), timer] : [data(next)],
    }),
    timeout: (state) => ({ state, effects: [...state.unacknowledged.map(data), timer] }),
    receive(state, { type, number }) {
      if (type === 'Data') return { state, effects: [message('Ack', 'b', 'a', number)] };
      const unacknowledged = state.unacknowledged.filter((other) => other !== number);
      const effects = unacknowledged.length === 0 ? [cancelTimer('retransmit')] : [];
      return { state: { ...state, unacknowledged }, effects };
    },
  };
  return { name: 'retransmitter', nodes: ['a', 'b'], clients: [], program: () => program };
}

export interface LeaseNode {
  /** The holder's last request and its time, and the end of its lease. */
  readonly request: number;
  readonly askedAt: number;
  readonly expires: number;
  /** How often the holder has used a lease, and whether the grantor has one outstanding. */
  readonly uses: number;
  readonly isGranted: boolean;
}

export const leaseTicks = 20;

/**
 * The holder counts a lease from its request, on `clock`. The grantor takes it back after
 * `grantorTicks`.
 */
export function lease(grantorTicks: number, clock: keyof Time = 'monotonic'): Protocol {
  const first: LeaseNode = { request: 0, askedAt: 0, expires: 0, uses: 0, isGranted: false };
  const program: Program<LeaseNode, Numbered> = {
    start: () => ({ state: first, effects: [] }),
    input(state, command, now: Time) {
      if (command === 'use')
        return now[clock] < state.expires
          ? { state: { ...state, uses: state.uses + 1 }, effects: [] }
          : undefined;
      if (now[clock] < state.expires) return undefined;
      const request = state.request + 1;
      const effects = [message('Request', 'holder', 'grantor', request)];
      return { state: { ...state, request, askedAt: now[clock] }, effects };
    },
    receive(state, { type, number }) {
      if (type === 'Request') {
        const grant = message('Grant', 'grantor', 'holder', number);
        const effects = [grant, setTimer('expiry', grantorTicks)];
        return { state: { ...state, isGranted: true }, effects };
      }
      if (number !== state.request) return undefined;
      return { state: { ...state, expires: state.askedAt + leaseTicks }, effects: [] };
    },
    timeout: (state) => ({ state: { ...state, isGranted: false }, effects: [] }),
  };
  const nodes = ['holder', 'grantor'];
  return { name: 'lease', nodes, clients: [], readsClock: true, program: () => program };
}
