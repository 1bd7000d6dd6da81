/**
 * Loads the relatives of a loaded specification: another configuration of the same project, or the
 * same one with other constants. Modules are parsed once (semantics/load.ts); resolving and
 * compiling are repeated for each variant.
 */

import { shareCodeIn, withOwnCode } from './compile/shared-code.ts';
import type { GivenConstants } from './config/given-constants.ts';
import { compileSpec, type LoadedSpec, loadSpec } from './engine.ts';
import type { Spec } from './spec.ts';
import { brokenAssumption } from './stateless-formulas.ts';
import { fromPlainUncached } from './values/convert.ts';
import { useVocabulary } from './values/intern.ts';
import type { Value } from './values/value.ts';

/**
 * The specification that a variant was derived from, and the variants of each such specification.
 */
const roots = new WeakMap<Spec, LoadedSpec>();
const variants = new WeakMap<Spec, Map<string, Spec>>();
/** The least recently used variant is dropped at this size, to bound the memory. */
const variantsMax = 48;

function rootOf(spec: Spec): LoadedSpec {
  return roots.get(spec) ?? (spec as LoadedSpec);
}

/** The specification of another configuration. Throws what loading throws. */
export function otherConfig(spec: Spec, config: string): Spec {
  const root = rootOf(spec);
  return cached(root, `config ${config}`, () => {
    const files = root.files.ofConfig?.(config);
    if (files === undefined) throw new TypeError(`${config} cannot be found from ${spec.module}`);
    return loadSpec(files);
  });
}

/** Whether a configuration could give this name a value. */
export function isConfigurable(spec: Spec, name: string): boolean {
  const kind = rootOf(spec).specification.resolved.scope.find(name)?.kind;
  return kind === 'constant' || kind === 'definitionEntity';
}

/**
 * The specification with these constants in place of its configuration's. `key` identifies the
 * values. Throws TypeError if they are not TLA+ values, or violate an ASSUME.
 */
export function withGivenConstants(spec: Spec, constants: GivenConstants, key: string): Spec {
  const root = rootOf(spec);
  if (Object.keys(constants).length === 0) return root;
  return cached(root, `constants ${key}`, () => {
    const variant = loadSpec({ ...root.files, constants });
    shareCodeIn(variant.specification.vocabulary);
    const problem = falseAssumption(variant);
    if (problem !== undefined) throw new TypeError(`${problem} for ${key}`);
    roots.set(variant, root);
    return variant;
  });
}

const copies = new WeakMap<Spec, Spec>();

/**
 * Gives `use` a copy that shares no generated code, and whose `toValue` has no cache. It has the
 * same vocabulary, so states of the two can be compared, and CHOOSE picks the same strings.
 */
export function withUncachedCopy<T>(spec: Spec, use: (copy: Spec) => T): T {
  const loaded = spec as LoadedSpec;
  const toValue = (plain: unknown): Value => {
    activate(spec);
    return fromPlainUncached(plain);
  };
  const copy = copies.get(spec) ?? Object.assign(compileSpec(loaded), { toValue });
  copies.set(spec, copy);
  return withOwnCode(loaded.specification.vocabulary, () => use(copy));
}

const assumed = new WeakSet<Spec>();

/**
 * Describes the first ASSUME that is false. One that has no value says nothing against the
 * constants.
 */
export function falseAssumption(spec: Spec): string | undefined {
  if (assumed.has(spec)) return undefined;
  activate(spec);
  const broken = brokenAssumption((spec as LoadedSpec).specification);
  if (broken !== undefined && broken.error === undefined)
    return `${broken.name} of ${broken.span?.file ?? spec.module} is false`;
  assumed.add(spec);
  return undefined;
}

/**
 * Values belong to one specification. Call this before computing with them, if another one was used
 * in between.
 */
export function activate(spec: Spec): void {
  useVocabulary((spec as LoadedSpec).specification.vocabulary);
}

function cached(root: Spec, key: string, load: () => Spec): Spec {
  const known = variants.get(root) ?? new Map<string, Spec>();
  variants.set(root, known);
  const spec = known.get(key) ?? load();
  known.delete(key);
  known.set(key, spec);
  if (known.size > variantsMax) known.delete(known.keys().next().value as string);
  return spec;
}
