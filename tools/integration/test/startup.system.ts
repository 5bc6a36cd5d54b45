import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { freePorts, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { AppCluster } from './locks/support/app-cluster.js';
import { ROOT } from './support/shell.js';

const run = promisify(execFile);
const root = fileURLToPath(ROOT);

/** Prints the loaded files and Node modules to stderr, in one write: a full socket would drop further ones. */
const REPORT_LOADS = `import { createRequire, registerHooks } from 'node:module';
const urls = [];
registerHooks({ load: (url, context, next) => (urls.push(url), next(url, context)) });
const { cache } = createRequire(import.meta.resolve('file:///'));
process.on('exit', () => {
  const names = [...urls, ...Object.keys(cache), ...process.moduleLoadList];
  process._rawDebug(names.map((name) => 'loaded ' + name).join('\\n'));
});`;
const HOOK = `data:text/javascript,${encodeURIComponent(REPORT_LOADS)}`;

/** Node modules that a client command must not load. */
const HEAVY = ['tls', 'https', 'child_process', 'zlib', 'readline'].map((name) => `NativeModule ${name}`);
/** The size limit of a client's code, which grows with each command. */
const MAX_BYTES = 1_400_000;

async function loadedBy(app: string, args: readonly string[]): Promise<string[]> {
  const main = path.join(root, `apps/${app}/bin/${app}.cjs`);
  // The exit status is tested elsewhere.
  const { stderr } = await run(process.execPath, ['--import', HOOK, main, ...args]).catch(
    (error: unknown) => error as { readonly stderr: string },
  );
  const lines = stderr.split('\n').filter((line) => line.startsWith('loaded '));
  return lines.map((line) => line.slice('loaded '.length).replace('file://', ''));
}

describe('a client command', function () {
  this.timeout(300_000);
  let cluster: AppCluster;

  before(async () => {
    cluster = await AppCluster.start('kvs', 1);
  });
  after(async () => {
    await cluster[Symbol.asyncDispose]();
  });

  const commands = { kvs: ['get', 'key'], lock: ['ls'], raftctl: ['status'] };
  for (const [app, args] of Object.entries(commands))
    it(`${app} ${args[0]} loads its bundle, and nothing that only a node needs`, async () => {
      const loaded = await loadedBy(app, [...args, '--endpoints', cluster.addresses.join(), '--timeout', '10000']);
      const folder = path.join(root, 'apps', app);
      const files = loaded.filter((name) => path.isAbsolute(name)).map((name) => path.relative(folder, name));
      const bundle = 'dist/program/client.cjs';
      expect([...new Set(files)]).to.have.members([`bin/${app}.cjs`, 'dist/program/start.cjs', bundle]);
      expect(loaded).to.include('NativeModule http');
      expect(loaded.filter((name) => HEAVY.includes(name))).to.deep.equal([]);
      expect(statSync(path.join(folder, bundle)).size).to.be.below(MAX_BYTES);
    });
});

/** Prints each use of locale data, whose first load takes several percent of a server's start. */
const REPORT_LOCALES = `Intl.Collator = Intl.NumberFormat = Number.prototype.toLocaleString = function () {
  console.error('locale data');
};`;

describe('a command', function () {
  this.timeout(300_000);
  let folder = '';

  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-command-'));
    for (const name of ['packages', 'tools', 'node_modules'])
      symlinkSync(path.join(root, name), path.join(folder, name));
    mkdirSync(path.join(folder, 'apps'));
    for (const app of ['apps/raftctl', 'apps/kvs'])
      cpSync(path.join(root, app), path.join(folder, app), {
        recursive: true,
        preserveTimestamps: true,
        filter: (name) => !name.endsWith('node_modules'),
      });
  });
  after(() => {
    rmSync(folder, { recursive: true, force: true });
  });

  it('runs what was compiled last, whether or not it is bundled', async () => {
    const at = (name: string): string => path.join(folder, 'apps/raftctl', name);
    const version = async (): Promise<string> =>
      (await run(process.execPath, [at('bin/raftctl.cjs'), '--version'])).stdout.trim();
    const change = (name: string, from: string, to: string): void => {
      const text = readFileSync(at(name), 'utf8');
      expect(text).to.include(from);
      writeFileSync(at(name), text.replaceAll(from, to));
    };
    const released = await version();

    change('dist/program/client.cjs', '.version(FULL_VERSION)', ".version('bundled')");
    expect(await version()).to.equal('bundled');

    // The files change in the compiler's order: the modules, then the build info.
    change('dist/src/program.js', '.version(FULL_VERSION)', ".version('compiled')");
    change('dist/tsconfig.tsbuildinfo', '"version"', '"version" ');
    expect(await version()).to.equal('compiled');

    // Newer build info alone may only mean that a test was compiled.
    change('dist/src/program.js', ".version('compiled')", '.version(FULL_VERSION)');
    expect(await version()).to.equal('bundled');

    rmSync(at('dist/program'), { recursive: true });
    expect(await version()).to.equal(released);

    rmSync(at('dist'), { recursive: true });
    const error = await version().catch((thrown: unknown) => thrown);
    expect(error).to.include({ code: 1 }).and.to.have.property('stderr').that.includes('run "npm run build"');
  });

  it('runs the bundle of an installed package, and writes nothing into the home folder', async () => {
    const home = mkdtempSync(path.join(folder, 'home-'));
    const app = path.join(home, 'raftctl');
    for (const name of ['bin', 'package.json', 'dist/program'])
      cpSync(path.join(root, 'apps/raftctl', name), path.join(app, name), { recursive: true });
    const args = [path.join(app, 'bin/raftctl.cjs'), '--version'];
    const { stdout } = await run(process.execPath, args, { env: { HOME: home } });
    expect(stdout).to.match(/^\d+\.\d+\.\d+/);
    expect(readdirSync(home)).to.deep.equal(['raftctl']);
  });

  it('starts a node without loading locale data', async () => {
    const [port] = await freePorts(1);
    const members = ['--id', 'n1', '--members', `n1=ws://127.0.0.1:${port}`, '--data-dir', path.join(folder, 'data')];
    const serve = [path.join(folder, 'apps/kvs/bin/kvs.cjs'), 'serve', ...members];
    const locales = path.join(folder, 'locales.cjs');
    writeFileSync(locales, REPORT_LOCALES);
    const node = spawn(process.execPath, ['--require', locales, ...serve]);
    let output = '';
    for (const stream of [node.stdout, node.stderr]) stream.on('data', (text) => (output += String(text)));
    const ended = once(node, 'exit');
    try {
      await until(() => output.includes('"ready"'), 'the node is ready');
      expect(node.exitCode).to.equal(null);
      expect(output).not.to.include('locale data');
    } finally {
      node.kill('SIGKILL');
      await ended;
    }
  });
});
