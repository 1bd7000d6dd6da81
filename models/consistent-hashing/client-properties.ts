/** The client's two phases, which the specification leaves out: how it counts answers, and how it chooses a version. */
import { type NodeStep, type StepProperty, sameData, stepProperty } from 'lockstep/model';
import type { Client } from '../../impl/consistent-hashing/client.ts';
import type { Entry, MessageOf, Version } from '../../impl/consistent-hashing/message.ts';
import { isTimer, outcomeIn } from '../lib/step-io.ts';
import { ownersOf } from './placement.ts';
import { isClient } from './projection.ts';
import { absent, isAfter, received, sent } from './properties.ts';

/** The answer that the step delivers, if it is for the open request and the client's view. */
function answerIn(step: NodeStep<Client>): MessageOf<'Has'> | undefined {
  const { open, number, view } = step.before;
  const answer = received(step, 'Has');
  return open && answer?.number === number && answer.view === view.version ? answer : undefined;
}

/** Whether a majority of the old owners and one of the new owners have at least this version. */
function hasQuorum(
  { setting, view, open }: Client,
  has: ReadonlyMap<string, Version>,
  { version }: Entry,
): boolean {
  const { old, new: next } = ownersOf(setting, view, open?.operation.key ?? '');
  const counts = (node: string): boolean =>
    has.has(node) && !isAfter(version, has.get(node) as Version);
  return [old, next].every((owners) => 2 * owners.filter(counts).length > setting.copies);
}

function isRightProgress(step: NodeStep<Client>): string | boolean {
  const { before, after, node } = step;
  const { open } = before;
  const answer = answerIn(step);
  if (open === undefined || answer === undefined) return sameData(after.open, open);
  const { source, version, value } = answer;
  const has = new Map(open.has).set(source, version);
  const isNews = value !== undefined && isAfter(version, open.newest.version);
  const newest = isNews ? { version, value } : open.newest;
  const { operation } = open;
  const chosen: Entry =
    operation.type === 'get'
      ? newest
      : { version: [newest.version[0] + 1, node, before.number], value: operation.value };
  const wanted = open.wanted ?? (hasQuorum(before, has, absent) ? chosen : undefined);
  if (wanted !== undefined && hasQuorum(before, has, wanted)) {
    const output = operation.type === 'get' ? wanted.value : null;
    return sameData(outcomeIn(step), { type: 'ok', output }) || `it must return ${output}`;
  }
  if (outcomeIn(step) !== undefined) return 'the operation ends without a quorum';
  return sameData(after.open, { operation, newest, wanted, has });
}

function areRightRequests(step: NodeStep<Client>): boolean {
  const { before, after } = step;
  const { open, setting, view, number, self: source } = after;
  const requests = sent(step, 'Read', 'Write');
  const isNewPhase = before.open?.wanted !== open?.wanted || before.view !== view;
  const isDue = isNewPhase || step.event.type === 'call' || isTimer(step, 'retry');
  if (open === undefined || !isDue) return requests.length === 0;
  const { key } = open.operation;
  const owners = ownersOf(setting, view, key);
  const phase =
    open.wanted === undefined ? { type: 'Read' } : { type: 'Write', entry: open.wanted };
  const dests = [...new Set([...owners.old, ...owners.new])];
  const wanted = dests.map((dest) => ({ ...phase, source, dest, view, number, key }));
  return (
    requests.length === wanted.length &&
    wanted.every((one) => requests.some((other) => sameData(one, other)))
  );
}

export const clientProperties: readonly StepProperty[] = [
  stepProperty<Client>(
    'a client reads from a joint quorum, and ends when a joint quorum has its version',
    (step) => isClient(step.node) && received(step, 'Has') !== undefined,
    isRightProgress,
  ),
  stepProperty<Client>(
    'a client takes only a newer view, and then forgets its answers but not its version',
    (step) => isClient(step.node) && received(step, 'View') !== undefined,
    (step) => {
      const { before, after } = step;
      const view = received(step, 'View')?.view;
      if (view === undefined || view.version <= before.view.version)
        return sameData(after.open, before.open) && after.view === before.view;
      return (
        sameData(after.view, view) &&
        sameData(after.open, before.open && { ...before.open, has: new Map() })
      );
    },
  ),
  stepProperty<Client>(
    'a client asks all old and new owners, once for each phase, view and retry',
    ({ node }) => isClient(node),
    areRightRequests,
  ),
  stepProperty<Client>(
    'a retry asks the service for the newest view, and a put that is given up has an unknown outcome',
    ({ node, event }) => isClient(node) && (event.type === 'timer' || event.type === 'input'),
    (step) => {
      const { before, after, event } = step;
      if (event.type === 'input')
        return before.open?.operation.type !== 'put' || outcomeIn(step)?.type === 'info';
      return sameData(after.open, before.open) && sent(step, 'Look').length === 1;
    },
  ),
];
