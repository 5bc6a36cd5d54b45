// The soak's step `images`: builds each Dockerfile, and runs its image. A missing tool fails it.
import path from 'node:path';
import { ProcessCluster } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, afterEach, before, beforeEach, describe, it } from 'mocha';
import { root } from '../../src/workspace.js';
import { CHAPTER, emptyProject, install } from '../starter/support/chapter.js';
import { SECRET } from '../starter/support/nodes.js';
import { shellBlocks } from '../support/pages.js';
import { Buildah, type Container } from './support/buildah.js';

(process.env['LOL_IMAGES'] === undefined ? describe.skip : describe)('the image', function () {
  this.timeout(1_800_000);
  let buildah: Buildah;
  let cluster: ProcessCluster;

  before(async () => {
    buildah = new Buildah();
    await buildah.buildBases();
  });
  beforeEach(async () => {
    cluster = await new ProcessCluster({ isReady: (_, output) => /"msg":"ready"|Open http:/.test(output) }).add('n1');
  });
  afterEach(async () => {
    // A killed buildah would leave its container running.
    await cluster.terminate('n1');
    await cluster[Symbol.asyncDispose]();
  });
  after(() => buildah[Symbol.asyncDispose]());

  /** Builds an app's image, and starts it as the only node of the cluster. */
  async function serve(app: string): Promise<Container> {
    const file = path.join(root, `apps/${app}/deploy/Dockerfile`);
    await buildah.build(app, root, `--file=${file}`, `--ignorefile=${file}.dockerignore`);
    const { address, httpPort } = cluster.node('n1');
    const prefix = app.toUpperCase();
    const container = await buildah.create(app, {
      [`${prefix}_ID`]: 'n1',
      [`${prefix}_MEMBERS`]: cluster.members,
      [`${prefix}_HTTP_LISTEN`]: `127.0.0.1:${httpPort}`,
      [`${prefix}_ENDPOINTS`]: address,
    });
    await cluster.start('n1', container.main);
    expect(await container.exec('id', '-un')).to.equal('node');
    await container.exec(...container.healthCheck);
    await container.exec('raftctl', 'status', `--endpoints=${address}`);
    return container;
  }

  it('of kvs stores a key', async () => {
    const container = await serve('kvs');
    await container.exec('kvs', 'put', 'greeting', 'hello');
    expect(await container.exec('kvs', 'get', 'greeting')).to.equal('hello');
  });

  it('of lock grants a lock, and lists it', async () => {
    const container = await serve('lock');
    expect(await container.exec('lock', 'run', 'nightly-job', '--', 'lock', 'ls')).to.include('nightly-job');
  });

  it('of the starter stores a user', async () => {
    using project = emptyProject();
    await install(project);
    await project.sh(shellBlocks('Deploy it', CHAPTER)[0]);
    await buildah.build('seats', project.folder);
    const { address, httpPort } = cluster.node('n1');
    const container = await buildah.create('seats', {
      LOL_OPTIONS: JSON.stringify({ id: 'n1', members: { n1: address }, folder: '/home/node/data' }),
      LOGIN_SECRET: SECRET,
      HOST: '127.0.0.1',
      PORT: String(httpPort),
    });
    await cluster.start('n1', container.main);
    const origin = `http://127.0.0.1:${httpPort}`;
    const logIn = async (fields = {}): Promise<string | null> => {
      const body = new URLSearchParams({ name: 'ann', password: 'a long password', ...fields });
      const response = await fetch(`${origin}/login`, {
        method: 'POST',
        headers: { origin },
        body,
        redirect: 'manual',
      });
      return response.headers.get('location');
    };
    expect(await (await fetch(origin)).text()).to.include('/assets/');
    expect(await logIn()).to.equal('/?refused');
    expect(await logIn({ signUp: 'yes' })).to.equal('/');
    expect(await logIn()).to.equal('/');
  });
});
