/**
 * Serving a page takes time. The host evaluates the flag once, at the start, and uses that decision
 * for the whole page.
 */

import { withEntry, without } from '../lib/collections/sorted-map.ts';
import { send, setTimer } from '../lib/effects.ts';
import { asText } from '../lib/validation/shape.ts';
import type { NodeId } from '../protocol.ts';
import { decide } from './flag.ts';
import type { Host, HostStep } from './host-state.ts';
import type { MessageOf } from './message.ts';

/** Stands for the program that is rolled out. It returns whether the request succeeds. */
export type Application = (run: {
  readonly build: string;
  readonly host: NodeId;
  /** Absent in a synthetic request. */
  readonly user?: string;
  readonly shown?: boolean;
}) => boolean;

const workTicks = 2;

/** @spec FeatureFlag!Begin */
export function begin(state: Host, { source, number, user, flag }: MessageOf<'Open'>): HostStep {
  const decision = decide(state.memory, { flag, user });
  return {
    state: { ...state, work: withEntry(state.work, source, { number, user, flag, decision }) },
    effects: [setTimer(`work ${source}`, workTicks)],
  };
}

/** @spec FeatureFlag!Finish */
export function finish(state: Host, client: NodeId, application: Application): HostStep {
  const work = state.work.get(client);
  if (work === undefined) return undefined;
  const { number, user, flag, decision } = work;
  const { self: host, memory } = state;
  const { version } = memory.runs;
  const works = application({ build: asText(version.build), host, user, shown: decision.shown });
  const page = { user, flag, host, version, head: decision, body: decision, works };
  return {
    state: {
      ...state,
      work: without(state.work, client),
      served: state.served + 1,
      failed: state.failed + (works ? 0 : 1),
    },
    effects: [send({ type: 'Page', source: host, dest: client, number, page })],
  };
}
