/**
 * Scaling: the cost and latency of an operation while one field of the soak's setting changes the
 * size of the cluster.
 */
import { type Plan, planOf } from '../soak/plan.ts';
import { SoakError } from '../soak/soak-error.ts';
import { Experiment } from './experiment.ts';

/** A field of the setting, and the values to give it. */
export interface Varied {
  readonly field: string;
  readonly values: readonly unknown[];
}

/**
 * The figures are null if no operation succeeded, and the latencies also if the protocol has no
 * calls.
 */
export interface ScalingPoint {
  readonly value: unknown;
  readonly nodes: number;
  readonly operationsPerTick: number;
  readonly messagesPerOperation: number | null;
  readonly bytesPerOperation: number | null;
  readonly medianTicks: number | null;
  readonly p99Ticks: number | null;
}

/**
 * `field` is null if no field changes the number of nodes. The one point is then the run's own
 * setting.
 */
export interface ScalingCurve {
  readonly field: string | null;
  readonly points: readonly ScalingPoint[];
}

type Setting = Readonly<Record<string, unknown>>;

/** The number of settings that are drawn to find the values of each field. */
const draws = 40;

export function analyzeScaling(plan: Plan, varied: Varied | undefined): readonly ScalingCurve[] {
  const fields = fieldsOf(plan.setting);
  if (varied !== undefined && !fields.includes(varied.field))
    throw new SoakError(
      `the soak's setting has no field ${varied.field}; it has ${fields.join(', ') || 'none'}`,
    );
  const curves = varied === undefined ? sizeFields(plan) : [varied];
  if (curves.length === 0) return [{ field: null, points: [measure(plan, null)] }];
  return curves.map(({ field, values }) => ({
    field,
    points: values.map((value) => measure(planWith(plan, field, value), value)),
  }));
}

function fieldsOf(setting: unknown): readonly string[] {
  const isRecord = typeof setting === 'object' && setting !== null && !Array.isArray(setting);
  return isRecord ? Object.keys(setting) : [];
}

function planWith(plan: Plan, field: string, value: unknown): Plan {
  const setting = { ...(plan.setting as Setting), [field]: value };
  const soak = { ...plan.model.soak, draw: (fc) => fc.constant(setting) } satisfies Soak;
  try {
    return planOf({ ...plan.model, soak }, plan);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new SoakError(
      `the soak has no cluster for ${field} = ${JSON.stringify(value)}: ${reason}`,
    );
  }
}

type Soak = Plan['model']['soak'];

/** The fields that change the number of nodes, each with one drawn value for each size. */
function sizeFields(plan: Plan): readonly Varied[] {
  const drawn = Array.from(
    { length: draws },
    (_, run) => planOf(plan.model, { seed: plan.seed, run, scale: 1 }).setting as Setting,
  );
  return fieldsOf(plan.setting).flatMap((field) => {
    const bySize = new Map<number, unknown>();
    for (const text of new Set(drawn.map((setting) => JSON.stringify(setting[field] ?? null)))) {
      const size = sizeWith(plan, field, JSON.parse(text));
      if (size !== undefined && !bySize.has(size)) bySize.set(size, JSON.parse(text));
    }
    const values = [...bySize].sort(([a], [b]) => a - b).map(([, value]) => value);
    return values.length > 1 ? [{ field, values }] : [];
  });
}

/**
 * Undefined if the value does not fit the other fields, such as a quorum that is larger than the
 * cluster.
 */
function sizeWith(plan: Plan, field: string, value: unknown): number | undefined {
  try {
    return planWith(plan, field, value).protocol.nodes.length;
  } catch {
    return undefined;
  }
}

function measure(plan: Plan, value: unknown): ScalingPoint {
  const experiment = new Experiment(plan);
  experiment.advance(experiment.phaseTicks);
  const phase = experiment.session.meter.begin('calm');
  const ticks = 2 * experiment.phaseTicks;
  const latencies = experiment
    .advance(ticks)
    .filter(({ status }) => status === 'success')
    .map((call) => call.ticks)
    .sort((a, b) => a - b);
  const quantile = (share: number): number | null =>
    latencies[Math.ceil(share * latencies.length) - 1] ?? null;
  const perOperation = (total: number): number | null =>
    phase.successes === 0 ? null : total / phase.successes;
  return {
    value,
    nodes: plan.protocol.nodes.length,
    operationsPerTick: phase.successes / ticks,
    messagesPerOperation: perOperation(phase.messages),
    bytesPerOperation: perOperation(phase.bytes),
    medianTicks: quantile(0.5),
    p99Ticks: quantile(0.99),
  };
}
