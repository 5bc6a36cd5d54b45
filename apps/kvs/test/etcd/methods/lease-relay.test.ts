import { UnavailableError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { withRelay } from '../../../src/api/etcd/leases/lease-relay.js';

const hang = (): Promise<never> => new Promise(() => undefined);

describe('the relay of a renewal', () => {
  it('is tried again while the direct attempt hangs, which then stops retrying', async () => {
    let tries = 0;
    let isDone = (): boolean => false;
    const result = await withRelay(
      (given) => {
        isDone = given;
        return hang();
      },
      async () => {
        expect(isDone()).to.equal(false);
        if (++tries === 1) throw new UnavailableError('no leader yet', 'unknown');
        return 'renewed';
      },
    );
    expect([result, tries, isDone()]).to.deep.equal(['renewed', 2, true]);
  });

  it('does not delay the failure of the direct attempt', async () => {
    const failure = new UnavailableError('no leader', 'not_applied');
    let fail: (error: Error) => void = () => undefined;
    const result = withRelay(
      () => new Promise((_, reject) => (fail = reject)),
      () => {
        fail(failure);
        return hang();
      },
    );
    expect(await result.catch((error: unknown) => error)).to.equal(failure);
  });
});
