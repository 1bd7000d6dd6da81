/**
 * Inputs that make a server take a step which the module allows at any time, but which the textbook
 * code takes rarely or never. With them, random histories soon reach logs that differ in length and
 * in term, and elections between such logs.
 */
import { type Event, input, role, type TypesOf, type World } from 'lockstep/model';
import type { NodeId, Protocol, Step } from '../../impl/protocol.ts';
import { type Server, textbookRaft } from '../../impl/raft/textbook.ts';

type Raft = TypesOf<typeof textbookRaft>;
type Input = 'no-op' | 'empty heartbeat' | 'campaign';

const server = role(textbookRaft, 'role');

/** No input begins a later term, so that a history also has calm stretches. */
const termMax = 6;

/** Later leaders log fewer no-ops, so that the longer log is often the older one. */
const logMaxIn = (term: number): number => 6 - 2 * term;

/** The textbook code, whose servers also take the inputs. */
export function withInputs(servers: readonly NodeId[], entriesPerMessage: number): Protocol {
  const protocol = textbookRaft(servers, entriesPerMessage);
  const withoutEntries = textbookRaft(servers, 0);
  const take = (state: Server, name: Input): Step<Server> | undefined => {
    const program = protocol.program(state.self);
    if (name === 'campaign') return program.timeout?.(state, 'election');
    if (name === 'empty heartbeat')
      return withoutEntries.program(state.self).timeout?.(state, 'heartbeat');
    // No client waits for a no-op, so a leader can log several before it commits any.
    const step = program.call?.(state, { type: 'append', command: '' });
    const effects = step?.effects.filter(({ kind }) => kind !== 'complete') ?? [];
    return step && { state: { ...step.state, awaited: state.awaited }, effects };
  };
  return { ...protocol, program: (node) => ({ ...protocol.program(node), input: take }) };
}

/** Whether the leader has sent its commit index to all others in a heartbeat without entries. */
function hasAnnounced(world: World<Raft>, leader: Server): boolean {
  const heartbeats = world.network.everSent.filter(
    (message) =>
      message.type === 'AppendEntries' &&
      message.entries.length === 0 &&
      message.term === leader.currentTerm &&
      message.leaderCommit === leader.commitIndex,
  );
  return new Set(heartbeats.map(({ dest }) => dest)).size === leader.servers.length - 1;
}

/** A follower may challenge the latest leader while the logs end in different terms. */
export function inputs(world: World<Raft>): readonly Event[] {
  const states = world.protocol.nodes.flatMap((node) => server.state(world, node) ?? []);
  const term = Math.max(...states.map(({ currentTerm }) => currentTerm));
  const logsDiffer = new Set(states.map(({ log }) => log.at(-1)?.term)).size > 1;
  const hasLeader = states.some((state) => state.role === 'Leader' && state.currentTerm === term);
  return states.flatMap((state) => {
    const leads = state.role === 'Leader';
    const offered: Record<Input, boolean> = {
      'no-op': leads && state.log.length < logMaxIn(state.currentTerm),
      'empty heartbeat': leads && state.commitIndex > 0 && !hasAnnounced(world, state),
      campaign: !leads && hasLeader && logsDiffer && term < termMax,
    };
    return Object.entries(offered).flatMap(([name, is]) => (is ? input(state.self, name) : []));
  });
}
