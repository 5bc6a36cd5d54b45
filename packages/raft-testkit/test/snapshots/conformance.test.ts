import { describe, it } from 'mocha';
import { MemorySnapshotBucket, MemorySnapshots, snapshotConformance, type SnapshotFactory } from '../../src/index.js';

function factory(realm?: string): SnapshotFactory {
  return {
    create: async () => {
      const bucket = new MemorySnapshotBucket();
      return {
        open: async () => new MemorySnapshots({ place: bucket, ...(realm === undefined ? {} : { realm }) }),
        crash: async (store) => {
          if (!(store instanceof MemorySnapshots)) throw new Error('not ours');
          store.crash((_path, written) => Math.floor(written / 2));
        },
        destroy: async () => undefined,
      };
    },
    borders: [64 * 1024],
  };
}

for (const realm of [undefined, 'shared']) {
  // The realm matters only for adoption.
  const groups = snapshotConformance(factory(realm)).filter(({ title }) => realm === undefined || title === 'adoption');
  describe(`MemorySnapshots conforms, ${realm === undefined ? 'alone' : 'in a realm'}`, () => {
    for (const { title, cases } of groups) {
      describe(title, () => {
        for (const { title, timeout, run } of cases) it(title, run).timeout(timeout);
      });
    }
  });
}
