/**
 * A process that is killed loses its unsent messages. The specification is checked against that
 * too.
 */

import { mkdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { stutter } from '../../../harness/conformance/model/mapping.ts';
import {
  arrive,
  call,
  crash,
  createWorld,
  type Event,
  type FinishedRun,
  lose,
  restart,
  timer,
  work,
} from '../../../harness/model-api.ts';
import { type Input, Journal } from '../../../impl/runtime/journal.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';
import { folderOf } from '../../../scripts/cluster/cluster.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';
import { eventsFromJournals } from '../../../scripts/test-drive/journal-events.ts';
import { runRecorded } from '../../../scripts/verify/parts.ts';
import { temporaryFolder } from '../../runtime/temporary-folder.ts';

/** The events that the nodes would have recorded, without the crash and the loss. */
function journalsOf({ steps, world }: FinishedRun): string {
  const folder = temporaryFolder();
  for (const node of world.protocol.nodes) {
    const home = folderOf(folder, node);
    mkdirSync(home, { recursive: true });
    const journal = new Journal(home);
    journal.begin({ at: 0, input: { type: 'restart', node }, records: 0 });
    journal.end();
    for (const [index, step] of steps.entries()) {
      if (step.node !== node || ['crash', 'drop'].includes(step.event.type)) continue;
      journal.begin({ at: index + 1, input: step.event as Input });
      for (const _ of step.effects) journal.done(1);
      journal.end();
    }
    journal.close();
  }
  return folder;
}

test('an update that never left a server that crashed is sent again by the one before it', async () => {
  const model = await locateModel('chain-replication');
  const register = [timer('b', 'register'), ...arrive('Register b master')];
  const run = playedOrThrow(createWorld(model.replay.protocol, model.replay.options), [
    call('c1', { type: 'put', key: 'x', value: 'v1' }),
    ...arrive('Request c1 a'),
    timer('a', 'forward'),
    ...arrive('Update a b'),
    timer('b', 'forward'),
    crash('b'),
    ...lose('Update b c'),
    restart('b'),
    // The master learns that b has failed, and then that it may be added.
    ...register,
    ...register,
    work('master', 'a', 'b', 'c'),
    timer('a', 'forward'),
    ...arrive('Update a c'),
  ]);
  const folder = journalsOf(run);
  const recovered = eventsFromJournals(model, folder);
  expect(recovered.repeated).toBe(recovered.steps);
  expect(recovered.events).toEqual(run.steps.map(({ event }) => event).map(withKept));
  expect(await runRecorded(model, recovered.events)).toEqual({
    failure: undefined,
    unjudged: undefined,
  });

  // A specification that knows no such loss could not be asked about the rest of the run.
  const actions = { ...model.mapping.actions, drop: stutter };
  const other = eventsFromJournals({ ...model, mapping: { ...model.mapping, actions } }, folder);
  expect(other.repeated).toBeLessThan(other.steps);
});

/** Messages that have left a process survive its crash. */
function withKept(event: Event): object {
  return event.type === 'crash' ? { ...event, kept: { writes: 'cache' } } : event;
}
