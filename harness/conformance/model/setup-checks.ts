/** Adds to a model the properties that its `checks` gives for the setup of one protocol. */
import type { Protocol } from '../../../impl/protocol.ts';
import { type ChecksBySetup, type NodeChecks, setupKey, setupOf } from './setup.ts';
import { nodeChecks } from './validation/requirement-rules.ts';
import { section } from './validation/rule.ts';
import { validated } from './validation/validate.ts';

/** The symbol is global, because mutants reload modules. */
const addedKey = Symbol.for('lockstep.addedChecks');

const checksRule = section<NodeChecks>(nodeChecks);

/**
 * The model with the `checks` of this protocol in place of those of another. Throws as `setupOf`
 * does, unless the setup is `optional`.
 */
export function withChecksOf<M extends ChecksBySetup>(
  model: M,
  protocol: Protocol,
  setup: 'required' | 'optional' = 'required',
): M {
  if (typeof model.checks !== 'function') return model;
  const isLeftOut = setup === 'optional' && !(setupKey in protocol);
  const added = isLeftOut
    ? {}
    : validated(checksRule, model.checks(setupOf({ protocol })), 'model.checks()');
  const former = (addedKey in model ? model[addedKey] : {}) as Record<string, unknown[]>;
  const lists = (['invariants', 'stepProperties', 'timed'] as const).map((kind) => {
    const own = (model[kind] ?? []).filter((each) => !former[kind]?.includes(each));
    return [kind, [...own, ...(added[kind] ?? [])]];
  });
  return { ...model, ...Object.fromEntries(lists), [addedKey]: added };
}
