/** The model of the textbook version. It has no mapping, because the names agree. */
import {
  brokenSpec,
  call,
  callsOf,
  defineModel,
  type Event,
  type FinishedRun,
  freeClients,
  type Mutant,
  patch,
  type RecordedOperation,
  type TypesOf,
  usualFaults,
  type World,
} from 'lockstep/model';
import { textbookCrdt } from '../../impl/crdts/textbook.ts';
import { lesson, lessonScenarios } from './textbook-lesson.ts';

type Crdt = TypesOf<typeof textbookCrdt>;

const replicas = ['a', 'b', 'c'];

/** Each replica has a title of its own, and edits and reads by turns. */
function workload(world: World<Crdt>): readonly Event[] {
  return freeClients(world, 6).map((replica) =>
    callsOf(world, replica) % 2 === 0
      ? call(replica, { type: 'edit', value: `by ${replica}` })
      : call(replica, { type: 'read' }),
  );
}

function editsIn(history: readonly RecordedOperation<Crdt>[]): readonly RecordedOperation[] {
  return history.filter(({ operation }) => operation.type === 'edit');
}

function isAcknowledged({ outcome }: RecordedOperation): boolean {
  return outcome?.type === 'ok';
}

/**
 * A read counts what its replica has shown or acknowledged before, and no edit that was not made.
 */
const condition = {
  name: 'reads are monotonic, see their own edits, and count no edit twice',
  judge({ world: { history } }: FinishedRun<Crdt>): true | string {
    const known = new Map<string, number>();
    for (const [index, { process, operation, outcome }] of history.entries()) {
      if (outcome?.type !== 'ok') continue;
      const least = known.get(process) ?? 0;
      const most = editsIn(history.slice(0, index)).length;
      const isEdit = operation.type === 'edit';
      const count = isEdit ? least + 1 : (outcome.output as { edits: number }).edits;
      if (!isEdit && (count < least || count > most))
        return `${process} counts ${count} edits, but must count from ${least} to ${most}`;
      known.set(process, count);
    }
    return true;
  },
};

/** Once messages get through, all replicas show one title, and count every acknowledged edit. */
function settled({ nodes, history }: World<Crdt>): true | string {
  const documents = replicas.flatMap((replica) => nodes.get(replica)?.state ?? []);
  const titles = new Set(documents.map(({ title }) => title.value));
  if (titles.size > 1) return `the replicas show different titles: ${[...titles].join(', ')}`;
  const acknowledged = editsIn(history).filter(isAcknowledged).length;
  const counts = documents.map(({ edits }) => Object.values(edits).reduce((a, b) => a + b));
  const isComplete = counts.every((count) => count === counts[0] && count >= acknowledged);
  return isComplete || `${acknowledged} edits were acknowledged, and the replicas count ${counts}`;
}

const file = 'impl/crdts/textbook.ts';
const paper = 'Shapiro et al., INRIA RR-7506';

const mutants: readonly Mutant[] = [
  {
    name: 'the merge adds the counters',
    source: `${paper}: a merge must be idempotent`,
    harm: 'An edit is counted again each time a state arrives.',
    code: [patch(file, 'mergedCounters', 'Math.max(count, b[replica] ?? 0)', 'count + b[replica]')],
    spec: brokenSpec('MCTextbookCrdtBrokenSum.cfg', 'CountedOnceInv'),
  },
  {
    name: 'all replicas count in one entry',
    source: `the naive design: one number, where ${paper} has a vector of counts`,
    harm: 'Two concurrent edits are counted as one.',
    code: [patch(file, 'edit', 'replica.edits, replica.self', `replica.edits, 'a'`)],
    demonstration: 'one replica counts two edits, and another counts one',
  },
  {
    name: 'a tie between two writes is not broken',
    source: `${paper}: timestamps must be unique and totally ordered`,
    harm: 'Two replicas keep different titles for ever.',
    code: [patch(file, 'isLater', `(a.writer ?? '') > (b.writer ?? '')`, 'false')],
    spec: brokenSpec('MCTextbookCrdtBrokenTie.cfg', 'StrongConvergenceInv'),
  },
  {
    name: 'the last message to arrive wins',
    source: `${paper}: a merge must be commutative`,
    harm: 'An old message brings back a title that was replaced.',
    code: [patch(file, 'mergedRegisters', 'isLater(b, a) ? b : a', 'b')],
    spec: brokenSpec('MCTextbookCrdtBrokenOverwrite.cfg', 'StrongConvergenceInv'),
  },
];

export const model = defineModel({
  name: 'crdts/textbook',
  replay: {
    config: 'MCTextbookCrdtReplay.cfg',
    protocol: textbookCrdt(replicas),
    workload,
    faults: usualFaults,
    histories: 50,
    eventsMax: 50,
    // The replicas never stop sending.
    settleEventsMax: 60,
    settled,
  },
  condition,
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
