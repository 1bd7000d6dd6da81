/** Shrinking removes an event with what it caused, and adapts the events that remain. */
import { expect, test } from 'vitest';
import { CausalChains } from '../../../../harness/conformance/shrink/causal-chains.ts';
import { shrink } from '../../../../harness/conformance/shrink/shrink.ts';
import type { Event } from '../../../../harness/simulation/event.ts';
import { createWorld } from '../../../../harness/simulation/start.ts';
import { tallyModel } from '../tally-model.ts';

const scope = tallyModel().replay;
const chainsOf = (events: readonly Event[], workload = scope.workload) =>
  new CausalChains({ ...scope, workload }, createWorld(scope.protocol), events);

const call = (operation: unknown = 'add'): Event => ({ type: 'call', node: 'c1', operation });
const deliver = (message: object) => ({ type: 'deliver', message }) as Event;
const request = (id: number) => deliver({ type: 'Add', source: 'c1', dest: 's', id });
const reply = (id: number) => deliver({ type: 'Added', source: 's', dest: 'c1', id, total: id });
const addition = (id: number, operation?: unknown) => [call(operation), request(id), reply(id)];

test('a call goes with its request and its reply, and later messages get their new numbers', () => {
  const chains = chainsOf([...addition(1), ...addition(2)]);
  expect(chains.without([0], 'cause')).toEqual(addition(1));
});

test('a later call gets the value that the workload now offers', () => {
  const operation = (value: number, key = 'y') => ({ type: 'add', key, value });
  const chains = chainsOf(
    [...addition(1, operation(0)), ...addition(2, operation(1))],
    ({ history }) => ['x', 'y'].map((key) => call(operation(history.length, key))),
  );
  expect(chains.without([0], 'cause')).toEqual(addition(1, operation(0)));
});

test('the delivery of a retry goes with the retry, or takes the original', () => {
  const lost = { ...request(1), type: 'drop' } as Event;
  const retry: Event = { type: 'timer', node: 'c1', timer: 'retry' };
  const chains = chainsOf([call(), lost, retry, request(1), reply(1)]);
  expect(chains.without([1, 2], 'cause')).toEqual([call()]);
  expect(chains.without([1, 2], 'route')).toEqual(addition(1));
});

test('two distant events are removed that can only go together', () => {
  const events = [1, 0, 0, 0, 1, 0].map(call);
  const count = (list: readonly Event[], value: number): number =>
    list.filter((event) => Object(event).operation === value).length;
  const again = (list: readonly Event[]) =>
    count(list, 0) === 4 && count(list, 1) !== 1 ? list : undefined;
  const shrunk = shrink(events, again, { coarse: () => [], simpler: () => [] }, 1000);
  expect(shrunk.events).toEqual([0, 0, 0, 0].map(call));
});
