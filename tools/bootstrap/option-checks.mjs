// Finds the public functions that take options and do not check their names.
import path from 'node:path';
import ts from 'typescript';
import { projectFolders, root, sourcesByName } from './projects.mjs';

const CHECKS = /^(readOptions|checkOptionNames|warnOfUnknownOptions|checkPolicy)$/;

/** The program of all published entry points, and those among them that are for users. */
export function loadSources() {
  const paths = sourcesByName(projectFolders());
  const entries = Object.entries(paths)
    .filter(([name, [file]]) => !name.endsWith('/internal') && /^(packages|apps)/.test(path.relative(root, file)))
    .map(([, [file]]) => file);
  const { config } = ts.readConfigFile(path.join(root, 'tsconfig.base.json'), ts.sys.readFile);
  const include = ['packages/*/src', 'apps/*/src'];
  const { fileNames, options } = ts.parseJsonConfigFileContent({ ...config, include }, ts.sys, root);
  return { program: ts.createProgram([...fileNames, ...entries], { ...options, paths }), entries };
}

export function descendants(node, found = []) {
  found.push(node);
  ts.forEachChild(node, (child) => void descendants(child, found));
  return found;
}

function isHidden(node) {
  return (
    (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.NonPublicAccessibilityModifier) !== 0 ||
    node.name?.getText().startsWith('#') ||
    ts.getJSDocTags(node).some(({ tagName }) => tagName.text === 'internal')
  );
}

/** The parameters of exported functions, constructors and methods that are options, by their name or type. */
export function optionParameters({ program, entries }) {
  const checker = program.getTypeChecker();
  const functionsOf = (node) => {
    if (isHidden(node) || /\/(node_modules|generated)\//.test(node.getSourceFile().fileName)) return [];
    if (ts.isVariableDeclaration(node) && node.initializer) return functionsOf(node.initializer);
    if (!ts.isClassDeclaration(node)) return node.parameters && node.body ? [node] : [];
    const inherited = checker
      .getTypeAtLocation(node)
      .getProperties()
      .flatMap((each) => each.declarations ?? []);
    return [...node.members, ...inherited].flatMap(functionsOf);
  };
  const functions = entries
    .flatMap((file) => checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file))))
    .map((symbol) => (symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol))
    .flatMap((symbol) => (symbol.declarations ?? []).flatMap(functionsOf));
  return [...new Set(functions)]
    .flatMap((each) => [...each.parameters])
    .filter(
      ({ name, type, initializer }) =>
        /^(options|overrides)$/.test(name.getText()) ||
        /^(Partial<|OptionsInput<|[\w<]*Options\b)/.test(type?.getText()) ||
        initializer?.getText() === '{}',
    );
}

/** The function that a call runs, also if it has overloads. */
export function calleeOf(checker, call) {
  const declaration = checker.getResolvedSignature(call)?.declaration;
  return declaration?.symbol?.declarations.find(({ body }) => body !== undefined) ?? declaration;
}

/** Whether the function checks this parameter, or passes it, whole or spread, to one that does. */
export function isChecked(checker, parameter, seen = new Set()) {
  if (parameter?.parent.body === undefined || seen.has(parameter)) return false;
  seen.add(parameter);
  const nameOf = ({ name }) => name.text ?? name.elements.find((each) => each.dotDotDotToken)?.name.text;
  const names = new Set([nameOf(parameter)]);
  const carries = (node) =>
    ts.isObjectLiteralExpression(node)
      ? node.properties.some((each) => ts.isSpreadAssignment(each) && carries(each.expression))
      : ts.isAsExpression(node)
        ? carries(node.expression)
        : ts.isIdentifier(node) && names.has(node.text);
  return descendants(parameter.parent.body).some((node) => {
    if (ts.isVariableDeclaration(node) && node.initializer && carries(node.initializer)) names.add(nameOf(node));
    const index = node.arguments?.findIndex(carries) ?? -1;
    if (index < 0) return false;
    return (
      CHECKS.test(node.expression.getText()) || isChecked(checker, calleeOf(checker, node)?.parameters[index], seen)
    );
  });
}

/** The name of a parameter's function: `openStorage`, `RaftClient` for its constructor, or `RaftClient.write`. */
export function ownerOf({ parent }) {
  return [parent.parent.name?.getText(), parent.name?.getText()].filter(Boolean).join('.');
}

const EXEMPT = [
  // Methods of ports. lol calls them, and an adapter may ignore an option that the port gains.
  /^(\w+Transport|SimClient)\.connect |^\w+Snapshots\.open /,
  // These functions get options that another function has checked and completed.
  /^(Consensus|ConsensusState) | base$/,
  // A `WireReader` is created for each message, so a check would cost too much.
  /^WireReader /,
  // These methods pass all options to a check, through a field or an interface that `isChecked` cannot follow.
  /^StoreCalls\.\w+ |^RaftHost\.(create|start)Group options$/,
  // `connectionOf` gets parsed flags, so any name is valid.
  /^connectionOf /,
];

export function uncheckedParameters(sources) {
  const checker = sources.program.getTypeChecker();
  return optionParameters(sources).filter(
    (each) =>
      checker.getTypeAtLocation(each).getNonNullableType().getProperties().length > 0 &&
      !EXEMPT.some((pattern) => pattern.test(`${ownerOf(each)} ${each.name.getText()}`)) &&
      !isChecked(checker, each),
  );
}
