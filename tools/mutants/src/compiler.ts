import path from 'node:path';
import ts from 'typescript';

/** Parsed files, shared by the compilers of all projects, which mostly read the same ones. */
const documents = ts.createDocumentRegistry();

/**
 * Compiles and type-checks changed source files. A mutant that does not compile is not a realistic bug. Unchanged
 * files are read once.
 */
export class Compiler {
  readonly #options: ts.CompilerOptions;
  readonly #service: ts.LanguageService;
  /** The changed texts and the virtual files, by absolute path. Each change increments `#version`. */
  #changed: ReadonlyMap<string, string> = new Map();
  #virtualFiles: readonly string[] = [];
  #version = 0;

  /** @param projects The project folders. The first project's compiler options apply to all. */
  constructor(...projects: readonly string[]) {
    const parsed = projects.map((project) => {
      const config = ts.readConfigFile(path.join(project, 'tsconfig.json'), (name) => ts.sys.readFile(name));
      return ts.parseJsonConfigFileContent(config.config, ts.sys, project);
    });
    // Nothing is emitted, and the files of other projects would be outside `rootDir`.
    const { rootDir: _root, outDir: _out, ...options } = parsed[0]?.options ?? {};
    this.#options = {
      ...options,
      composite: false,
      incremental: false,
      declaration: false,
      declarationMap: false,
      sourceMap: false,
      skipLibCheck: true,
      noUnusedLocals: false,
      noUnusedParameters: false,
      allowUnreachableCode: true,
    };
    const sources = parsed
      .flatMap(({ fileNames }) => fileNames)
      .filter((name) => name.includes(`${path.sep}src${path.sep}`));
    const host: ts.LanguageServiceHost = {
      getCompilationSettings: () => this.#options,
      getScriptFileNames: () => [...sources, ...this.#virtualFiles],
      getScriptVersion: (name) => (this.#changed.has(path.resolve(name)) ? String(this.#version) : '0'),
      getScriptSnapshot: (name) => {
        const text = this.#changed.get(path.resolve(name)) ?? ts.sys.readFile(name);
        return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
      },
      getCurrentDirectory: () => projects[0] ?? process.cwd(),
      getDefaultLibFileName: (options) => ts.getDefaultLibFilePath(options),
      fileExists: (name) => ts.sys.fileExists(name),
      readFile: (name) => ts.sys.readFile(name),
      readDirectory: (...of) => ts.sys.readDirectory(...of),
      directoryExists: (name) => ts.sys.directoryExists(name),
      getDirectories: (name) => ts.sys.getDirectories(name),
      // Resolves linked packages, so that each module is loaded once.
      realpath: (name) => ts.sys.realpath?.(name) ?? name,
    };
    this.#service = ts.createLanguageService(host, documents);
  }

  /**
   * @param changed New texts by absolute path.
   * @returns their JavaScript by the same path.
   * @throws if one of them does not compile.
   */
  compile(changed: ReadonlyMap<string, string>): Map<string, string> {
    this.#changed = changed;
    this.#virtualFiles = [];
    this.#version++;
    const compiled = new Map<string, string>();
    const problemIn = this.#problems();
    for (const [file, text] of changed) {
      const problem = problemIn(file);
      if (problem !== undefined) throw new Error(problem);
      const { outputText } = ts.transpileModule(text, {
        compilerOptions: { ...this.#options, module: ts.ModuleKind.ESNext },
        fileName: file,
      });
      compiled.set(file, outputText);
    }
    return compiled;
  }

  /**
   * The first compile error of each variant of a file, or undefined if it has none. All variants are checked at once,
   * as virtual sibling files, so other types are computed once. That is many times faster than one by one, and
   * equivalent, because there are no import cycles.
   */
  check(variants: readonly { readonly file: string; readonly text: string }[]): (string | undefined)[] {
    const names = variants.map(({ file }, i) => file.replace(/\.ts$/, `.variant-${String(i)}.ts`));
    this.#changed = new Map(variants.map(({ text }, i) => [names[i] ?? '', text]));
    this.#virtualFiles = names;
    this.#version++;
    return names.map(this.#problems());
  }

  /**
   * Returns a function that finds a file's first compile error. Asking the service would rescan all files for each.
   */
  #problems(): (file: string) => string | undefined {
    const program = this.#service.getProgram();
    return (file) => {
      const source = program?.getSourceFile(file);
      if (program === undefined || source === undefined) throw new Error(`${file} is not in its project`);
      const [problem] = [...program.getSyntacticDiagnostics(source), ...program.getSemanticDiagnostics(source)];
      return problem === undefined ? undefined : ts.flattenDiagnosticMessageText(problem.messageText, ' ');
    };
  }
}
