import path from 'node:path';
import ts from 'typescript';
import { root } from '../../src/workspace.js';

/** Parsed files that all projects share, such as the standard library. */
const shared = new Map<string, ts.SourceFile | undefined>();
const SHARED = path.join(root, 'node_modules') + path.sep;
/** The texts of third-party declarations that passed the check. Most projects install the same ones. */
const checkedTexts = new Set<string>();
const THIRD_PARTY = /[\\/]node_modules[\\/](?!(@lolraft|lolraft)[\\/])/;

/**
 * Compiles a project's programs as `tsc` would, and writes the JavaScript next to them unless `noEmit` is set. Checks
 * all imported types except the standard library.
 * @returns the diagnostics in `tsc` format. Empty if there are none.
 */
export function compileIn(folder: string, files: readonly string[], options: ts.CompilerOptions): string {
  const all: ts.CompilerOptions = {
    ...{ strict: true, module: ts.ModuleKind.NodeNext, types: ['node'], skipDefaultLibCheck: true },
    // A project's own types of Node, or else those of the checkout.
    typeRoots: [folder, root].map((each) => path.join(each, 'node_modules/@types')),
    ...options,
  };
  const disk = ts.createCompilerHost(all);
  const host: ts.CompilerHost = {
    ...disk,
    jsDocParsingMode: ts.JSDocParsingMode.ParseForTypeErrors,
    getCurrentDirectory: () => folder,
    getSourceFile: (file, ...how) => {
      if (!path.resolve(file).startsWith(SHARED)) return disk.getSourceFile(file, ...how);
      const key = `${String(all.target)} ${file}`;
      if (!shared.has(key)) shared.set(key, disk.getSourceFile(file, ...how));
      return shared.get(key);
    },
  };
  const program = ts.createProgram(
    files.map((file) => path.join(folder, file)),
    all,
    host,
  );
  const problems = [...program.getOptionsDiagnostics(), ...program.getGlobalDiagnostics()];
  for (const file of program.getSourceFiles()) {
    const isThirdParty = THIRD_PARTY.test(file.fileName);
    if (isThirdParty && checkedTexts.has(file.text)) continue;
    const found = [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)];
    if (isThirdParty && found.length === 0) checkedTexts.add(file.text);
    problems.push(...found);
  }
  if (all.noEmit !== true) problems.push(...program.emit().diagnostics);
  return ts.formatDiagnostics(problems, {
    getCurrentDirectory: () => folder,
    getCanonicalFileName: (name) => name,
    getNewLine: () => '\n',
  });
}
