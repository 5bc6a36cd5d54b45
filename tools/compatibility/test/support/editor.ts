import path from 'node:path';
import ts from 'typescript';

/** TypeScript's language service, with one open file in a folder. */
export class Editor {
  readonly #file: string;
  readonly #service: ts.LanguageService;
  #text = '';

  constructor(folder: string) {
    this.#file = path.join(folder, 'main.mts').replaceAll(path.sep, '/');
    const read = (file: string): string | undefined => (file === this.#file ? this.#text : ts.sys.readFile(file));
    this.#service = ts.createLanguageService({
      ...ts.sys,
      useCaseSensitiveFileNames: () => ts.sys.useCaseSensitiveFileNames,
      getCurrentDirectory: () => folder,
      getCompilationSettings: () => ({ module: ts.ModuleKind.NodeNext, lib: ['lib.esnext.d.ts'], types: [] }),
      getDefaultLibFileName: (options) => ts.getDefaultLibFilePath(options),
      getScriptFileNames: () => [this.#file],
      getScriptVersion: (file) => (file === this.#file ? this.#text : ''),
      getScriptSnapshot(file) {
        const text = read(file);
        return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
      },
    });
  }

  /** The completions at each `|` of a text, without keywords. */
  complete(text: string, options: ts.GetCompletionsAtPositionOptions = {}): ts.CompletionEntry[][] {
    this.#text = text.replaceAll('|', ' ');
    return [...text.matchAll(/\|/g)].map(({ index }) => {
      const entries = this.#service.getCompletionsAtPosition(this.#file, index, options)?.entries ?? [];
      return entries.filter(({ kind }) => kind !== ts.ScriptElementKind.keyword);
    });
  }

  /** The parts of a text that an editor strikes through. */
  deprecatedIn(text: string): string[] {
    this.#text = text;
    return this.#service
      .getSuggestionDiagnostics(this.#file)
      .filter(({ reportsDeprecated }) => reportsDeprecated !== undefined)
      .map(({ start, length }) => text.slice(start, start + length));
  }
}

export function isDeprecated({ kindModifiers = '' }: ts.CompletionEntry): boolean {
  return kindModifiers.split(',').includes('deprecated');
}
