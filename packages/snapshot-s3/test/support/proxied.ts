import type { S3Client } from '@aws-sdk/client-s3';
import { after, afterEach, before, beforeEach } from 'mocha';
import { S3Snapshots, type S3SnapshotsOptions } from '../../src/index.js';
import { FaultProxy } from './fault-proxy.js';
import { PART_BYTES, removeBucket } from './fixture.js';
import { clientConfig, newBucket, type TestServer } from './servers.js';

/** A bucket, a proxy in front of it, and stores that use the proxy. */
export interface Proxied {
  readonly bucket: string;
  /** Reaches the bucket without the proxy. */
  readonly direct: S3Client;
  readonly proxy: FaultProxy;
  readonly store: (options?: Partial<S3SnapshotsOptions>) => S3Snapshots;
}

/** Registers setup and teardown hooks in the current `describe` block. */
export function proxied(server: TestServer): () => Proxied {
  let world: Proxied | undefined;
  const stores: S3Snapshots[] = [];
  const get = (): Proxied => {
    if (world === undefined) throw new Error('only within tests');
    return world;
  };
  // Hooks run in registration order, and the server must stop last.
  after(async () => {
    if (world === undefined) return;
    await world.proxy.stop();
    await removeBucket(world.direct, world.bucket);
    world.direct.destroy();
  });
  server.hooks();
  before(async () => {
    const { bucket, client: direct } = await newBucket(server);
    const proxy = await FaultProxy.start(server.endpoint());
    world = {
      ...{ bucket, direct, proxy },
      store(options = {}) {
        const client = clientConfig(proxy.endpoint);
        const store = new S3Snapshots({ bucket, prefix: 'p', partBytes: PART_BYTES, client, ...options });
        stores.push(store);
        return store;
      },
    };
  });
  beforeEach(() => {
    get().proxy.reset();
  });
  afterEach(async () => {
    world?.proxy.reset();
    for (const store of stores.splice(0)) await store.close();
  });
  return get;
}
