import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import ts from 'typescript';
import { read } from './pages.js';

/** The settings that the guide's `tsc --init` writes. */
function initialOptions(): ts.CompilerOptions {
  const flags = /`npx tsc (--init[^`]*)`/.exec(read('docs/guide.md'))?.[1]?.split(' ') ?? [];
  const cwd = mkdtempSync(path.join(tmpdir(), 'lol-tsc-'));
  try {
    execFileSync(process.execPath, [createRequire(import.meta.url).resolve('typescript/bin/tsc'), ...flags], { cwd });
    const file = ts.readConfigFile(path.join(cwd, 'tsconfig.json'), (name) => ts.sys.readFile(name));
    return ts.parseJsonConfigFileContent(file.config, ts.sys, cwd).options;
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** Checks sources, by their paths below `home`, with the settings of `tsc --init`. */
export function compile(home: string, sources: ReadonlyMap<string, string>): readonly ts.Diagnostic[] {
  const options: ts.CompilerOptions = { ...initialOptions(), noEmit: true };
  const disk = ts.createCompilerHost(options);
  const host: ts.CompilerHost = {
    ...disk,
    jsDocParsingMode: ts.JSDocParsingMode.ParseForTypeErrors,
    fileExists: (file) => sources.has(file) || disk.fileExists(file),
    readFile: (file) => sources.get(file) ?? disk.readFile(file),
    directoryExists: (folder) => folder.startsWith(home) || ts.sys.directoryExists(folder),
    getSourceFile: (file, version) => {
      const text = sources.get(file);
      return text === undefined ? disk.getSourceFile(file, version) : ts.createSourceFile(file, text, version);
    },
  };
  return ts.getPreEmitDiagnostics(ts.createProgram([...sources.keys()], options, host));
}
