/**
 * Event lists of a released version still replay whole, although the workloads have changed since. Each file of
 * recorded/event-lists/ is the beginning of a random history of version 0.1.0. They are never written anew.
 *
 * There is none for read-consistency: it now runs on Raft, so its old messages no longer exist.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { leftOut } from '../harness/conformance/replay/left-out-events.ts';
import { locateModel } from '../scripts/models/located-model.ts';
import { modelForList } from '../scripts/replay/stored-workload.ts';
import { root } from '../scripts/repository.ts';
import { isWhole } from './effort.ts';

const folder = join(root, 'test/recorded/event-lists');
const protocols = readdirSync(folder).map((file) => file.replace('.json', ''));

test.each(isWhole ? protocols : ['rate-limiter'])(
  '%s: every event of an old list happens',
  async (name) => {
    const events = JSON.parse(readFileSync(join(folder, `${name}.json`), 'utf8'));
    const { model } = await modelForList(await locateModel(name), events);
    expect(leftOut(model.replay, events)).toEqual([]);
  },
);
