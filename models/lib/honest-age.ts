/**
 * A property of HTTP caches that compares their messages with the true time (RFC 9111, section
 * 4.2.3).
 */
import type { TimedProperty } from 'lockstep/model';
import type { Message } from '../../impl/http-cache/message.ts';
import { fieldOf } from '../../impl/lib/http-fields/fields.ts';
import { observing } from './observing.ts';
import { messageReaders } from './step-io.ts';

const { received, sent } = messageReaders<Message>();
const secondTicks = 100;

export const honestAge: TimedProperty = observing(
  'Age includes every whole second that a response was stored',
  () => {
    /** When each node last received each ETag. A 304 without one may have renewed any response. */
    const arrivals = new Map<string, number>();
    return (step) => {
      const { node, at } = step;
      const given = received(step, 'Response')?.response;
      if (given) arrivals.set(`${node} ${fieldOf(given.fields, 'etag') ?? given.status}`, at);
      const verdicts = sent(step, 'Response').flatMap(({ response: { fields } }) => {
        const arrival = arrivals.get(`${node} ${fieldOf(fields, 'etag')}`);
        if (arrival === undefined) return [];
        const ticks = Math.floor(at - Math.max(arrival, arrivals.get(`${node} 304`) ?? 0));
        if (ticks < secondTicks) return [];
        const age = Number(fieldOf(fields, 'age') ?? 0);
        return ticks < (age + 1) * secondTicks || `${node} sends Age: ${age} after ${ticks} ticks`;
      });
      return verdicts.find((verdict) => verdict !== true) ?? verdicts[0];
    };
  },
);
