import type { proto } from '@lolraft/lock-client';
import { lockErrorCode, MAX_OPERATIONS } from '@lolraft/lock-client/internal';
import { NotLeaderError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Registry } from '@prometheus-io/client';
import { PrometheusMetrics } from '@lolraft/raft-metrics/prometheus';
import { lockMetricSource } from '../../src/index.js';
import { Cluster, type Node, sessionOf } from './support/cluster.js';

type Operation = proto.Operation.$Properties;

const session = sessionOf(1);
const take = (request: number, name = 'a'): Operation => ({ request, name, want: { mutex: {} }, queue: true });

/** Opens the session at the leader, and returns shorthands for its calls. */
async function opened(cluster: Cluster) {
  const leader = await cluster.leader();
  await cluster.open(leader, 1, 600_000);
  return {
    leader,
    submit: async (operations: Operation[], node: Node = leader) =>
      (await cluster.request(node, 'Submit', { session, operations })).results,
    poll: (after: number, node: Node = leader) => cluster.call(node, 'Poll', { session, after }),
  };
}

const requestsOf = ({ changes }: proto.PollResponse) => changes.map(({ request }) => request);

describe('Submit', () => {
  it('queues the requests of one session in their order, and writes nothing for a retry', async () => {
    await using cluster = await Cluster.start(1);
    const { leader, submit } = await opened(cluster);
    const results = await submit([take(1), take(2), take(3)]);
    expect(results[0]?.token).to.be.above(0);
    expect(results.slice(1).map(({ position }) => position)).to.deep.equal([1, 2]);
    const { commitIndex } = leader.group.status();
    expect(await submit([take(1), take(2), take(3)])).to.deep.equal(results);
    expect(leader.group.status()).to.include({ commitIndex });
  });

  it('lets a bad operation affect no other', async () => {
    await using cluster = await Cluster.start(1);
    const { submit } = await opened(cluster);
    const bad: [Operation, string][] = [
      [take(0), 'INVALID_ARGUMENT'],
      [{ request: 0 }, 'INVALID_ARGUMENT'],
      [take(2, ''), 'INVALID_ARGUMENT'],
      [take(3, 'n'.repeat(300)), 'QUOTA_EXCEEDED'],
      [{ ...take(4), want: { barrier: { parties: 2 } } }, 'KIND_MISMATCH'],
      [{ ...take(5, 's'), want: { semaphore: { permits: 1, weight: 2 } } }, 'INVALID_ARGUMENT'],
      [take(1, 'another'), 'REUSED'],
      [{ ...take(6), want: {} }, 'INVALID_ARGUMENT'],
      [{ ...take(7), want: { rwlock: { mode: 9 as proto.Mode } } }, 'INVALID_ARGUMENT'],
    ];
    const [first, ...rest] = await submit([take(1), ...bad.map(([operation]) => operation), take(20)]);
    expect(first?.token).to.be.above(0);
    expect(rest.pop()).to.include({ position: 1 });
    expect(rest.map(({ refusal }) => refusal?.code)).to.deep.equal(bad.map(([, code]) => code));
  });

  it('refuses an empty batch, and one that is too long', async () => {
    await using cluster = await Cluster.start(1);
    const { leader, submit } = await opened(cluster);
    for (const length of [0, MAX_OPERATIONS + 1]) {
      const operations = Array.from({ length }, (_, at) => take(at + 1));
      const error = await cluster.fails(cluster.call(leader, 'Submit', { session, operations }));
      expect(error.code).to.equal('INVALID_ARGUMENT');
    }
    expect((await submit([take(1)]))[0]?.token).to.be.above(0);
  });

  it('counts in the metrics of waits', async () => {
    await using cluster = await Cluster.start(1);
    const { leader, submit } = await opened(cluster);
    await submit([take(1), take(2), take(3)]);
    await submit([take(2)]);
    expect(leader.service.status().waitingRequests).to.equal(2);
    await cluster.clock.advance(40);
    await submit([{ request: 3 }, { request: 1 }]);
    expect(leader.service.status().waitingRequests).to.equal(0);
    const registry = new Registry();
    PrometheusMetrics.attach(lockMetricSource(leader.service), { registry });
    expect((await registry.metrics()).split('\n')).to.include.members([
      'lol_lock_wait_seconds_count 1',
      'lol_lock_wait_seconds_bucket{le="0.025"} 0',
    ]);
  });
});

describe('Poll', () => {
  it('repeats the changes of a lost response, and reports a broken hold', async () => {
    await using cluster = await Cluster.start(1);
    const { leader, submit, poll } = await opened(cluster);
    const start = await cluster.done(poll(0));
    expect(start.skipped).to.equal(true);
    const lost = poll(start.index);
    await submit([take(1), take(2), take(3)]);
    await submit([{ request: 1 }]);
    expect(requestsOf(await cluster.done(lost))).to.deep.equal([2]);
    await submit([{ request: 2 }]);
    const repeated = await cluster.done(poll(start.index));
    expect([repeated.skipped, requestsOf(repeated)]).to.deep.equal([false, [2, 3]]);

    const next = poll(repeated.index);
    await cluster.request(leader, 'Break', { name: 'a', token: repeated.changes[1]?.token ?? 0 });
    const { changes } = await cluster.done(next);
    expect(changes.map(({ request, token }) => [request, token])).to.deep.equal([[3, 0]]);
    expect((await cluster.done(poll(start.index))).skipped, 'for changes that it has dropped').to.equal(true);
  });

  it('says skipped at a new leader, where a retry finds the grant', async () => {
    await using cluster = await Cluster.start(3);
    const { leader, submit, poll } = await opened(cluster);
    const { index } = await cluster.done(poll(0));
    await submit([take(1), take(2), take(3)]);
    await submit([{ request: 1 }]);
    const open = poll((await cluster.done(poll(index))).index);
    cluster.isolate(leader);
    const next = await cluster.nextLeader(leader);
    expect(await cluster.fails(open)).to.be.instanceOf(NotLeaderError);
    const first = await cluster.done(poll(index, next));
    expect(first.skipped).to.equal(true);
    expect((await submit([take(2)], next))[0]?.token).to.be.above(0);
    await submit([{ request: 2 }], next);
    expect(requestsOf(await cluster.done(poll(first.index, next)))).to.deep.equal([3]);
  });

  it('ends with the session', async () => {
    await using cluster = await Cluster.start(1);
    const { leader, poll } = await opened(cluster);
    const open = poll((await cluster.done(poll(0))).index);
    await cluster.request(leader, 'CloseSession', { session });
    for (const call of [open, poll(0)]) expect(lockErrorCode(await cluster.fails(call))).to.equal('SESSION_GONE');
  });
});
