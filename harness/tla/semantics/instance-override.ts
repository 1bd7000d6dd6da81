/** Replacing a definition that belongs to an instance with parameters. */
import {
  type Argument,
  type Constant,
  type Definition,
  type Expr,
  makeLocal,
  nextDefinitionId,
} from './ir.ts';

type Target = Constant | Definition;

/**
 * Wraps the override for a definition of a parametrised instance: it takes the instance's
 * parameters and ignores them.
 */
export function withLeading(replaced: Definition, replacement: Target): Target {
  if (replaced.leading === 0) return replacement;
  const { span } = replacement;
  const parameters = replaced.parameters.map((p) => makeLocal(p.name, p.arity, p.span));
  const args = parameters
    .slice(replaced.leading)
    .map(
      (local): Argument =>
        local.arity > 0 ? { kind: 'operatorLocal', local } : { kind: 'local', local, span },
    );
  const body: Expr =
    replacement.kind === 'constant'
      ? { kind: 'constant', constant: replacement, args, span }
      : { kind: 'call', definition: replacement, args, span };
  return {
    ...replaced,
    id: nextDefinitionId(),
    parameters,
    native: undefined,
    body: () => body,
    override: undefined,
    level: undefined,
  };
}
