// The repository's own lint rules: import layering, no circular imports, and no `slice()` on bytes.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import path from 'node:path';
import ts from 'typescript';
import { projectFolders, root, sourcesByName } from './projects.mjs';

// Imports only go down: for each package, the packages of this repository that its src may import.
export const layers = {
  'raft-core': [],
  'proto-kit': ['raft-core'],
  'raft-wire': ['raft-core', 'proto-kit'],
  'raft-client': ['raft-core'],
  'memory-kit': ['raft-core'],
  'raft-testkit': ['raft-core', 'memory-kit', 'raft-wire'],
  'raft-metrics': ['raft-core', 'proto-kit'],
  'transport-kit': ['raft-core', 'raft-wire'],
  'transport-*': ['raft-core', 'raft-wire', 'transport-kit'],
  'storage-kit': ['raft-core'],
  'storage-memory': ['raft-core'],
  'storage-*': ['raft-core', 'storage-kit'],
  'snapshot-fs': ['raft-core', 'storage-kit'],
  'snapshot-*': ['raft-core'],
  'data-directory': ['raft-core', 'storage-kit', 'storage-rocksdb', 'storage-wal'],
  'app-bridge': ['raft-core'],
  'kvs-client': ['raft-core', 'raft-client', 'proto-kit', 'sharding'],
  '*-client': ['raft-core', 'raft-client', 'proto-kit'],
  lolraft: [
    'app',
    'node',
    'raft-metrics',
    'memory-kit',
    'storage-kit',
    'storage-memory',
    'raft-core',
    'raft-client',
    'transport-ws',
    'data-directory',
    'storage-rocksdb',
    'snapshot-fs',
  ],
  node: ['raft-core', 'raft-client', 'raft-metrics', 'snapshot-fs', 'storage-kit', 'transport-kit'],
  app: ['raft-core', 'raft-client'],
  'app-sqlite': ['raft-core', 'app', 'storage-kit'],
  sharding: ['raft-core', 'raft-client', 'raft-wire', 'app'],
  cli: [
    ...[
      'raft-core',
      'raft-client',
      'transport-kit',
      'transport-ws',
      'transport-grpc',
      'storage-kit',
      'storage-memory',
      'data-directory',
    ],
    ...['snapshot-fs', 'snapshot-s3', 'raft-metrics', 'node'],
  ],
};
/**
 * For a package with layers of its own: the folders and files of its src, the lowest first. Each may import only
 * those of earlier lines.
 */
export const innerLayers = {
  app: [
    ['errors', 'deadline', 'handler-errors', 'watch-protocol', 'parts'],
    ['dropped-promises', 'tracing'],
    ['state'],
    ['declaration', 'status', 'key-functions', 'renames'],
    ['schema', 'manifest', 'time-limits', 'declared-migrations'],
    ['version'],
    ['define-app', 'dropped-fields', 'guard'],
    ['machine'],
    ['task-list', 'group', 'live'],
    ['changes', 'client'],
    ['inspect'],
    ['host'],
    ['shards', 'dev'],
    ['old-log'],
    ['index', 'internal', 'client-internal'],
  ],
};
/** Folders that only these files of their package may import, whatever their layers. */
const fences = {
  'app/src/old-log/': ['host/machine', 'host/replica', 'shards/shard-replica', 'define-app', 'internal'],
};
/** Files that may import one package more. The entry point for browsers does not load them. */
const nodeOnly = { 'kvs-client/src/connect.ts': 'transport-ws', 'lock-client/src/connect.ts': 'transport-ws' };
/** Libraries whose objects cross packages. Only the owner may import each, so that a program has one copy. */
const owners = { protobufjs: 'proto-kit' };
const scope = '@lolraft/';

function allowedFor(name) {
  const entry =
    layers[name] ??
    Object.entries(layers).find(([pattern]) =>
      pattern.startsWith('*')
        ? name.endsWith(pattern.slice(1))
        : pattern.endsWith('*') && name.startsWith(pattern.slice(0, -1)),
    )?.[1];
  return entry ?? [];
}

/** Whether one file of a package may import another. Both are paths from the package's folder. */
function goesDown(name, from, to) {
  const [source, target] = [from, to].map((file) => file.split(/[/.]/)[1]);
  const levelOf = (part) => innerLayers[name].findIndex((parts) => parts.includes(part));
  if (!Object.hasOwn(innerLayers, name) || source === target) return true;
  return levelOf(target) !== -1 && levelOf(target) < levelOf(source);
}

/** The files that may import `to`, if `from` is outside of its fence. The arguments are those of `goesDown`. */
function importersOf(name, from, to) {
  const folder = Object.keys(fences).find((each) => `${name}/${to}`.startsWith(each));
  if (folder === undefined || `${name}/${from}`.startsWith(folder)) return undefined;
  return fences[folder].map((file) => `src/${file}.ts`);
}

/** Calls back for every specifier that a file imports, in whatever form. */
function importVisitor(report) {
  const literal = (node) => {
    if (node?.type === 'Literal' && typeof node.value === 'string') report(node, node.value);
  };
  return {
    ImportDeclaration: (node) => literal(node.source),
    ExportNamedDeclaration: (node) => literal(node.source),
    ExportAllDeclaration: (node) => literal(node.source),
    ImportExpression: (node) => literal(node.source),
    TSImportType: (node) => literal(node.source ?? node.argument?.literal ?? node.argument),
    TSExternalModuleReference: (node) => literal(node.expression),
  };
}

function projectOf(filename) {
  const match =
    /^(.*[\\/](packages|apps|tools)[\\/]([^\\/]+))[\\/](.+)$/.exec(filename) ??
    /^(.*[\\/]((examples)))[\\/](.+)$/.exec(filename);
  if (match === null) return undefined;
  const [, folder, group, name, file] = match;
  return { folder, group, name, isSource: /^src[\\/]/.test(file), file: file.replaceAll('\\', '/') };
}

function readManifest(folder) {
  try {
    return JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'));
  } catch {
    return {};
  }
}

const layering = {
  meta: {
    type: 'problem',
    schema: [],
    messages: {
      outside: "'{{specifier}}' leaves the package: import other packages by name.",
      bare: "raft-core imports nothing: neither 'node:' modules nor packages.",
      layer: "{{name}} may not import '{{specifier}}': imports only go down.",
      inner: "'{{specifier}}' is not below this file: imports only go down. See innerLayers in lint-plugin.mjs.",
      fence: "'{{specifier}}' only reads data of earlier releases. See fences in lint-plugin.mjs.",
      deep: "'{{specifier}}' reaches into another package: import what its exports give.",
      undeclared: "'{{specifier}}' is not in the {{kind}} of this project's package.json.",
      copy:
        "Import what '@lolraft/{{owner}}' exports of '{{specifier}}': with two copies of it in a program, " +
        'their objects are incompatible.',
      pure: 'consensus/ may not import the driver.',
    },
  },
  create(context) {
    const project = projectOf(context.filename);
    if (project === undefined) return {};
    const { folder, group, name, isSource } = project;
    const manifest = readManifest(folder);
    const runtime = { ...manifest.dependencies, ...manifest.optionalDependencies, ...manifest.peerDependencies };
    const development = { ...runtime, ...manifest.devDependencies };

    return importVisitor((node, specifier) => {
      const report = (messageId, data = {}) => context.report({ node, messageId, data: { name, specifier, ...data } });
      if (specifier.startsWith('.') || path.isAbsolute(specifier)) {
        const target = path.resolve(path.dirname(context.filename), specifier);
        const inside = path.relative(folder, target).replaceAll('\\', '/');
        if (inside.startsWith('..') || path.isAbsolute(inside)) {
          // Scripts of the repository itself (tools/) may use the files of their group and the root.
          if (group !== 'tools') report('outside');
        } else if (isSource && !inside.startsWith('src/')) report('outside');
        else if (project.file.startsWith('src/consensus/') && name === 'raft-core' && inside.startsWith('src/node/'))
          report('pure');
        else if (isSource && group === 'packages') {
          const importers = importersOf(name, project.file, inside);
          if (importers === undefined && !goesDown(name, project.file, inside)) report('inner');
          else if (importers?.includes(project.file) === false) report('fence');
        }
        return;
      }
      if (name === 'raft-core' && isSource) return report('bare');
      if (isBuiltin(specifier)) return;
      const packageName = specifier.split('/', specifier.startsWith('@') ? 2 : 1).join('/');
      if (packageName.startsWith(scope)) {
        const target = packageName.slice(scope.length);
        if (target === name) return;
        if (/^[^/]+\/[^/]+\/(dist|src)(\/|$)/.test(specifier)) report('deep');
        if (group === 'apps' && isSource && target === 'raft-testkit') return report('layer');
        if (group === 'packages') {
          const isAllowed = allowedFor(name).includes(target) || nodeOnly[`${name}/${project.file}`] === target;
          if (isSource && !isAllowed) return report('layer');
          if (!isSource && name === 'raft-core') return report('layer');
        }
      }
      if (group === 'tools') return;
      const owner = owners[packageName];
      if (isSource && owner !== undefined && owner !== name) return report('copy', { owner });
      if (isSource && !(packageName in runtime)) report('undeclared', { kind: 'dependencies' });
      // The root's devDependencies (mocha, chai, fast-check, ...) are available to every test.
      if (!isSource && packageName.startsWith(scope) && !(packageName in development)) {
        report('undeclared', { kind: 'devDependencies' });
      }
    });
  },
};

const importsByFile = new Map();

/** Relative imports of a file, type imports included, as absolute names of source files. */
function importsOf(file) {
  const { mtimeMs, size } = statSync(file);
  const known = importsByFile.get(file);
  if (known?.mtimeMs === mtimeMs && known.size === size) return known.targets;
  const { importedFiles } = ts.preProcessFile(readFileSync(file, 'utf8'), true, true);
  const targets = importedFiles
    .map(({ fileName }) => resolveRelative(file, fileName))
    .filter((target) => target !== undefined);
  importsByFile.set(file, { mtimeMs, size, targets });
  return targets;
}

function resolveRelative(from, specifier) {
  if (!specifier.startsWith('.')) return undefined;
  const target = path.resolve(path.dirname(from), specifier);
  const candidates = [target.replace(/\.([cm]?)js$/, '.$1ts'), target, target.replace(/\.([cm]?)js$/, '.d.$1ts')];
  return candidates.find((candidate) => existsSync(candidate) && statSync(candidate).isFile());
}

/** The chain of imports that leads from one file to another, if there is one. */
function chain(from, to) {
  const cameFrom = new Map([[from, undefined]]);
  for (const file of cameFrom.keys()) {
    if (file === to) {
      const found = [];
      for (let at = file; at !== undefined; at = cameFrom.get(at)) found.unshift(at);
      return found;
    }
    for (const target of importsOf(file)) if (!cameFrom.has(target)) cameFrom.set(target, file);
  }
  return undefined;
}

const noCycle = {
  meta: {
    type: 'problem',
    schema: [],
    messages: { cycle: 'Circular import: {{chain}}.' },
  },
  create(context) {
    return importVisitor((node, specifier) => {
      const target = resolveRelative(context.filename, specifier);
      if (target === undefined) return;
      const found = chain(target, context.filename);
      if (found === undefined) return;
      const names = [context.filename, ...found].map((file) => path.relative(path.dirname(context.filename), file));
      context.report({ node, messageId: 'cycle', data: { chain: names.join(' -> ') } });
    });
  },
};

let program;

/** The sources below the current folder. Projects import each other's sources, so no build is needed. */
function createProgram() {
  const { config } = ts.readConfigFile(path.join(root, 'tsconfig.base.json'), ts.sys.readFile);
  const include = ['packages/*/src', 'apps/*/src'];
  const { fileNames, options } = ts.parseJsonConfigFileContent({ ...config, include }, ts.sys, root);
  const sources = fileNames.filter((name) => path.resolve(name).startsWith(process.cwd()) && !name.endsWith('.d.ts'));
  return ts.createProgram(sources, { ...options, paths: sourcesByName(projectFolders()) });
}

/** The type of the object in a member expression. oxlint gives no types to a plugin. */
function typeOfObject(file, { range: [, end] }) {
  program ??= createProgram();
  const find = (node) => (ts.isPropertyAccessExpression(node) && node.end === end ? node : ts.forEachChild(node, find));
  const checker = program.getTypeChecker();
  return checker.getNonNullableType(checker.getTypeAtLocation(find(program.getSourceFile(file)).expression));
}

/**
 * Forbids `slice()` on bytes. It copies a `Uint8Array` but returns a view of a `Buffer`, and any `Uint8Array` may be a
 * `Buffer`.
 */
const noByteSlice = {
  meta: {
    type: 'problem',
    schema: [],
    messages: { slice: 'slice() of a Buffer shares its memory: use copyBytes() for a copy, or subarray() for a view.' },
  },
  create(context) {
    return {
      'CallExpression > MemberExpression.callee[property.name="slice"]'(node) {
        const type = typeOfObject(context.filename, node);
        const types = type.isUnion() ? type.types : [type];
        if (types.some((each) => ['Uint8Array', 'Buffer'].includes(each.getSymbol()?.name)))
          context.report({ node, messageId: 'slice' });
      },
    };
  },
};

/** Forbids `sync` and `datasync` of a `FileHandle`, which throw under Yarn's Plug'n'Play. */
const noHandleSync = {
  meta: {
    type: 'problem',
    schema: [],
    messages: { sync: "Use storage-kit's syncHandle(): under Yarn's Plug'n'Play, this method throws." },
  },
  create: (context) => ({
    'MemberExpression[computed=false][property.type="Identifier"][property.name=/^(data)?sync$/]'(node) {
      if (typeOfObject(context.filename, node).getProperty('datasync') !== undefined)
        context.report({ node, messageId: 'sync' });
    },
  }),
};

/** Forbids kinds of syntax nodes. The rule's options are `{ selector, message }`, one for each kind. */
const noRestrictedSyntax = {
  meta: { type: 'problem', schema: false },
  create: (context) =>
    Object.fromEntries(
      context.options.map(({ selector, message }) => [selector, (node) => context.report({ node, message })]),
    ),
};

const isMessage = (at) =>
  `:matches([${at}.name="message"], [${at}.property.name="message"], [${at}.expression.property.name="message"], ` +
  `[${at}.callee.name="errorMessage"])`;

/** Forbids searching a message for fixed words. */
const noMessageMatch = {
  meta: { type: 'problem', schema: [], messages: { match: "Decide by an error's code or reason, not by its text." } },
  create(context) {
    const report = (node) => context.report({ node, messageId: 'match' });
    const search =
      '[callee.property.name=/^(includes|startsWith|endsWith|match|search)$/][arguments.0.type=/Literal$/]';
    return {
      [`CallExpression${search}${isMessage('callee.object')}`]: report,
      [`CallExpression[callee.property.name=/^(test|exec)$/]${isMessage('arguments.0')}`]: report,
      [`BinaryExpression[operator=/^[!=]==$/][right.value=/ /]${isMessage('left')}`]: report,
    };
  },
};

const MAX_LINE_LENGTH = 120;

/** Limits the length of comment lines, because the formatter wraps only code. */
const commentLength = {
  meta: { type: 'layout', schema: [], messages: { long: `Wrap this comment at ${MAX_LINE_LENGTH} characters.` } },
  create(context) {
    const { sourceCode } = context;
    return {
      Program() {
        for (const { loc, value } of sourceCode.getAllComments()) {
          // A directive must stay on one line.
          if (value.trimStart().startsWith('eslint-')) continue;
          const lines = sourceCode.lines.slice(loc.start.line - 1, loc.end.line);
          if (lines.some((line) => line.length > MAX_LINE_LENGTH)) context.report({ loc, messageId: 'long' });
        }
      },
    };
  },
};

export default {
  meta: { name: 'lol' },
  rules: {
    layering,
    'no-cycle': noCycle,
    'no-byte-slice': noByteSlice,
    'no-handle-sync': noHandleSync,
    'no-message-match': noMessageMatch,
    'no-restricted-syntax': noRestrictedSyntax,
    'comment-length': commentLength,
  },
};
