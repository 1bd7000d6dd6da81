/**
 * A report names the action that a refused step was meant to be, and the mistake in it. These
 * models have no file, so nothing tells which functions ran. The same bugs are tested in files by
 * test/cli/replay/ways-of-loading.test.ts.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { replayEvents } from '../../../../harness/conformance/checks/replay.ts';
import type { Sources } from '../../../../harness/conformance/explain/spec-tags.ts';
import { mapByName } from '../../../../harness/conformance/model/by-name.ts';
import { defineModel } from '../../../../harness/conformance/model/define-model.ts';
import type { ByName } from '../../../../harness/conformance/model/mapping.ts';
import { Investigation } from '../../../../harness/conformance/shrink/investigation.ts';
import { grammarFiles } from '../../../../harness/files.ts';
import type { Event } from '../../../../harness/simulation/event.ts';
import type { World } from '../../../../harness/simulation/world.ts';
import { loadSpec } from '../../../../harness/tla/engine.ts';
import { memoryResolver } from '../../../../harness/tla/resolver.ts';
import { loadGrammar } from '../../../../harness/tla/syntax/grammar.ts';
import { replaySystem } from '../mapping/small-system.ts';
import { auctionWith, type Bid, type Bug } from './auction.ts';
import {
  arrives,
  bids,
  cases,
  crash,
  faults,
  mappings,
  oneBid,
  specificationOf,
  workload,
} from './auction-cases.ts';

beforeAll(() => loadGrammar(grammarFiles));

interface Loading {
  readonly byName?: ByName;
  readonly next?: string;
  readonly blames?: boolean;
  readonly sources?: Sources;
}

function failureOf(bug: Bug | undefined, events: readonly Event[], loading: Loading = {}) {
  const { byName = {}, next, sources = () => [] } = loading;
  const text = specificationOf(byName, next);
  const spec = loadSpec({
    resolver: memoryResolver({ 'Auction.tla': text }),
    specPath: 'Auction.tla',
    config: { text: 'INIT Init NEXT Next', file: 'Auction.cfg' },
  });
  const protocol = auctionWith(bug);
  const replay = { config: 'Auction.cfg', protocol, workload, faults };
  const model = defineModel({ name: 'auction', replay, mapping: mapByName(byName) });
  const investigation = new Investigation({ seconds: 0 });
  const options = loading.blames ? {} : { investigation };
  return replayEvents(model, spec, events, { settles: false, sources, ...options });
}

describe.each(mappings)('%s', (_, byName) => {
  it('correct code is not refused', () => {
    expect(failureOf(undefined, [...oneBid, arrives('a', 4), crash], { byName })).toBeUndefined();
  });

  it.each(cases)('the report of "%s" names the action and its mistake', (bug, events, says) => {
    const story = failureOf(bug, events, { byName })?.story;
    for (const text of says) expect(story?.split('\n\n')[0]).toMatch(text);
  });

  it('a step is labelled by its disjunct, also below a conjunction', () => {
    const story = failureOf('small quorum', oneBid, { byName, next: 'best < 99 /\\ Work' })?.story;
    expect(story).toMatch(/as Close .*IsMajority/);
    expect(story).toMatch(/^0 .* Bid\("b", 5\)/m);
  });

  it('the function that wrote a lost variable is named', () => {
    const text = '/** @spec Auction!Bid */\nfunction bid() {}';
    const sources = () => [{ path: 'bidder.ts', text }];
    const story = failureOf('no record', [bids('a', 4), crash], { byName, sources })?.story;
    expect(story).toMatch(/TypeScript +bid +bidder\.ts:2/);
  });

  it('the code is blamed for state that it loses, although no property needs that state', () => {
    const failure = failureOf('no record', [bids('a', 4), crash], { byName, blames: true });
    expect(failure?.guilty?.party).toBe('implementation');
  });
});

it('the table of events drops arguments before it drops the refused action', () => {
  expect(failureOf('small quorum', oneBid)?.outline?.run.join('\n')).toMatch(
    /Count, then Close +NOT ALLOWED/,
  );
});

it('a step that no search shows to be harmful is not called safe', () => {
  const reason = failureOf('late deadline', [...oneBid, arrives('a', 4)], { blames: true })?.guilty;
  expect(reason?.reason).toMatch(/not known to be safe/);
  expect(reason?.reason).not.toMatch(/too strict|allow both/);
});

it('an action that the model names gets the same explanation of a branch', () => {
  const byName: ByName = {
    actions: { deliver: ({ event }) => ['Count', event.message.source, event.message] },
  };
  const summary = failureOf('no maximum', [bids('a', 9), arrives('a', 9)], { byName })?.summary;
  expect(summary).toMatch(/as Count\("a", .*\): m\.price < 9 is false/);
});

it('a message that is sent again with a wrong field is blamed on the action that repeats it', () => {
  const next = String.raw`Work \/ \E b \in Bidder : Remind(b)`;
  const events = [bids('a', 4), bids('a', 9)];
  expect(failureOf('wrong reminder', events, { next })?.name).toBe('Remind');
});

it('a restart that ignores its records is named although the mapping reads them', () => {
  const price = ({ nodes }: World) =>
    new Map(['a', 'b', 'c'].map((b) => [b, (nodes.get(b)?.records.at(-1) as Bid)?.price ?? 0]));
  const events = [bids('a', 4), crash, { type: 'restart', node: 'a' } as const, bids('a', 9)];
  const { summary, story } = failureOf('unread record', events, {
    byName: { variables: { price } },
  })!;
  expect(summary).toMatch(/crash lost price.* = 4, which Bid wrote in event 0/);
  expect(story).toContain('a restarts in event 2 with 0');
});

it('a message before its record is named without a crash, if the rule reads the first effect', () => {
  const byName: ByName = {
    actions: {
      input: ({ node, event, effects }) =>
        effects[0]?.kind === 'persist' ? ['Bid', node, event.input] : [],
    },
  };
  expect(failureOf('late record', [bids('a', 4)], { byName })?.story).toMatch(
    /message Bid leaves before its record is stored, .* lose what Bid writes.*record must come first/s,
  );
});

it('a forgotten write is named, although another choice would make the other write wrong', () => {
  const { failure } = replaySystem({
    text: String.raw`VARIABLES promised, joined
Init == promised = 0 /\ joined = 0
Join == \E r \in 0..1 : r >= promised /\ promised' = r /\ joined' = r
Next == Join`,
    programs: {
      n: { state: { promised: 0, joined: 0 }, input: (state, joined) => [{ ...state, joined }] },
    },
    inputs: [['n', 1]],
    byName: {},
  });
  expect(failure?.story).toContain('promised is 1 in the specification, and 0 in the code');
});
