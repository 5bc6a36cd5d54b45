import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import path from 'node:path';
import { freePort } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import ts from 'typescript';
import { publishedPackages, root } from '../src/workspace.js';
import { shellBlocks } from './support/pages.js';
import { Project } from './support/project.js';
import { Registry } from './support/registry.js';
import { compileIn } from './support/types.js';

const MAX_BYTES = 10_000_000;

/** A program that starts one node in a new folder, and prints the result of a write. */
async function program(folder: string): Promise<string> {
  return `import { defineApp, start } from 'lolraft';
    const app = defineApp({
      name: 'sum',
      state: () => ({ sum: 40 }),
      commands: { add: (state, amount: number) => (state.sum += amount) },
    });
    const members = { n1: 'ws://127.0.0.1:${await freePort()}' };
    const node = await start({ id: 'n1', cluster: 'sum', members, app, folder: '${folder}' });
    const sum: number = await node.commands.add(2);
    process.stdout.write(String(sum));
    await node.close();`;
}

describe('lolraft without optional dependencies', () => {
  let project: Project;

  before(async () => {
    project = new Project();
    await project.sh(shellBlocks('Without optional dependencies', 'docs/reference/install.md')[0]);
  });
  after(() => project[Symbol.dispose]());

  it('takes under 10 MB of the disk', async () => {
    const kibibytes = Number.parseInt(await project.sh('du -sk node_modules'), 10);
    expect(kibibytes * 1024).to.be.within(1_000_000, MAX_BYTES);
  });

  it('has no native code and no install script', () => {
    const files = readdirSync(project.path('node_modules'), { recursive: true, encoding: 'utf8' });
    expect(files.filter((file) => /(\.node|binding\.gyp)$/.test(file))).to.deep.equal([]);
    expect(readFileSync(project.path('node_modules/.package-lock.json'), 'utf8')).to.not.include('hasInstallScript');
  });

  it('is complete for npm ls and npm sbom', async () => {
    expect(await project.components()).to.include.members(['lolraft', '@lolraft/raft-core', 'protobufjs', 'ws']);
  });

  it('compiles with the types of Node alone, and takes a write', async () => {
    project.write('plain.mts', await program('plain'));
    expect(compileIn(project.folder, ['plain.mts'], { target: ts.ScriptTarget.ES2022 })).to.equal('');
    expect(await project.sh('node plain.mjs')).to.equal('42');
  });

  it('has types for each subpath with moduleResolution node10', () => {
    const entries = publishedPackages().find(({ name }) => name === 'lolraft')?.entries ?? [];
    const lines = entries.map((entry, i) => `export * as entry${i} from '${path.posix.join('lolraft', entry)}';`);
    project.write('old.ts', [...lines, "export { RocksStorage } from 'lolraft';"].join('\n'));
    const problems = compileIn(project.folder, ['old.ts'], {
      target: ts.ScriptTarget.ES2022,
      noEmit: true,
      ...ts.convertCompilerOptionsFromJson(
        { module: 'commonjs', moduleResolution: 'node10', ignoreDeprecations: '6.0' },
        project.folder,
      ).options,
    });
    expect(problems).to.equal('');
  });

  it('runs from one ES module that esbuild has bundled', async () => {
    using bundled = new Project();
    project.write('main.mts', await program('bundled'));
    // The project has no esbuild of its own, which would count towards its size.
    const [command] = shellBlocks('TypeScript and bundlers');
    await project.sh(`npx() { PATH="${path.join(root, 'node_modules/.bin')}:$PATH" "$@"; }\n${command}`);
    renameSync(project.path('out'), bundled.path('out'));
    expect(await bundled.sh('node out/main.mjs')).to.equal('42');
  });

  it('says what RocksDB needs, leaves no files behind, and opens its directories once that is installed', async () => {
    execFileSync('tar', ['-xzf', path.join(root, 'tools/compatibility/fixtures/9881a79/data/class-app-rocksdb.tgz')], {
      cwd: project.folder,
    });
    project.write(
      'rocks.mjs',
      `import { openStorage, RocksStorage } from 'lolraft';
      for (const open of [() => openStorage('n1'), () => RocksStorage.open('new')])
        console.log(await open().then((storage) => storage.close().then(() => 'opened'), (error) => error.message));`,
    );
    const messages = (await project.sh('node rocks.mjs')).trimEnd().split('\n');
    expect(messages).to.have.length(2);
    for (const message of messages) expect(message).to.include('optional dependency `rocksdb`');
    expect(existsSync(project.path('new'))).to.equal(false);

    using complete = new Project();
    await project.sh(`cp -R package.json package-lock.json vendor node_modules n1 rocks.mjs "${complete.folder}"`);
    await complete.sh(/`(npm install .*?)`/.exec(messages[0] ?? '')?.[1] ?? 'false');
    expect(await complete.sh('node rocks.mjs')).to.equal('opened\nopened\n');
  });

  it('runs no lol-sim from a registry if that command is not installed', async () => {
    const page = readFileSync(path.join(root, 'docs/reference/testkit.md'), 'utf8');
    const [command = 'true'] = /(?<=`)npx [^`]*lol-sim[^`]*/.exec(page) ?? [];
    await using registry = await Registry.start();
    const script = `export npm_config_cache=cache npm_config_registry=${registry.url}\n${command}`;
    expect(await project.sh(script).catch(String)).to.include('ENOTCACHED');
    expect(registry.requests).to.deep.equal([]);
  });
});
