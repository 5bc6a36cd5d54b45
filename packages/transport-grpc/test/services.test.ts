import { once } from 'node:events';
import { Metadata, status } from '@grpc/grpc-js';
import {
  GroupNotFoundError,
  LeadershipLostError,
  NotLeaderError,
  OverloadedError,
  UnavailableError,
  type CallContext,
  type NodeId,
  type NodeStatus,
  type ServiceRequest,
  type ServiceResponse,
  type StreamItem,
} from '@lolraft/raft-core';
import { decodeError } from '@lolraft/raft-wire/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { ERROR_TRAILER, LEADER_ADDRESS_TRAILER, LEADER_ID_TRAILER, type GrpcTransportOptions } from '../src/index.js';
import { METHODS } from '../src/methods.js';
import { Node } from './support/node.js';
import { described, GenericClient } from './support/generic-client.js';

/** A program that uses only gRPC and the .proto files. */
describe('a generic gRPC client', () => {
  let node: Node;
  let genericClient: GenericClient;

  async function start(options: GrpcTransportOptions = {}): Promise<void> {
    node = await Node.start('a', { reflection: false, ...options });
    genericClient = new GenericClient(node.target);
  }

  afterEach(async () => {
    genericClient.close();
    await node.close();
  });

  it('counts as remote behind a proxy, in calls and in streams', async () => {
    await start();
    const metadata = { 'x-forwarded-for': '192.0.2.1' };
    const { error } = await genericClient.call('query', { group: 'main', linearizable: {} }, { metadata });
    expect(error).to.include({ code: status.PERMISSION_DENIED });
    expect(error?.details).to.include('a proxy has set x-forwarded-for').and.not.include('keep it on loopback');
    const headers = Metadata.fromHttp2Headers(metadata);
    for (const open of [() => genericClient.raft['pipeline']!(headers), () => genericClient.link['connect']!(headers)])
      expect((await once(open(), 'error'))[0]).to.include({ code: status.PERMISSION_DENIED });
    expect([node.calls, node.refused.length]).to.deep.equal([0, 3]);
    expect(await genericClient.call('query', { group: 'main', linearizable: {} })).to.have.property('response');
  });

  it('is served behind a proxy with insecure', async () => {
    await start({ insecure: true });
    expect(
      await genericClient.call('query', { group: 'main', linearizable: {} }, { metadata: { via: '2 proxy' } }),
    ).to.have.property('response');
  });

  it('finds a method for each kind of request, and no other', () => {
    const service = described['lol.v1.Raft'] as Record<string, { path: string; responseStream: boolean }>;
    const inProto = Object.values(service).map(({ path, responseStream }) => ({ path, responseStream }));
    const ours = METHODS.map(({ definition: { path, responseStream } }) => ({ path, responseStream }));
    expect(inProto).to.have.deep.members([...ours, { path: '/lol.v1.Raft/Pipeline', responseStream: true }]);
    return start();
  });

  it('writes, reads and administers by unary calls', async () => {
    await start();
    const requests: ServiceRequest[] = [];
    node.onCallWith = async (request): Promise<ServiceResponse> => {
      requests.push(structuredClone(request));
      if (request.type === 'write') return { type: 'write', index: 7, value: request.payload.slice().reverse() };
      if (request.type === 'transferLeadership') return { type: request.type, leader: 'n2' as NodeId, term: 3 };
      if (request.type === 'tune') return { type: 'tune', settings: [{ name: 'a.b', value: Infinity, scope: 'node' }] };
      return { type: 'takeSnapshot', index: 9, size: 10 };
    };
    const write = await genericClient.call('write', {
      group: 'main',
      session: 1,
      sequence: 2,
      payload: Buffer.from('abc'),
    });
    expect(write.response).to.deep.include({ index: 7 });
    expect(write.response.value.toString()).to.equal('cba');
    expect((await genericClient.call('takeSnapshot', { group: 'main' })).response).to.deep.include({
      index: 9,
      size: 10,
    });
    expect((await genericClient.call('transferLeadership', { group: 'main', target: 'n2' })).response.leader).to.equal(
      'n2',
    );
    const { response } = await genericClient.call('tune', { group: 'main', settings: [{ name: 'a.b', number: 5 }] });
    expect(response.settings[0].number).to.equal(Infinity);
    expect(requests.map(({ type }) => type)).to.deep.equal(['write', 'takeSnapshot', 'transferLeadership', 'tune']);
  });

  it('receives a failure as a status, with the complete error in the trailers', async () => {
    await start();
    const fail = async (error: Error) => {
      node.onCallWith = () => Promise.reject(error);
      return (await genericClient.call('query', { group: 'main', linearizable: {} })).error;
    };
    const notLeader = await fail(new NotLeaderError({ id: 'n2', address: 'grpc://h:1' }));
    expect(notLeader?.code).to.equal(status.FAILED_PRECONDITION);
    expect(notLeader?.metadata.get(LEADER_ID_TRAILER)).to.deep.equal(['n2']);
    expect(notLeader?.metadata.get(LEADER_ADDRESS_TRAILER)).to.deep.equal(['grpc://h:1']);
    const [trailer] = notLeader?.metadata.get(ERROR_TRAILER) ?? [];
    expect(decodeError(trailer as Buffer)).to.deep.include({
      code: 'NOT_LEADER',
      outcome: 'not_applied',
      leader: { id: 'n2', address: 'grpc://h:1' },
    });
    expect((await fail(new OverloadedError('full')))?.code).to.equal(status.RESOURCE_EXHAUSTED);
    expect((await fail(new GroupNotFoundError('g')))?.code).to.equal(status.NOT_FOUND);
    expect((await fail(new LeadershipLostError()))?.code).to.equal(status.ABORTED);
    const bug = await fail(new Error('a secret'));
    expect(bug?.code).to.equal(status.INTERNAL);
    expect(bug?.message).not.to.include('secret');
    expect(node.refused.some((line) => line.includes('a secret'))).to.equal(true);
  });

  it('receives UNAVAILABLE only for calls without effect, since clients retry it automatically', async () => {
    await start();
    for (const [outcome, code] of [
      ['not_applied', status.UNAVAILABLE],
      ['unknown', status.UNKNOWN],
    ] as const) {
      node.onCallWith = () => Promise.reject(new UnavailableError('gone', outcome));
      expect((await genericClient.call('write', { group: 'main', payload: Buffer.of(1) })).error?.code).to.equal(code);
    }
  });

  it('is refused on a protocol violation', async () => {
    await start();
    let calls = 0;
    node.onCallWith = async () => {
      calls++;
      return { type: 'write', index: 1, value: new Uint8Array() };
    };
    const group = await genericClient.call('write', { group: 'no group!', payload: Buffer.of(1) });
    expect(group.error?.code).to.equal(status.INVALID_ARGUMENT);
    const level = await genericClient.call('query', { group: 'main' });
    expect(level.error?.code).to.equal(status.INVALID_ARGUMENT);
    const metadata = { authorization: `Bearer ${'x'.repeat(17_000)}` };
    const long = await genericClient.call('write', { group: 'main', payload: Buffer.of(1) }, { metadata });
    expect(long.error?.code).to.equal(status.INVALID_ARGUMENT);
    expect(long.error?.message).not.to.include('xxx');
    expect(calls).to.equal(0);
  });

  it('passes its deadline, trace, credential and cancellation to the handler', async () => {
    await start();
    let seen: CallContext | undefined;
    let aborted = 0;
    node.onCallWith = (_request, context) => {
      seen = context;
      return new Promise((_resolve, reject) => {
        context.signal.addEventListener('abort', () => {
          aborted++;
          reject(context.signal.reason as Error);
        });
      });
    };
    const metadata = { authorization: 'Bearer abc.def', traceparent: '00-1-2-01', tracestate: 'a=1,b=2' };
    const { error } = await genericClient.call('status', { group: 'main' }, { metadata, deadline: 300 });
    expect(error?.code).to.equal(status.DEADLINE_EXCEEDED);
    expect(seen).to.deep.include({ credential: 'abc.def', traceparent: '00-1-2-01', tracestate: 'a=1,b=2' });
    expect(seen?.remaining).to.be.within(0, 300);
    await until(() => aborted === 1, 'the handler is notified of the deadline');
    const call = genericClient.raft['status']!({ group: 'main' }, () => undefined);
    seen = undefined;
    await until(() => seen !== undefined, 'the handler is called');
    call.cancel();
    await until(() => aborted === 2, 'the handler is notified of the cancellation');
  });

  it('is refused as overloaded above the limits of a connection', async () => {
    await start({ limits: { maxCalls: 2 } });
    const release: (() => void)[] = [];
    node.onCallWith = () =>
      new Promise((resolve) => release.push(() => resolve({ type: 'query', index: 1, value: new Uint8Array() })));
    const query = { group: 'main', linearizable: {} };
    const two = [genericClient.call('query', query), genericClient.call('query', query)];
    await until(() => release.length === 2, 'both reach the handler');
    expect((await genericClient.call('query', query)).error?.code).to.equal(status.RESOURCE_EXHAUSTED);
    for (const each of release) each();
    for (const { response } of await Promise.all(two)) expect(response.index).to.equal(1);
    node.onCallWith = async () => ({ type: 'query', index: 2, value: new Uint8Array() });
    expect((await genericClient.call('query', query)).response.index).to.equal(2);
  });

  it('is refused above the byte limit of a connection, unless nothing else is in flight', async () => {
    await start({ limits: { maxCallBytes: 10_000 } });
    const release: (() => void)[] = [];
    node.onCallWith = () =>
      new Promise((resolve) => release.push(() => resolve({ type: 'write', index: 1, value: undefined })));
    const write = { group: 'main', payload: Buffer.alloc(20_000) };
    const first = genericClient.call('write', write);
    await until(() => release.length === 1, 'the handler is called');
    expect((await genericClient.call('write', write)).error?.code).to.equal(status.RESOURCE_EXHAUSTED);
    release[0]?.();
    expect((await first).response.index).to.equal(1);
    const second = genericClient.call('write', write);
    await until(() => release.length === 2, 'the handler is called once there is capacity');
    release[1]?.();
    await second;
  });

  it('streams a snapshot with backpressure, and stops it by cancelling', async () => {
    await start();
    let made = 0;
    let returned = false;
    node.onStreamWith = async function* (): AsyncGenerator<StreamItem> {
      try {
        for (;;) {
          const bytes = new Uint8Array(64 * 1024).fill(made);
          yield { type: 'snapshotPart', index: 1, size: 2 ** 40, offset: made++ * bytes.length, bytes };
        }
      } finally {
        returned = true;
      }
    };
    const stream = genericClient.raft['readSnapshot']!({ group: 'main' });
    const offsets: number[] = [];
    stream.on('error', () => undefined);
    await new Promise<void>((resolve) => {
      stream.on('data', (part: { offset?: number }) => {
        offsets.push(part.offset ?? 0);
        if (offsets.length === 3) {
          stream.pause();
          resolve();
        }
      });
    });
    expect(offsets).to.deep.equal([0, 1, 2].map((i) => i * 64 * 1024));
    // The stream stalls once the windows and buffers of both sides are full.
    let before = -1;
    await until(() => {
      const still = made === before;
      before = made;
      return still;
    }, 'it stands still');
    expect(made).to.be.below(400);
    expect(returned).to.equal(false);
    stream.cancel();
    await until(() => returned, 'the source is put away');
  });

  it('pipelines calls on one stream, gets a keep-alive, and gets all responses after a half-close', async () => {
    await start();
    const release: (() => void)[] = [];
    node.onCallWith = (request) =>
      new Promise((resolve) =>
        release.push(() => resolve({ type: 'write', index: 1, value: (request as { payload: Uint8Array }).payload })),
      );
    const stream = genericClient.raft['pipeline']!();
    const frames: { replies: { id: number; write: { value: Buffer } }[] }[] = [];
    let ended: number | undefined;
    stream.on('data', (frame: (typeof frames)[number]) => frames.push(frame));
    stream.on('error', () => undefined);
    stream.on('status', ({ code }: { code: number }) => (ended = code));
    stream.write({});
    await until(() => frames.length === 1, 'the sign of life has come');
    expect(frames[0]?.replies ?? []).to.deep.equal([]);
    const call = (id: number) => ({ id, write: { group: 'main', payload: Buffer.of(id) } });
    stream.write({ calls: [call(1), call(2)] });
    stream.write({ calls: [call(3)] });
    stream.end();
    await until(() => release.length === 3, 'all reach the handler');
    expect(ended).to.equal(undefined);
    for (const each of release.reverse()) each();
    await until(() => ended !== undefined, 'it has ended');
    expect(ended).to.equal(status.OK);
    const replies = frames.flatMap((frame) => frame.replies ?? []);
    expect(replies.map(({ id, write }) => [id, ...write.value])).to.have.deep.members([
      [1, 1],
      [2, 2],
      [3, 3],
    ]);
  });

  it('receives the reason for a protocol error on the stream', async () => {
    await start();
    const stream = genericClient.raft['pipeline']!();
    let end: { code: number; details: string } | undefined;
    stream.on('data', () => undefined);
    stream.on('error', () => undefined);
    stream.on('status', (status: typeof end) => (end = status));
    stream.write({ calls: [{ id: 0, status: { group: 'main' } }] });
    await until(() => end !== undefined, 'it has ended');
    expect(end?.code).to.equal(status.INVALID_ARGUMENT);
    expect(end?.details).to.include('id 0');
  });

  it('sees calls in flight settle while the node closes, and then cannot connect', async () => {
    await start();
    let respond: (() => void) | undefined;
    node.onCallWith = () =>
      new Promise((resolve) => (respond = () => resolve({ type: 'query', index: 5, value: new Uint8Array() })));
    const query = { group: 'main', linearizable: {} };
    const pending = genericClient.call('query', query);
    await until(() => respond !== undefined, 'the handler is called');
    let late = 0;
    const closing = node.close();
    node.onCallWith = async () => ({ type: 'query', index: ++late, value: new Uint8Array() });
    // Later calls are refused or cannot connect. Earlier calls get time to finish.
    expect((await genericClient.call('query', query)).error?.code).to.be.oneOf([
      status.RESOURCE_EXHAUSTED,
      status.UNAVAILABLE,
    ]);
    expect(late).to.equal(0);
    respond?.();
    expect((await pending).response.index).to.equal(5);
    await closing;
    expect((await genericClient.call('query', query)).error?.code).to.equal(status.UNAVAILABLE);
  });
});

describe('the health service', () => {
  it('reports whether the node and each group are serving, and other names as unknown', async () => {
    const { loadPackageDefinition, credentials } = await import('@grpc/grpc-js');
    const { loadSync } = await import('@grpc/proto-loader');
    const { protoPath } = await import('grpc-health-check');
    const node = await Node.start('a', { reflection: false });
    let failure: string | undefined;
    node.onCallWith = async (request) => {
      if (request.type !== 'status') throw new Error('expected a status request');
      if (request.group !== 'main') throw new GroupNotFoundError(request.group);
      return { type: 'status', status: { failure } as NodeStatus };
    };
    const loaded = loadPackageDefinition(loadSync(protoPath, { enums: String })) as any;
    const health = new loaded.grpc.health.v1.Health(node.target, credentials.createInsecure());
    const check = (service: string): Promise<string> =>
      new Promise((resolve) =>
        health.check({ service }, (error: { code: number } | null, respond: { status: string }) =>
          resolve(error === null ? respond.status : status[error.code]!),
        ),
      );
    try {
      expect(await check('')).to.equal('SERVING');
      expect(await check('lol.v1.Raft')).to.equal('SERVING');
      expect(await check('lol.v1.Raft/main')).to.equal('SERVING');
      expect(await check('lol.v1.Raft/other')).to.equal('NOT_FOUND');
      expect(await check('lol.v1.Raft/no group!')).to.equal('NOT_FOUND');
      expect(await check('somebody')).to.equal('NOT_FOUND');
      const seen: string[] = [];
      const watch = health.watch({ service: 'lol.v1.Raft/main' });
      watch.on('data', (respond: { status: string }) => seen.push(respond.status));
      watch.on('error', () => undefined);
      await until(() => seen.length === 1, 'the watch has begun');
      failure = 'its app has failed';
      await until(() => seen.length === 2, 'it is notified of the failure');
      expect(await check('lol.v1.Raft/main')).to.equal('NOT_SERVING');
      expect(seen).to.deep.equal(['SERVING', 'NOT_SERVING']);
      failure = undefined;
      const open: string[] = [];
      let isOver = false;
      const other = health.watch({ service: '' });
      other.on('data', (respond: { status: string }) => open.push(respond.status));
      other.on('error', () => undefined);
      other.on('end', () => (isOver = true));
      await until(() => open.length === 1, 'the other watch has begun');
      await node.close();
      await until(() => isOver, 'it is notified that the node closes');
      expect(open).to.deep.equal(['SERVING', 'NOT_SERVING']);
    } finally {
      health.close();
      await node.close();
    }
  });
});
