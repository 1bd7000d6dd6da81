/**
 * The code that increments the counters of a profile. An action is inlined at each use, so its
 * parts are counted separately for each chain of calls, as in TLC. Nothing is counted inside a
 * value. A program without a profile has none of this code.
 */
import type { Expr } from '../semantics/ir.ts';
import { definitionLevel } from '../semantics/levels.ts';
import { resolveOverride } from '../semantics/override.ts';
import { isAssignment, test } from './assignment.ts';
import { type Context, type Continuation, meaningOf, type Path } from './context.ts';
import type { Probe, Profile } from './profile.ts';
import { splits } from './splits.ts';

type Compile = (expr: Expr, context: Context, path: Path, then: Continuation) => void;

/** The profile, unless the code belongs to an ENABLED, whose steps are not those of the search. */
export function profileOf({ builder, enabledDepth }: Context): Profile | undefined {
  return enabledDepth === undefined ? builder.profile : undefined;
}

/** Compiles a part of an action with its counters. `context.probe` is the enclosing part. */
export function counted(compile: Compile): Compile {
  return (expr, context, path, then) => {
    const { builder, out } = context;
    const outer = context.probe as Probe;
    const profile = builder.profile as Profile;
    const probe = profile.probe(expr, outer);
    probe.isAssignment ||= isAssignment(expr, context);
    const counts = builder.constant(profile.counts);
    const isGuard = !splits(expr, context.initial);
    const after: Continuation = {
      small: then.small,
      emit: (inner, next) => {
        const before = builder.fresh('n');
        const generated = `${counts}[${profile.generated}]`;
        inner.out.push(`const ${before} = ${generated};`);
        // A guard that is entered only to be counted must not name the step.
        then.emit({ ...inner, probe: outer }, isGuard ? { ...next, label: path.label } : next);
        inner.out.push(`if (${generated} !== ${before}) ${counts}[${probe.succeeded}]++;`);
      },
    };
    const isStart = probe.row !== outer.row;
    const current = `${builder.constant(profile)}.current`;
    const last = builder.fresh('r');
    out.push(`${counts}[${probe.reached}]++;`);
    if (isStart)
      out.push(`const ${last} = ${current};`, `${current} = ${builder.constant(probe.row)};`);
    const isEntered = hasCountedParts(expr, context, profile);
    if (isGuard && !isEntered) test(expr, { ...context, assigned: path.assigned }, path, after);
    else compile(expr, { ...context, probe: isEntered ? probe : undefined }, path, after);
    if (isStart) out.push(`${current} = ${last};`);
  };
}

/** Whether the parts of the expression are evaluated, and so counted, in the same way as in TLC. */
function hasCountedParts(expr: Expr, context: Context, profile: Profile): boolean {
  if (expr.standsFor !== undefined) return false;
  switch (expr.kind) {
    case 'and':
    case 'or':
    case 'if':
    case 'case':
    case 'let':
      return true;
    case 'quantifier':
      return expr.quantifier === '\\E';
    case 'builtin':
      return expr.name === '/\\' || expr.name === '\\/' || expr.name === '=>';
    case 'call':
    case 'constant': {
      const named = expr.kind === 'call' ? expr.definition : expr.constant.definition;
      const called = named && resolveOverride(named);
      if (called === undefined || 'value' in called || called.native || called.recursive)
        return false;
      // TLC computes a constant definition before the search.
      return expr.args.length > 0 || definitionLevel(called) > 0;
    }
    case 'local':
    case 'callLocal': {
      const meaning = meaningOf(context, expr.local);
      return profile.isLetName(expr.local) && !(meaning.kind === 'operator' && meaning.recursive);
    }
    default:
      return false;
  }
}

/** Compiles a conjunct that follows the last assignment. */
export function lastTest(expr: Expr, context: Context, path: Path, then: Continuation): void {
  const profile = profileOf(context);
  if (profile === undefined) return test(expr, context, path, then);
  const name = context.builder.constant(profile);
  if (context.probe !== undefined) {
    const probe = profile.probe(expr, context.probe);
    probe.isAssignment ||= isAssignment(expr, context);
    context.out.push(`${name}.counts[${probe.tested}]++;`);
  }
  if (!context.initial) return test(expr, context, path, then);
  context.out.push(`${name}.add(${name}.current?.rejected);`);
  test(expr, context, path, {
    small: then.small,
    emit: (inner, next) => {
      inner.out.push(`${name}.add(${name}.current?.rejected, -1);`);
      then.emit(inner, next);
    },
  });
}

/** Counts a state at the end of a path. */
export function countGenerated(context: Context): void {
  const profile = profileOf(context);
  if (profile === undefined) return;
  const name = context.builder.constant(profile);
  context.out.push(
    `${name}.add(${profile.generated});`,
    `${name}.add(${name}.current?.generated);`,
  );
}
