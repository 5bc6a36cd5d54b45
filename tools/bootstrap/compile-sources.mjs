// Compiles sources alone, as one program without tests or type checks. That takes seconds, which matters for the first
// `npm start` and for an install from git.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { tsc } from './build.mjs';
import { root, sourcesByName } from './projects.mjs';
import { publishedText } from './published-form.mjs';

function configFor(folders, declaration) {
  return {
    extends: path.join(root, 'tsconfig.base.json'),
    include: folders.map((folder) => path.join(folder, 'src')),
    compilerOptions: {
      rootDir: root,
      outDir: '.',
      noCheck: true,
      composite: false,
      tsBuildInfoFile: null,
      sourceMap: false,
      inlineSources: false,
      declaration,
      declarationMap: false,
      // Only declarations depend on the types of other files.
      ...(declaration ? { paths: sourcesByName(folders), types: ['node'] } : { noResolve: true, types: [] }),
    },
  };
}

/** Writes dist/src of the projects in these absolute folders, and returns the compiler's exit code. */
export function compileSources(folders, { declaration }) {
  // Inside the checkout, so that the compiler finds the types of Node.
  const output = mkdtempSync(path.join(root, 'node_modules/.lol-sources-'));
  try {
    writeFileSync(path.join(output, 'tsconfig.json'), JSON.stringify(configFor(folders, declaration)));
    const status = tsc('-p', output);
    if (status !== 0) return status;
    for (const folder of folders) {
      // The incremental build must not take these files for its own.
      rmSync(path.join(folder, 'dist/tsconfig.tsbuildinfo'), { force: true });
      const compiled = path.join(output, path.relative(root, folder));
      for (const name of readdirSync(compiled, { recursive: true }).filter((each) => /\.c?[jt]s$/.test(each))) {
        const file = `dist/${name.replaceAll(path.sep, '/')}`;
        mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
        writeFileSync(path.join(folder, file), publishedText(file, readFileSync(path.join(compiled, name), 'utf8')));
      }
    }
    return 0;
  } finally {
    rmSync(output, { recursive: true, force: true });
  }
}
