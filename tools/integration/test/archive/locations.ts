import { once } from 'node:events';
import { mkdirSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import path from 'node:path';
import { pipeline } from 'node:stream';
import { CreateBucketCommand, DeleteBucketCommand, S3Client } from '@aws-sdk/client-s3';
import type { Archive } from '@lolraft/raft-core';
import { FsArchive } from '@lolraft/snapshot-fs';
import { S3Archive } from '@lolraft/snapshot-s3';
import { makeDataFolder } from '@lolraft/tool-process-kit';
import { namesIn } from '@lolraft/tool-storage-testkit/suites';

export const S3_ENDPOINT = process.env['LOL_S3_ENDPOINT'] ?? '';
const credentials = {
  accessKeyId: process.env['LOL_S3_KEY'] ?? 'testkey',
  secretAccessKey: process.env['LOL_S3_SECRET'] ?? 'testsecret',
};

export const clientConfig = (endpoint: string) => ({
  endpoint,
  region: 'us-east-1',
  forcePathStyle: true,
  credentials,
  requestChecksumCalculation: 'WHEN_REQUIRED' as const,
  responseChecksumValidation: 'WHEN_REQUIRED' as const,
});

/** Where a cluster archives. */
export interface TestArchive extends AsyncDisposable {
  /** For the nodes. */
  readonly location: string;
  /** The words with which `env` gives a node its credentials. */
  readonly environment: readonly string[];
  /** For the test. It has no outage. */
  readonly archive: Archive;
  setDown(isDown: boolean): void;
}

/** The nodes get a link, which points to a file during an outage. */
export function folderArchive(): Promise<TestArchive> {
  const folder = makeDataFolder(undefined, 'archive');
  const at = (name: string): string => path.join(folder.path, name);
  mkdirSync(at('up'));
  writeFileSync(at('down'), '');
  const setDown = (isDown: boolean): void => {
    symlinkSync(at(isDown ? 'down' : 'up'), at('next'));
    renameSync(at('next'), at('link'));
  };
  setDown(false);
  return Promise.resolve({
    location: at('link'),
    environment: [],
    archive: new FsArchive(at('up')),
    setDown,
    [Symbol.asyncDispose]: async () => folder.remove(),
  });
}

/** A new bucket. The nodes reach it through a proxy, which cuts all connections during an outage. */
export async function bucketArchive(): Promise<TestArchive> {
  const bucket = `lol-${crypto.randomUUID()}`;
  const client = new S3Client(clientConfig(S3_ENDPOINT));
  await client.send(new CreateBucketCommand({ Bucket: bucket }));
  const archive = new S3Archive({ bucket, prefix: 'some/prefix', client });
  const target = new URL(S3_ENDPOINT);
  const sockets = new Set<Socket>();
  let isDown = false;
  const proxy = createServer({ noDelay: true }, (socket) => {
    if (isDown) return void socket.destroy();
    sockets.add(socket);
    const server = connect({ host: target.hostname, port: Number(target.port), noDelay: true });
    pipeline(socket, server, socket, () => sockets.delete(socket));
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const { port } = proxy.address() as AddressInfo;
  const setDown = (down: boolean): void => {
    isDown = down;
    if (down) for (const socket of sockets) socket.destroy();
  };
  return {
    location: `s3://${bucket}/some/prefix?endpoint=http://127.0.0.1:${port}&region=us-east-1&pathStyle=true`,
    environment: [
      `AWS_ACCESS_KEY_ID=${credentials.accessKeyId}`,
      `AWS_SECRET_ACCESS_KEY=${credentials.secretAccessKey}`,
      'AWS_EC2_METADATA_DISABLED=true',
    ],
    archive,
    setDown,
    async [Symbol.asyncDispose]() {
      setDown(true);
      proxy.close();
      for (const name of await namesIn(archive, '')) await archive.delete(name);
      await client.send(new DeleteBucketCommand({ Bucket: bucket }));
      client.destroy();
    },
  };
}
