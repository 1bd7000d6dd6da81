/**
 * Inserts the probes of loop-limit.ts into compiled code, at each loop and each function. Every
 * line keeps its number.
 */
import { type AnyNode, parse } from 'acorn';
import { childrenOf, type Insertion, withInsertions } from '../../harness/lib/syntax-trees.ts';

/** Code with a syntax error stays as it is, and fails when it is evaluated. */
export function withProbes(file: string, code: string): string {
  let program: AnyNode;
  try {
    program = parse(code, { ecmaVersion: 'latest', locations: true });
  } catch {
    return code;
  }
  return withInsertions(code, insertionsIn(program, { file, name: 'The file' }));
}

interface Context {
  readonly file: string;
  /** The innermost function that has a name. */
  readonly name: string;
  /** Where the labels of this statement begin. */
  readonly labelsStart?: number;
}

function insertionsIn(node: AnyNode, context: Context): Insertion[] {
  const { file, labelsStart = node.start } = context;
  const name = nameIn(node) ?? context.name;
  const inner = { file, name, ...(node.type === 'LabeledStatement' && { labelsStart }) };
  const within = childrenOf(node).flatMap((child) => insertionsIn(child, inner));
  const site = `${JSON.stringify(name)},${JSON.stringify(`${file}:${node.loc?.start.line}`)}`;
  const { body } = node as { readonly body: AnyNode };
  const around = (before: Insertion[], after: Insertion[]): Insertion[] => [
    ...before,
    ...within,
    ...after,
  ];
  // A loop that pauses may be endless on purpose.
  if (/^(For|ForIn|ForOf|While|DoWhile)Statement$/.test(node.type) && !pauses(node))
    return around(
      [
        [labelsStart, `{const __iterate=__lockstepLoop(${site});`],
        [body.start, '{__iterate();'],
      ],
      [
        [body.end, '}'],
        [node.end, '}'],
      ],
    );
  if (!isFunction(node)) return within;
  if (body.type === 'BlockStatement')
    return around([[body.start + 1, `__lockstepCall(${site});`]], []);
  return around([[body.start, `(__lockstepCall(${site}),`]], [[body.end, ')']]);
}

const isFunction = ({ type }: AnyNode): boolean => type.includes('Function');

/** The name that this node gives to a function. */
function nameIn(node: AnyNode): string | undefined {
  if (isFunction(node) && 'id' in node && node.id?.type === 'Identifier') return node.id.name;
  if (!childrenOf(node).some(isFunction)) return undefined;
  const name = node.type === 'VariableDeclarator' ? node.id : 'key' in node ? node.key : undefined;
  return name?.type === 'Identifier' ? name.name : undefined;
}

function pauses(node: AnyNode): boolean {
  if (/^(Yield|Await)Expression$/.test(node.type)) return true;
  return !isFunction(node) && childrenOf(node).some(pauses);
}
