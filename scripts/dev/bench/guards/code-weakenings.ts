/** Weakens the guards and comparisons of a TypeScript file. */
import type { ts } from 'ts-morph';
import {
  isNoBehaviour,
  ownerName,
} from '../../../../harness/conformance/mutants/automatic/code-operators.ts';
import { type Compiler, syntaxOf } from '../../../../harness/conformance/mutants/patch.ts';
import { type Towards, type Weakening, weakerComparisons } from './weakening.ts';

export function codeWeakenings(
  file: string,
  text: string,
  compiler: Compiler,
): readonly Weakening[] {
  const found: Weakening[] = [];
  const visit = (node: ts.Node, within: string, towards: Towards): void => {
    if (isNoBehaviour(node, compiler)) return;
    const changes = [
      ...droppedIn(node, towards, compiler),
      ...comparisonsIn(node, towards, compiler),
      ...operandsIn(node, compiler),
    ];
    for (const { node: changed, ...change } of changes)
      found.push({ file, within, start: changed.getStart(), end: changed.getEnd(), ...change });
    const inside = within === '' ? (ownerName(node, compiler) ?? '') : within;
    compiler.forEachChild(node, (child) =>
      visit(child, inside, towardsIn(child, towards, compiler)),
    );
  };
  visit(syntaxOf(file, text, compiler), '', true);
  return found;
}

type Change = Pick<Weakening, 'operator' | 'replacement' | 'needs'> & { readonly node: ts.Node };

function towardsIn(node: ts.Node, outer: Towards, compiler: Compiler): Towards {
  const { parent } = node;
  if (compiler.isIfStatement(parent) && parent.expression === node)
    return !isEarlyExit(parent, compiler);
  const isNegated =
    compiler.isPrefixUnaryExpression(parent) &&
    parent.operator === compiler.SyntaxKind.ExclamationToken;
  return outer !== isNegated;
}

/** The condition of such a statement guards the code that follows it. */
function isEarlyExit({ thenStatement: body }: ts.IfStatement, compiler: Compiler): boolean {
  const last = compiler.isBlock(body) ? body.statements.at(-1) : body;
  return (
    last !== undefined &&
    (compiler.isReturnStatement(last) || compiler.isBreakOrContinueStatement(last))
  );
}

/** The conditions directly inside a node that become constants. */
function droppedIn(node: ts.Node, towards: Towards, compiler: Compiler): readonly Change[] {
  const isJunction = (each: ts.Node, value: boolean): each is ts.BinaryExpression =>
    compiler.isBinaryExpression(each) && each.operatorToken.getText() === (value ? '&&' : '||');
  // A junction of the same kind loses one operand at a time, so it is not dropped as a whole.
  const drop = (condition: ts.Node, value: boolean): readonly Change[] =>
    isJunction(condition, value)
      ? []
      : [{ node: condition, operator: 'dropped', replacement: `${value}` }];
  if (compiler.isIfStatement(node)) return drop(node.expression, !isEarlyExit(node, compiler));
  if (compiler.isConditionalExpression(node))
    return [true, false].flatMap((value) => drop(node.condition, value));
  if (isJunction(node, towards)) {
    // In `step && next(step)`, the right operand is the result and no condition.
    const needs = { type: 'boolean', operands: [node.right.getText()] } as const;
    const ofRight = drop(node.right, towards).map((change) => ({ ...change, needs }));
    return [...drop(node.left, towards), ...ofRight];
  }
  if (!compiler.isCallExpression(node) || !/\.(filter|find\w*)$/.test(node.expression.getText()))
    return [];
  const [test] = node.arguments;
  const isShort = test && compiler.isArrowFunction(test) && !compiler.isBlock(test.body);
  return isShort ? drop(test.body, towards) : [];
}

function comparisonsIn(node: ts.Node, towards: Towards, compiler: Compiler): readonly Change[] {
  if (!compiler.isBinaryExpression(node)) return [];
  const left = node.left.getText();
  const right = node.right.getText();
  if (/^('|null$|undefined$)/.test(right)) return [];
  const comparison = { left: `${left} `, sign: node.operatorToken.getText(), right: ` ${right}` };
  return weakerComparisons(comparison, towards).map((change) => ({ ...change, node }));
}

/** A minimum or maximum of two numbers is a comparison too. */
function operandsIn(node: ts.Node, compiler: Compiler): readonly Change[] {
  if (!compiler.isCallExpression(node) || !/^Math\.(min|max)$/.test(node.expression.getText()))
    return [];
  if (node.arguments.length !== 2 || node.arguments.some(compiler.isSpreadElement)) return [];
  return node.arguments.map((operand) => ({
    node,
    operator: 'operand',
    replacement: `(${operand.getText()})`,
  }));
}
