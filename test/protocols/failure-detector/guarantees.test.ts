/**
 * Each guarantee to clients is seen to fail in a group that breaks it. No detector can guarantee
 * more: the next stronger condition fails in a generated history.
 */
import { expect, test } from 'vitest';
import type { Condition } from '../../../harness/conformance/model/condition.ts';
import { arrive, call, crash } from '../../../harness/conformance/model/moves.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { DetectorProgram } from '../../../impl/failure-detector/detector-program.ts';
import { failureDetector } from '../../../impl/failure-detector/failure-detector.ts';
import { nextBeat } from '../../../impl/failure-detector/probe.ts';
import type { Protocol } from '../../../impl/protocol.ts';
import { detectorGuarantees } from '../../../models/failure-detector/condition.ts';
import { detectorOf, mapping } from '../../../models/failure-detector/mapping.ts';
import { model } from '../../../models/failure-detector/model.ts';
import { calm } from '../../../models/failure-detector/scenarios.ts';
import { brokenByChance } from '../../generated-history.ts';
import { PlainStage } from '../../stage.ts';

const nodes = ['a', 'b'];
const honest = failureDetector({ nodes });

function changed(change: (program: DetectorProgram) => Partial<DetectorProgram>): Protocol {
  const program = honest.program('a');
  return { ...honest, program: () => ({ ...program, ...change(program) }) };
}

/** Clients ask both, b crashes, and a is asked again. */
function judge(protocol: Protocol) {
  const stage = new PlainStage(createWorld(protocol, { strict: true }), mapping);
  const ask = nodes.map((node) => call(node, { type: 'members' }));
  const moves = [...arrive('Join b a'), ...ask, ...calm(2, ...nodes), ...ask];
  stage.play(...moves, crash('b'), ...calm(26, 'a'), call('a', { type: 'members' }));
  const verdict = detectorGuarantees.judge(stage);
  return verdict.verdict === 'violation' ? verdict.broken : verdict.verdict;
}

test('a correct group satisfies the guarantees', () => {
  expect(judge(honest)).toBe('ok');
});

test('a node that is declared dead too early had no time for a refutation', () => {
  expect(judge(failureDetector({ nodes, windowBeats: 3, doubtMax: 0 }))).toBe(
    'time for a refutation',
  );
});

test('an observer that sends no probes does not detect a crash', () => {
  expect(judge(changed(() => ({ timeout: nextBeat })))).toBe('the dead being found');
});

test('an observer may not begin an incarnation for another node', () => {
  const raising = changed(({ receive }) => ({
    receive: (state, message) => {
      const claims = message.claims.map((claim) =>
        claim.node === state.self ? claim : { ...claim, incarnation: claim.incarnation + 1 },
      );
      return receive(state, { ...message, claims });
    },
  }));
  expect(judge(raising)).toBe('incarnations that come from their owners');
});

test('an observer may not go back to older information', () => {
  const forgetful = changed(({ timeout }) => ({
    timeout: (state, timer) => {
      const own = [...state.members].filter(([node]) => node === state.self);
      return timeout?.({ ...state, members: new Map(own) }, timer);
    },
  }));
  expect(judge(forgetful)).toBe('monotonic views');
});

test('a live node can be declared dead: a generated history shows it', () => {
  const neverWrong: Condition = {
    name: 'a perfect detector',
    judge({ steps }) {
      const isWrong = steps.some(({ event, node, after }) =>
        [...(detectorOf(after, node)?.members ?? [])].some(
          ([other, { status }]) =>
            event.type === 'timer' && status === 'dead' && after.nodes.get(other)?.up === true,
        ),
      );
      if (!isWrong) return { verdict: 'ok' };
      return { verdict: 'violation', broken: 'a perfect detector', words: 'a live node is dead' };
    },
  };
  expect(brokenByChance(model.replay, neverWrong)).toBe('a perfect detector');
});
