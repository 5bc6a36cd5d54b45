import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { freePorts, quickModules, ServerProcess, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, afterEach, before, describe, it } from 'mocha';
import { releases, ROOT } from '../src/fixtures.js';
import { Project } from '../src/project.js';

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
    const hasTests = releases('examples/test').includes(release);
    let project: Project;
    const nodes: ServerProcess[] = [];

    before(async () => {
      // Released tests import tools, which the bundled modules lack.
      project = new Project(hasTests ? path.join(ROOT, 'node_modules') : await quickModules(), release, 'examples');
    });
    afterEach(() => Promise.all(nodes.splice(0).map((node) => node.stop('SIGKILL'))));
    after(() => project[Symbol.dispose]());

    /** Starts three nodes of an example at free ports, and waits until their output matches each pattern. */
    async function prints(name: string, patterns: readonly RegExp[]): Promise<void> {
      const file = await project.prepare(`${name}.ts`);
      const log = `${file}.log`;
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
      expect(project.problems).to.equal('');
    });

    // examples.release.ts runs these with their own tests.
    if (hasTests) return;

    it('counter counts', () => prints('counter', [/the counter is 3\n/]));

    it('own-storage keeps a cluster through restarts', async () => {
      const [storage] = readFileSync(path.join(project.dist, 'own-storage.js'), 'utf8').split('const create =');
      writeFileSync(path.join(project.dist, 'restarts.js'), `${storage}\n${RESTARTS}`);
      const args = ['restarts.js', ...(await freePorts(3)).map(String)];
      expect(await project.run(args)).to.include('the counter is 9');
    });

    it('job-queue does the jobs of each node', () =>
      prints('job-queue', [/has sent letter \d+ of n1;/, /has sent letter \d+ of n2;/, /has sent letter \d+ of n3;/]));
  });
