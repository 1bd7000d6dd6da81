/** Uses of the package's types. public-types.test.ts compiles this file, and nothing runs it. */
import fc from 'fast-check';
import { type Options, unique } from '../../concurrent/concurrent.ts';
import { defineSignature, type Model, type Scope } from '../../harness/model-api.ts';

// A scope and a model have the fields that the manual names.
declare const protocol: Scope['protocol'];
declare const model: Model;
const shared: Scope = {
  config: 'Tally.cfg',
  protocol,
  options: {},
  workload: () => [],
  faults: [],
  crashesMax: 0,
};
model.replay.workload satisfies typeof shared.workload;
Object.keys(model.evidence.effectiveFaults);

// A mapping must fit its signature.
const tally = defineSignature({ module: 'T', variables: ['x', 'y'], actions: { Do: ['n'] } });
const all = () => ({ x: 1, y: 2 });
tally.mapping({ abstraction: all, actions: { call: () => [['Do', 1]] } });
// @ts-expect-error The variable y is missing.
tally.mapping({ abstraction: () => ({ x: 1 }), actions: {} });
// @ts-expect-error There is no such action.
tally.mapping({ abstraction: all, actions: { call: () => ['Undo', 1] } });
// @ts-expect-error The action takes one argument.
tally.mapping({ abstraction: all, actions: { call: () => ['Do'] } });
// @ts-expect-error There is no such variable to hide.
tally.mapping({ abstraction: all, hidden: ['z'], actions: {} });

// The calls of an async test are typed from the methods of its subject.
declare function create(): Promise<{
  put(key: string, value: number): Promise<void>;
  get(key: string): Promise<number>;
  sleep(ms: number): Promise<void>;
}>;
const key = fc.constant('a');
const typed = <T>(options: Options<T>) => options;
typed({ create, calls: { put: [key, unique], get: { key }, sleep: { ms: fc.nat() } } });
// @ts-expect-error There is no such method.
typed({ create, calls: { remove: { key } } });
// @ts-expect-error The key is a string.
typed({ create, calls: { get: { key: unique } } });
// @ts-expect-error The arguments are in the wrong order.
typed({ create, calls: { put: [unique, key] } });
// @ts-expect-error There is no such method.
typed({ create, scenario: [[{ type: 'remove' }]] });
