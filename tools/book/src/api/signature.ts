import ts from 'typescript';
import { hasTag } from './comments.js';

/** A longer value of a constant is replaced by its type. */
const MAX_VALUE_LENGTH = 600;

export interface Signature {
  /** The declaration as it is written, without its body and without the members of a class or interface. */
  readonly text: string;
  /** The types that the text refers to. */
  readonly references: readonly ts.Symbol[];
}

/** Follows imports and exports to the declared symbol. */
export function resolveAlias(checker: ts.TypeChecker, symbol: ts.Symbol): ts.Symbol {
  return symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
}

export function signatureOf(checker: ts.TypeChecker, node: ts.Declaration): Signature {
  const file = node.getSourceFile();
  const { end, inferred } = headOf(checker, node);
  const references: ts.Symbol[] = [];
  let text = ts.isVariableDeclaration(node) ? 'const ' : '';
  let copied = node.getStart();
  const visit = (child: ts.Node): void => {
    if (child.pos >= end) return;
    const first = firstNodeOfMember(child);
    if (first !== undefined && hasTag(first, 'internal')) {
      text += file.text.slice(copied, first.pos);
      copied = child.end;
      return;
    }
    const symbol = isTypeName(child) ? checker.getSymbolAtLocation(child) : undefined;
    if (symbol !== undefined) references.push(resolveAlias(checker, symbol));
    child.forEachChild(visit);
  };
  node.forEachChild(visit);
  text += file.text.slice(copied, end).replace(/[\s;]+$/, '');
  if (inferred !== undefined) text += `: ${checker.typeToString(inferred)}`;
  const indentation = ts.isClassElement(node) || ts.isTypeElement(node) ? /^ {2}/gm : /^$/g;
  return {
    text: text
      .replaceAll(indentation, '')
      .replace(/^(?:export |declare )*(static )?(?:override |readonly |async )*\*?/, '$1'),
    references,
  };
}

/** The node that has the comment of a member of an object type or a union. In a union, that is the bar before it. */
function firstNodeOfMember(node: ts.Node): ts.Node | undefined {
  if (!ts.isUnionTypeNode(node.parent)) return ts.isTypeElement(node) ? node : undefined;
  const siblings = node.parent.getChildAt(0).getChildren();
  return siblings[siblings.indexOf(node) - 1];
}

function isTypeName(node: ts.Node): boolean {
  return (
    ts.isIdentifier(node) && (ts.isTypeReferenceNode(node.parent) || ts.isExpressionWithTypeArguments(node.parent))
  );
}

/** Finds the end of the text that a user needs, and the type to append if the source has no annotation. */
function headOf(checker: ts.TypeChecker, node: ts.Declaration): { end: number; inferred?: ts.Type | undefined } {
  if (ts.isClassDeclaration(node) || ts.isInterfaceDeclaration(node)) return { end: node.members.pos - 1 };
  if (ts.isFunctionLike(node) && 'body' in node && node.body !== undefined) {
    const needsType = node.type === undefined && !ts.isConstructorDeclaration(node) && !ts.isSetAccessor(node);
    return {
      end: node.body.pos,
      inferred: needsType ? checker.getSignatureFromDeclaration(node)?.getReturnType() : undefined,
    };
  }
  if (ts.isVariableDeclaration(node) || ts.isPropertyDeclaration(node)) {
    const value = node.initializer?.getText() ?? '';
    if (ts.isVariableDeclaration(node) && value.length <= MAX_VALUE_LENGTH && !value.includes('('))
      return { end: node.end };
    return node.type === undefined
      ? { end: node.name.end, inferred: checker.getTypeAtLocation(node) }
      : { end: node.type.end };
  }
  return { end: node.end };
}
