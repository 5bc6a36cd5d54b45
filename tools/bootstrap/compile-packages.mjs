// Compiles only the published sources, into dist/src of each package. As one program, without tests or type checks, it
// takes a quarter of the time of `npm run build`. That matters to users who install lol from git.
import { createRequire } from 'node:module';
import path from 'node:path';
import { publishedFolders, root, sourcesByName } from './projects.mjs';
import { publishedText } from './published-form.mjs';

/** `import` would first scan the entire module for exports, which takes longer than running it. */
const ts = createRequire(import.meta.url)('typescript');
const SOURCES = '/src/';

function optionsFor(paths) {
  const file = path.join(root, 'tsconfig.base.json');
  const { options } = ts.parseJsonConfigFileContent(ts.readConfigFile(file, ts.sys.readFile).config, ts.sys, root);
  return {
    ...options,
    paths,
    rootDir: root,
    outDir: path.join(root, 'dist'),
    noCheck: true,
    types: ['node'],
    composite: false,
    incremental: false,
    tsBuildInfoFile: undefined,
    sourceMap: false,
    declarationMap: false,
  };
}

/**
 * @param extra Absolute folders of projects to compile too.
 * @throws {Error} that says what does not compile.
 */
export function compilePackages(extra = []) {
  const folders = [...new Set([...publishedFolders(), ...extra])];
  const options = optionsFor(sourcesByName(folders));
  const files = folders.flatMap((folder) =>
    ts.sys.readDirectory(path.join(folder, 'src'), ['.ts', '.cts'], undefined, ['**/*']),
  );
  // Comments are copied verbatim, so JSDoc need not be parsed.
  const host = { ...ts.createCompilerHost(options), jsDocParsingMode: ts.JSDocParsingMode.ParseNone };
  const program = ts.createProgram({ rootNames: files, options, host });
  const { diagnostics, emitSkipped } = program.emit(undefined, (file, text, mark) => {
    // dist/packages/raft-core/src/index.js goes to packages/raft-core/dist/src/index.js.
    const [, name, rest] = /^([^/]+\/[^/]+)\/src\/(.*)$/.exec(
      path.relative(options.outDir, file).replaceAll('\\', '/'),
    );
    ts.sys.writeFile(path.join(root, name, 'dist', SOURCES, rest), publishedText(`dist/src/${rest}`, text), mark);
  });
  const problems = [...program.getSyntacticDiagnostics(), ...diagnostics];
  if (emitSkipped || problems.length > 0)
    throw new Error(
      ts.formatDiagnostics(problems, { ...ts.sys, getCanonicalFileName: (name) => name, getNewLine: () => '\n' }),
    );
}
