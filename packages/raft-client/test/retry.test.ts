import {
  AppError,
  AppFailedError,
  ClosedError,
  EntryTooLargeError,
  GroupNotFoundError,
  InvalidArgumentError,
  LeadershipLostError,
  OverloadedError,
  RaftError,
  type ServiceRequest,
  StorageFailedError,
  StorageFullError,
} from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { Answer } from '../src/index.js';
import { decide } from '../src/calls/retry.js';
import { type FakeNode, payload, SILENCE, text } from './support/fake-cluster.js';
import { type Settled, start, watch } from './support/fixture.js';

const responseText = ({ value }: Settled<Answer>) => value && text(value.value);

/** Fails the first `times` calls other than status requests. */
function failing(node: FakeNode, error: () => RaftError, times = Infinity): void {
  let left = times;
  node.script = (request: ServiceRequest) => {
    if (request.type === 'status' || left-- <= 0) return node.play(request);
    throw error();
  };
}

describe('a client after a failed attempt', () => {
  it('retries after a backoff if the leader refuses but remains the leader', async () => {
    for (const refusal of [new OverloadedError('test'), new StorageFullError('test')]) {
      const { clock, cluster, client } = start();
      failing(cluster.node('a'), () => refusal, 3);
      const write = watch(client.write(payload('x')));
      await clock.settle();
      expect(cluster.node('a').writes).to.have.lengthOf(1);
      const requestsBefore = cluster.node('a').statusRequests;
      await clock.advance(500);
      expect(responseText(write)).to.equal('a answers x');
      expect(cluster.node('a').writes).to.have.lengthOf(4);
      expect(cluster.node('a').statusRequests).to.equal(requestsBefore);
    }
  });

  it('also retries for the callback API, which gets its request back', async () => {
    const { clock, cluster, client } = start();
    const received: unknown[] = [];
    const end = (throws = false) => ({
      resolve: ({ value }: Answer): void => {
        received.push(text(value));
        if (throws) throw new Error('not as expected');
      },
      reject: (error: unknown, request: { readonly payload: Uint8Array }): void =>
        void received.push((error as Error).message, text(request.payload)),
    });
    failing(cluster.node('a'), () => new OverloadedError('test'), 1);
    const input = payload('x');
    client.writeThen(input, {}, end());
    client.readThen(input, undefined, end(true));
    input.fill(0);
    await clock.advance(500);
    expect(received.sort()).to.deep.equal(['a answers x', 'a answers x', 'not as expected', 'x']);
    client.writeThen(payload('y'), { timeout: 0 }, end());
    expect(received.slice(4), 'at once').to.deep.equal(['the deadline has passed', 'y']);
  });

  it('reports an unknown outcome if the retry is refused and the first attempt may have been applied', async () => {
    for (const refusal of [new InvalidArgumentError('test'), new AppError('INVALID_INPUT', 'test')]) {
      const { clock, cluster, client } = start();
      const errors = [new LeadershipLostError(), refusal];
      failing(cluster.node('a'), () => errors.shift()!, 2);
      const write = watch(client.write(payload('x'), { idempotent: true }));
      await clock.advance(500);
      expect(write.error).to.include({ code: refusal.code, outcome: 'unknown', cause: refusal });
      expect((write.error as AppError).appCode).to.equal((refusal as AppError).appCode);
    }
  });

  it('does not retry a permanent refusal', async () => {
    for (const refusal of [
      new InvalidArgumentError('test'),
      new EntryTooLargeError(2, 1),
      new RaftError('PERMISSION_DENIED', 'test'),
    ]) {
      const { clock, cluster, client } = start();
      failing(cluster.node('a'), () => refusal);
      const calls = [watch(client.write(payload('x'))), watch(client.read(payload('x')))];
      await clock.settle();
      expect(calls.map(({ error }) => error)).to.deep.equal([refusal, refusal]);
      expect(cluster.node('a').requests).to.have.lengthOf(2);
    }
  });

  it('does not retry a write with an unknown outcome', async () => {
    for (const failure of [new LeadershipLostError(), new StorageFailedError('test'), new AppFailedError(7, 'test')]) {
      const { clock, cluster, client } = start();
      failing(cluster.node('a'), () => failure, 1);
      const write = watch(client.write(payload('x')));
      await clock.advance(2_000);
      expect(write.error).to.equal(failure);
      expect(cluster.nodes.flatMap((node) => node.writes)).to.deep.equal(['x']);
    }
  });

  it('retries an idempotent write with an unknown outcome', async () => {
    const { clock, cluster, client } = start();
    failing(cluster.node('a'), () => new LeadershipLostError(), 1);
    const write = watch(client.write(payload('x'), { idempotent: true }));
    await clock.settle();
    expect(responseText(write)).to.equal('a answers x');
    expect(cluster.node('a').writes).to.deep.equal(['x', 'x']);
  });

  it('retries a read whatever its outcome', async () => {
    for (const failure of [new LeadershipLostError(), new StorageFailedError('test'), new OverloadedError('test')]) {
      const { clock, cluster, client } = start();
      failing(cluster.node('a'), () => failure, 1);
      const read = watch(client.read(payload('x')));
      await clock.advance(100);
      expect(responseText(read)).to.equal('a answers x');
    }
  });

  it('retries reads and idempotent writes after a broken connection, but no other writes', async () => {
    const { clock, cluster, client } = start();
    await client.write(payload('warm'));
    await clock.settle();
    const a = cluster.node('a');
    a.script = () => SILENCE;
    const write = watch(client.write(payload('w')));
    const idempotent = watch(client.write(payload('i'), { idempotent: true }));
    const read = watch(client.read(payload('r')));
    await clock.settle();
    a.kill();
    cluster.elect('b', [cluster.node('b'), cluster.node('c')]);
    await clock.advance(100);
    expect(write.error).to.include({ code: 'UNAVAILABLE', outcome: 'unknown' });
    expect(write.error?.message).to.equal('a: the connection broke');
    expect([responseText(idempotent), responseText(read)]).to.deep.equal(['b answers i', 'b answers r']);
    expect(cluster.node('b').writes).to.deep.equal(['i']);
  });

  it('retries an unapplied call at the next leader if its node closes or has failed', async () => {
    for (const failure of [new ClosedError('the node'), new RaftError('STORAGE_FAILED', 'test')]) {
      const { clock, cluster, client } = start();
      await client.write(payload('warm'));
      await clock.settle();
      failing(cluster.node('a'), () => failure);
      cluster.elect('b');
      const write = watch(client.write(payload('x')));
      await clock.settle();
      expect(responseText(write)).to.equal('b answers x');
    }
  });

  it('stops retrying at a leader that keeps failing', async () => {
    const { clock, cluster, client } = start();
    failing(cluster.node('a'), () => new RaftError('APP_FAILED', 'the query failed'));
    const read = watch(client.read(payload('x')));
    await clock.settle();
    expect(read.error).to.include({ code: 'APP_FAILED' });
    expect(cluster.node('a').requests).to.have.lengthOf(2);
  });

  it('does not retry if all nodes fail permanently', async () => {
    const { clock, cluster, client } = start();
    for (const node of cluster.nodes) {
      node.script = () => {
        throw new GroupNotFoundError('main');
      };
    }
    const write = watch(client.write(payload('x')));
    await clock.settle();
    expect(write.error).to.include({ code: 'GROUP_NOT_FOUND', outcome: 'not_applied' });
  });

  it('reports that an earlier attempt may have been applied if all nodes then fail permanently', async () => {
    const { clock, cluster, client } = start();
    await client.write(payload('warm'));
    await clock.settle();
    cluster.node('a').script = () => SILENCE;
    const write = watch(client.write(payload('x'), { idempotent: true }));
    await clock.settle();
    cluster.node('a').kill();
    for (const node of cluster.nodes) {
      node.listening = true;
      node.script = () => {
        throw new GroupNotFoundError('main');
      };
    }
    await clock.advance(3_000);
    expect(write.error).to.include({ code: 'GROUP_NOT_FOUND', outcome: 'unknown' });
  });

  it('retries if one node lacks the group but another has it', async () => {
    const { clock, cluster, client } = start({ endpoints: ['b', 'a'] });
    cluster.node('b').script = () => {
      throw new GroupNotFoundError('main');
    };
    const write = watch(client.write(payload('x')));
    await clock.settle();
    expect(responseText(write)).to.equal('a answers x');
  });

  it('retries if the group has left its leader and runs elsewhere', async () => {
    const { clock, cluster, client } = start();
    await client.write(payload('warm'));
    cluster.elect('b');
    cluster.node('a').script = () => {
      throw new GroupNotFoundError('main');
    };
    const write = watch(client.write(payload('x')));
    await clock.advance(1_000);
    expect(responseText(write)).to.equal('b answers x');
  });

  it('retries if the group has moved to a node that lacked it before', async () => {
    const { clock, cluster, client } = start({ endpoints: ['b', 'c', 'a'] });
    const notFound = (): never => {
      throw new GroupNotFoundError('main');
    };
    for (const id of ['b', 'c']) cluster.node(id).script = notFound;
    await client.write(payload('warm'));
    await clock.settle();
    cluster.elect('c');
    cluster.node('a').script = notFound;
    cluster.node('c').script = undefined;
    cluster.node('c').paused = true;
    const write = watch(client.write(payload('x')));
    await clock.advance(100);
    cluster.node('c').paused = false;
    await clock.advance(1_000);
    expect(responseText(write)).to.equal('c answers x');
  });

  it('retries a call before later calls', async () => {
    const { clock, cluster, client } = start();
    await client.write(payload('warm'));
    await clock.settle();
    cluster.depose();
    const first = client.write(payload('1'));
    await clock.advance(5);
    const others = ['2', '3'].map((i) => client.write(payload(i)));
    await clock.advance(50);
    cluster.elect('b');
    await clock.advance(1_000);
    await Promise.all([first, ...others]);
    expect(cluster.node('b').writes).to.deep.equal(['1', '2', '3']);
  });

  it('treats an unrecognized transport error as an unknown outcome', async () => {
    const { clock, cluster, client } = start();
    const a = cluster.node('a');
    a.script = (request) => {
      if (request.type === 'status') return a.play(request);
      throw new TypeError('a bug');
    };
    const write = watch(client.write(payload('x')));
    await clock.settle();
    expect(write.error).to.include({ code: 'INTERNAL', outcome: 'unknown' });
    expect(write.error?.message).to.include('a bug');
  });
});

describe('the retry decision', () => {
  it('is to go elsewhere if a node can no longer serve, as after its removal', () => {
    const codes = ['CLOSED', 'STORAGE_FAILED', 'STORE_REFUSED', 'REMOVED'] as const;
    for (const code of codes)
      expect(decide(new RaftError(code, '', { outcome: 'not_applied' }), false), code).to.equal('elsewhere');
    expect(decide(new RaftError('INVALID_ARGUMENT', ''), true)).to.equal('fail');
  });

  it('is never to repeat a call that may have been applied', () => {
    const codes = ['NOT_LEADER', 'OVERLOADED', 'UNAVAILABLE', 'CLOSED', 'INTERNAL', 'DEADLINE_EXCEEDED'] as const;
    for (const code of codes) {
      for (const retryable of [true, false]) {
        expect(decide(new RaftError(code, '', { outcome: 'unknown', retryable }), false)).to.equal('fail');
      }
    }
  });
});
