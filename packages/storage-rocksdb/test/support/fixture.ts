import path from 'node:path';
import type { StorageFixture } from '@lolraft/raft-testkit';
import { temporaryFolder } from '@lolraft/tool-storage-testkit';
import { RocksStorage, type RocksStorageOptions } from '../../src/index.js';
import { copyFolder } from './folder.js';

/** Bounds are raised constantly, so that they race with every kind of write. */
const OPTIONS: RocksStorageOptions = { reserveBytes: 0, writeBufferBytes: 1024 * 1024, boundIntervalMs: 1 };

export async function rocksFixture(options: RocksStorageOptions = OPTIONS): Promise<StorageFixture> {
  const folder = await temporaryFolder();
  let life = 0;
  let open: RocksStorage | undefined;
  const here = () => path.join(folder.path, String(life));
  return {
    async open() {
      open = await RocksStorage.open(here(), options);
      return open;
    },
    async crash() {
      const from = here();
      life++;
      await copyFolder(from, here());
      await open?.close();
    },
    destroy: () => folder.remove(),
  };
}
