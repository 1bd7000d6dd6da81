/**
 * State keyed by text that users choose lives in maps: a plain object also answers to `constructor`
 * and `__proto__`. Names of nodes and of configured objects may be keys of plain objects; what
 * travels as JSON is `NamedValues` (impl/protocol.ts).
 */
import { ts } from 'ts-morph';
import { implementationLike } from './syntax.ts';
import type { Finding, Tree } from './tree.ts';

const configured = new Set(['NodeId', 'Actor', 'ObjectName']);

export function openTables(tree: Tree): readonly Finding[] {
  // Codecs and validators handle any plain data, and keep no state.
  return implementationLike(tree, /^impl\/(?!lib\/(codec|validation)\/)[^/]+\//).flatMap(
    (source) => {
      const path = source.fileName;
      return tablesIn(source).map((node) => {
        const { line } = source.getLineAndCharacterOfPosition(node.getStart());
        return {
          path,
          line: line + 1,
          message: 'a plain object keyed by text: take a ReadonlyMap',
        };
      });
    },
  );
}

function tablesIn(source: ts.SourceFile): readonly ts.Node[] {
  const found: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    if (isOpenRecord(node) || ts.isIndexSignatureDeclaration(node)) found.push(node);
    ts.forEachChild(node, visit);
  };
  visit(source);
  return found;
}

/** `satisfies Record<string, ...>` says something of the values of a table that is written down. */
function isOpenRecord(node: ts.Node): boolean {
  if (!ts.isTypeReferenceNode(node) || node.typeName.getText() !== 'Record') return false;
  if (ts.isSatisfiesExpression(node.parent)) return false;
  const key = node.typeArguments?.[0];
  if (key === undefined) return false;
  const isAlias = ts.isTypeReferenceNode(key) && !configured.has(key.typeName.getText());
  return key.kind === ts.SyntaxKind.StringKeyword || isAlias;
}
