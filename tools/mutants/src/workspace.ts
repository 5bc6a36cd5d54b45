import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Compiler } from './compiler.js';
import { applyEdit, projectOf, type Mutant } from './mutant.js';

/** Projects outside packages/ that test the packages in combination. */
const MORE_PROJECTS = ['apps/kvs', 'apps/lock', 'apps/raftctl', 'tools/node-sim', 'tools/integration'];
/** The tools that tests import. */
const TEST_KITS = [
  'tools/cluster-kit',
  'tools/process-kit',
  'tools/demo',
  'tools/storage-testkit',
  'tools/browser-kit',
];
/** The parts of a project that its compiled code and its tests need. */
const PARTS = ['package.json', 'dist', 'src', 'test', 'proto', 'bin', 'bench', 'README.md', 'node_modules'];

/**
 * A temporary copy of the compiled projects, linked to the real dependencies. Mutants are compiled into it, so the
 * working tree is never touched.
 */
export class Workspace {
  readonly root: string;
  readonly #repo: string;
  readonly #compilers = new Map<string, Compiler>();
  readonly #onExit = (): void => {
    rmSync(this.root, { recursive: true, force: true });
  };

  constructor(repo: string) {
    this.#repo = repo;
    this.root = mkdtempSync(path.join(tmpdir(), 'lol-mutants-'));
    process.once('exit', this.#onExit);
    // Tests that run as another user load their code from here too.
    chmodSync(this.root, 0o755);
    const modules = path.join(this.root, 'node_modules');
    mkdirSync(path.join(modules, '@lolraft'), { recursive: true });
    for (const name of readdirSync(path.join(repo, 'node_modules'))) {
      if (name !== '@lolraft' && name !== 'lolraft')
        symlinkSync(path.join(repo, 'node_modules', name), path.join(modules, name));
    }
    const packages = readdirSync(path.join(repo, 'packages')).map((name) => `packages/${name}`);
    for (const project of [...packages, ...MORE_PROJECTS, ...TEST_KITS]) {
      if (!this.#copy(project)) continue;
      const { name } = JSON.parse(readFileSync(path.join(repo, project, 'package.json'), 'utf8')) as { name: string };
      symlinkSync(path.join(this.root, project), path.join(modules, name));
    }
    // Some tests check the code against the docs, or build a native dependency.
    mkdirSync(path.join(this.root, 'tools'), { recursive: true });
    for (const folder of ['docs', 'tools/bootstrap'])
      symlinkSync(path.join(repo, folder), path.join(this.root, folder));
  }

  /** Copies a project, and returns whether there was anything compiled to copy. */
  #copy(project: string): boolean {
    const from = path.join(this.#repo, project);
    if (!existsSync(path.join(from, 'dist'))) return false;
    for (const part of PARTS) {
      if (!existsSync(path.join(from, part))) continue;
      cpSync(path.join(from, part), path.join(this.root, project, part), { recursive: true, verbatimSymlinks: true });
    }
    return true;
  }

  /**
   * Applies the mutant to the copy, runs `use`, and then reverts the mutant.
   * @throws if the mutant's text is not found, or does not compile.
   */
  async with<T>(mutant: Mutant, use: () => Promise<T>): Promise<T> {
    const restore: (() => void)[] = [];
    try {
      for (const [file, code] of this.#compile(mutant)) {
        const target = this.#compiled(file);
        const before = readFileSync(target, 'utf8');
        restore.push(() => {
          writeFileSync(target, before);
        });
        writeFileSync(target, code);
      }
      return await use();
    } finally {
      for (const undo of restore) undo();
    }
  }

  #compile(mutant: Mutant): Map<string, string> {
    const texts = new Map<string, string>();
    for (const edit of mutant.edits) {
      const file = path.join(this.#repo, edit.file);
      texts.set(file, applyEdit(texts.get(file) ?? readFileSync(file, 'utf8'), edit, mutant.name));
    }
    const project = projectOf(mutant);
    let compiler = this.#compilers.get(project);
    if (compiler === undefined) {
      compiler = new Compiler(path.join(this.#repo, project));
      this.#compilers.set(project, compiler);
    }
    try {
      return compiler.compile(texts);
    } catch (error) {
      throw new Error(`mutant ${mutant.name} does not compile: ${error instanceof Error ? error.message : ''}`, {
        cause: error,
      });
    }
  }

  #compiled(file: string): string {
    const relative = path.relative(this.#repo, file).replaceAll(path.sep, '/');
    return path.join(this.root, relative.replace('/src/', '/dist/src/').replace(/\.ts$/, '.js'));
  }

  [Symbol.dispose](): void {
    process.off('exit', this.#onExit);
    this.#onExit();
  }
}
