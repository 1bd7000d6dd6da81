/**
 * The plan of one run: its setting, faults, bounds and lengths. It depends only on the model, the
 * seed and the run's number.
 */
import fc from 'fast-check';
import type { NodeId, Protocol } from '../../../impl/protocol.ts';
import { type Fault, faultKinds, isFaultOf } from '../../simulation/fault.ts';
import type { Model } from '../model/model.ts';
import { type Recorded, recordedBound } from '../model/recorded.ts';
import { withChecksOf } from '../model/setup-checks.ts';
import type { Growth, LastingFault, SoakBounds, SoakScope, Waiver } from '../model/soak-scope.ts';
import type { StressRun } from '../model/stress-scope.ts';
import { seedOf } from '../run/random.ts';
import { defaultSeed } from '../run/rounds.ts';
import { SoakError } from './soak-error.ts';

export type BoundName = keyof SoakBounds;

/** In the order of the reports. */
export const boundNames = [
  'recoveryTicks',
  'failoverTicks',
  'starvationTicks',
  'errorRate',
  'errorRateWithFault',
  'messagesPerOperation',
  'messagesPerOperationWithFault',
  'bytesPerOperation',
  'bytesPerOperationWithFault',
  'messagesPerTickInOutage',
  'messagesPerTickAtRest',
  'openCallsAtRest',
  'stateGrowth',
  'diskGrowth',
] as const satisfies readonly BoundName[];

/** What a soak needs of a model. */
export type SoakedModel = Pick<
  Model,
  | 'object'
  | 'condition'
  | 'invariants'
  | 'stepProperties'
  | 'timed'
  | 'checks'
  | 'compaction'
  | 'recorded'
> & {
  readonly soak: SoakScope;
  readonly replay: Pick<Model['replay'], 'protocol' | 'options' | 'faults' | 'crashable' | 'clock'>;
};

export interface PlannedFault extends LastingFault {
  readonly name: string;
  /** Whether the service must continue during the fault. */
  readonly isSurvived: boolean;
}

export interface Plan {
  readonly model: SoakedModel;
  readonly seed: number;
  readonly run: number;
  readonly scale: number;
  readonly setting: unknown;
  readonly protocol: Protocol;
  readonly servers: readonly NodeId[];
  readonly crashable: readonly NodeId[];
  /** The length of a phase. */
  readonly ticks: number;
  readonly bounds: ReadonlyMap<BoundName, number | Growth | Waiver>;
  /** The recorded figure of each cost whose bound follows from that, and is no requirement. */
  readonly recordedCosts: ReadonlyMap<string, number>;
  readonly transient: readonly Fault[];
  readonly lasting: PlannedFault | undefined;
  /** Whether the lasting fault strikes the busiest node, or another. */
  readonly strikesBusiest: boolean;
  /** Set in a stress run. */
  readonly stress?: StressRun;
}

/** Resolves a field that may be a function of the run's setting or view. */
export function resolved<T>(
  value: T,
  ...args: unknown[]
): Exclude<T, (...all: never[]) => unknown> {
  return typeof value === 'function' ? value(...args) : (value as never);
}

export function isWaiver(value: unknown): value is Waiver {
  return typeof value === 'object' && value !== null && 'waived' in value;
}

/** The number of a stated bound. */
export function limitOf({ bounds }: Plan, name: BoundName): number | undefined {
  const bound = bounds.get(name);
  if (isWaiver(bound)) return undefined;
  return typeof bound === 'object' ? bound.factor : bound;
}

/** Most protocols survive the loss of durable data only with an operator's help. */
const byDefault = faultKinds.filter((fault): boolean => !isFaultOf(fault, 'durable data', 'clock'));

export function transientFaultsOf({ soak, replay }: SoakedModel): readonly Fault[] {
  return soak.faults?.kinds ?? replay.faults.filter((kind) => byDefault.includes(kind));
}

export function lastingFaultsOf({ survives = [], recoversFrom = [] }: SoakScope): PlannedFault[] {
  return [...survives, ...recoversFrom].map((entry, index) => {
    const fault = typeof entry === 'string' ? { kind: entry } : entry;
    const name = (fault as LastingFault).name ?? fault.kind ?? 'custom fault';
    return { ...fault, name, isSurvived: index < survives.length };
  });
}

export function defaultRuns(soak: SoakScope): number {
  return soak.runs ?? Math.max(4, 1 + 2 * lastingFaultsOf(soak).length);
}

/**
 * Run 0 has no faults. The others take the lasting faults in turn, and every other round strikes
 * the busiest node.
 */
export function planOf(model: SoakedModel, which: Pick<Plan, 'seed' | 'run' | 'scale'>): Plan {
  const { soak } = model;
  const { seed, run, scale } = which;
  const setting = drawSetting(soak, seedOf(seed, run, 'setting'));
  const protocol = soak.cluster(setting);
  const others = protocol.nodes.filter((node) => !protocol.clients.includes(node));
  const lasting = lastingFaultsOf(soak);
  const ticks = resolved(soak.ticks, setting) ?? 200;
  if (!(ticks >= 1 && Number.isFinite(ticks)))
    throw new SoakError(`soak.ticks is ${ticks}; it must be at least 1`);
  const phaseTicks = Math.ceil(ticks * scale);
  const isRecordedRun = seed === defaultSeed && scale === 1 && run < defaultRuns(soak);
  return {
    model: withChecksOf(model, protocol),
    ...which,
    setting,
    protocol,
    servers: resolved(soak.servers, setting) ?? (others.length > 0 ? others : protocol.nodes),
    crashable: resolved(soak.faults?.crashable, setting) ?? crashableAsInReplay(model, protocol),
    ticks: phaseTicks,
    ...boundsOf(soak, setting, phaseTicks, isRecordedRun ? model.recorded : undefined),
    transient: run === 0 ? [] : transientFaultsOf(model),
    lasting: run === 0 ? undefined : lasting[(run - 1) % lasting.length],
    strikesBusiest: Math.floor((run - 1) / lasting.length) % 2 === 0,
  };
}

function drawSetting({ draw }: SoakScope, seed: number): unknown {
  if (draw === undefined) return undefined;
  const [setting] = fc.sample(draw(fc), { seed, numRuns: 1, unbiased: true });
  return JSON.parse(JSON.stringify(setting ?? null));
}

/**
 * A node that `replay` lacks may crash if all clients of `replay` may, or all its servers,
 * whichever the node is.
 */
function crashableAsInReplay({ replay }: SoakedModel, protocol: Protocol): readonly NodeId[] {
  const { nodes, clients } = replay.protocol;
  const { crashable = nodes } = replay;
  return protocol.nodes.filter((node) => {
    const alike = nodes.filter(
      (each) => clients.includes(each) === protocol.clients.includes(node),
    );
    return (nodes.includes(node) ? [node] : alike).every((each) => crashable.includes(each));
  });
}

/**
 * The last calm phase comes after about three times the operations of the first, so linear growth
 * passes a larger factor.
 */
const growthFactorMax = 2.5;

function boundsOf(
  { bounds }: SoakScope,
  setting: unknown,
  phaseTicks: number,
  recorded: Recorded | undefined,
): Pick<Plan, 'bounds' | 'recordedCosts'> {
  const stated = new Map<BoundName, number | Growth | Waiver>();
  const recordedCosts = new Map(Object.entries(recorded?.costs ?? {}));
  for (const name of boundNames) {
    const own = resolved(bounds[name], setting, phaseTicks);
    const bound = own ?? recordedBound(recorded, name);
    if (bound === own) recordedCosts.delete(name);
    if (bound === undefined) continue;
    stated.set(name, bound);
    if (isWaiver(bound) && bound.waived) continue;
    const limit = typeof bound === 'object' ? (bound as Growth | null)?.factor : bound;
    if (typeof limit !== 'number' || !Number.isFinite(limit) || limit < 0)
      throw new SoakError(
        `soak.bounds.${name} must be a finite number, or { waived: 'the reason' }`,
      );
    if (name.endsWith('Growth') && limit > growthFactorMax)
      throw new SoakError(
        `soak.bounds.${name} is ${limit}, but a factor above ${growthFactorMax} lets linear growth pass; use slackBytes or except`,
      );
  }
  return { bounds: stated, recordedCosts };
}
