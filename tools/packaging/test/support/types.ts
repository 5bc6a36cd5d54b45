import path from 'node:path';
import ts from 'typescript';
import { root } from '../../src/workspace.js';

/** Files that are the same for every project, such as the compiler's own, as it reads them. */
const shared = new Map<string, ts.SourceFile | undefined>();
const SHARED = path.join(root, 'node_modules') + path.sep;
/** Types of other people in which nothing was wrong, by their text: most projects install the same. */
const sound = new Set<string>();
const ANOTHERS = /[\\/]node_modules[\\/](?!(@lolraft|lolraft)[\\/])/;

/**
 * Compiles programs of a project, as `tsc` does in its folder, and writes their JavaScript beside them unless `noEmit` is set. All types
 * that they import are checked, and only the compiler's own are not.
 * @returns what is wrong, as `tsc` says it; nothing where all is well.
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
    const isAnothers = ANOTHERS.test(file.fileName);
    if (isAnothers && sound.has(file.text)) continue;
    const found = [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)];
    if (isAnothers && found.length === 0) sound.add(file.text);
    problems.push(...found);
  }
  if (all.noEmit !== true) problems.push(...program.emit().diagnostics);
  return ts.formatDiagnostics(problems, {
    getCurrentDirectory: () => folder,
    getCanonicalFileName: (name) => name,
    getNewLine: () => '\n',
  });
}
