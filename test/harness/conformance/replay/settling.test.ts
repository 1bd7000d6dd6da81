import { describe, expect, it } from 'vitest';
import { replayEvents } from '../../../../harness/conformance/checks/replay.ts';
import type { Model } from '../../../../harness/conformance/model/model.ts';
import type { Event } from '../../../../harness/simulation/event.ts';
import { tallyModel } from '../tally-model.ts';
import { tallySpec } from '../tally-spec.ts';

describe('settling', () => {
  it('ends after the number of events that the model allows', () => {
    const events: Event[] = [{ type: 'call', node: 'c1', operation: 'add' }];
    const summaryWith = (settleEventsMax: number) => {
      const model = tallyModel({ model: { replay: { ...tallyModel().replay, settleEventsMax } } });
      return replayEvents(model, tallySpec('replay'), events)?.summary;
    };
    expect(summaryWith(1)).toContain('unfinished');
    expect(summaryWith(20)).toBeUndefined();
  });

  it('has time for a backlog of retransmissions, and for their replies', () => {
    const retries = Array<Event>(1_100).fill({ type: 'timer', node: 'c1', timer: 'retry' });
    const events: Event[] = [{ type: 'call', node: 'c1', operation: 'add' }, ...retries];
    const settled: Model['replay']['settled'] = (world) =>
      world.network.inFlight.length === 0 ? undefined : 'messages are in flight';
    const model = tallyModel({ model: { replay: { ...tallyModel().replay, settled } } });
    expect(replayEvents(model, tallySpec('replay'), events)?.summary).toBeUndefined();
  });
});
