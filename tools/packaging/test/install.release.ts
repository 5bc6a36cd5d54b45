import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { CreateBucketCommand, ListObjectsV2Command, S3Client } from '@aws-sdk/client-s3';
import { freePortRange, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { startFauxqs, type FauxqsServer } from 'fauxqs';
import { after, before, describe, it } from 'mocha';
import ts from 'typescript';
import { type Composition, COMPOSITIONS, counterSource } from './support/compositions.js';
import { Counters } from './support/counters.js';
import { programsOf, shellBlocks } from './support/pages.js';
import { Project } from './support/project.js';
import { copyPackages, withDependencies } from './support/scripts.js';
import { compileIn } from './support/types.js';

/** Milliseconds in which a counter that works has counted to 2, on however busy a machine. */
const COUNT_TIMEOUT = 120_000;

describe('packages in an empty project', () => {
  let folder = '';
  let bucket: FauxqsServer | undefined;
  let client: S3Client;

  before(async function () {
    this.timeout(300_000);
    folder = mkdtempSync(path.join(tmpdir(), 'lol-packaging-'));
    bucket = await startFauxqs({ port: 0, host: '127.0.0.1', logger: false });
    client = new S3Client({
      endpoint: `http://127.0.0.1:${String(bucket.port)}`,
      region: 'us-east-1',
      forcePathStyle: true,
      credentials: { accessKeyId: 'testkey', secretAccessKey: 'testsecret' },
    });
    for (const name of ['lol', 'snapshots']) await client.send(new CreateBucketCommand({ Bucket: name }));
  });

  after(async function () {
    this.timeout(300_000);
    client.destroy();
    await bucket?.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  async function counts(composition: Composition): Promise<void> {
    const where = path.join(folder, composition.packages.join('-'));
    mkdirSync(where);
    writeFileSync(path.join(where, 'package.json'), '{ "private": true, "type": "module" }\n');
    const scoped = composition.packages.map((name) => `@lolraft/${name}`);
    copyPackages([...scoped, '@types/node'], where);
    const installed = readdirSync(path.join(where, 'node_modules/@lolraft')).map((name) => `@lolraft/${name}`);
    expect(installed).to.have.members(withDependencies(scoped));
    const source = counterSource(composition, (await freePortRange(3)) - 1);
    writeFileSync(path.join(where, 'counter.ts'), source);
    const problems = compileIn(where, ['counter.ts'], {
      ...{ noEmit: true, target: ts.ScriptTarget.ES2023, lib: ['lib.es2023.d.ts', 'lib.esnext.disposable.d.ts'] },
    });
    expect(problems).to.equal('');
    const { outputText } = ts.transpileModule(source, {
      compilerOptions: { target: ts.ScriptTarget.ES2023, module: ts.ModuleKind.ESNext },
    });
    writeFileSync(path.join(where, 'counter.mjs'), outputText);
    const env = { ...process.env, S3_ENDPOINT: `http://127.0.0.1:${String(bucket?.port)}` };
    await using counters = new Counters(where, 'counter.mjs', env);
    await counters.waitForOutput('the counter is 2', AbortSignal.timeout(COUNT_TIMEOUT));
  }

  // Copies take a moment, and still show that each package declares what it imports.
  for (const composition of COMPOSITIONS)
    it(`${composition.packages.join(', ')}: the counter from its parts compiles and counts`, () => counts(composition));

  it('the node of docs/composing.md keeps its snapshots in a bucket, and counts on after a restart', async () => {
    using project = new Project({
      S3_ENDPOINT: `http://127.0.0.1:${String(bucket?.port)}`,
      AWS_ACCESS_KEY_ID: 'testkey',
      AWS_SECRET_ACCESS_KEY: 'testsecret',
      AWS_EC2_METADATA_DISABLED: 'true',
    });
    await project.sh(shellBlocks('Compose a node', 'docs/composing.md')[0]);
    const installed = readdirSync(project.path('node_modules/@lolraft'));
    expect(installed).to.include('snapshot-s3').and.not.include('storage-rocksdb').and.not.include('transport-grpc');
    project.write('node.mts', (await programsOf('docs/composing.md')).get('node.mts') ?? '');
    expect(compileIn(project.folder, ['node.mts'], { target: ts.ScriptTarget.ES2023 })).to.equal('');

    const hasSnapshots = async (): Promise<boolean> => {
      const { Contents = [] } = await client.send(new ListObjectsV2Command({ Bucket: 'snapshots' }));
      return ['n1', 'n2', 'n3'].every((id) => Contents.some(({ Key }) => Key?.includes(`/${id}/`)));
    };
    const values = ({ output }: Counters): number[] => [...output.matchAll(/is (\d+)\n/g)].map(([, n]) => Number(n));
    let acknowledged: number;
    {
      await using counters = new Counters(project.folder, 'node.mjs', project.env);
      await counters.waitForOutput('the counter is 8\n', AbortSignal.timeout(COUNT_TIMEOUT));
      await until(hasSnapshots, 'each node has a snapshot in the bucket');
      acknowledged = Math.max(...values(counters));
    }
    await using restarted = new Counters(project.folder, 'node.mjs', project.env);
    await restarted.waitForOutput('the counter is', AbortSignal.timeout(COUNT_TIMEOUT));
    expect(values(restarted)[0]).to.be.above(acknowledged);
  });
});
