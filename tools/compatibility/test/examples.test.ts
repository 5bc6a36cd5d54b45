import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { freePorts, ServerProcess, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, afterEach, before, describe, it } from 'mocha';
import ts from 'typescript';
import { FIXTURES, releases, ROOT } from '../src/fixtures.js';

/** The options with which the examples were released, as far as they decide what compiles. */
const OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2023,
  module: ts.ModuleKind.NodeNext,
  lib: ['lib.es2023.d.ts', 'lib.esnext.disposable.d.ts'],
  types: ['node'],
  strict: true,
  exactOptionalPropertyTypes: true,
  noUncheckedIndexedAccess: true,
  verbatimModuleSyntax: true,
  skipLibCheck: true,
};

/** Starts three nodes on `JournalStorage` three times. */
const RESTARTS = `
import { defineApp, start } from 'lolraft';
const app = defineApp({ name: 'journal', state: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });
const members = Object.fromEntries(process.argv.slice(2).map((port) => ['n' + port, 'ws://127.0.0.1:' + port]));
const startNode = async (id) => start({ id, members, app, storage: await JournalStorage.open(id + '.journal') });
for (let round = 0; round < 3; round++) {
  const nodes = await Promise.all(Object.keys(members).map(startNode));
  for (const node of nodes) console.log('the counter is ' + (await node.commands.add()));
  await Promise.all(nodes.map((node) => node.close()));
}`;

for (const release of releases())
  describe(`examples of ${release}`, () => {
    let folder = '';
    let problems: string | undefined;
    const nodes: ServerProcess[] = [];

    before(() => {
      folder = mkdtempSync(path.join(tmpdir(), 'lol-released-examples-'));
      cpSync(path.join(FIXTURES, release, 'examples'), folder, { recursive: true });
      writeFileSync(path.join(folder, 'package.json'), '{ "type": "module" }\n');
      symlinkSync(path.join(ROOT, 'node_modules'), path.join(folder, 'node_modules'));
      const sources = readdirSync(folder).filter((name) => name.endsWith('.ts'));
      const host = { ...ts.createCompilerHost(OPTIONS), getCurrentDirectory: () => folder };
      const files = sources.map((name) => path.join(folder, name));
      const program = ts.createProgram(files, OPTIONS, host);
      problems = ts.formatDiagnostics([...ts.getPreEmitDiagnostics(program), ...program.emit().diagnostics], host);
    });
    afterEach(() => Promise.all(nodes.splice(0).map((node) => node.stop('SIGKILL'))));
    after(() => rmSync(folder, { recursive: true, force: true }));

    /** Starts three nodes of an example at free ports, and waits until their output matches each pattern. */
    async function prints(name: string, patterns: readonly RegExp[]): Promise<void> {
      const file = path.join(folder, `${name}.js`);
      const ports = await freePorts(3);
      const text = readFileSync(file, 'utf8').replace(/\b700([1-3])\b/g, (_, i) => String(ports[Number(i) - 1]));
      writeFileSync(file, `process.chdir(${JSON.stringify(folder)});\n${text}`);
      const log = path.join(folder, `${name}.log`);
      for (const id of ['n1', 'n2', 'n3']) nodes.push(await ServerProcess.start(id, process.execPath, [file, id], log));
      await until(
        () => {
          for (const node of nodes) node.check();
          return patterns.every((pattern) => pattern.test(readFileSync(log, 'utf8')));
        },
        `${name} prints ${patterns.join(', ')}`,
      );
    }

    it('compile', () => {
      expect(problems).to.equal('');
    });

    it('counter counts', () => prints('counter', [/the counter is 3\n/]));

    it('own-storage keeps a cluster through restarts', async () => {
      const [storage] = readFileSync(path.join(folder, 'own-storage.js'), 'utf8').split('const create =');
      writeFileSync(path.join(folder, 'restarts.js'), `${storage}\n${RESTARTS}`);
      const args = ['restarts.js', ...(await freePorts(3)).map(String)];
      const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: folder, timeout: 120_000 });
      expect(stdout).to.include('the counter is 9');
    });

    it('job-queue does the jobs of each node', () =>
      prints('job-queue', [/has sent letter \d+ of n1;/, /has sent letter \d+ of n2;/, /has sent letter \d+ of n3;/]));
  });
