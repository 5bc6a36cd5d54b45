// Runs the programs of the book's chapters, and those that the READMEs of the core and its adapters begin with.
// tools/packaging runs docs/composing.md, because that page installs packages.
import { CreateBucketCommand, ListObjectsV2Command, S3Client } from '@aws-sdk/client-s3';
import { expect } from 'chai';
import { startFauxqs } from 'fauxqs';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { openingOf } from './support/pages/opening.js';
import { type Block, blocksOf, read } from './support/pages/pages.js';
import { ReaderProject } from './support/pages/reader-project.js';

/** The files of examples/ that a page's program imports. The tests of the examples run their conformance suites. */
const LISTINGS = {
  'docs/own-storage.md': ['journal/storage.ts'],
  'docs/own-transport.md': ['tcp/transport.ts', 'tcp/channel.ts'],
};
const PACKAGES = ['raft-core', 'storage-memory', 'storage-rocksdb', 'storage-wal', 'transport-grpc', 'transport-ws'];

const textsOf = (blocks: readonly Block[], language: string): string[] =>
  blocks.filter((block) => block.language === language).map(({ text }) => text);

/** An example for `save`: its file name replaces the comment in its first line. */
const listingOf = (name: string): string => read(`examples/${name}`).replace(/^\/\/.*/, `// ${name}`);

describe('the programs of the chapters', function () {
  this.timeout(300_000);
  let project: ReaderProject;
  beforeEach(async () => {
    project = new ReaderProject();
    await project.run(`echo '{ "type": "module" }' > package.json`);
  });
  afterEach(() => project.remove());

  async function save(program: string): Promise<void> {
    const name = /^\/\/ (\S+)\n/.exec(program)?.[1] ?? expect.fail(`no file name in the first line of:\n${program}`);
    await project.run(`mkdir -p "$(dirname ${name})"\ncat > ${name} <<'END_OF_FILE'\n${program}END_OF_FILE`);
  }

  /** Saves all programs, then runs each script after `setup`, and checks the output that it states. */
  async function follow(blocks: readonly Block[], setup = ''): Promise<void> {
    for (const program of textsOf(blocks, 'ts')) await save(program);
    const scripts = textsOf(blocks, 'sh');
    expect(scripts.join('')).to.include('# prints "');
    for (const script of scripts) await project.run(`${setup}\n${script}`);
  }

  for (const page of ['docs/introduction.md', 'docs/snapshots.md'])
    it(`${page} prints what it states`, () => follow(blocksOf(page)));

  it('docs/reference/durability.md runs the suite of a snapshot store', () =>
    follow(blocksOf('docs/reference/durability.md').filter(({ text }) => text.includes('store.test.mts'))));

  for (const [page, names] of Object.entries(LISTINGS))
    it(`${page} prints what it states, with the files that it links to`, async () => {
      for (const name of names) {
        expect(read(page)).to.include(`[${name}](../examples/${name})`);
        await save(listingOf(name));
      }
      await follow(blocksOf(page));
    });

  it('docs/snapshots.md says what to do if the snapshots are in another folder', async () => {
    await save(textsOf(blocksOf('docs/snapshots.md'), 'ts')[0]!);
    await project.run('node --import tsx snapshot.mts && mv snapshots elsewhere');
    await project.run('node --import tsx snapshot.mts 2>&1 # prints "move the snapshots there", keeps running');
  });

  it('docs/state-on-disk.md prints what it states, and a recovery keeps its files', async () => {
    await follow(blocksOf('docs/state-on-disk.md'));
    await project.run('mv data/notes/n1 old && npx raftctl log verify old');
    const output = await project.run('npx raftctl recover old --into data/notes/n1 --yes-i-know && rm -r old');
    const [, id] = /is now cluster (\w+)/.exec(output) ?? [];
    const program = textsOf(blocksOf('docs/state-on-disk.md'), 'ts')[0]!;
    await save(program.replace("cluster: 'notes',", `$& clusterId: '${id}',`));
    await project.run('node --import tsx notes.mts # prints "opened 12 bytes" and "the file has 18 bytes"');
  });

  it('docs/clients.md prints what it states, and a repeated deposit counts once', async () => {
    await follow(blocksOf('docs/clients.md'));
    await project.run('node --import tsx client.mts # prints "the balance is 700"');
    await project.run(`sed "s/balance()/balance(undefined, { level: 'local' })/" client.mts > local.mts`);
    await project.run('node --import tsx local.mts # prints "the balance is 700"');
    await project.stop();
    await project.run('node --import tsx deposit.mts # prints "no effect"');
  });

  it('docs/verification.md simulates, finds a stale read, and names an existing mutant', async () => {
    // The npm scripts take minutes or hours. doc-blocks.system.ts checks their options.
    await follow(blocksOf('docs/verification.md').filter(({ text }) => !text.startsWith('npm ')));
    const [, mutant = ''] = /mutants -- --only (\S+)/.exec(read('docs/verification.md')) ?? [];
    expect(JSON.parse(read('tools/mutants/record.json'))).to.have.property(mutant);
  });

  for (const name of PACKAGES)
    it(`the README of ${name} prints what it states`, () => follow(openingOf(`packages/${name}/README.md`)));

  it('the README of raft-client calls the counter of examples/parts.ts', async () => {
    // The example computes its ports, and the project replaces only literal ones.
    await save(listingOf('parts.ts').replaceAll(/7000 \+ ([^}]+)/g, '[7001, 7002, 7003][$1 - 1]'));
    await project.run(
      'for id in n1 n2 n3; do node --import tsx parts.ts $id & done; wait # prints "leads", keeps running',
    );
    const output = await project.follow('packages/raft-client/README.md');
    expect(Number(/the counter is (\d+)/.exec(output)?.[1])).to.be.at.least(5);
  });

  it('the README of snapshot-fs leaves a snapshot in its folder', async () => {
    await project.follow('packages/snapshot-fs/README.md');
    expect(await project.run('find snapshots -type f')).to.match(/^snapshots\/\w+\/main\/n1\/\w+\/\d+-\d+-\w+$/m);
  });

  it('the README of snapshot-s3 leaves a snapshot in its bucket', async () => {
    const server = await startFauxqs({ port: 0, host: '127.0.0.1', logger: false });
    const endpoint = `http://127.0.0.1:${server.port}`;
    const credentials = { accessKeyId: 'test', secretAccessKey: 'test' };
    const client = new S3Client({ endpoint, region: 'us-east-1', forcePathStyle: true, credentials });
    try {
      await client.send(new CreateBucketCommand({ Bucket: 'shop-snapshots' }));
      await follow(
        openingOf('packages/snapshot-s3/README.md'),
        `export S3_ENDPOINT=${endpoint} AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test
         export AWS_EC2_METADATA_DISABLED=true`,
      );
      const { Contents } = await client.send(new ListObjectsV2Command({ Bucket: 'shop-snapshots', Prefix: 'raft/' }));
      // There may be two, because the node takes another snapshot when it closes.
      expect(Contents?.[0]?.Key).to.match(/^raft\/\w+\/main\/n1\/\w+\/\d+-\d+-\w+$/);
    } finally {
      client.destroy();
      await server.stop();
    }
  });
});
