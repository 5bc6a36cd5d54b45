import path from 'node:path';
import type { StorageFixture } from '@lolraft/raft-testkit';
import { temporaryFolder } from '@lolraft/tool-storage-testkit';
import { WalStorage, type WalStorageOptions } from '../../src/index.js';
import { copyStore } from './folder.js';

/** Short segments and frequent marks, so that both coincide with every kind of write. */
const OPTIONS: WalStorageOptions = { reserveBytes: 0, segmentBytes: 64 * 1024, markIntervalMs: 1 };

export async function walFixture(options: WalStorageOptions = OPTIONS): Promise<StorageFixture> {
  const folder = await temporaryFolder();
  let life = 0;
  let open: WalStorage | undefined;
  const here = () => path.join(folder.path, String(life));
  return {
    async open() {
      open = await WalStorage.open(here(), options);
      return open;
    },
    async crash() {
      const from = here();
      life++;
      await copyStore(from, here());
      await open?.close();
    },
    destroy: () => folder.remove(),
  };
}
