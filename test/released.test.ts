/**
 * Traces and lists of events that a released version wrote keep their meaning. Each file of released/ is a trace that
 * `replay --record` wrote then; its events are such a list. They are never written anew: a difference is a broken promise.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readTrace } from '../harness/conformance/trace/trace.ts';
import { validate } from '../harness/conformance/trace/validate.ts';
import { loadFor } from '../harness/home.ts';
import type { Event } from '../harness/simulation/event.ts';
import { locateModel } from '../scripts/models/located-model.ts';
import { root } from '../scripts/repository.ts';
import { recordTrace } from '../scripts/verify/parts.ts';

const folder = join(root, 'test/released');
const protocols = readdirSync(folder).map((file) => file.replace('.ndjson', ''));

const linesOf = (text: string) =>
  text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));

const withoutActions = (line: object) => ({
  ...line,
  hidden: undefined,
  action: undefined,
  actions: undefined,
  args: undefined,
});

test.each(protocols)(
  '%s: an old trace is explained, and its events do the same again',
  async (name) => {
    const text = readFileSync(join(folder, `${name}.ndjson`), 'utf8');
    const model = await locateModel(name);
    const spec = await loadFor(model.home, model.replay.config);
    const trace = readTrace(text, spec);
    const { verdict, failure } = validate(spec, trace);
    expect({ verdict, story: failure?.story }).toEqual({ verdict: 'ok' });
    const lines = linesOf(text);
    const events = lines.slice(1).map(({ event }) => event as Event);
    const hidden = trace.added ?? [];
    const again = linesOf(await recordTrace(model, { events, hidden }));
    if (hidden.length === 0) expect(again).toEqual(lines);
    // `validate` has checked the old actions. A new variable may come with further ones.
    else expect(again.map(withoutActions)).toEqual(lines.map(withoutActions));
  },
);
