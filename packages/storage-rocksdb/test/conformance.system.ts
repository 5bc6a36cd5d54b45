import { storageConformance } from '@lolraft/raft-testkit';
import { describe, it } from 'mocha';
import { rocksFixture } from './support/fixture.js';

describe('RocksStorage conforms', () => {
  for (const { title, cases } of storageConformance({ create: () => rocksFixture() })) {
    describe(title, () => {
      for (const { title, timeout, run } of cases) it(title, run).timeout(timeout);
    });
  }
});
