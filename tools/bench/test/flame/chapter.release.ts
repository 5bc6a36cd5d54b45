// Runs the commands and programs of docs/profiling.md, with shorter windows.
import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Page, useBrowser } from '@lolraft/tool-browser-kit';
import { expect } from 'chai';
import { transform } from 'esbuild';
import { selfTimes } from '../../src/profile/cpu-profile.js';
import { readProfile } from '../../src/profile/files.js';
import { type Outcome, Project, ROOT } from './project.js';

const read = (page: string): string => readFileSync(path.join(ROOT, page), 'utf8');
const CHAPTER = read('docs/profiling.md') + read('docs/reference/profiling.md');
const SHORT = '--warmup 0.2 --duration 2 --concurrency 4';

function blocks(language: string): string[] {
  return [...CHAPTER.matchAll(/```(\w+)\s(.*?)```/gs)].flatMap(([, kind, text = '']) =>
    kind === language ? text.trim() : [],
  );
}

describe('the chapter on performance analysis', function () {
  this.timeout(300_000);
  const [profileKvs = '', profileModule = '', draw = ''] = blocks('sh');
  const [slow = '', requests = '', fixed = '', recorder = ''] = blocks('ts');
  let project: Project;
  before(() => {
    project = new Project();
    project.install();
    project.write('users.ts', slow);
    project.write('users.bench.ts', requests);
  });

  it('names only metrics that exist', () => {
    const metrics = readFileSync(path.join(ROOT, 'docs/reference/generated/metrics.md'), 'utf8');
    for (const [name] of CHAPTER.matchAll(/lol_\w+/g))
      expect(metrics).to.include(`\`${name.replace(/_(sum|count)$/, '')}\``);
  });

  describe('in a browser', () => {
    const browser = useBrowser();
    const open = ({ code, output, url }: Outcome): Promise<Page> => {
      expect(code, output).to.equal(0);
      return browser.open(url);
    };

    it('profiles kvs, into a folder that git ignores', async () => {
      const page = await open(await project.run(`${profileKvs} ${SHORT}`, project.clone));
      expect((await page.locator('nav button').allTextContents()).join()).to.match(
        /^leader n\d,follower n\d,follower n\d,client$/,
      );
      await page.fill('#search', 'raft-core/src/');
      expect(await page.textContent('#matches')).to.include('of busy time');
      const { output } = await project.run('git init -q && git status --short', project.clone);
      expect(output).to.equal('?? package.json\n');
    });

    it("shows the slow function of the user's app, and only the measured window", async () => {
      const outcome = await project.run(`${profileModule} ${SHORT}`);
      const page = await open(outcome);
      expect(outcome.output).to.match(/ops\/s +p50 ms +p99 ms/);
      expect(await page.locator('g[name=ownerOf] rect').first().getAttribute('fill')).to.equal('var(--app)');
      expect(await page.locator('g[name=ownerOf] title').first().textContent()).to.include('ownerOf users.ts:4:');
      const client = readProfile(path.join(project.folder, 'bench-profile/4-client.cpuprofile'));
      const times = selfTimes(client);
      // The nodes of a profile cover the life of the process, and its samples only the window.
      const from = (part: string): number[] =>
        client.nodes.filter(({ callFrame }) => callFrame.url.includes(part)).map(({ id }) => id);
      expect(from('/node_modules/@lolraft/raft-client/')).not.to.be.empty;
      expect(from('/packages/raft-client/')).to.be.empty;
      const startup = from('node:internal/modules/esm');
      expect(startup).not.to.be.empty;
      expect(startup.filter((id) => times.has(id))).to.be.empty;
    });

    it('draws the profile of a running process', async () => {
      project.write('record-profile.mjs', (await transform(recorder, { loader: 'ts' })).code);
      const { recordProfile } = (await import(pathToFileURL(path.join(project.folder, 'record-profile.mjs')).href)) as {
        recordProfile: (file: string, seconds: number) => Promise<void>;
      };
      await recordProfile(path.join(project.folder, 'n1.cpuprofile'), 0.1);
      const page = await open(await project.run(draw));
      expect(await page.title()).to.equal('Flame graph of n1.cpuprofile');
      await page.locator('g[name=all]').waitFor();
    });
  });

  it('measures the fixed app without a profile', async () => {
    project.write('fixed.ts', fixed);
    project.write('fixed.bench.ts', requests.replace('./users.js', './fixed.js'));
    const { code, output, url } = await project.bench(`--module fixed.bench.ts --rounds 1 ${SHORT}`);
    expect([code, url], output).to.deep.equal([0, '']);
    expect(output).to.match(/^4 +app +\d/m);
  });

  const mistakes: readonly (readonly [what: string, module: string, message: RegExp])[] = [
    ['a syntax error', `${requests}}`, /cannot compile .*wrong\.ts:\d+/s],
    ['a missing app', requests.replace('const app', 'const ap'), /must export "app".*exports: ap, request, setup/],
    ['a missing request', requests.replace('function request', 'function run'), /must export "request"/],
    ['a call of start', `import { start } from 'lolraft';\nawait start({});`, /calls start\(\)/],
    [
      'a missing await',
      requests.replace('function setup', 'function unused').replace('  await client', '  client'),
      /does not wait for a response/,
    ],
    [
      'a command that throws',
      requests.replace('function setup', 'function unused').replace(/\{ id: n.*\}/, 'null'),
      /request \d failed: COMMAND_FAILED.*users\.ts:13/s,
    ],
  ];
  for (const [what, module, message] of mistakes) {
    it(`explains ${what}`, async () => {
      project.write('wrong.ts', module);
      const { code, output } = await project.bench('--module wrong.ts --concurrency 4');
      expect(output, output).to.match(message);
      expect(code).to.equal(1);
    });
  }

  it("keeps a package from starting its server, and keeps the user's .gitignore", async () => {
    mkdirSync(path.join(project.folder, 'bench-profile'), { recursive: true });
    project.write('bench-profile/.gitignore', 'mine');
    project.write('node_modules/server.mjs', `import { start } from 'lolraft';\nawait start({});`);
    project.write('wrong.ts', `import 'server.mjs';`);
    expect((await project.bench('--module wrong.ts --profile')).output).to.include('calls start()');
    expect(readFileSync(path.join(project.folder, 'bench-profile/.gitignore'), 'utf8')).to.equal('mine');
  });

  it('keeps a CommonJS package from starting its server', async () => {
    project.write('node_modules/server.cjs', `require('lolraft').start({});`);
    project.write('wrong.ts', `import 'server.cjs';`);
    expect((await project.bench('--module wrong.ts')).output).to.include('calls start()');
  });

  it('explains wrong paths, and a project without lolraft', async () => {
    expect((await project.bench('--module nope.ts')).output).to.match(/there is no file .*my app.nope\.ts/);
    expect((await project.bench('--profile users.ts')).output).to.include('Name an app with --module');
    expect((await project.bench('--flame package.json')).output).to.include('not a CPU profile');
    project.write('../outside.ts', slow);
    expect((await project.bench('--module ../outside.ts')).output).to.include('install lolraft');
  });
});
