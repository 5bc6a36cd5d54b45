import type { SnapshotStore } from '@lolraft/raft-core';
import type { SnapshotFixture } from '@lolraft/raft-testkit';
import { nodeFileSystem, type FileSystem } from '../../src/file-system.js';
import { FsSnapshots } from '../../src/fs-snapshots.js';
import { crashable } from './faults.js';
import { temporaryFolder } from './folder.js';

interface FixtureOptions {
  readonly shared?: string;
  /** False: hard links are refused. */
  readonly links?: boolean;
}

/** A folder with stores on it. A crashed store loses disk access at once, even within an operation. */
export async function fsFixture({ shared, links = true }: FixtureOptions = {}): Promise<SnapshotFixture> {
  const folder = await temporaryFolder();
  const base: FileSystem = links
    ? nodeFileSystem
    : {
        ...nodeFileSystem,
        link: () => Promise.reject(Object.assign(new Error('EPERM: no links here'), { code: 'EPERM' })),
      };
  const ends = new Map<SnapshotStore, () => Promise<void>>();
  return {
    async open() {
      const { fs, die } = crashable(base);
      const options = { reserveBytes: 0, ...(shared === undefined ? {} : { shared }) };
      const store = new FsSnapshots(folder.path, options, fs);
      ends.set(store, die);
      return store;
    },
    async crash(store) {
      await ends.get(store)?.();
    },
    destroy: () => folder.remove(),
  };
}
