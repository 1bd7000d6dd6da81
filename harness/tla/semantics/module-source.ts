/** The input of name resolution: parsed modules and built-in ones. */
import type { NativeModule } from '../modules/native.ts';
import type { Module } from '../syntax/ast.ts';

/** Where modules come from; loaded and parsed before resolution begins. */
export interface ModuleSource {
  readonly modules: ReadonlyMap<string, Module>;
  readonly natives: ReadonlyMap<string, NativeModule>;
}

/**
 * The standard modules have a fixed set of names. Other built-in modules may grow, and must not
 * take a name from a specification.
 */
export const standardModules: ReadonlySet<string> = new Set([
  'Naturals',
  'Integers',
  'Reals',
  'Sequences',
  'FiniteSets',
  'Bags',
  'TLC',
  'Randomization',
]);
