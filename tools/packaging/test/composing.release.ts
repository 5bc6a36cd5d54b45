// Follows docs/composing.md against Ceph: the one of LOL_S3_ENDPOINT, or one of its own.
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { CreateBucketCommand, ListObjectsV2Command, S3Client } from '@aws-sdk/client-s3';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import ts from 'typescript';
import { programsOf, shellBlocks } from './support/pages.js';
import { Project } from './support/project.js';
import { compileIn } from './support/types.js';

const PAGE = 'docs/composing.md';
const RADOSGW = '../lol/packages/snapshot-s3/test/support/radosgw.sh';
const credentials = { accessKeyId: 'testkey', secretAccessKey: 'testsecret' };

/** What the page tells its reader to wait for. */
const AWAIT_ARCHIVE = String.raw`
written=$(grep -oP 'at index \K\d+' output | tail -1)
archived() { echo 0; raftctl archive ls "$ARCHIVE" 2>&1 | grep -oP ' to \K\d+'; }
until [ "$(archived | sort -n | tail -1)" -ge "$written" ]; do sleep 1; done`;

describe(PAGE, function () {
  this.timeout(900_000);
  const Bucket = `lol-${randomUUID()}`;
  let project: Project;
  let client: S3Client | undefined;

  before(async function () {
    project = new Project({
      S3_BUCKET: Bucket,
      AWS_REGION: 'us-east-1',
      AWS_ACCESS_KEY_ID: credentials.accessKeyId,
      AWS_SECRET_ACCESS_KEY: credentials.secretAccessKey,
      AWS_EC2_METADATA_DISABLED: 'true',
      RAFTCTL_TIMEOUT: '3m',
    });
    let endpoint = process.env.LOL_S3_ENDPOINT ?? '';
    if (endpoint === '' && spawnSync('radosgw', ['--version']).status !== 0) this.skip();
    endpoint ||= (await project.sh(`${RADOSGW} start ceph`)).trim();
    project.env.S3_ENDPOINT = endpoint;
    client = new S3Client({ endpoint, region: 'us-east-1', forcePathStyle: true, credentials });
    await client.send(new CreateBucketCommand({ Bucket }));
  });

  after(async () => {
    using used = project;
    client?.destroy();
    await used.sh(`${RADOSGW} stop ceph`);
  });

  it('takes a node from tarballs to a restore, and a second restore repeats no index', async () => {
    await project.sh(shellBlocks('Compose a node', PAGE)[0]);
    const programs = await programsOf(PAGE);
    for (const [name, text] of programs) project.write(name, text);
    expect(compileIn(project.folder, [...programs.keys()], { target: ts.ScriptTarget.ES2023, noEmit: true })).to.equal(
      '',
    );

    const [list, restore = ''] = shellBlocks('Restore it', PAGE);
    const again = `rm -r data.lost\n${restore}`;
    const first = /grpc:\/\/[\d.:]+/.exec(programs.get('add.mts') ?? '')?.[0] ?? '';
    const blocks = [...shellBlocks('Run it', PAGE), AWAIT_ARCHIVE, list, restore, AWAIT_ARCHIVE, again];
    const script = blocks.join('\n').replaceAll('grpc://127.0.0.1:7001', first);
    project.write('page.sh', `trap 'kill $(jobs -p); wait' EXIT\n${script}`);
    await project.sh('timeout --foreground 600 bash -eu page.sh > output 2>&1 || { cat output; exit 1; }');

    const output = readFileSync(project.path('output'), 'utf8');
    const writes = [...output.matchAll(/the counter is (\d+), at index (\d+)/g)];
    expect(
      writes.map(([, total]) => total),
      output,
    ).to.deep.equal(['5', '10', '15']);
    const [lost = 0, restored = 0, second] = writes.map(([, , index]) => Number(index));
    expect(restored).to.be.above(lost + 2 ** 40);
    expect(second).to.be.above(restored + 2 ** 40);
    expect(output).to.include('lol_raft_');
    const { Contents = [] } = await client!.send(new ListObjectsV2Command({ Bucket, Prefix: 'snapshots/' }));
    expect(Contents.map(({ Key }) => Key).join()).to.include('/main/n1/');
  });
});
