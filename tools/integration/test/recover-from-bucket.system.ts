import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { S3Snapshots } from '@lolraft/snapshot-s3';
import { freePort } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { startFauxqs } from 'fauxqs';
import { defineApp, start } from 'lolraft';
import { bin } from './support/shell.js';

const app = defineApp({ name: 'counter', state: () => ({ n: 0 }), commands: { add: (state) => ++state.n } });
const credentials = { accessKeyId: 'testkey', secretAccessKey: 'testsecret' };
const env = { ...process.env, AWS_ACCESS_KEY_ID: 'testkey', AWS_SECRET_ACCESS_KEY: 'testsecret' };

describe('raftctl recover with a directory', () => {
  it('reads and writes snapshots in a bucket', async () => {
    const server = await startFauxqs({ port: 0, host: '127.0.0.1', logger: false });
    const root = await mkdtemp(path.join(tmpdir(), 'lol-recover-'));
    try {
      server.createBucket('shop');
      const endpoint = `http://127.0.0.1:${server.port}`;
      const client = { endpoint, credentials, region: 'us-east-1', forcePathStyle: true };
      const members = { n1: `ws://127.0.0.1:${await freePort()}` };
      const add = async (folder: string, clusterId?: string): Promise<number> => {
        const snapshots = new S3Snapshots({ bucket: 'shop', prefix: 'snapshots', client });
        await using node = await start({ app, id: 'n1', members, folder, clusterId, snapshots, log: () => undefined });
        const count = await node.commands.add();
        await node.raft.takeSnapshot();
        return count;
      };
      const [from, into] = [path.join(root, 'old'), path.join(root, 'new')];
      await add(from);
      const url = `s3://shop/snapshots?endpoint=${endpoint}&pathStyle=true&region=us-east-1`;
      const args = [bin('raftctl'), 'recover', from, '--into', into, '--snapshots', url, '--yes-i-know', '--json'];
      const { stdout } = await promisify(execFile)(process.execPath, args, { env });
      expect(await add(into, (JSON.parse(stdout) as { cluster: string }).cluster)).to.equal(2);
    } finally {
      await server.stop();
      await rm(root, { recursive: true, force: true });
    }
  }).timeout(120_000);
});
