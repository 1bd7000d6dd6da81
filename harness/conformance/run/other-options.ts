/**
 * The fault "restart with other options". It takes the options from a second setting, and only
 * those that a real node would accept: the same nodes and fixed options, and other changeable ones.
 */
import type { NamedValues, Protocol } from '../../../impl/protocol.ts';
import { MappingError } from '../mapping/dictionary.ts';
import type { Model } from '../model/model.ts';
import { inVariation } from './variation.ts';

/**
 * The changeable options in which two protocols differ; none if a node would refuse to restart as
 * `after`.
 */
export function changedOptions(before: Protocol, after: Protocol): readonly string[] {
  const isAccepted =
    (before.readsClock === true) === (after.readsClock === true) &&
    textOf(before.nodes) === textOf(after.nodes) &&
    differing(before.options?.fixed, after.options?.fixed).length === 0;
  return isAccepted ? differing(before.options?.changeable, after.options?.changeable) : [];
}

function differing(before: NamedValues<unknown> = {}, after: NamedValues<unknown> = {}): string[] {
  return Object.keys({ ...before, ...after }).filter(
    (name) => textOf(before[name]) !== textOf(after[name]),
  );
}

/** As in the runtime, functions are not compared. */
function textOf(option: unknown): string | undefined {
  return JSON.stringify(option, (_, value: unknown) => {
    if (value instanceof Map || value instanceof Set) return [...value];
    return typeof value === 'bigint' ? String(value) : value;
  });
}

/**
 * Builds the setting for a restart. It starts from `setting`, and tries each field of `donor`, a
 * second drawn setting, in turn. A field is adopted if it changes only changeable options, and none
 * of the model's `keptOptions`. Returns undefined if no field is adopted.
 */
export function restartSettingOf(model: Model, setting: unknown, donor: unknown): unknown {
  const protocolIn = (candidate: unknown): Protocol =>
    inVariation(model, { setting: candidate }).replay.protocol;
  const keptOptions = model.replay.settings?.keptOptions ?? [];
  // A setting that is not a record, such as a number, is tried as a whole.
  const isRecord = typeof donor === 'object' && donor !== null && !Array.isArray(donor);
  const fields = isRecord ? Object.entries(donor) : [['', donor] as const];
  let adopted = setting;
  let adoptedProtocol = protocolIn(setting);
  for (const [name, value] of fields) {
    const candidate = isRecord ? { ...(adopted as object), [name]: value } : value;
    if (textOf(candidate) === textOf(adopted)) continue;
    try {
      const candidateProtocol = protocolIn(candidate);
      const changed = changedOptions(adoptedProtocol, candidateProtocol);
      if (changed.length === 0 || changed.some((option) => keptOptions.includes(option))) continue;
      adopted = candidate;
      adoptedProtocol = candidateProtocol;
    } catch (error) {
      // The fields of two settings may contradict each other.
      if (!(error instanceof MappingError)) throw error;
    }
  }
  return adopted === setting ? undefined : adopted;
}
