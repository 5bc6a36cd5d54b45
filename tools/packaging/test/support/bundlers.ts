import { mkdirSync, renameSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { freePort } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { root } from '../../src/workspace.js';
import { PLAIN_SERVER, SQLITE_SERVER } from './bundled-servers.js';
import { shellBlocks } from './pages.js';
import { Project } from './project.js';
import { copyPackages } from './scripts.js';

const BINS = ['tools/packaging', '.'].map((folder) => path.join(root, folder, 'node_modules/.bin')).join(':');

/** Installs a package of another maker. */
function link(name: string, project: Project): void {
  const folder = path.join('node_modules', name);
  mkdirSync(path.dirname(project.path(folder)), { recursive: true });
  symlinkSync(path.join(root, folder), project.path(folder));
}

/** @param bundlers by name, each with a text that only its command in the docs has. */
export function testBundlers(bundlers: Record<string, string>): void {
  let installed: Project;

  before(async () => {
    installed = new Project();
    await copyPackages(
      ['lolraft', '@lolraft/app-sqlite', '@lolraft/lock-client', '@lolraft/transport-grpc'],
      installed.folder,
    );
  });
  after(() => installed[Symbol.dispose]());

  /** Bundles a program into `target`, in a project that is gone afterwards: a bundle may remember its sources. */
  async function bundle(marker: string, program: string, target: Project): Promise<void> {
    const commands = [
      ...shellBlocks('TypeScript and bundlers'),
      ...shellBlocks('Bundles', 'docs/reference/install.md'),
    ];
    const command = commands.find((block) => block.includes(marker));
    if (command === undefined) throw new Error(`the docs have no command with ${marker}`);
    using source = new Project();
    for (const file of ['main.mts', 'main.mjs']) source.write(file, program);
    renameSync(installed.path('node_modules'), source.path('node_modules'));
    try {
      await source.sh(`npx() { PATH="${BINS}:$PATH" "$@" < /dev/null; }\n${command}`);
    } finally {
      renameSync(source.path('node_modules'), installed.path('node_modules'));
    }
    renameSync(source.path('out'), target.path('out'));
  }

  for (const [name, marker] of Object.entries(bundlers)) {
    describe(`from ${name}`, () => {
      it('writes, reads and restarts, and needs packages only for gRPC', async () => {
        using server = new Project();
        await bundle(marker, PLAIN_SERVER, server);
        const start = `node out/main.*js ${await freePort()}`;
        expect(await server.sh(start).catch(String))
          .to.include('started: 21\n')
          .and.match(/Cannot find .*grpc-health-check and @grpc\/reflection external, and run where/);
        for (const each of ['grpc-health-check', '@grpc/reflection']) link(each, server);
        expect(await server.sh(start)).to.equal('started: 42\ncomposed: 21\n');
        expect(await server.sh(start)).to.equal('started: 63\ncomposed: 42\n');
      });

      it('names the packages that SQLite lacks, and writes, reads and restarts with them', async () => {
        using server = new Project();
        await bundle(marker, SQLITE_SERVER, server);
        const start = `node out/main.*js ${await freePort()}`;
        expect(await server.sh(start).catch(String)).to.match(/Cannot find module.*install better-sqlite3/);
        link('better-sqlite3', server);
        expect(await server.sh(start).catch(String)).to.match(/Cannot find module.*install @lolraft\/app-sqlite/);
        // The package is copied with its dependencies, because the thread of a slow migration loads them.
        await copyPackages(['@lolraft/app-sqlite'], server.folder);
        expect(await server.sh(start)).to.equal('total: 21\n');
        expect(await server.sh(start)).to.equal('total: 42\n');
        using elsewhere = new Project();
        const linked = `ln -s '${server.path('out')}'/main.*js server && node server ${await freePort()}`;
        expect(await elsewhere.sh(linked)).to.equal('total: 21\n');
      });
    });
  }
}
