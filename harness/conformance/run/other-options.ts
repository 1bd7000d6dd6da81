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

function differing(one: NamedValues<unknown> = {}, other: NamedValues<unknown> = {}): string[] {
  return Object.keys({ ...one, ...other }).filter(
    (name) => textOf(one[name]) !== textOf(other[name]),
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
 * `setting` with each field of `other` that changes only changeable options, and none that the
 * model keeps. Undefined if there is no such field.
 */
export function restartSettingOf(model: Model, setting: unknown, other: unknown): unknown {
  const protocolIn = (each: unknown): Protocol =>
    inVariation(model, { setting: each }).replay.protocol;
  const kept = model.replay.settings?.keptOptions ?? [];
  const isRecord = typeof other === 'object' && other !== null && !Array.isArray(other);
  let current = setting;
  let protocol = protocolIn(setting);
  for (const [name, value] of isRecord ? Object.entries(other) : [['', other] as const]) {
    const next = isRecord ? { ...(current as object), [name]: value } : value;
    if (textOf(next) === textOf(current)) continue;
    try {
      const changed = protocolIn(next);
      const names = changedOptions(protocol, changed);
      if (names.length > 0 && !names.some((each) => kept.includes(each)))
        [current, protocol] = [next, changed];
    } catch (error) {
      // The fields of two settings may contradict each other.
      if (!(error instanceof MappingError)) throw error;
    }
  }
  return current === setting ? undefined : current;
}
