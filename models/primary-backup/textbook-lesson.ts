/** The picture of the textbook version, and the runs that its lesson plays. */
import {
  call,
  crash,
  type Event,
  type FinishedRun,
  input,
  type Lesson,
  type Scenario,
  scenario,
  type Widget,
  type World,
  work,
} from 'lockstep/model';
import type { Operation, Server } from '../../impl/primary-backup/textbook.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

function picture(world: World): readonly Widget[] {
  const rows = nodesWith<Server>(world, 'epoch').map((node) => {
    const { role, epoch, log } = node.state;
    const cells = log.map(({ client, value }) => ({ text: value, group: client }));
    return rowOf(node, `${role}, epoch ${epoch}`, cells);
  });
  return [{ kind: 'nodes', title: 'Logs', rows }];
}

export const lesson: Lesson = {
  picture,
  operationText: ({ value }: Operation) => `append ${value}`,
};

/** The logs that the acknowledged calls have returned. */
export function answers({ world }: FinishedRun): readonly (readonly string[])[] {
  return world.history.flatMap(({ outcome }) =>
    outcome?.type === 'ok' ? [outcome.output as string[]] : [],
  );
}

export const promotion = (server: string): Event => input(server, { type: 'promote' });

const answersText = (finished: FinishedRun): string => answers(finished).join('; ');
const write = (client: string): Event => call(client, { value: `${client} 1` });
const bobWrites = [write('bob'), work('bob', 'n2', 'n3')];
const paper = 'Alsberg and Day 1976';

export const lessonScenarios: readonly Scenario[] = [
  scenario('an acknowledged write survives the failover')
    .from(paper)
    .play(write('alice'), work('alice', 'n1', 'n2', 'n3'), crash('n1'), promotion('n2'), bobWrites)
    .expect(answersText, 'alice 1', 'alice 1,bob 1'),
  scenario('the primary fails before it has shipped a write')
    .from(paper)
    .play(write('alice'), work('alice', 'n1'), crash('n1'), promotion('n2'), bobWrites)
    .expect(answersText, 'bob 1'),
  scenario('a deposed primary accepts a write')
    .from('Oki and Liskov 1988')
    .play(promotion('n2'), bobWrites, write('alice'), work('alice', 'n1'))
    .play(work('n1', 'n2', 'n3'), work('alice', 'n1'))
    .expect(answersText, 'bob 1'),
];
