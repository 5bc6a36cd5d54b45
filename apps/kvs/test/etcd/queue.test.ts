import { expect } from 'chai';
import { describe, it } from 'mocha';
import { refusal } from '../../src/etcd/errors.js';
import { Queue, type QueueSite } from '../../src/etcd/queue.js';

describe('the queue of a lock or an election', () => {
  it('removes a rejected caller, but not one whose call is retried under the next leader', async () => {
    const changesAfter = async (error: Error): Promise<number> => {
      let changes = 0;
      const store = { read: () => Promise.reject(error), change: () => Promise.resolve(changes++) };
      const site = { store, gone: new AbortController().signal } as unknown as QueueSite;
      const waiting = new Queue(site, Buffer.from('job')).wait({ key: Buffer.from('job/1'), lease: 1, since: 5 });
      expect(await waiting.catch((thrown: unknown) => thrown)).to.equal(error);
      return changes;
    };
    expect([await changesAfter(refusal('tooManyRequests')), await changesAfter(refusal('noLeader'))]).to.deep.equal([
      1, 0,
    ]);
  });
});
