import { storageConformance } from '@lolraft/raft-testkit';
import { describe, it } from 'mocha';
import { walFixture } from './support/fixture.js';

describe('WalStorage conforms', () => {
  for (const { title, cases } of storageConformance({ create: () => walFixture() })) {
    describe(title, () => {
      for (const { title, timeout, run } of cases) it(title, run).timeout(timeout);
    });
  }
});
