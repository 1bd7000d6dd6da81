/**
 * The mapping to specs/schema-evolution/OnlineSchemaChange.tla. All state but the runner's scans is
 * in the store, and a batch is one action for each of its keys. The fixed scope maps the key `x`,
 * and a drawn setting maps all its keys.
 */
import {
  defineSignature,
  type Effect,
  type MappedOf,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import { pieceOf } from '../../impl/lib/collections/large-map.ts';
import {
  type Message,
  type MessageOf,
  type Stage,
  stages,
} from '../../impl/schema-evolution/message.ts';
import { type Batch, entriesOf, rowOf, type Table } from '../../impl/schema-evolution/table.ts';
import { recoveredState } from '../lib/recovered-state.ts';
import { messageReaders } from '../lib/step-io.ts';

export const spec = defineSignature({
  module: 'OnlineSchemaChange',
  variables: ['goal', 'newest', 'older', 'rows', 'index', 'read', 'filled'],
  actions: {
    Change: ['version', 'k', 'value'],
    Want: ['stage'],
    Publish: [],
    Retire: [],
    Scan: ['k'],
    Fill: ['k', 'value'],
    Sweep: ['k'],
  },
});

const { sent } = messageReaders<Message>();

type Rows = MessageOf<'Rows' | 'Fill'>;

export const levelOf = (stage: Stage): number => stages.indexOf(stage);
export const named = (value: string | null | undefined): string => value ?? 'Nothing';

/** The keys whose pieces a batch covers, whether or not they have a row. */
const coveredBy = ({ from, to }: Rows, keys: readonly string[]): readonly string[] =>
  keys.filter((key) => from <= pieceOf(key) && pieceOf(key) < to);

const valueIn = ({ rows }: Rows, key: string): string => named(new Map(rows).get(key));

export function abstractionOf(table: Table, scans: readonly Rows[], keys: readonly string[]) {
  const { goal, newest, older, filled, version } = table.schema;
  const unfilled = keys.filter((key) => pieceOf(key) >= filled);
  const read = scans
    .filter((rows) => rows.version === version)
    .flatMap((rows) => coveredBy(rows, unfilled).map((key) => [key, valueIn(rows, key)]));
  return {
    goal: levelOf(goal),
    newest: levelOf(newest),
    older: levelOf(older),
    rows: new Map(keys.map((key) => [key, named(rowOf(table, key))])),
    index: new Set(
      entriesOf(table)
        .flat()
        .filter(([key]) => keys.includes(key)),
    ),
    read: new Set(read),
    filled: new Set(keys.filter((key) => !unfilled.includes(key))),
  };
}

function delivered(
  context: MappingContext,
  message: Message,
  keys: readonly string[],
): MappedOf<typeof spec> {
  const batch = batchIn(context.effects);
  if (message.type === 'Change' && batch !== undefined && keys.includes(message.key)) {
    const { version, newest, older } = tableOf(context.before).schema;
    const stage = message.version === version ? newest : older;
    return ['Change', levelOf(stage), message.key, named(message.value)];
  }
  const isFill = message.type === 'Fill' && batch !== undefined;
  const filled = isFill
    ? coveredBy(message, keys).map((key) => ['Fill', key, valueIn(message, key)] as const)
    : [];
  if (message.type === 'Next' && batch?.schema !== undefined) return ['Publish'];
  const swept = message.type === 'Next' ? keys.filter((key) => new Map(batch?.drop).has(key)) : [];
  const scanned = sent(context, 'Rows').flatMap((rows) => coveredBy(rows, keys));
  return [
    ...filled,
    ...swept.map((key) => ['Sweep', key] as const),
    ...scanned.map((key) => ['Scan', key] as const),
  ];
}

export const mappingOf = (keys: readonly string[]) =>
  spec.mapping({
    strict: true,
    abstraction(world) {
      const all = world.network.everSent as readonly Message[];
      return abstractionOf(
        tableOf(world),
        all.filter((message) => message.type === 'Rows'),
        keys,
      );
    },
    actions: {
      deliver: (context) => delivered(context, context.event.message as Message, keys),
      timer: ({ node, effects }) =>
        node === 'store' && batchIn(effects) !== undefined ? ['Retire'] : stutter,
      input({ node, effects }) {
        const goal = node === 'store' ? batchIn(effects)?.schema?.goal : undefined;
        return goal === undefined ? stutter : ['Want', levelOf(goal)];
      },
      call: stutter,
      crash: stutter,
      restart: stutter,
    },
  });

/** A step of the store writes at most one batch. */
function batchIn(effects: readonly Effect[]): Batch | undefined {
  return effects.find((effect) => effect.kind === 'persist')?.record as Batch | undefined;
}

/** While the store is down, the table that it will recover. */
export const tableOf = (world: World): Table => recoveredState(world, 'store');
