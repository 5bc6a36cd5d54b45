import ts from 'typescript';
import { resolveAlias } from '../api/signature.js';

type Constant = number | string | readonly Constant[];

const OPERATORS: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '**': (a, b) => a ** b,
  '<<': (a, b) => a << b,
};

/** The value of an expression of literals, arithmetic and other constants. @throws for any other expression. */
export function evaluate(checker: ts.TypeChecker, node: ts.Node): Constant {
  const inner = (child: ts.Node): Constant => evaluate(checker, child);
  if (ts.isNumericLiteral(node)) return Number(node.text);
  if (ts.isStringLiteralLike(node)) return node.text;
  if (ts.isArrayLiteralExpression(node)) return node.elements.flatMap(inner);
  if (ts.isParenthesizedExpression(node) || ts.isAsExpression(node) || ts.isSpreadElement(node))
    return inner(node.expression);
  if ((ts.isVariableDeclaration(node) || ts.isPropertyAssignment(node)) && node.initializer !== undefined)
    return inner(node.initializer);
  if (ts.isBinaryExpression(node)) {
    const [a, b, operator] = [inner(node.left), inner(node.right), OPERATORS[node.operatorToken.getText()]];
    if (typeof a === 'number' && typeof b === 'number' && operator !== undefined) return operator(a, b);
    if (typeof a === 'string' && operator === OPERATORS['+']) return a + String(b);
  }
  const symbol = ts.isShorthandPropertyAssignment(node)
    ? checker.getShorthandAssignmentValueSymbol(node)
    : checker.getSymbolAtLocation(node);
  const declaration = symbol && resolveAlias(checker, symbol).valueDeclaration;
  if (declaration === undefined) throw new Error(`${node.getSourceFile().fileName}: ${node.getText()} is no constant`);
  return inner(declaration);
}
