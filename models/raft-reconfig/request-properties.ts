/**
 * How a leader decides requests for changes. Requests in an awkward state are rare in a history, so these properties also try
 * other requests in the state that a leader has reached.
 */
import { type NodeId, type NodeStep, sameData, stepProperty } from 'lockstep/model';
import type { SessionRequest } from '../../impl/raft/command.ts';
import type { Node, NodeOptions } from '../../impl/raft/node/node-state.ts';
import { fire, react } from '../../impl/raft/node/reaction.ts';
import { entryAt, lastIndex, type PendingChange, type Server } from '../../impl/raft/server.ts';
import type { Client } from '../../impl/raft/sessions/client.ts';
import type { Change, Members } from '../../impl/raft-reconfig/change.ts';
import { fires, isServer, leads, received } from '../raft/steps.ts';
import { changed } from './object.ts';
import { isFree, leaderLearns, membersOf } from './views.ts';

const sorted = ({ voters, learners }: Members): Members => ({
  voters: voters.toSorted(),
  learners: learners.toSorted(),
});
const isMajority = (some: readonly NodeId[], of: readonly NodeId[]) =>
  2 * of.filter((name) => some.includes(name)).length > of.length;

/** What the leader must do with a change whose round has this goal. */
export function verdict(server: Server, change: Change, goal: number): Members | 'wait' | 'refuse' {
  if (!isFree(server)) return 'wait';
  const { self, recentActive, matchIndex, configuration, configurationIndex } = server;
  const next = changed(configuration, change);
  if (next === undefined) return 'refuse';
  const keepsUp = (name: NodeId) =>
    configuration.voters.includes(name) ||
    (recentActive.includes(name) && (matchIndex[name] ?? 0) >= Math.max(goal, configurationIndex));
  const groups = change.type === 'voters' ? [configuration.voters, next.voters] : [next.voters];
  const isAvailable = groups.every((group) => isMajority([self, ...recentActive], group));
  return isAvailable && next.voters.every(keepsUp) ? next : 'wait';
}

/** The leader after it has received this request. */
function given(
  options: NodeOptions,
  server: Server,
  { opened, ...request }: SessionRequest,
): Server {
  const message = {
    type: 'ClientRequest',
    source: request.client,
    dest: server.self,
    request,
    opened,
  } as const;
  return react(options, server, message).at(-1)?.state ?? server;
}

function everyChange({ servers, configuration }: Server): readonly Change[] {
  const members = membersOf(configuration).filter((name, at, all) => all.indexOf(name) === at);
  return [
    ...servers.flatMap((server) =>
      (['add', 'promote', 'remove'] as const).map((type) => ({ type, server })),
    ),
    ...[servers, members, members.slice(-2), members.slice(-1)].map(
      (names) => ({ type: 'voters', servers: names }) as const,
    ),
  ];
}

function decidesRightly(options: NodeOptions, server: Server, operation: Change): boolean {
  const request = { client: 'another client', number: 1, opened: server.machine.ended, operation };
  const after = given(options, server, request);
  const entry = entryAt(after, lastIndex(server) + 1);
  const expected = verdict(server, operation, lastIndex(server));
  if (expected === 'wait') return entry === undefined;
  if (entry === undefined || after.changes.length > server.changes.length) return false;
  const { configuration, command } = entry;
  if (expected === 'refuse')
    return !configuration && command !== 'NoOp' && 'refusal' in command.operation;
  return configuration !== undefined && sameData(sorted(configuration), expected);
}

const isSame = (one: PendingChange, other: PendingChange) => sameData(one.request, other.request);

function decisions(options: NodeOptions) {
  return [
    stepProperty<Node>(
      'a leader logs a change as soon as it is safe and the new voters keep up, and refuses one that does not apply',
      leaderLearns,
      ({ after: { server } }) => {
        const wrong = everyChange(server).find(
          (change) => !decidesRightly(options, server, change),
        );
        return wrong === undefined || `it mishandles ${JSON.stringify(wrong)}`;
      },
    ),
    stepProperty<Node>(
      'a late change has no effect if the log or the queue has that request of its client, or a later one',
      leaderLearns,
      ({ after: { server } }) => {
        const logged = server.log
          .slice(-3)
          .flatMap(({ command }) => (command === 'NoOp' ? [] : [command]));
        const operation = { type: 'voters', servers: server.configuration.voters };
        return [...logged, ...server.changes.map(({ request }) => request)].every(
          ({ client, number, opened }) =>
            [number - 1, number].every((late) => {
              if (late === 0) return true;
              const after = given(options, server, { client, number: late, opened, operation });
              return (
                after.log === server.log &&
                (!isFree(server) || sameData(after.changes, server.changes))
              );
            }),
        );
      },
    ),
  ];
}

function rounds(options: NodeOptions, roundsMax: number) {
  return [
    stepProperty<Node>(
      'a round begins with the whole log as its goal, and only CheckQuorum ends it',
      ({ after }) => leads(after) && after.server.changes.length > 0,
      (step) => {
        const [before, after] = [step.before.server, step.after.server];
        const ends = fires(step, 'quorum') && after !== before;
        return after.changes.every((change) => {
          const old = before.changes.find((other) => isSame(other, change));
          if (old !== undefined && !ends) return sameData(old, change);
          return (
            change.rounds === (old ? old.rounds + 1 : 0) &&
            change.goal >= lastIndex(before) &&
            change.goal <= lastIndex(after)
          );
        });
      },
    ),
    stepProperty<Node>(
      'a change that has to wait is refused at the end of its last round, and not before',
      ({ after }) => leads(after) && after.server.changes.length > 0 && isFree(after.server),
      ({ after: { server } }) =>
        [roundsMax - 2, roundsMax - 1].every((rounds) => {
          const changes = server.changes.map((change) => ({ ...change, rounds }));
          const steps = fire(options, { ...server, changes }, 'quorum');
          const { role, changes: left } = steps.at(-1)?.state ?? server;
          return (
            role !== 'Leader' || left.length === (rounds === roundsMax - 1 ? 0 : changes.length)
          );
        }),
    ),
    stepProperty<Client>(
      'a change fails exactly if the leader has refused it',
      (step) => !isServer(step.before) && step.after.open === undefined && isAnswerToChange(step),
      (step) =>
        step.effects.some(
          (effect) =>
            effect.kind === 'complete' &&
            effect.outcome.type ===
              (received(step, 'ClientResponse')?.answer === null ? 'ok' : 'fail'),
        ),
    ),
  ];
}

function isAnswerToChange(step: NodeStep<Client>): boolean {
  const operation = step.before.open?.operation ?? {};
  return (
    received(step, 'ClientResponse') !== undefined &&
    ('server' in operation || 'servers' in operation)
  );
}

export function requestProperties(options: NodeOptions, roundsMax: number) {
  return [...decisions(options), ...rounds(options, roundsMax)];
}
