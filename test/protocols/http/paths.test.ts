/** Any text is a valid path or body, and survives a crash. */
import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { crash, restart } from '../../../harness/conformance/model/moves.ts';
import { applyAll } from '../../../harness/simulation/apply.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { http } from '../../../impl/http/http.ts';
import type { Response } from '../../../impl/http/message.ts';
import { model } from '../../../models/http/model.ts';
import { server } from '../../../models/http/scope.ts';
import { get, post } from '../../../models/http/workload.ts';

const protocol = http({ clients: ['alice'], server, workMax: 2 });

/** The responses, when each event is followed by settling. */
function answersTo(...events: readonly Event[]): readonly (Response | undefined)[] {
  const end = events.reduce(
    (world, event) => settle(applyAll(world, [event]).world).world,
    createWorld(protocol, { ...model.replay.options, strict: true }),
  );
  return end.history.map(({ outcome }) =>
    outcome?.type === 'ok' ? (outcome.output as Response) : undefined,
  );
}

const text = fc.oneof(
  fc.constantFrom('', '__proto__', 'constructor', ' ', '"', '\u0000', '\ud800', 'a b'),
  fc.string({ unit: 'binary', maxLength: 5 }),
);

test.prop([fc.uniqueArray(text, { maxLength: 5 })], { seed: 1, numRuns: 50 })(
  'every text is a path of its own, also after a crash',
  (paths) => {
    const posts = paths.map((path) => post('alice', path, path));
    const gets = paths.map((path) => get('alice', path));
    const answers = answersTo(...posts, crash(server), restart(server), ...gets);
    expect(answers.slice(paths.length).map((answer) => answer?.body)).toEqual(
      paths.map((path) => [path]),
    );
  },
);
