/**
 * Operators whose published TLA+ text is a placeholder, such as `CSVWrite(...) == TRUE`, which TLC
 * replaces with Java code. Projects often keep a copy of such a module beside their specification,
 * so the built-in operator replaces these too.
 */
import { apalacheChoices } from '../modules/apalache.ts';
import { nativeModules } from '../modules/standard.ts';
import { withLeading } from './instance-override.ts';
import type { Definition } from './ir.ts';
import { nativeDefinition } from './native-definition.ts';

const placeholders: ReadonlyMap<string, RegExp> = new Map([
  ['Apalache', /^(Gen|Guess)$/],
  ['CSV', /^CSV/],
  ['GraphViz', /^DotDiGraph$/],
  ['IOUtils', /^(IO|atoi$|Serialize$|Deserialize$)/],
  ['Statistics', /^ChiSquare$/],
  ['SVG', /^(SVGElemToString|NodeOfRingNetwork|NodesOfDirectedMultiGraph|PointOnLine)$/],
]);

/** As in TLC, the names of the module and the operator decide, and the number of parameters. */
export function replacePlaceholders(definitions: readonly Definition[]): void {
  for (const definition of definitions) {
    const { module, name, parameters, leading, span } = definition;
    if (definition.native !== undefined || placeholders.get(module)?.test(name) !== true) continue;
    const builtIn = module === apalacheChoices.name ? apalacheChoices : nativeModules.get(module);
    if (builtIn?.operators[name]?.arity !== parameters.length - leading) continue;
    definition.override = withLeading(definition, nativeDefinition(builtIn, name, span));
  }
}
