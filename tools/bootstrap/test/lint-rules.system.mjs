import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { projectFolders, root } from '../projects.mjs';

const PROJECTS = projectFolders().map((folder) => path.relative(root, folder));
const SETTINGS = [
  ...['package.json', 'oxlint.config.js', 'tsconfig.base.json'],
  ...['tools/bootstrap/lint-plugin.mjs', 'tools/bootstrap/projects.mjs'],
  ...PROJECTS.map((project) => `${project}/package.json`),
];

/** Lints files in a copy of the repository that has only its settings. Returns the diagnostics. */
function lint(files) {
  const cwd = realpathSync(mkdtempSync(path.join(tmpdir(), 'lol-lint-')));
  try {
    for (const name of SETTINGS) cpSync(path.join(root, name), path.join(cwd, name));
    symlinkSync(path.join(root, 'node_modules'), path.join(cwd, 'node_modules'));
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
      writeFileSync(path.join(cwd, name), text);
    }
    const args = ['--config', 'oxlint.config.js', '--format', 'json', ...Object.keys(files)];
    const { status, stdout, stderr } = spawnSync('node_modules/.bin/oxlint', args, { cwd, encoding: 'utf8' });
    expect(status, stderr).to.equal(1);
    return JSON.parse(stdout).diagnostics;
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

describe('lint rules', () => {
  const files = {
    'tools/demo/a.js': `import './b.js';\nexport const a = 1;`,
    'tools/demo/b.js': `export * from './c.js';`,
    'tools/demo/c.js': `import { a } from './a.js';\nexport const c = () => a;`,
    'tools/demo/d.js': `import './a.js';`,
    ...Object.fromEntries(PROJECTS.map((project) => [`${project}/src/self.ts`, `import './self.js';`])),
  };
  let diagnostics;
  before(() => {
    diagnostics = lint(files);
  });
  const errorsIn = (file) => diagnostics.filter(({ filename, severity }) => filename === file && severity === 'error');
  const broken = (file) => errorsIn(file).map(({ code }) => code.replace(/\((.*)\)/, '/$1').replace(/^eslint\//, ''));

  const layering = 'lol/layering';
  const globals = 'no-restricted-globals';
  const properties = 'no-restricted-properties';
  const syntax = 'lol/no-restricted-syntax';
  const bytes = 'lol/no-byte-slice';
  const handle = `import type { FileHandle } from 'node:fs/promises';\n`;
  const ok = undefined;

  const cases = {
    'the consensus state': [
      ['sharding/src', 'export const f = (group: { consensusState: 1 }) => group.consensusState;', properties],
      ['sharding/src', 'export const f = ({ consensusState }: { consensusState: 1 }) => consensusState;', properties],
      ['sharding/test', 'export const f = (group: { consensusState: 1 }) => group.consensusState;', ok],
    ],
    'syncs of files': [
      ['cli/src', `${handle}export const f = (file: FileHandle) => file.sync();`, 'lol/no-handle-sync'],
      ['cli/src', `${handle}export const f = (file?: FileHandle) => file?.datasync();`, 'lol/no-handle-sync'],
      ['cli/src', 'export const f = (checkpoint: { sync(): number }) => checkpoint.sync();', ok],
    ],
    'the text of messages': [
      ['cli/src', `export const f = (error: Error) => error.message.includes('lost');`, 'lol/no-message-match'],
      ['cli/src', 'export const f = ({ message }: Error) => /lost/.test(message);', 'lol/no-message-match'],
      ['cli/src', `export const f = (error?: Error) => error?.message === 'not lost';`, 'lol/no-message-match'],
      ['cli/src', 'export const f = (error: Error, address: string) => error.message.includes(address);', ok],
      ['cli/test', `export const f = (error: Error) => error.message.includes('lost');`, ok],
    ],
    renames: [
      ['cli/src', `export { renameSync } from 'node:fs';`, 'no-restricted-imports'],
      ['cli/src', `export { rename } from 'node:fs/promises';`, 'no-restricted-imports'],
      ['cli/src', `export { rename } from '@lolraft/storage-kit/internal';`, ok],
    ],
    'layers within a package': [
      ['app/src/host', `import '../changes/deploy.js';\nimport './lead.js';`, ok],
      ['app/src/changes', `import '../host/replica.js';`, layering],
      ['app/src/changes', `export type Log = import('../old-log/call-log.js').CallLog;`, layering],
      ['app/src/host', `import '../old-log/call-log.js';`, layering],
      ['app/src/old-log', `import '../changes/deploy.js';\nimport './call-log.js';`, ok],
      ['app/src/state', `import '../define-app.js';`, layering],
      ['app/src/unlisted', `import '../errors.js';`, layering],
      ['app/src/host', `import '../unlisted/file.js';`, layering],
    ],
    layers: [
      ['examples/test', `import '../../packages/raft-core/src/index.js';`, layering],
      ['raft-core/src', `import * as long from 'long';\nexport { long };`, layering],
      ['raft-core/src', `export * from '@lolraft/raft-wire';`, layering],
      ['raft-core/src', `export const wire = import('@lolraft/raft-wire');`, layering],
      ['raft-core/src', `export type Wire = import('@lolraft/raft-wire').Wire;`, layering],
      ['raft-core/test', `import '@lolraft/raft-testkit';`, layering],
      ['raft-core/test', `import '@lolraft/raft-core';\nimport 'node:fs';\nimport 'chai';`, ok],
      ['raft-wire/src', `import '@lolraft/raft-core';\nimport '@lolraft/proto-kit/protobuf/internal';`, ok],
      ['raft-wire/src', `import 'protobufjs';`, layering],
      ['proto-kit/src', `import 'protobufjs/minimal.js';`, ok],
      ['raft-wire/src', `import '@lolraft/raft-client';`, layering],
      ['raft-client/src', `import '@lolraft/raft-wire';`, layering],
      ['cli/src', `import '@lolraft/raft-core';\nimport '@lolraft/transport-ws';`, ok],
      ['cli/src', `import '@lolraft/storage-rocksdb';`, layering],
      ['raft-client/src', `import '@lolraft/storage-memory';`, layering],
      ['raft-testkit/src', `import '@lolraft/storage-memory';`, layering],
      ['raft-testkit/src', `import '@lolraft/raft-core';\nimport 'node:fs';`, ok],
      ['app-bridge/src', `import '@lolraft/raft-core';\nimport 'node:net';`, ok],
      ['app-bridge/src', `import '@lolraft/raft-wire';`, layering],
      ['storage-memory/src', `import '@lolraft/storage-rocksdb';`, layering],
      ['storage-memory/src', `import '@lolraft/raft-wire';`, layering],
      ['storage-memory/src', `import '@lolraft/raft-testkit';`, layering],
      [
        'storage-memory/test',
        `import '@lolraft/raft-testkit';\nimport '@lolraft/storage-memory';\nimport 'fast-check';`,
        ok,
      ],
      ['storage-memory/test', `import '@lolraft/storage-rocksdb';`, layering],
      ['transport-ws/src', `import '@lolraft/raft-core';\nimport '@lolraft/raft-wire';\nimport 'ws';`, ok],
      ['transport-ws/src', `import '@lolraft/transport-kit';`, ok],
      ['transport-ws/src', `import '@lolraft/transport-grpc';`, layering],
      ['transport-ws/src', `import '@lolraft/storage-memory';`, layering],
      ['transport-ws/test', `import '@lolraft/raft-testkit';`, ok],
      ['kvs-client/src', `import '@lolraft/raft-client';\nimport '@lolraft/raft-core';`, ok],
      ['kvs-client/src', `import '@lolraft/transport-ws';`, layering],
      [
        'apps/kvs/src',
        `import '@lolraft/transport-ws';\nimport '@lolraft/storage-rocksdb';\nimport '@lolraft/raft-core';`,
        ok,
      ],
      ['apps/kvs/src', `import '@lolraft/raft-testkit';`, layering],
      ['apps/kvs/test', `import '@lolraft/raft-testkit';`, ok],
    ],
    'packages by name, declared, and only their exports': [
      ['raft-wire/src', `import '../../raft-core/src/index.js';`, layering],
      ['storage-memory/test', `import '../../raft-core/src/index.js';`, layering],
      ['storage-memory/test', `import '../src/index.js';`, ok],
      ['storage-memory/src', `import '../test/helper.js';`, layering],
      ['raft-wire/src', `import '@lolraft/raft-core/dist/src/index.js';`, layering],
      ['raft-wire/src', `import 'chai';`, layering],
    ],
    'raft-core is free of Node APIs and of randomness': [
      ['raft-core/src', `import 'node:fs';`, layering],
      ['raft-core/src', `import 'fs';`, layering],
      ['raft-core/src', `export const a = Buffer.alloc(1);`, globals],
      ['raft-core/src', `export const a = globalThis.Buffer;`, globals],
      ['raft-core/src', `export type A = Buffer;`, syntax],
      ['raft-core/src', `export type A = NodeJS.Timeout;`, syntax],
      ['raft-core/src', `export const a = process.pid;`, globals],
      ['raft-core/src', `export const a = (f: () => void) => setImmediate(f);`, globals],
      ['raft-core/src', `export const a: unknown = require('x');`, globals],
      ['raft-core/src', `export const a = crypto;`, globals],
      ['raft-core/src', `export const a = new WeakRef({});`, globals],
      ['raft-core/src', `export const a = AbortSignal.timeout(1);`, properties],
      ['raft-core/src/node', `export const a = setTimeout(() => undefined, 1);`, globals],
      ['raft-core/src/node', `export const a = Date.now();`, globals],
      ['raft-core/src/node', `export const a = performance.now();`, globals],
      ['raft-core/src/node', `export const a = Math.random();`, properties],
      [
        'raft-core/src/node/probe-clock.ts',
        `export const a = [setTimeout(() => undefined, 1), performance.now(), Math.random()];`,
        ok,
      ],
      ['raft-core/src/node/probe-clock.ts', `export const a = process.hrtime();`, globals],
      [
        'raft-core/src/node',
        `export async function a(b: Promise<number>): Promise<number> {\n  return (await b) + 1;\n}`,
        ok,
      ],
      ['storage-memory/src', `export const a = setTimeout;`, ok],
    ],
    'consensus is a pure, synchronous function': [
      ['raft-core/src/consensus', `import '../node/raft-host.js';`, layering],
      ['raft-core/src/consensus', `export function a(): void {}`, ok],
      ['raft-core/src/consensus', `export async function a() {}`, syntax],
      ['raft-core/src/consensus', `export const a = async () => undefined;`, syntax],
      ['raft-core/src/consensus', `await import('./x.js');`, syntax],
      ['raft-core/src/consensus', `export const a = Promise.resolve(1);`, globals],
      ['raft-core/src/consensus', `export type A = Promise<number>;`, syntax],
      ['raft-core/src/consensus', `export const a = new Promise<void>((resolve) => resolve());`, globals],
      ['raft-core/src/consensus', `export const a = setTimeout(() => undefined, 1);`, globals],
      ['raft-core/src/consensus', `export const a = setInterval(() => undefined, 1);`, globals],
      ['raft-core/src/consensus', `export const a = new Date();`, globals],
      ['raft-core/src/consensus', `export const a = globalThis.Date.now();`, globals],
      ['raft-core/src/consensus', `export const a = performance.now();`, globals],
      ['raft-core/src/consensus', `console.log(1);`, globals],
      ['raft-core/src/consensus', `queueMicrotask(() => undefined);`, globals],
      ['raft-core/src/consensus', `export const a = Math.random();`, properties],
      ['raft-core/src/consensus', `export const { random } = Math;`, properties],
      ['raft-core/src/consensus', `export const a = Math.exp(1);`, properties],
      ['raft-core/src/consensus', `export const a = Math.log(2);`, properties],
      ['raft-core/src/consensus', `export const a = Math.pow(2, 3);`, properties],
      ['raft-core/src/consensus', `export const a = (b: number) => b ** 2;`, syntax],
      ['raft-core/src/consensus', `export const a = Math.sqrt(2) + Math.min(1, 2);`, ok],
      ['raft-core/src/consensus', `export const a = process.pid;`, globals],
    ],
    'copies of bytes': [
      ['raft-wire/src', `export const a = (b: Uint8Array): Uint8Array => b.slice();`, bytes],
      ['apps/kvs/src', `export const a = (b: Uint8Array | undefined): unknown => b?.slice(1);`, bytes],
      ['raft-core/src', `export const a = (b: Uint8Array): Uint8Array => b.subarray(1);`, ok],
      ['raft-core/src', `export const a = (b: number[]): string => b.slice().join('').slice(1);`, ok],
      ['storage-memory/test', `export const a = (b: Uint8Array): Uint8Array => b.slice();`, ok],
    ],
    'lines of comments': [
      ['apps/kvs/src', `${'// '.padEnd(120, 'x')}\nexport {};`, ok],
      ['apps/kvs/src', `${'// '.padEnd(121, 'x')}\nexport {};`, 'lol/comment-length'],
    ],
    'strict TypeScript': [
      [
        'raft-core/src',
        `export function a(b: () => Promise<void>): void {\n  b();\n}`,
        'typescript/no-floating-promises',
      ],
      ['raft-core/src', `export const a = (b: any): unknown => [b];`, 'typescript/no-explicit-any'],
      ['raft-core/src', `export const a = (b: number[]): number => b[0]!;`, 'typescript/no-non-null-assertion'],
      ['storage-memory/test', `export const a = (b: number | undefined): number => b!;`, ok],
      [
        'storage-memory/test',
        `export function a(b: () => Promise<void>): void {\n  b();\n}`,
        'typescript/no-floating-promises',
      ],
    ],
  };

  for (const [title, list] of Object.entries(cases)) {
    describe(title, () => {
      for (const [where, code, rule] of list) {
        const target = /^(apps|examples)\//.test(where) ? where : `packages/${where}`;
        const stem = target.endsWith('.ts') ? target.slice(0, -3) : `${target}/probe`;
        const file = `${stem}-${Object.keys(files).length}.ts`;
        files[file] = code;
        it(`${rule === ok ? 'allows' : 'refuses'} in ${where}: ${code.split('\n').join(' ')}`, () => {
          if (rule === ok) expect(broken(file)).to.deep.equal([]);
          else expect(broken(file)).to.include(rule);
        });
      }
    });
  }

  describe('circular imports', () => {
    const cycles = (name) => errorsIn(`tools/demo/${name}`).map(({ message }) => message);

    it('names the files of a cycle', () => {
      expect(cycles('a.js')).to.deep.equal(['Circular import: a.js -> b.js -> c.js -> a.js.']);
      expect(cycles('c.js')).to.deep.equal(['Circular import: c.js -> a.js -> b.js -> c.js.']);
    });

    it('lets a file pass that only leads to a cycle', () => {
      expect(cycles('d.js')).to.deep.equal([]);
    });

    it('sees a file that imports itself, in every project', () => {
      for (const project of PROJECTS) expect(broken(`${project}/src/self.ts`), project).to.include('lol/no-cycle');
    });
  });
});
