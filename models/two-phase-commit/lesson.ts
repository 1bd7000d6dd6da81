/** The picture of two-phase commit: the phase of each party, and the coordinator's view of it. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Coordinator } from '../../impl/two-phase-commit/coordinator.ts';
import type { Participant } from '../../impl/two-phase-commit/participant.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

const tones: Readonly<Record<string, Cell['tone']>> = {
  committed: 'solid',
  aborted: 'bad',
  left: 'faint',
  forgotten: 'faint',
};

function picture(world: World): readonly Widget[] {
  const [coordinator] = nodesWith<Coordinator>(world, 'votes');
  const rows = nodesWith<Participant>(world, 'phase').map((node) => {
    const { phase, transaction } = node.state;
    // After the commit, the coordinator keeps only the votes of readers.
    const hasAgreed =
      coordinator?.state.phase === 'committed' && transaction.participants.includes(node.name);
    const vote = coordinator?.state.votes.get(node.name) ?? (hasAgreed ? 'Yes' : '–');
    const role = node.name === transaction.coordinator ? 'coordinator' : '';
    return rowOf(node, phase === 'prepared' ? 'in doubt' : role, [
      { text: phase, group: phase, tone: tones[phase] ?? 'pending' },
      { text: vote },
      { text: coordinator?.state.acks.has(node.name) ? 'Ack' : '–' },
    ]);
  });
  const columns = ['phase', 'vote counted', 'ack counted'];
  return [{ kind: 'table', title: 'The transaction at each party', columns, rows }];
}

export const lesson: Lesson = { picture };
