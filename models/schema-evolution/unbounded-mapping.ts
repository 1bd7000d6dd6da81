/**
 * Compares the store and the servers' transactions with OnlineSchemaChange.tla for any number of
 * writes and reversals. Messages are delivered at once, except scanned rows. Versions and request
 * numbers are reset after each step, which keeps the states finite.
 */
import { type MappedOf, type MappingContext, orStutter, stutter } from 'lockstep/model';
import {
  type Goal,
  type Message,
  type MessageOf,
  type Stage,
  stages,
  type Value,
} from '../../impl/schema-evolution/message.ts';
import { change, type Server } from '../../impl/schema-evolution/server.ts';
import { storeProgram } from '../../impl/schema-evolution/store.ts';
import { emptyTable, rowOf, type Table } from '../../impl/schema-evolution/table.ts';
import { machineIn, oneNodeScope } from '../lib/one-node.ts';
import { abstractionOf, levelOf, named, spec } from './mapping.ts';

type Input =
  | { readonly type: 'change'; readonly stage: Stage; readonly value: Value }
  | { readonly type: 'want'; readonly index: Goal }
  | { readonly type: 'fill'; readonly value: Value }
  | { readonly type: 'next' | 'expire' };

interface State {
  readonly table: Table;
  /** The rows that were scanned in this version, for each value that the row had. */
  readonly scans: readonly (MessageOf<'Rows'> | null)[];
}

const key = 'x';
const version = 2;
const values: readonly Value[] = [null, 'a', 'b'];
const noScans = values.map(() => null);

function stepOf({ table, scans }: State, given: Input) {
  const { newest, older } = table.schema;
  switch (given.type) {
    case 'change': {
      const { stage, value } = given;
      const own = stage === newest ? version : stage === older ? version - 1 : 0;
      const server = {
        setting: { store: 'store' },
        self: 's1',
        version: own,
        stage,
        number: 1,
      } as Server;
      return storeProgram.receive(table, change(server, { type: 'put', key, value }));
    }
    case 'want':
      return storeProgram.input?.(table, given);
    case 'fill': {
      const rows = scans[values.indexOf(given.value)];
      return rows ? storeProgram.receive(table, { ...rows, type: 'Fill' }) : undefined;
    }
    case 'next':
      return storeProgram.receive(table, { type: 'Next', source: 'runner', dest: 'store' });
    case 'expire':
      return storeProgram.timeout?.(table, 'lease');
  }
}

function next(state: State, given: Input): State | undefined {
  const step = stepOf(state, given);
  if (step === undefined) return undefined;
  const { schema } = step.state;
  const [sent] = step.effects.flatMap((effect): Message[] =>
    effect.kind === 'send' ? [effect.message] : [],
  );
  const scans = schema.version === version ? state.scans : noScans;
  return {
    table: { ...step.state, done: new Map(), schema: { ...schema, version } },
    scans: sent?.type === 'Rows' ? scans.with(values.indexOf(rowOf(step.state, key)), sent) : scans,
  };
}

function actionOf({ event, before }: MappingContext): MappedOf<typeof spec> {
  const given = (event as { readonly input?: unknown }).input as Input;
  const { table } = machineIn<State>(before);
  const step = stepOf(machineIn(before), given);
  if (step === undefined) return stutter;
  const { newest, older } = table.schema;
  if (given.type === 'change') {
    // The store must refuse a server whose version is no longer live.
    const isLive = given.stage === newest || given.stage === older;
    return isLive ? ['Change', levelOf(given.stage), key, named(given.value)] : stutter;
  }
  // The operator may repeat the current goal.
  if (given.type === 'want') return orStutter(['Want', levelOf(given.index)]);
  if (given.type === 'fill') return ['Fill', key, named(given.value)];
  if (given.type === 'expire') return older === newest ? stutter : ['Retire'];
  if (step.state.schema.version > version) return ['Publish'];
  return step.state === table ? ['Scan', key] : ['Sweep', key];
}

export const unboundedScope = oneNodeScope<State, Input>({
  config: 'MCOnlineSchemaChangeRefineAll.cfg',
  initial: () => ({
    table: { ...emptyTable, schema: { ...emptyTable.schema, version } },
    scans: noScans,
  }),
  inputs: [
    { type: 'next' },
    { type: 'expire' },
    { type: 'want', index: 'public' },
    { type: 'want', index: 'absent' },
    ...values.map((value) => ({ type: 'fill', value }) as const),
    ...stages.flatMap((stage) =>
      values.map((value) => ({ type: 'change', stage, value }) as const),
    ),
  ],
  next,
  mapping: spec.mapping({
    strict: true,
    abstraction(world) {
      const { table, scans } = machineIn<State>(world);
      return abstractionOf(
        table,
        scans.filter((rows) => rows !== null),
        [key],
      );
    },
    actions: { input: actionOf },
  }),
});
