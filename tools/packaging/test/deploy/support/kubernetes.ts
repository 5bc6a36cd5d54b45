import ts from 'typescript';
import { parseAllDocuments } from 'yaml';
import { fileURLToPath } from 'node:url';

export interface Resource {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string };
  readonly [key: string]: unknown;
}

/** @throws if the parser reports a problem. */
export function parseStrictly(text: string): unknown[] {
  return parseAllDocuments(text, { strict: true, uniqueKeys: true, version: '1.2' }).map((document) => {
    const [problem] = [...document.errors, ...document.warnings];
    if (problem !== undefined) throw problem;
    return document.toJS() as unknown;
  });
}

/** The module of the Kubernetes API types that declares the resource's kind. */
function moduleOf({ apiVersion }: Resource): string {
  const [group, version] = apiVersion.includes('/') ? apiVersion.split('/') : ['core', apiVersion];
  return `kubernetes-types/${(group ?? '').replace('.k8s.io', '')}/${version ?? ''}`;
}

/** Parsed Kubernetes and standard library types, shared by all checks. */
const parsed = new Map<string, ts.SourceFile>();

/**
 * Checks resources against the published API types. The compiler rejects unknown fields at any depth, missing fields,
 * and values of the wrong type.
 */
export function problemsOf(resources: readonly Resource[]): string[] {
  const file = fileURLToPath(new URL('./resources.ts', import.meta.url));
  const source = resources
    .map((resource, i) => {
      const type = `K${i}`;
      return `import type { ${resource.kind} as ${type} } from '${moduleOf(resource)}';\nexport const r${i}: ${type} = ${JSON.stringify(resource)};\n`;
    })
    .join('');
  const options: ts.CompilerOptions = {
    noEmit: true,
    strict: true,
    types: [],
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    skipLibCheck: true,
    lib: ['lib.es2023.d.ts'],
  };
  const host = ts.createCompilerHost(options);
  const inner = {
    readFile: host.readFile.bind(host),
    fileExists: host.fileExists.bind(host),
    getSourceFile: host.getSourceFile.bind(host),
  };
  host.fileExists = (name) => name === file || inner.fileExists(name);
  host.readFile = (name) => (name === file ? source : inner.readFile(name));
  host.getSourceFile = (name, version) => {
    if (name === file) return ts.createSourceFile(name, source, version);
    const known = parsed.get(name) ?? inner.getSourceFile(name, version);
    if (known !== undefined) parsed.set(name, known);
    return known;
  };
  const program = ts.createProgram([file], options, host);
  return ts
    .getPreEmitDiagnostics(program)
    .map(
      ({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n').trim().split('\n').at(-1)?.trim() ?? '',
    );
}
