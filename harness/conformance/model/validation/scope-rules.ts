/** The fields of a model's scopes: replay with its settings, refine, and a real cluster. */
import type { ListenScope } from '../../../../impl/adapter.ts';
import { faultKinds } from '../../../simulation/fault.ts';
import type { WorldOptions } from '../../../simulation/world.ts';
import type {
  Model,
  RefineScope,
  RunScope,
  Scope,
  SettingScope,
  Settings,
  Waiver,
} from '../model.ts';
import type { ClockScope } from '../timed/clock-scope.ts';
import { protocol } from './program-rules.ts';
import { condition, mapping, nodeChecks, object } from './requirement-rules.ts';
import {
  anyObject,
  anything,
  callback,
  flag,
  listOf,
  number,
  oneOf,
  type Rule,
  recordOf,
  required,
  section,
  type Table,
  text,
  texts,
} from './rule.ts';

export const options: Rule = section<WorldOptions>({
  link: callback,
  network: oneOf(['copies', 'set']),
  restarted: protocol,
  sectorBytes: number,
  strict: flag,
  runtimeLimits: flag,
  remembers: flag,
  countsUnsent: flag,
});

const scope: Table<Scope> = {
  config: required(text),
  constants: anyObject,
  protocol: required(protocol),
  options: required(options),
  workload: required(callback),
  isRare: callback,
  clock: section<ClockScope>({
    share: required(number),
    delay: number,
    drift: number,
    jump: number,
    pause: number,
  }),
  faults: required(listOf(oneOf(faultKinds))),
  crashesMax: required(number),
  crashable: texts,
  mayCrash: callback,
  downMax: number,
  isRecovering: callback,
  diskFaultsMax: number,
  survivors: oneOf(['some', 'all']),
  ticksMax: number,
};

const replayFields: Table<Model['replay']> = {
  ...scope,
  histories: required(number),
  eventsMax: required(number),
  settleEventsMax: number,
  settings: section<Settings>({
    draw: required(callback),
    scope: required(callback),
    keptOptions: texts,
    histories: number,
    of: callback,
  }),
  survives: listOf({ ...texts, wanted: 'a list of nodes' }),
  variation: anyObject,
  settled: callback,
};

export const replay: Rule = section(replayFields);

const settingFields: Table<SettingScope> = {
  ...replayFields,
  ...nodeChecks,
  mapping,
  object,
  condition,
};

/** The result of `settings.scope`. It may be a whole replay scope, or any part of one. */
export const settingScope: Rule = section(
  Object.fromEntries(
    Object.entries(settingFields).map(([name, rule]) => [name, { ...rule, isRequired: false }]),
  ),
  ({ program }) => (program === undefined ? undefined : 'returns a protocol: return { protocol }'),
);

export const refine: Rule = section<RefineScope>({
  ...scope,
  worldsMax: required(number),
  mapping,
  symmetric: listOf(texts),
  comparesArguments: flag,
  waived: recordOf(section<Waiver>({ edges: required(number), why: text })),
});

/** An item of such a list may be an event of the type `call`. */
type Call<List> = List extends readonly (infer Item)[] ? Item & { type: 'call' } : never;

const call = { type: text, node: required(text), operation: anything };

export const run: Rule = section<RunScope>({
  protocol: callback,
  workload: callback,
  examples: listOf(section<Call<RunScope['examples']>>(call)),
  operator: callback,
  listen: section<ListenScope>({
    adapter: required(anyObject),
    protocol: callback,
    setup: listOf(section<Call<ListenScope['setup']>>({ ...call, skipIf: callback })),
  }),
  allMayCrash: flag,
  status: callback,
});
