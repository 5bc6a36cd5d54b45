import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { CreateBucketCommand, S3Client } from '@aws-sdk/client-s3';
import { freePortRange } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { startFauxqs, type FauxqsServer } from 'fauxqs';
import { after, before, describe, it } from 'mocha';
import ts from 'typescript';
import { type Composition, COMPOSITIONS, counterSource } from './support/compositions.js';
import { Counters } from './support/counters.js';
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
    await client.send(new CreateBucketCommand({ Bucket: 'lol' }));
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
    await copyPackages([...scoped, '@types/node'], where);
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
});
