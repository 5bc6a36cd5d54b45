import ts from 'typescript';

/**
 * The `code` that all errors of a class have, or undefined if it varies. Most classes pass their code to `super`, so
 * the type of the property does not show it.
 */
export function errorCodeOf(checker: ts.TypeChecker, type: ts.Type): string | undefined {
  const property = type.getProperty('code');
  if (property === undefined || !type.isClass()) return undefined;
  const declared = checker.getTypeOfSymbol(property);
  if (declared.isStringLiteral()) return declared.value;

  const argument = codeArgumentOf(checker, type.symbol);
  if (argument !== undefined) {
    const passed = checker.getTypeAtLocation(argument);
    return passed.isStringLiteral() ? passed.value : undefined;
  }
  const [base] = checker.getBaseTypes(type);
  return base && errorCodeOf(checker, base);
}

/** What the constructor of a class passes to the parameter `code` of its base class. */
function codeArgumentOf(checker: ts.TypeChecker, symbol: ts.Symbol): ts.Expression | undefined {
  const constructor = symbol.declarations?.find(ts.isClassDeclaration)?.members.findLast(ts.isConstructorDeclaration);
  const call = constructor?.body?.statements
    .filter(ts.isExpressionStatement)
    .map(({ expression }) => expression)
    .filter(ts.isCallExpression)
    .find(({ expression }) => expression.kind === ts.SyntaxKind.SuperKeyword);
  if (call === undefined) return undefined;
  const parameters = checker.getResolvedSignature(call)?.parameters;
  return call.arguments.find((_, position) => parameters?.[position]?.name === 'code');
}
