/**
 * What developers rely on, judged only from their operations and from the commits that they were
 * shown.
 */
import type { Condition, RecordedOperation, World } from 'lockstep/model';
import type { Change, Commit } from '../../impl/merge-queue/commit.ts';
import type { Command, Operation } from '../../impl/merge-queue/message.ts';
import { greenness, sameEdits } from './project.ts';
import { settingOf } from './settings.ts';

function shownCommits({ history }: World): readonly Commit[] {
  return history.flatMap(({ outcome }) =>
    outcome?.type === 'ok' && Array.isArray(outcome.output) ? (outcome.output as Commit[]) : [],
  );
}

/** Main as far as clients have seen it without a gap. */
export function commitsSeen(world: World): readonly Commit[] {
  const byHeight = new Map(shownCommits(world).map((commit) => [commit.height, commit]));
  const main: Commit[] = [];
  while (byHeight.has(main.length + 1)) main.push(byHeight.get(main.length + 1) as Commit);
  return main;
}

/** A command that took effect with this serial number, or that may have taken effect with any. */
interface Issued {
  readonly client: string;
  readonly command: Command;
  readonly serial: number | undefined;
}

function commandsOn(history: readonly RecordedOperation[], pull: string): readonly Issued[] {
  return history.flatMap(({ process, operation, outcome }) => {
    const command = operation as Operation;
    if (command.type === 'status' || !('pull' in command) || command.pull !== pull) return [];
    if (outcome?.type === 'fail') return [];
    const serial = outcome?.type === 'ok' ? (outcome.output as number) : undefined;
    return [{ client: process, command, serial }];
  });
}

function reviewProblem(
  { revision, ticket, edits }: Change,
  commands: readonly Issued[],
  backlog: number,
): string | undefined {
  const withSerial = (wanted: number) =>
    commands.filter(({ serial = wanted }) => serial === wanted);
  const authors = withSerial(revision).filter(
    ({ command }) => command.type === 'submit' && sameEdits(command.edits, edits),
  );
  if (revision > backlog && authors.length === 0) return 'was never submitted';
  const isReview = ({ client, command }: Issued): boolean =>
    command.type === 'approve' &&
    command.revision === revision &&
    authors.some((author) => author.client !== client);
  if (revision > backlog && !commands.some(isReview)) return 'was not approved by a reviewer';
  if (ticket > backlog && !withSerial(ticket).some(({ command }) => command.type === 'enqueue'))
    return 'was never enqueued';
  // A merge closes the pull request, so the next command on it must open it again.
  const [next] = commands
    .filter(({ serial = 0 }) => serial > ticket)
    .sort((a, b) => (a.serial as number) - (b.serial as number));
  const mayBeReopened = commands.some(
    ({ serial, command }) => serial === undefined && command.type === 'submit',
  );
  if (next === undefined || next.command.type === 'submit' || mayBeReopened) return undefined;
  return `was merged in spite of a successful ${next.command.type}`;
}

function problemIn(world: World): readonly [broken: string, words: string] | undefined {
  const main = commitsSeen(world);
  const replaced = shownCommits(world).find(
    ({ height, id }) => (main[height - 1]?.id ?? id) !== id,
  );
  if (replaced !== undefined) return ['append-only', `commit ${replaced.height} was replaced`];
  const red = greenness(main).indexOf(false);
  if (red >= 0) return ['always green', `commit ${red + 1} of main fails the tests`];
  let last = 0;
  for (const change of main.flatMap(({ changes }) => changes)) {
    if (change.pull === null) continue;
    const subject = `revision ${change.revision} of ${change.pull}`;
    if (change.ticket <= last) return ['in order, once', `${subject} landed twice or out of order`];
    last = change.ticket;
    const problem = reviewProblem(
      change,
      commandsOn(world.history, change.pull),
      settingOf(world).backlog.length,
    );
    if (problem !== undefined) return ['reviewed', `${subject} ${problem}`];
  }
  return undefined;
}

export const greenMain: Condition = {
  name: 'a green main of reviewed changes',
  judge({ world }) {
    const [broken, words = ''] = problemIn(world) ?? [];
    return broken === undefined ? { verdict: 'ok' } : { verdict: 'violation', broken, words };
  },
};
