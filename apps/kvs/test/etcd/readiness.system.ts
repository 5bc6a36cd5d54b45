import { connect } from '@lolraft/kvs-client';
import {
  DeadlineExceededError,
  NotLeaderError,
  type NodeStatus,
  type RaftError,
  type ReadResult,
} from '@lolraft/raft-core';
import { freePort, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { EtcdStreamHandler, EtcdSink } from '../../src/api/etcd/contract.js';
import { LEADER_WAIT_MS, Readiness } from '../../src/service/readiness.js';
import { MAX_HELD_BYTES, WaitingStreams } from '../../src/api/etcd/waiting-streams.js';
import { proto } from '../../src/api/etcd/wire.js';
import { PROGRAM } from '../support/program.js';
import { ApiClient } from './support/api-client.js';
import { etcdctl, leaderOf, minorVersionOf, RunningCtl, Served, serveKvs, skipWithout } from './support/servers.js';

/** Undefined if nothing listens there. */
function statusOf(url: string): Promise<number | undefined> {
  return fetch(url).then(
    ({ status }) => status,
    () => undefined,
  );
}

describe('the readiness of a node', () => {
  const RESTARTED = {
    ...{
      id: 'n1',
      storeId: 'disk',
      leader: undefined,
      uptime: LEADER_WAIT_MS,
      appliedIndex: 9,
      commitIndex: 9,
      lastIndex: 10,
    },
    membership: { index: 9, members: [{ id: 'n1', store: 'disk' }] },
  };
  const readinessOf = (
    changed: object,
    read = (): Promise<unknown> => Promise.resolve(),
    needsWholeLog = false,
  ): Readiness => {
    const status = (): NodeStatus => ({ ...RESTARTED, ...changed }) as unknown as NodeStatus;
    return new Readiness({ status, read: read as () => Promise<ReadResult> }, () => needsWholeLog);
  };

  it('holds for a member that has restarted, has applied its log, and finds no leader', () => {
    expect(readinessOf({}).isReady).to.equal(true);
  });

  for (const [what, changed] of Object.entries({
    'knows a leader': { leader: 'n2' },
    'is still waiting for a leader': { uptime: LEADER_WAIT_MS - 1 },
    'still applies its log': { appliedIndex: 8 },
    'has not got the entry that admits its new directory': { storeId: 'new disk' },
    'has not applied the entry that admits it': { membership: { ...RESTARTED.membership, index: 10 } },
    'is not a member': { id: 'n4' },
  }))
    it(`does not hold for a node that ${what}`, () => {
      expect(readinessOf(changed).isReady).to.equal(false);
    });

  it('does not hold, if the whole log is needed, while the log has entries that may be committed', () => {
    expect(readinessOf({}, undefined, true).isReady).to.equal(false);
    expect(readinessOf({ lastIndex: 9 }, undefined, true).isReady).to.equal(true);
  });

  it('is waited for while the node starts and has no leader yet', async () => {
    let reads = 0;
    const read = (): Promise<void> => (++reads < 3 ? Promise.reject(new NotLeaderError(undefined)) : nextTurn());
    await readinessOf({ uptime: 0 }, read).wait();
    expect(reads).to.equal(3);
  });

  it('comes without a call, also if the node needs longer than one read to catch up', async () => {
    let reads = 0;
    const readiness = readinessOf({ leader: 'n2' }, () =>
      ++reads < 3 ? Promise.reject(new DeadlineExceededError('not_applied')) : nextTurn(),
    );
    readiness.follow({ on: () => undefined } as never, (text) => expect.fail(text));
    await until(() => readiness.isReady, 'the node is ready');
    expect(reads).to.equal(3);
  });

  it('holds from the first linearizable read on, which all waiting calls share', async () => {
    let reads = 0;
    const readiness = readinessOf({ leader: 'n2' }, () =>
      ++reads === 1 ? Promise.reject(new NotLeaderError(undefined)) : nextTurn(),
    );
    expect(await readiness.wait()?.catch((error: unknown) => error)).to.be.instanceOf(NotLeaderError);
    expect(readiness.isReady).to.equal(false);
    await Promise.all([readiness.wait(), readiness.wait()]);
    await readiness.wait();
    expect([readiness.isReady, reads]).to.deep.equal([true, 2]);
  });
});

describe('a stream that is opened before the node is ready', () => {
  function waiting(streams = new WaitingStreams()) {
    const log: unknown[] = [];
    let settle: (error?: Error) => void = () => undefined;
    const ready = new Promise<void>((resolve, reject) => (settle = (error) => (error ? reject(error) : resolve())));
    const reader: EtcdSink = { send: () => true, end: () => undefined, fail: (error) => log.push(error.message) };
    const opened: EtcdStreamHandler = {
      receive: (request) => log.push(request),
      inputEnded: () => log.push('inputEnded'),
      drained: () => log.push('drained'),
      end: () => log.push('end'),
    };
    const stream = streams.add({ request: proto.RangeRequest }, reader, ready, () => {
      log.push('open');
      return opened;
    });
    const become = (error?: Error): Promise<void> => {
      settle(error);
      return nextTurn();
    };
    return { stream, log, become };
  }

  it('gets its requests in order once the node is ready', async () => {
    const { stream, log, become } = waiting();
    stream.receive({ limit: 1 });
    stream.receive({ limit: 2 });
    stream.inputEnded?.();
    expect(log).to.deep.equal([]);
    await become();
    stream.drained();
    stream.end();
    expect(log).to.deep.equal(['open', { limit: 1 }, { limit: 2 }, 'inputEnded', 'drained', 'end']);
  });

  it('is never opened if its client has gone, or if the node does not get ready', async () => {
    const [gone, failed] = [waiting(), waiting()];
    gone.stream.end();
    await Promise.all([gone.become(), failed.become(new Error('no leader'))]);
    expect([gone.log, failed.log]).to.deep.equal([[], ['no leader']]);
  });

  it('shares one limit with the others, and releases its part when it is opened or ends', async () => {
    const streams = new WaitingStreams();
    const [first, second, third] = [waiting(streams), waiting(streams), waiting(streams)];
    const large = { key: new Uint8Array(MAX_HELD_BYTES / 2) };
    first.stream.receive(large);
    expect(() => second.stream.receive(large)).to.throw('request timed out');
    first.stream.end();
    second.stream.receive(large);
    await second.become();
    third.stream.receive(large);
    await third.become();
    expect(third.log).to.have.length(2);
  });
});

describe('a node that waits for the bootstrap', () => {
  it('keeps a watch of etcdctl until the cluster is there', async function () {
    skipWithout(this, 'etcdctl');
    await using kvs = await new Served().add('n1', 'n2');
    const [endpoint = ''] = kvs.endpoints;
    await kvs.start('n1', kvs.serveCommand(PROGRAM, 'n1', '--etcd-listen', endpoint));
    await until(async () => (await statusOf(`http://${endpoint}/version`)) === 200, 'the node listens');
    await using watch = new RunningCtl([endpoint], ['watch', 'key', '--rev', '1']);
    // The watch reaches the node while another etcdctl does.
    await etcdctl([endpoint], ['endpoint', 'status']);
    await kvs.launch('n2', kvs.serveCommand(PROGRAM, 'n2'));
    await until(async () => (await etcdctl([endpoint], ['put', 'key', 'value'])).code === 0, 'a put succeeds');
    await until(() => watch.hasEnded || watch.stdout.includes('value'), 'the watch has an event');
    expect(watch.hasEnded).to.equal(false);
  });
});

describe("a node of a cluster with etcd's users", () => {
  const ROOT = ['--user', 'root:secret'];
  const KEY = btoa('early');
  let kvs: Served;
  const post = async (endpoint: string, route: string, request: object, token?: string): Promise<string> => {
    const headers = token === undefined ? {} : { authorization: token };
    return (
      await fetch(`http://${endpoint}/v3/${route}`, { method: 'POST', body: JSON.stringify(request), headers })
    ).text();
  };
  const logIn = async (endpoint: string): Promise<string> =>
    (JSON.parse(await post(endpoint, 'auth/authenticate', { name: 'root', password: 'secret' })) as { token: string })
      .token;

  before(async function () {
    skipWithout(this, 'etcdctl');
    kvs = await serveKvs(2);
    for (const command of ['put early value', 'user add root:secret', 'user grant-role root root', 'auth enable'])
      expect((await etcdctl(kvs.endpoints, command.split(' '))).code, command).to.equal(0);
  });
  after(async () => {
    await kvs?.[Symbol.asyncDispose]();
  });

  it('checks the calls that it got while it joined against the users of the cluster', async () => {
    const [first = ''] = kvs.endpoints;
    const { members } = JSON.parse(await post(first, 'cluster/member/list', {})) as {
      members: { ID: string; peerURLs: string[] }[];
    };
    await using joining = await new Served().add('n9');
    const [endpoint = ''] = joining.endpoints;
    const [address, http] = [`127.0.0.1:${joining.node('n9').port}`, `127.0.0.1:${await freePort()}`];
    const via = members.flatMap(({ peerURLs }) => peerURLs);
    const flags = ['--etcd-listen', endpoint, '--http-listen', http, '--http-api', 'true'];
    await joining.start('n9', joining.joinCommand(PROGRAM, 'n9', via, ...flags));
    await until(async () => (await statusOf(`http://${endpoint}/version`)) === 200, 'the node listens');
    expect(await statusOf(`http://${endpoint}/health?serializable=true`)).to.equal(503);
    expect(await post(endpoint, 'maintenance/status', {}))
      .to.include('etcdserver: no leader')
      .and.include('version');
    using client = new ApiClient(endpoint);
    const overGrpc = async (method: string, message: object): Promise<string> =>
      JSON.stringify(await client.call({ method, message, via: 'grpc' }));
    const calls = [
      () => post(endpoint, 'kv/range', { key: KEY, serializable: true }),
      () => post(endpoint, 'auth/user/list', {}),
      () => post(endpoint, 'lease/keepalive', { ID: 1 }),
      () => post(endpoint, 'maintenance/hashkv', {}),
      () => post(endpoint, 'maintenance/snapshot', {}),
      () => post(endpoint, 'cluster/member/remove', { ID: members[0]?.ID }),
      () => overGrpc('Watch.Watch', { create_request: { key: Buffer.from('early'), start_revision: 1 } }),
      () => overGrpc('KV.RangeStream', { key: Buffer.from('early'), serializable: true }),
    ];
    // A busy machine may need longer to add the node than a call waits.
    const responses = calls.map(async (call) => {
      let response = '';
      await until(async () => !/no leader|timed out/.test((response = await call())), 'the node responds');
      return response;
    });
    await using native = connect([`ws://${address}`]);
    const failureOf = (call: Promise<unknown>): Promise<unknown> =>
      call.then(
        () => 'served',
        (error: unknown) => (error as RaftError).code,
      );
    const watched = async (): Promise<void> => {
      for await (const event of native.watch({ key: 'early' }, { fromRevision: 1 }))
        throw new Error(JSON.stringify(event));
    };
    const others = Promise.all([
      failureOf(native.get('early', { level: 'local', timeout: 60_000 })),
      failureOf(watched()),
    ]);
    expect(await statusOf(`http://${http}/v1/keys/early?level=local`)).to.equal(503);
    const added = await etcdctl(
      [first],
      [...ROOT, 'member', 'add', 'n9', '--learner', `--peer-urls=http://${address}`],
    );
    expect(added.stdout).to.include(minorVersionOf('etcdctl') < 6 ? 'added to cluster' : 'added as learner to cluster');
    for (const response of await Promise.all(responses)) expect(response).to.include('user name is empty');
    expect(await others).to.deep.equal(['PERMISSION_DENIED', 'PERMISSION_DENIED']);
    expect(await statusOf(`http://${http}/v1/keys/early?level=local`)).to.equal(403);
    expect(await statusOf(`http://${endpoint}/health?serializable=true`)).to.equal(200);
  });

  it('serves the state that it had to its users, and to nobody else, after a restart without a majority', async () => {
    const token = await logIn(kvs.endpoints[0] ?? '');
    const leader = await leaderOf(kvs, token);
    const endpoint = kvs.endpoints[leader] ?? '';
    await kvs.kill(`n${1 - leader}`);
    await kvs.restart(`n${leader}`);
    await until(async () => (await statusOf(`http://${endpoint}/health?serializable=true`)) === 200, 'the node serves');
    const range = { key: KEY, serializable: true };
    const [shown, refused] = await Promise.all([
      post(endpoint, 'kv/range', range, token),
      post(endpoint, 'kv/range', range),
    ]);
    expect(shown).to.include(btoa('value'));
    expect(JSON.parse(refused)).to.have.all.keys('error', 'code', 'message');
  });
});
