/**
 * Inserts a probe into every named function of a compiled module. The probe gets the function's
 * name and tags with a function to run, and returns the function that runs in its place. Names and
 * tags are read from the module's text, so they do not depend on how the module was first loaded.
 */
import type { AnyNode } from 'acorn';
import { childrenOf, type Insertion, withInsertions } from '../../lib/syntax-trees.ts';
import type { FunctionCall } from '../explain/running-actions.ts';
import { type SourcePlace, taggedFunctions } from '../explain/spec-tags.ts';
import { stepName } from './automatic/step-limit.ts';

export type CallProbe = (about: Omit<FunctionCall, 'returned'>, value: unknown) => unknown;

/** `program` is the syntax tree of `code`, with locations. */
export function withCallProbes(code: string, program: AnyNode): string {
  const places = [...taggedFunctions([{ path: '', text: code }]).values()].flat();
  return withInsertions(code, insertionsIn(program, places));
}

function insertionsIn(node: AnyNode, places: readonly SourcePlace[]): readonly Insertion[] {
  const within = childrenOf(node).flatMap((child) => insertionsIn(child, places));
  const [id, value] = definitionIn(node);
  if (!value || (id?.type !== 'Identifier' && id?.type !== 'PrivateIdentifier')) return within;
  const { name, loc } = id;
  const tags = places
    .filter((place) => place.name === name && place.line === loc?.start.line)
    .map(({ spec }) => spec);
  const probe = `${stepName}(${JSON.stringify({ name, tags })},`;
  const around = ([from, before]: Insertion, [to, after]: Insertion): readonly Insertion[] => [
    [from, before],
    ...within,
    [to, after],
  ];
  if (value.type === 'FunctionDeclaration' || value.type === 'FunctionExpression') {
    // Such a function may be hoisted or be a method, so the probe goes around its body. An arrow
    // function keeps the body's `this`, `super` and `arguments`, but cannot pause.
    if (value.async || value.generator) return within;
    return around([value.body.start + 1, `return ${probe}()=>{`], [value.body.end - 1, '})()']);
  }
  // A tagged function may also be the result of a call, as in `const vote = voting('yes')`.
  if (value.type !== 'ArrowFunctionExpression' && tags.length === 0) return within;
  return around([value.start, probe], [value.end, ')']);
}

/** The name that this node defines, and its value. */
function definitionIn(node: AnyNode): readonly (AnyNode | null | undefined)[] {
  switch (node.type) {
    case 'FunctionDeclaration':
    case 'FunctionExpression':
      return [node.id, node];
    case 'VariableDeclarator':
      return [node.id, node.init];
    case 'MethodDefinition':
      return node.kind === 'method' ? [node.key, node.value] : [];
    case 'Property':
    case 'PropertyDefinition':
      return [node.key, node.value];
    default:
      return [];
  }
}
