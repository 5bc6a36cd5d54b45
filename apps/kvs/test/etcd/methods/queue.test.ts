import { expect } from 'chai';
import { describe, it } from 'mocha';
import { etcdError } from '../../../src/api/etcd/errors.js';
import { OwnerQueue, type QueueDeps } from '../../../src/api/etcd/methods/owner-queue.js';

describe('the queue of a lock or an election', () => {
  it('removes a rejected caller, but not one whose call is retried under the next leader', async () => {
    const changesAfter = async (error: Error): Promise<number> => {
      let changes = 0;
      const store = { read: () => Promise.reject(error), change: () => Promise.resolve(changes++) };
      const deps = { store, gone: new AbortController().signal } as unknown as QueueDeps;
      const waiting = new OwnerQueue(deps, Buffer.from('job')).wait({ key: Buffer.from('job/1'), lease: 1, since: 5 });
      expect(await waiting.catch((thrown: unknown) => thrown)).to.equal(error);
      return changes;
    };
    expect([await changesAfter(etcdError('tooManyRequests')), await changesAfter(etcdError('noLeader'))]).to.deep.equal(
      [1, 0],
    );
  });
});
