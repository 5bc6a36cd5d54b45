import { type Held, LockClient } from '@lolraft/lock-client';
import { type LockCall, lockCallProblems } from '@lolraft/raft-testkit/internal';
import { ends, Random } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { setImmediate } from 'node:timers/promises';
import { AppCluster } from './support/app-cluster.js';

const CALLS = 2_000;
const TIMEOUT = 120_000;

describe('one client of the lock service, on real processes', function () {
  this.timeout(600_000);

  it('serves thousands of overlapping calls in order, beside a standby campaign, while the leader dies', async () => {
    await using cluster = await AppCluster.start('lock', 3);
    const options = { transport: new WsClientTransport(), endpoints: cluster.addresses, ttl: TIMEOUT };
    await using client = new LockClient(options);
    const leadership = await client.campaign('leader');
    const standby = client.campaign('leader');
    const random = new Random(1);
    const calls: LockCall[] = [];
    const underWay: PromiseWithResolvers<void> = Promise.withResolvers();
    let step = 0;
    const work = async (call: LockCall, { token }: Held): Promise<void> => {
      const from = ++step;
      if (from > CALLS / 2) underWay.resolve();
      await setImmediate();
      call.hold = { token, session: 'the only one', from, to: ++step };
    };
    const makeCall = async (): Promise<void> => {
      const name = `lock ${random.between(1, 40)}`;
      const isReader = random.between(0, 2) > 0;
      const share = { permits: isReader ? Infinity : 1, weight: 1 };
      const call: LockCall = { client: 'the client', name, ...share, mayFail: false, isOrdered: true };
      calls.push(call);
      await using lock = await (isReader ? client.readLock(name) : client.writeLock(name));
      await work(call, lock);
    };
    const killLeader = async (): Promise<void> => {
      const leader = await cluster.leader();
      await underWay.promise;
      await leader.process?.stop('SIGKILL');
    };

    await ends(Promise.all([killLeader(), ...Array.from({ length: CALLS }, makeCall)]), 'a call is stuck', TIMEOUT);
    expect(lockCallProblems(calls)).to.deep.equal([]);
    await leadership.release();
    await (await standby).release();
    for await (const { name } of client.list()) expect.fail(`${name} is left`);
  });
});
