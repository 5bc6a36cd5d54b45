import { cpSync, existsSync } from 'node:fs';
import { freePort } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { publishedPackages } from '../src/workspace.js';
import { cloneWorkingTree } from './support/clone.js';
import { MANAGERS, Managers } from './support/managers.js';
import { shellBlocks, withGitUrl } from './support/pages.js';
import { Project } from './support/project.js';
import { Registry } from './support/registry.js';

/** The soak sets `LOL_ALL_INSTALLS`. Without it, each package manager installs once. */
const ALL_INSTALLS = process.env.LOL_ALL_INSTALLS !== undefined;
const PACKAGES = '@lolraft/raft-core @lolraft/transport-ws @lolraft/storage-wal';

/** Runs a node of `PACKAGES` in the project, and writes to it. */
async function expectWorkingNode(project: Project): Promise<void> {
  const address = `127.0.0.1:${await freePort()}`;
  project.write(
    'node.mjs',
    `import { setTimeout } from 'node:timers/promises';
    import { jsonCodec, RaftNode, typedApp } from '@lolraft/raft-core';
    import { WalStorage } from '@lolraft/storage-wal';
    import { WsTransport } from '@lolraft/transport-ws';
    const node = await RaftNode.start({
      id: 'n1',
      cluster: { name: 'double', token: 'test' },
      initial: 'new',
      members: [{ id: 'n1', address: 'ws://${address}' }],
      app: typedApp({ apply: (n) => 2 * n, query: () => null, install: async () => undefined }, jsonCodec()),
      transport: new WsTransport({ listen: '${address}' }),
      storage: await WalStorage.open('data'),
    });
    while (node.status().role !== 'leader') await setTimeout(10);
    process.stdout.write(String((await node.write(21)).value));
    await node.close();`,
  );
  // Plug'n'Play has no node_modules, so Yarn must start the program.
  const command = existsSync(project.path('.pnp.cjs')) ? 'yarn node' : 'node';
  expect(await project.sh(`${command} node.mjs`)).to.equal('42');
}

describe('package managers', () => {
  const [release, installs = '', installOfYarn4 = ''] = shellBlocks(
    'From your own registry',
    'docs/reference/install.md',
  );
  let managers: Managers;
  let registry: Registry;

  /** Runs a script in the checkout, as a user who is logged in to the registry on loopback and knows no other. */
  async function asPublisher(script: string, REGISTRY: string): Promise<string> {
    using publisher = new Project({ REGISTRY, npm_config_registry: registry.url });
    publisher.write('npmrc', `${registry.url.replace('http:', '')}:_authToken=test\n`);
    publisher.env.npm_config_userconfig = publisher.path('npmrc');
    return await publisher.sh(`cd ../lol\n${script}`);
  }

  before(async function () {
    this.timeout(900_000);
    managers = new Managers();
    registry = await Registry.start();
    await managers.install();
    await asPublisher(release, registry.url);
  });
  after(async () => {
    managers[Symbol.dispose]();
    await registry[Symbol.asyncDispose]();
  });

  it('find every package in the registry after one command', () => {
    expect(registry.published).to.have.members(publishedPackages().map(({ name }) => name));
  });

  it('get nothing published if that command names no registry', async () => {
    const requests = registry.requests.length;
    for (const script of [release, 'npm run release'])
      expect(await asPublisher(script, '').catch(String)).to.include('usage: npm run release -- --registry URL');
    expect(registry.requests).to.have.length(requests);
  });

  for (const manager of MANAGERS)
    it(`${manager.name} installs single packages from that registry`, async () => {
      using project = managers.project(manager, { REGISTRY: registry.url });
      const line = installs.split('\n').find((each) => each.startsWith(`${manager.command} `));
      await project.sh(manager.name === 'Yarn 4' ? installOfYarn4 : (line ?? 'false'));
      await expectWorkingNode(project);
      if (manager.command === 'npm') expect(await project.components()).to.include.members(PACKAGES.split(' '));
    });

  if (!ALL_INSTALLS) return;

  describe('without a registry of lol', () => {
    let source: Project;
    let printed = '';
    before(async () => {
      source = new Project();
      printed = await source.sh(`npm run pack --prefix ../lol -- vendor ${PACKAGES}`);
      cloneWorkingTree(source.path('clone'));
    });
    after(() => source[Symbol.dispose]());

    for (const manager of MANAGERS)
      it(`${manager.name} installs tarballs as npm run pack says`, async () => {
        using project = managers.project(manager);
        cpSync(source.path('vendor'), project.path('vendor'), { recursive: true });
        if (manager.command === 'npm') {
          await project.sh(/^ {2}(npm install .+)$/m.exec(printed)?.[1] ?? 'false');
        } else {
          project.addToManifest(JSON.parse(/^\{$[\s\S]*^\}$/m.exec(printed)?.[0] ?? '') as object);
          await project.sh(`${manager.command} install`);
        }
        await expectWorkingNode(project);
      });

    for (const manager of MANAGERS.filter(({ command }) => command === 'npm'))
      it(`${manager.name} installs by the git URL`, async () => {
        const [plain, allowed = ''] = shellBlocks('From the git URL');
        using project = managers.project(manager);
        await project.sh(withGitUrl(manager.name === 'npm 12' ? allowed : plain, source.path('clone')));
        await expectWorkingNode(project);
        expect(await project.components()).to.include('lolraft');
      }).timeout(1_800_000);
  });
});
