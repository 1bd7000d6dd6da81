/**
 * The mapping to specs/overload-control/Backpressure.tla. The load shedder is node 0, and the
 * stages follow it.
 */
import {
  type ActionOf,
  defineSignature,
  inferred,
  type MappingContext,
  type NodeId,
  type World,
} from 'lockstep/model';
import { type BlockTaken, lastNumber } from '../../impl/lib/client/request-numbers.ts';
import { type Credits, noCredits } from '../../impl/overload-control/credits.ts';
import type { Done, Message } from '../../impl/overload-control/message.ts';
import { messageReaders } from '../lib/step-io.ts';
import { isUp } from '../lib/world.ts';
import { inFlight, stageOf, stagesIn } from './scopes.ts';

const spec = defineSignature({
  module: 'Backpressure',
  variables: ['alive', 'work', 'given', 'credits', 'down', 'up', 'faults'],
  actions: {
    Greet: ['s'],
    Grant: ['s', 'n'],
    Take: ['s'],
    Finish: [],
    Earn: ['s'],
    Spend: ['s'],
    Renew: ['s'],
    LoseDown: ['s', 'i'],
    LoseUp: ['s', 'i'],
    Crash: ['n'],
    Start: ['n'],
  },
});
type Action = ActionOf<typeof spec>;

const { sent } = messageReaders<Message>();
const pipelineOf = (world: World): readonly NodeId[] => ['door', ...stagesIn(world)];
const indexOf = (world: World, node: NodeId): number => pipelineOf(world).indexOf(node);

/** While a sender is down, its epoch is the last one that its disk has reserved. */
function creditsHeldBy({ nodes }: World, node: NodeId): Credits {
  const { state, records = [] } = nodes.get(node) ?? {};
  const held = (state as { credits: Credits } | undefined)?.credits;
  return held ?? { life: lastNumber(records as readonly BlockTaken[]), count: 0 };
}

const downTo = (world: World, s: NodeId | undefined) =>
  inFlight(world)
    .filter(({ type, dest }) => dest === s && (type === 'Work' || type === 'Hello'))
    .map((one) => ({ type: one.type, life: one.type === 'Hello' ? one.life : 0 }));

const upFrom = (world: World, s: NodeId): readonly Credits[] =>
  inFlight(world).flatMap((one) =>
    one.type === 'Credit' && one.source === s ? [{ life: one.life, count: one.count }] : [],
  );

export const backpressureMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const pipeline = pipelineOf(world);
    const stages = stagesIn(world);
    return {
      alive: new Set([...pipeline.keys()].filter((n) => isUp(world, pipeline[n] ?? ''))),
      work: stages.map((s) => stageOf(world, s)?.jobs.length ?? 0),
      given: stages.map((s) => stageOf(world, s)?.granted ?? noCredits),
      credits: pipeline.slice(0, -1).map((node) => creditsHeldBy(world, node)),
      down: stages.map((s) => downTo(world, s)),
      up: stages.map((s) => upFrom(world, s)),
      faults: 0,
    };
  },
  actions: {
    deliver: stepActions,
    timer: stepActions,
    restart: restartActions,
    crash({ node, event, before, effects }) {
      const n = indexOf(before, node);
      const hasStarted =
        isUp(before, node) || (event.type as string) !== 'restart' || effects.length > 0;
      return n >= 0 && hasStarted ? ['Crash', n] : [];
    },
    drop({ event, before }) {
      const { type, source, dest } = event.message as Message;
      if (type === 'Credit') return ['LoseUp', indexOf(before, source), inferred];
      const isDown = type === 'Work' || type === 'Hello';
      return isDown ? ['LoseDown', indexOf(before, dest), inferred] : [];
    },
  },
});

function stepActions({ node, event, before, effects }: MappingContext): readonly Action[] {
  const n = indexOf(before, node);
  if (n < 0) return [];
  const byType: Partial<Record<string, Action>> = {
    Hello: ['Greet', n],
    Work: ['Take', n],
    Credit: ['Earn', n + 1],
  };
  const receipt = event.type === 'deliver' ? byType[event.message.type] : undefined;
  const caused = effects.flatMap((effect): readonly Action[] => {
    if (effect.kind === 'persist')
      return (effect.record as Done).type === 'done' ? [['Finish']] : [];
    const message = effect.kind === 'send' ? (effect.message as Message) : undefined;
    if (message?.type === 'Credit') return [['Grant', n, message.count]];
    if (message?.type === 'Hello') return [['Renew', n + 1]];
    return message?.type === 'Work' ? [['Spend', n + 1]] : [];
  });
  return receipt === undefined ? caused : [receipt, ...caused];
}

/**
 * A crash after the node has reserved its epoch, but before its `Hello`, looks like the loss of
 * that message.
 */
function restartActions(context: MappingContext): readonly Action[] {
  const { node, before, after, effects } = context;
  const n = indexOf(before, node);
  if (n < 0 || (effects.length === 0 && !isUp(after, node))) return [];
  const next = pipelineOf(before)[n + 1];
  if (sent(context, 'Hello').length > 0 || !isUp(before, next ?? '')) return [['Start', n]];
  return [
    ['Start', n],
    ['LoseDown', n + 1, downTo(before, next).length + 1],
  ];
}
