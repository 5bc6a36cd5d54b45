// Compiles what is published, and only that, into dist/src of each package. All in one program, without the tests and without
// looking for type errors, it takes a quarter of the time of `npm run build`: who installs lol from git waits for it.
import { createRequire } from 'node:module';
import path from 'node:path';
import { publishedFolders, root, sourcesByName } from './projects.mjs';
import { publishedText } from './published-form.mjs';

/** An `import` would first look through all of its text for what it exports, which takes longer than to run it. */
const ts = createRequire(import.meta.url)('typescript');
const SOURCES = '/src/';

function optionsFor(paths) {
  const file = path.join(root, 'tsconfig.base.json');
  const { options } = ts.parseJsonConfigFileContent(ts.readConfigFile(file, ts.sys.readFile).config, ts.sys, root);
  return {
    ...options,
    ...{ paths, rootDir: root, outDir: path.join(root, 'dist'), noCheck: true, types: ['node'] },
    ...{ composite: false, incremental: false, tsBuildInfoFile: undefined, sourceMap: false, declarationMap: false },
  };
}

/** @throws {Error} that says what does not compile. */
export function compilePackages() {
  const folders = publishedFolders();
  const options = optionsFor(sourcesByName(folders));
  const files = folders.flatMap((folder) =>
    ts.sys.readDirectory(path.join(folder, 'src'), ['.ts', '.cts'], undefined, ['**/*']),
  );
  // Comments are written as they are: nobody asks what the tags in them say.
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
