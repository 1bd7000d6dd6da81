/** The scopes in which code and specification are compared exhaustively. */
import {
  type Event,
  openOperations,
  type Protocol,
  type RefineScopeDefinition,
  tryInput,
  type World,
  withInitialRecords,
  withoutTimers,
  withRewrittenEffects,
} from 'lockstep/model';
import {
  type LiveMigrationOptions,
  liveMigration,
} from '../../impl/live-migration/live-migration.ts';
import type { Message } from '../../impl/live-migration/message.ts';
import type { MigratorProgram } from '../../impl/live-migration/migrator.ts';
import { type Phase, type PhaseName, rulesOf } from '../../impl/live-migration/phase.ts';
import { withProgram } from '../lib/programs.ts';
import { crashing, reliable } from '../lib/refine-faults.ts';
import { planOf, rowsOf, servers, storeOf } from './projection.ts';
import { meddle, put } from './workload.ts';

/**
 * A service with at most this many phases. Its migrator has no timers: the network keeps every
 * message, and no switch times out.
 */
function bounded(phasesMax: number, options: Partial<LiveMigrationOptions>): Protocol {
  const protocol = withoutTimers(
    liveMigration({ ...servers, instances: [], ...options }),
    (_, node) => node === 'migrator',
  );
  const migrator = protocol.program('migrator') as MigratorProgram;
  const inBounds = (step: ReturnType<MigratorProgram['receive']>): typeof step =>
    step === undefined || step.state.phase.number > phasesMax ? undefined : step;
  const limited: MigratorProgram = {
    ...migrator,
    receive: (state, message) => inBounds(migrator.receive(state, message)),
    input: (state, command) => inBounds(migrator.input?.(state, command)),
  };
  return withProgram(protocol, 'migrator', limited);
}

function startingInVerify(protocol: Protocol): Protocol {
  const phase: Phase = { number: 1, name: 'verify', copy: 1, compares: true };
  const records = new Map<string, readonly unknown[]>([
    ['migrator', [phase]],
    ['x', [{ type: 'heard', phase }]],
    ['y', [{ type: 'heard', phase }]],
  ]);
  return withInitialRecords(protocol, records);
}

/** The instance never turns to Y, so nothing is written after the cutover. */
function withoutRetries(protocol: Protocol): Protocol {
  return withoutTimers(protocol, () => true);
}

/** The first phase is not announced, so Y asks for the log only in the cutover. */
function lagging(protocol: Protocol): Protocol {
  const isLost = (message: Message) => message.type === 'Phase' && message.phase.number === 1;
  return withRewrittenEffects(protocol, (effect) =>
    effect.kind === 'send' && isLost(effect.message as Message) ? [] : [effect],
  );
}

/**
 * The operator may ask for these phases, and the instance writes once while the store `logging`
 * keeps a log.
 */
function workload(wanted: readonly PhaseName[], logging?: string) {
  return (world: World): readonly Event[] => {
    const commands = world.nodes.get('migrator')?.up
      ? wanted.flatMap((to) => tryInput('migrator', { to })(world))
      : [];
    if (logging === undefined || world.history.length > 0) return commands;
    const { serves, follows } = rulesOf(storeOf(world, logging).phase);
    return serves === logging && follows !== undefined ? [put('i1', 'v1'), ...commands] : commands;
  };
}

/** A row appears in Y after the backfill has ended there. */
function copyAndMeddle(world: World): readonly Event[] {
  const y = storeOf(world, 'y');
  const mayMeddle = planOf(world).at(-1)?.name === 'copy' && y.copied > 0 && rowsOf(y).length === 0;
  return [...workload(['copy'])(world), ...(mayMeddle ? [meddle('v1')] : [])];
}

/** The writes happen in turn, and then the operator asks for the phase. */
function afterWrites(writes: readonly Event[], wanted: PhaseName) {
  return (world: World): readonly Event[] => {
    if (openOperations(world).length > 0) return [];
    const write = writes[world.history.length];
    return write === undefined ? workload([wanted])(world) : [write];
  };
}

const instances = ['i1'];

export const refine: RefineScopeDefinition = {
  ...crashing,
  crashable: ['migrator', 'x'],
  config: 'MCOrderedMigrationRefineSwitch.cfg',
  protocol: bounded(4, { first: 'ready' }),
  workload: workload(['cutover', 'rollback', 'done']),
};

export const refineAlso: readonly RefineScopeDefinition[] = [
  {
    ...reliable,
    config: 'MCOrderedMigrationRefine.cfg',
    protocol: bounded(2, { instances }),
    workload: workload(['copy'], 'x'),
  },
  {
    ...reliable,
    config: 'MCOrderedMigrationRefineCompare.cfg',
    protocol: startingInVerify(bounded(1, { instances })),
    workload: workload([], 'x'),
  },
  {
    ...crashing,
    crashable: ['y'],
    config: 'MCOrderedMigrationRefineRepair.cfg',
    protocol: bounded(4, {}),
    workload: copyAndMeddle,
  },
  {
    ...reliable,
    config: 'MCOrderedMigrationRefineVerify.cfg',
    protocol: bounded(4, { compare: false }),
    workload: workload(['copy']),
  },
  {
    ...reliable,
    config: 'MCOrderedMigrationRefineCutover.cfg',
    protocol: withoutRetries(bounded(3, { first: 'ready', instances })),
    workload: workload(['cutover'], 'x'),
  },
  {
    ...reliable,
    config: 'MCOrderedMigrationRefineReverse.cfg',
    protocol: bounded(3, { first: 'ready', instances }),
    workload: workload(['cutover'], 'y'),
  },
  {
    ...reliable,
    config: 'MCOrderedMigrationRefineLag.cfg',
    protocol: lagging(
      withoutRetries(bounded(2, { first: 'ready', instances, batch: 2, lagMax: 2 })),
    ),
    workload: afterWrites([put('i1', 'v1'), put('i1', 'v2'), put('i1', 'v3')], 'cutover'),
  },
  {
    ...reliable,
    config: 'MCOrderedMigrationRefineKeys.cfg',
    protocol: withoutRetries(bounded(4, { instances: ['i1', 'i2'], batch: 2 })),
    workload: afterWrites([put('i1', 'v1'), put('i2', 'v1', 'k2')], 'copy'),
  },
];
