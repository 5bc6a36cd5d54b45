import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DISGUISED_LOOPBACK, freePorts } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { root } from '../../src/workspace.js';
import { isReady } from '../support/ready.js';
import { APPS } from './support/apps.js';

describe('the deployment bundle', function () {
  this.timeout(300_000);
  const folder = mkdtempSync(path.join(tmpdir(), 'lol-bundle-'));
  const into = path.join(folder, 'app');
  const bundle = (...args: readonly string[]) =>
    spawnSync(process.execPath, ['tools/packaging/bundle.mjs', ...args], { cwd: root, encoding: 'utf8' });
  before(() => {
    // All apps are bundled at once, because that takes no longer than bundling one.
    const made = bundle(into, 'raftctl', ...APPS.map(({ name }) => name));
    expect(made.status, made.stderr).to.equal(0);
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  it('accepts only existing apps', () => {
    for (const args of [[], [path.join(folder, 'none')], [path.join(folder, 'none'), 'nothing']])
      expect(bundle(...args).status).to.equal(2);
  });

  it('has ASCII-only programs, which Node loads faster', () => {
    for (const { name } of APPS)
      for (const file of ['client', 'full']) {
        const bytes = readFileSync(path.join(root, 'apps', name, 'dist/program', `${file}.cjs`));
        expect(bytes.every((byte) => byte < 128)).to.equal(true);
      }
  });

  it('is never told to run "raftctl init" by a deploy file', () => {
    for (const { folder: deploy } of APPS)
      for (const entry of readdirSync(deploy, { recursive: true, withFileTypes: true }).filter((each) =>
        each.isFile(),
      )) {
        const lines = readFileSync(path.join(entry.parentPath, entry.name), 'utf8').split('\n');
        const code = lines.filter((line) => !/^\s*#/.test(line)).join('\n');
        expect(code, entry.name).to.not.match(/raftctl\W+init/);
      }
  });

  for (const app of APPS)
    it(`is a ${app.name} that starts as its deploy files say, without anything of the repository`, async () => {
      const [port, http] = await freePorts(2);
      const env = {
        ...process.env,
        RAFTCTL_ENDPOINTS: `ws://127.0.0.1:${port}`,
        [app.variable('ID')]: 'n1',
        [app.variable('MEMBERS')]: `n1=ws://127.0.0.1:${port}`,
        [app.variable('LISTEN')]: `${DISGUISED_LOOPBACK}:${port}`,
        [app.variable('INSECURE')]: 'true',
        [app.variable('DATA_DIR')]: path.join(folder, app.name),
        [app.variable('HTTP_LISTEN')]: `127.0.0.1:${http}`,
      };
      const program = path.join(into, 'node_modules/.bin', app.name);
      const node = spawn(program, ['serve'], { cwd: folder, env, stdio: 'ignore' });
      const ended = new Promise((resolve) => node.once('exit', resolve));
      try {
        // The second command finds the cluster of the first.
        for (const [file, result] of [
          ['compose.yaml', 'is created'],
          ['kubernetes/kustomization.yaml', 'exists already'],
        ] as const) {
          const [, words = ''] = / exec (?:n1|\S+-0 --) raftctl (.*)/.exec(app.file(file)) ?? [];
          const init = spawnSync(path.join(into, 'node_modules/.bin/raftctl'), words.split(' '), {
            env,
            encoding: 'utf8',
          });
          expect(init.stdout, init.stderr).to.include(result);
        }
        await isReady(`http://127.0.0.1:${http}`);
        const said = spawnSync(program, ['health', 'livez'], { env, encoding: 'utf8' });
        expect([said.status, said.stdout]).to.deep.equal([0, '[+]event-loop ok\n[+]storage ok\nlivez check passed\n']);
        node.kill('SIGTERM');
        expect(await ended).to.equal(0);
      } finally {
        node.kill('SIGKILL');
      }
    });
});
