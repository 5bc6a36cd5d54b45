// The soak's step `runtimes`: the README's programs on Bun and Deno, with the packages as they are published.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { CreateBucketCommand, ListObjectsV2Command, S3Client } from '@aws-sdk/client-s3';
import { freePort } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type FauxqsServer, startFauxqs } from 'fauxqs';
import { after, afterEach, before, beforeEach, describe, it } from 'mocha';
import { root } from '../../src/workspace.js';
import { programsOf } from '../support/pages.js';
import { Project } from '../support/project.js';
import { copyPackages } from '../support/scripts.js';

/** The table of platforms names these versions. */
const RUNTIMES = [
  { name: 'Bun', module: 'bun', version: '1.5.0', run: 'bun --no-install' },
  { name: 'Deno', module: 'deno', version: '2.9.6', run: 'deno run --allow-all' },
];
const PACKAGES = ['lolraft', '@lolraft/snapshot-s3', '@lolraft/storage-rocksdb', '@lolraft/transport-grpc'];
const BUCKETS = ['ledger', 'ledger-backups'];
const credentials = { accessKeyId: 'testkey', secretAccessKey: 'testsecret' };

/** The app that the README leaves to its reader. */
const APP = `
function createApp(): RaftApp {
  let text = '';
  return {
    apply: (commands) => commands.map(({ payload }) => Buffer.from((text += Buffer.from(payload).toString()))),
    query: () => Buffer.from(text),
    snapshot() {
      const bytes = Buffer.from(text);
      return { read: () => [bytes] };
    },
    async install(snapshot) {
      text = '';
      for await (const piece of snapshot?.read() ?? []) text += Buffer.from(piece).toString();
    },
  };
}`;

/** Leaves one write in a snapshot, and one only in the log. */
const ENDING = `
await node.raft.takeSnapshot();
await node.write(Buffer.from('!'));
console.log('the state is ' + Buffer.from(await node.read(Buffer.alloc(0))) + '.');
await node.close();`;

const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');

async function composedProgram(): Promise<string> {
  const [program] = /(?<=## Or compose a node[^`]*`RaftApp`[^]*?```ts\n)[^]*?(?=```)/.exec(read('README.md')) ?? [];
  if (program === undefined) throw new Error('the README has no program that composes a node');
  const port = String(await freePort());
  return program.replace(/^declare function createApp.*/m, APP).replaceAll('7001', port) + ENDING;
}

for (const { name, module, version, run } of RUNTIMES)
  (process.env['LOL_RUNTIMES'] === undefined ? describe.skip : describe)(`${name} ${version}`, function () {
    this.timeout(600_000);
    let runtime: Project;
    let project: Project;
    let server: FauxqsServer;
    let s3: S3Client;

    const output = (file: string): Promise<string> => project.sh(`timeout 120 ${run} ${file} 2>&1`);

    before(async () => {
      runtime = new Project();
      // The package's install script puts the binary for this platform in place.
      runtime.addToManifest({ allowScripts: { [module]: true } });
      await runtime.sh(`npm install --no-package-lock ${module}@${version}`);
      project = new Project({
        PATH: [runtime.path('node_modules/.bin'), runtime.env.PATH].join(path.delimiter),
        DENO_DIR: runtime.path('cache'),
        DENO_NO_UPDATE_CHECK: '1',
        BUN_RUNTIME_TRANSPILER_CACHE_PATH: runtime.path('cache'),
        DO_NOT_TRACK: '1',
        NO_COLOR: '1',
        AWS_REGION: 'us-east-1',
        AWS_ACCESS_KEY_ID: credentials.accessKeyId,
        AWS_SECRET_ACCESS_KEY: credentials.secretAccessKey,
        AWS_EC2_METADATA_DISABLED: 'true',
      });
      await copyPackages(PACKAGES, project.folder);
    });
    after(() => {
      project[Symbol.dispose]();
      runtime[Symbol.dispose]();
    });

    beforeEach(async () => {
      server = await startFauxqs({ port: 0, host: '127.0.0.1', logger: false });
      const endpoint = `http://127.0.0.1:${server.port}`;
      project.env.AWS_ENDPOINT_URL = project.env.AWS_ENDPOINT_URL_S3 = endpoint;
      s3 = new S3Client({ endpoint, region: 'us-east-1', forcePathStyle: true, credentials });
      for (const Bucket of BUCKETS) await s3.send(new CreateBucketCommand({ Bucket }));
    });
    afterEach(async () => {
      s3.destroy();
      await server.stop();
    });

    it('is the version in the table of platforms', async () => {
      expect(await project.sh(`${module} --version`)).to.include(version);
      expect(read('docs/reference/install.md')).to.include(`${name} ${version}`);
    });

    it("runs the README's composed node, which keeps its state over a restart and writes its backup", async () => {
      project.write('shop.mts', await composedProgram());
      expect(await output('shop.mts')).to.include('the state is hello!.');
      expect(await output('shop.mts')).to.include('the state is hello!hello!.');
      for (const Bucket of BUCKETS)
        expect((await s3.send(new ListObjectsV2Command({ Bucket }))).Contents, Bucket).to.have.length.above(0);
    });

    it("refuses the README's declared app, and says what to do", async () => {
      project.write('counter.mts', (await programsOf('README.md')).get('counter.mts')!);
      expect(await output('counter.mts').catch(String)).to.match(
        /this runtime cannot run the commands of an app.*start the node with Node\.js/,
      );
    });
  });
