import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { promisify } from 'node:util';
import { freePorts } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import ts from 'typescript';
import { publishedPackages, root } from '../src/workspace.js';
import { cloneWorkingTree } from './support/clone.js';
import { Counters } from './support/counters.js';
import { programsOf, shellBlocks, withGitUrl } from './support/pages.js';
import { Project, USER_ENV as env } from './support/project.js';
import { isReady } from './support/ready.js';
import { derivedFields } from './support/scripts.js';
import { tarballs } from './support/tarballs.js';
import { compileIn } from './support/types.js';

const run = promisify(execFile);
const COMMANDS = ['kvs', 'lock', 'raftctl'];

describe('a first install', function () {
  // npm installs and compiles a whole clone: a minute on quiet cores.
  this.timeout(1_800_000);
  let folder = '';
  let clone = '';

  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-front-'));
    clone = cloneWorkingTree(path.join(folder, 'clone'));
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  async function runsTheReadme(where: string): Promise<void> {
    const found = await programsOf('README.md');
    expect([...found.keys()]).to.deep.equal(['counter.mts']);
    // A client with the same declaration and members.
    const client = `const client = connect(app, Object.values(members));
      console.log(await client.commands.add(100), await client.commands.add(0));
      await client.close();`;
    const program = found.get('counter.mts')!.replace('defineApp, start', 'connect, defineApp');
    found.set('client.mts', program.replace(/const node = .*/s, client));
    for (const [name, text] of found) writeFileSync(path.join(where, name), text);
    const problems = compileIn(where, [...found.keys()], {
      ...{ target: ts.ScriptTarget.ES2022, rewriteRelativeImportExtensions: true },
    });
    expect(problems).to.equal('');
    await using counters = new Counters(where, 'counter.mjs', env);
    await counters.waitForOutput('the counter is 2\n', AbortSignal.timeout(120_000));
    const { stdout } = await run(process.execPath, ['client.mjs'], { cwd: where, env, timeout: 60_000 });
    const [written = 0, read = 0] = stdout.split(' ').map(Number);
    // The three nodes keep counting meanwhile.
    expect(written, stdout).to.be.above(100);
    expect(read, stdout).to.be.at.least(written);
  }

  /** Each package can be imported by its name, with each of its subpaths. */
  async function hasPackages(where: string): Promise<void> {
    const imports = publishedPackages().flatMap(({ name, entries }) =>
      entries.map((entry) => path.posix.join(name, entry)),
    );
    const script = `for (const name of ${JSON.stringify(imports)}) if (Object.keys(await import(name)).length === 0) throw new Error(name + ' exports nothing');`;
    await run(process.execPath, ['--input-type=module', '--eval', script], { cwd: where, env });
  }

  function hasManual(where: string): void {
    const installed = (file: string): string => path.join(where, 'node_modules/lolraft', file);
    const pages = readFileSync(installed('llms.txt'), 'utf8').match(/(?<=\]\()[^)]+/g) ?? [];
    expect(pages).to.include('docs/guide.md');
    expect(pages.filter((page) => !existsSync(installed(page)))).to.deep.equal([]);
  }

  async function hasCommands(where: string): Promise<void> {
    const command = (name: string): string => path.join(where, 'node_modules/.bin', name);
    for (const name of [...COMMANDS, 'lol-sim']) {
      const { stdout } = await run(command(name), ['--version'], { env });
      expect(stdout, name).to.match(/^\d+\.\d+\.\d+(\+[0-9a-f]{8})?\n$/);
    }
    const [port, http] = await freePorts(2);
    const settings = ['--id', 'n1', '--members', `n1=ws://127.0.0.1:${port}`, '--listen', `127.0.0.1:${port}`];
    const node = spawn(command('kvs'), ['serve', ...settings, '--http-listen', `127.0.0.1:${http}`], {
      ...{ cwd: where, env, stdio: 'ignore' },
    });
    const ended = once(node, 'exit');
    try {
      await isReady(`http://127.0.0.1:${http}`);
      node.kill('SIGTERM');
      expect(await ended).to.deep.equal([0, null]);
    } finally {
      node.kill('SIGKILL');
    }
  }

  it('works from a git URL, with npm building the packages', async () => {
    using project = new Project();
    const where = project.folder;
    await project.sh(withGitUrl(shellBlocks('lol', 'README.md')[0], clone));
    expect(await project.components()).to.include('lolraft');
    const parts = readdirSync(path.join(where, 'node_modules/@lolraft')).map((name) => `@lolraft/${name}`);
    const names = publishedPackages().map(({ name }) => name);
    expect([...parts, 'lolraft']).to.have.members(names);
    // Each has what a release of it would have, and nothing else.
    for (const { name, folder: at } of publishedPackages()) {
      const installed = path.join(where, 'node_modules/lolraft', path.relative(root, at));
      const { files } = JSON.parse(readFileSync(path.join(at, 'package.json'), 'utf8')) as { readonly files: string[] };
      const wanted = files.map((entry) => entry.replace(/\/\*.*$/, ''));
      expect(
        wanted.filter((entry) => !existsSync(path.join(installed, entry))),
        name,
      ).to.deep.equal([]);
      expect(existsSync(path.join(installed, 'test')), name).to.equal(false);
    }
    hasManual(where);
    await hasPackages(where);
    await runsTheReadme(where);
    await hasCommands(where);
  });

  it('works from the tarballs of npm run pack, with the command that it prints', async () => {
    using project = new Project();
    const where = project.folder;
    await project.sh(/^ {2}(npm install .+)$/m.exec((await tarballs()).output)?.[1] ?? 'false');
    expect(await project.components()).to.include.members(publishedPackages().map(({ name }) => name));
    hasManual(where);
    await hasPackages(where);
    await runsTheReadme(where);
    await hasCommands(where);
  });

  it('packs nothing for a wrong package or a missing folder, and says why', async () => {
    using project = new Project();
    const pack = (args: string) => project.sh(`npm run pack --prefix ../lol -- ${args}`).catch(String);
    expect(await pack('vendor raft-kore')).to.include('there is no package raft-kore');
    expect(await pack('lolraft')).to.include('the first argument must be a folder');
    expect(readdirSync(project.folder)).to.deep.equal(['package.json']);
  });

  it('explains in one line what is missing if nothing is built, and packs nothing', () => {
    const inClone = (file: string, ...args: readonly string[]) => {
      const { status, stderr } = spawnSync(file, args, { cwd: clone, env, encoding: 'utf8' });
      return { status, said: stderr.split('\n').filter((line) => line !== '' && !line.startsWith('npm ')) };
    };
    for (const name of COMMANDS) {
      const { status, said } = inClone(process.execPath, `apps/${name}/bin/${name}.mjs`, '--version');
      expect([status, said.length], said.join('\n')).to.deep.equal([1, 1]);
      expect(said[0]).to.include(`${name} is not built`).and.include('npm run build');
    }
    expect(inClone('npm', 'pack'))
      .to.include({ status: 1 })
      .and.property('said')
      .that.includes('lol is many packages: "npm run pack" makes a tarball of each');
    expect(inClone('npm', 'pack', '--workspace', '@lolraft/kvs'))
      .to.include({ status: 1 })
      .and.property('said')
      .that.includes('the compiler is not installed: run "npm ci" first');
    expect(readdirSync(clone).filter((name) => name.endsWith('.tgz'))).to.deep.equal([]);
  });

  it('builds nothing at the first npx kvs in a clone', () => {
    const fresh = { ...env, npm_config_cache: path.join(folder, 'npx') };
    const { stderr } = spawnSync('npx', ['--yes', 'kvs', '--version'], { cwd: clone, env: fresh, encoding: 'utf8' });
    expect(stderr).to.match(/^kvs is not built.*: run "npm run build".*\n$/);
    expect(existsSync(path.join(clone, 'apps/kvs/dist'))).to.equal(false);
  });

  it('builds no more than a cluster needs at the first npm start in a clone', () => {
    symlinkSync(path.join(root, 'node_modules'), path.join(clone, 'node_modules'));
    // The clone has only what an install needs, and npm start also runs the demo.
    for (const part of ['tools/demo/package.json', 'tools/demo/src'])
      cpSync(path.join(root, part), path.join(clone, part), { recursive: true });
    // The record of an earlier build would no longer describe the files.
    const record = 'packages/raft-core/dist/tsconfig.tsbuildinfo';
    cpSync(path.join(root, record), path.join(clone, record));
    const start = ['start', '--silent', '--', '--help'];
    const { status, stdout, stderr } = spawnSync('npm', start, { cwd: clone, env, encoding: 'utf8' });
    expect([status, stderr]).to.deep.equal([0, 'building the key-value server\n']);
    expect(stdout).to.match(/^Usage: npm start/);
    expect(readdirSync(path.join(clone, 'apps/kvs/dist'))).to.have.members(['src', 'program']);
    for (const absent of [record, 'packages/raft-testkit/dist'])
      expect(existsSync(path.join(clone, absent)), absent).to.equal(false);
  });

  it('finds all external dependencies in the root package.json, which npm reads before the build', () => {
    const manifest: unknown = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
    expect(manifest, 'run node tools/packaging/root-manifest.mjs').to.deep.include(derivedFields());
  });
});
