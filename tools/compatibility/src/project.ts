import { execFile, spawnSync } from 'node:child_process';
import { cpSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { freePort } from '@lolraft/tool-process-kit';
import { FIXTURES, ROOT } from './fixtures.js';

const TSC = path.join(ROOT, 'node_modules/@typescript/native/bin/tsc');
/** The ports that the programs listen on. */
const PORTS = /\b(700[1-3]|9464)\b/g;

const COMMON = {
  target: 'es2023',
  module: 'nodenext',
  lib: ['es2023', 'esnext.disposable'],
  types: ['node'],
  strict: true,
  skipLibCheck: true,
  rootDir: '.',
  outDir: 'dist',
};
/** The options with which the programs were released, as far as they decide what compiles. */
const CONFIGS = {
  examples: {
    compilerOptions: {
      ...COMMON,
      exactOptionalPropertyTypes: true,
      noUncheckedIndexedAccess: true,
      verbatimModuleSyntax: true,
    },
    exclude: ['docs'],
  },
  'examples/docs': { compilerOptions: { ...COMMON, rewriteRelativeImportExtensions: true, allowJs: true } },
};

/** Released programs that use what a later release has removed. Its changelog has an upgrade step for each. */
const REMOVED: Readonly<Record<string, readonly string[]>> = {
  '5959b35': [
    // This example calls `connect(addresses)`, the client of class apps.
    'examples/python-app.ts',
    // This page's programs start, connect to or test a class app.
    'examples/docs/docs-reference-class-apps',
  ],
};

/** Released programs in a temporary folder, compiled against the packages of one built checkout. */
export class Project implements Disposable {
  readonly #home = mkdtempSync(path.join(tmpdir(), 'lol-released-programs-'));
  readonly dist = path.join(this.#home, 'programs/dist');
  /** The errors of the compiler, or nothing. */
  readonly problems: string;

  /** @param modules The folder `node_modules` of that checkout. */
  constructor(modules: string, release: string, sources: keyof typeof CONFIGS) {
    const cwd = path.dirname(this.dist);
    const removed = (REMOVED[release] ?? []).map((file) => path.join(FIXTURES, release, file));
    cpSync(path.join(FIXTURES, release, sources), cwd, { recursive: true, filter: (file) => !removed.includes(file) });
    // The types of Node 26 need this annotation, which the changelog names.
    for (const file of globSync(path.join(cwd, '**/tcp/channel.ts')))
      writeFileSync(file, readFileSync(file, 'utf8').replace("'data', (bytes) =>", "'data', (bytes: Buffer) =>"));
    writeFileSync(path.join(cwd, 'package.json'), '{ "type": "module" }\n');
    writeFileSync(path.join(cwd, 'tsconfig.json'), JSON.stringify(CONFIGS[sources]));
    // The released tests of the examples run this script to compile better-sqlite3, which now has its binaries.
    mkdirSync(path.join(this.#home, 'tools/bootstrap'), { recursive: true });
    writeFileSync(path.join(this.#home, 'tools/bootstrap/build-sqlite.mjs'), '');
    symlinkSync(modules, path.join(this.#home, 'node_modules'));
    const { status, stdout, stderr } = spawnSync(process.execPath, [TSC], { cwd, encoding: 'utf8' });
    this.problems = status === 0 ? '' : `tsc failed:\n${stdout}${stderr}`;
  }

  /** Gives a program free ports and a working folder of its own. Returns its compiled file. */
  async prepare(source: string): Promise<string> {
    const file = path.join(this.dist, source.replace(/ts$/, 'js'));
    let text = readFileSync(file, 'utf8');
    for (const port of new Set(text.match(PORTS)))
      text = text.replaceAll(new RegExp(`\\b${port}\\b`, 'g'), String(await freePort()));
    writeFileSync(file, `process.chdir(${JSON.stringify(mkdtempSync(path.join(this.#home, 'data-')))});\n${text}`);
    return file;
  }

  /** Runs Node in `dist`, and returns its standard output. @throws with all output, if it fails. */
  async run(args: readonly string[], timeout = 120_000): Promise<string> {
    try {
      const options = { cwd: this.dist, timeout, killSignal: 'SIGKILL' } as const;
      return (await promisify(execFile)(process.execPath, args, options)).stdout;
    } catch (error) {
      if (!(error instanceof Error && 'stdout' in error)) throw error;
      throw new Error(`${error.message}\n${String(error.stdout)}`, { cause: error });
    }
  }

  [Symbol.dispose](): void {
    rmSync(this.#home, { recursive: true, force: true });
  }
}
