// From .proto files to the text of an ES module and of its types, in memory.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import os from 'node:os';
import path from 'node:path';
import { codecModule } from './codec.mjs';

const require = createRequire(import.meta.url);
/** @type {typeof import('protobufjs-cli').pbjs} */
const pbjs = require('protobufjs-cli/pbjs.js');
const PBTS = path.join(path.dirname(require.resolve('protobufjs-cli/package.json')), 'bin/pbts');

const HEADER = '// Generated from proto/ by "npm run codegen". Do not edit.\n';
/** All generated code shares this copy of protobufjs. That module explains why. */
const RUNTIME = '@lolraft/proto-kit/protobuf/internal';
/**
 * In a `oneof`, the last field received wins. The library's setter deletes all other fields even if they are absent,
 * which took as long as the rest of decoding a call.
 */
const ONE_OF_SETTER = `const $oneOfSetter = (fields) => function (name) {
    for (const field of fields)
        if (field !== name && this[field] != null)
            delete this[field];
};
`;
const FLAGS = [
  ...['--target', 'static-module', '--wrap', 'esm', '--alt-comment'],
  // uint64 is a number: the readers used with this code never return a Long.
  '--force-number',
  // Only encode and decode are used.
  ...['--no-create', '--no-verify', '--no-convert', '--no-delimited', '--no-typeurl', '--no-service'],
];

/**
 * Writes a module. In this process, because another one would take longer to start than to work.
 * @param {string[]} args
 * @param {string} cwd
 */
function makeModule(args, cwd) {
  const before = process.cwd();
  /** The run counts as failed until pbjs calls back. */
  let failure = /** @type {Error | null} */ (new Error('it has not ended'));
  process.chdir(cwd);
  try {
    pbjs.main(args, (error) => {
      failure = error;
    });
  } finally {
    process.chdir(before);
  }
  if (failure !== null) throw new Error(`pbjs failed: ${failure.message}`, { cause: failure });
}

/**
 * @param {string[]} args
 * @param {string} cwd
 */
function makeTypes(args, cwd) {
  const { status, error, stderr } = spawnSync(process.execPath, [PBTS, ...args], { cwd, encoding: 'utf8' });
  if (error !== undefined) throw error;
  if (status !== 0) throw new Error(`pbts failed with status ${status}:\n${stderr}`);
}

/**
 * The service and all that it imports, as bytes that need no reader of .proto files at run time.
 * @param {string} protoFolder
 * @returns {[string, string][]}
 */
function describe(protoFolder) {
  const args = ['build', protoFolder, '--as-file-descriptor-set', '--exclude-source-info', '--output', '-'];
  const buf = require.resolve('@bufbuild/buf/bin/buf');
  const { status, error, stdout, stderr } = spawnSync(process.execPath, [buf, ...args]);
  if (error !== undefined) throw error;
  if (status !== 0) throw new Error(`buf failed with status ${status}:\n${stderr.toString()}`);
  const bytes = `Uint8Array.from(atob('${stdout.toString('base64')}'), (c) => c.charCodeAt(0))`;
  return [
    [
      'descriptors.d.ts',
      `${HEADER}/** A google.protobuf.FileDescriptorSet. */\nexport declare const descriptors: Uint8Array;\n`,
    ],
    ['descriptors.js', `${HEADER}export const descriptors = ${bytes};\n`],
  ];
}

/**
 * Replaces exactly one occurrence, so that a change in the generator's output is noticed.
 * @param {string} text
 * @param {string} from
 * @param {string} to
 */
function replaceOnce(text, from, to) {
  const parts = text.split(from);
  if (parts.length !== 2)
    throw new Error(`expected once in the generated code, found ${parts.length - 1} times: ${from}`);
  return parts.join(to);
}

/**
 * The JSON shapes for a gateway: the fields of each message and the values of each enum, by full name.
 * @param {string} json what pbjs writes
 * @returns {[string, string][]}
 */
function shapes(json) {
  return [
    [
      'shapes.d.ts',
      `${HEADER}interface Shape {
  readonly fields?: Readonly<Record<string, { readonly type: string; readonly id: number; readonly rule?: string }>>;
  readonly oneofs?: Readonly<Record<string, { readonly oneof: readonly string[] }>>;
  readonly values?: Readonly<Record<string, number>>;
  readonly nested?: Readonly<Record<string, Shape>>;
}
export declare const shapes: Shape;
`,
    ],
    ['shapes.js', `${HEADER}export const shapes = ${JSON.stringify(JSON.parse(json))};\n`],
  ];
}

/**
 * Patches the output of pbjs for use in this repository.
 * @param {string} text
 */
function patchPbjsModule(text) {
  // The module gets its own root: two versions of the package in one process must not replace each other's classes.
  const ownRoot = replaceOnce(text, '$protobuf.roots["default"] || ($protobuf.roots["default"] = {})', '{}');
  // Use the shared runtime, and make the defaults of 64-bit fields numbers: --force-number changes only their types.
  const ownRuntime = replaceOnce(ownRoot, '"protobufjs/minimal.js"', JSON.stringify(RUNTIME));
  const ownSetter = replaceOnce(ownRuntime, '\nconst $root = {};\n', `\n${ONE_OF_SETTER}\nconst $root = {};\n`);
  const code = ownSetter
    .replaceAll('$util.oneOfSetter(', '$oneOfSetter(')
    .replaceAll(/\$util\.Long \? \$util\.Long\.fromBits\(0,0,(true|false)\) : 0/g, '0');
  if (code.includes('Long')) throw new Error('the generated code has a Long in spite of --force-number');
  return code;
}

/**
 * The types, in which the fields of these names may be bigints too.
 * @param {string} types
 * @param {readonly string[]} names
 */
function withBigints(types, names = []) {
  return names.reduce(
    (text, name) => text.replaceAll(new RegExp(`\\b${name}\\??: \\(?number\\b`, 'g'), '$&|bigint'),
    types,
  );
}

/** @param {string} folder */
function protoFiles(folder) {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return names
    .filter((name) => name.endsWith('.proto'))
    .map((name) => name.replaceAll('\\', '/'))
    .sort();
}

/**
 * The generated files, by name: `wire.js` and `wire.d.ts`, and optionally the same for `descriptors` and `shapes`.
 * The output depends only on the .proto files and the options.
 * @param {string} protoFolder absolute; imports are relative to it.
 * @param {string} namespace package of the .proto files; exported as `proto`, since a dotted name cannot be imported.
 * @param {{ namedExports?: readonly string[],
 *   isDescribed?: boolean, isJson?: boolean, isPublic?: boolean, exactFields?: readonly string[] }} options
 * `isJson`: with shapes; fields are named as in the .proto files.
 * `isPublic`: users get the messages, so these are the classes of pbjs with all that they can do.
 * `exactFields`: see `codecModule`.
 * @returns {Map<string, string>}
 */
export function generate(protoFolder, namespace, options = {}) {
  const { namedExports = [], isDescribed = false, isJson = false, isPublic = false, exactFields } = options;
  const sources = protoFiles(protoFolder);
  if (sources.length === 0) throw new Error(`no .proto file in ${protoFolder}`);
  const temporary = mkdtempSync(path.join(os.tmpdir(), 'lol-codegen-'));
  try {
    /** @param {string} name */
    const out = (name) => path.join(temporary, name);
    const casing = isJson ? ['--keep-case'] : [];
    const flags = [...FLAGS, ...casing];
    // The types are made from the comments of a commented version.
    makeModule([...flags, '--path', '.', '--out', out('commented.js'), ...sources], protoFolder);
    makeTypes(['--out', out('wire.d.ts'), out('commented.js')], protoFolder);
    /** @param {string[]} args */
    const runPbjs = (args) => {
      makeModule([...args, '--path', '.', '--out', out('made'), ...sources], protoFolder);
      return readFileSync(out('made'), 'utf8');
    };
    const json = runPbjs(['--target', 'json', ...casing]);
    const code = isPublic
      ? patchPbjsModule(runPbjs([...flags, '--no-comments']))
      : codecModule(JSON.parse(json), RUNTIME, exactFields);
    const long = replaceOnce(readFileSync(out('wire.d.ts'), 'utf8'), 'import Long = require("long");\n', '');
    const types = replaceOnce(long, '* as $protobuf from "protobufjs"', `$protobuf from "${RUNTIME}"`);
    if (/\bLong\b/.test(types)) throw new Error('the generated types have a Long in spite of --force-number');
    // A bundler can drop unused messages only if no property of the namespace is read.
    const local = namespace.replaceAll('.', '_');
    const namedTypes = namedExports.map((name) => `export import ${name} = ${namespace}.${name};\n`).join('');
    const named = namedExports.map((name) => `export { ${local}_${name} as ${name} };\n`).join('');
    return new Map([
      ['wire.d.ts', `${HEADER}${withBigints(types, exactFields)}\nexport import proto = ${namespace};\n${namedTypes}`],
      ['wire.js', `${HEADER}${code}\nexport const proto = ${named === '' ? namespace : local};\n${named}`],
      ...(isDescribed ? describe(protoFolder) : []),
      ...(isJson ? shapes(json) : []),
    ]);
  } finally {
    rmSync(temporary, { recursive: true, force: true });
  }
}
