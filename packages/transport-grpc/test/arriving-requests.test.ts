import { Server, ServerCredentials, status } from '@grpc/grpc-js';
import { until } from '@lolraft/tool-process-kit';
import type { ClientMemory } from '@lolraft/transport-kit';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { once } from 'node:events';
import { type ClientHttp2Stream, connect, constants } from 'node:http2';
import { setImmediate } from 'node:timers/promises';
import { promisify } from 'node:util';
import { gzipSync } from 'node:zlib';
import { PIPELINE } from '../src/methods.js';
import { ArrivingRequests } from '../src/serve/arriving-requests.js';
import { MessageBoundaries } from '../src/serve/message-boundaries.js';
import { Mutex } from '../src/serve/mutex.js';
import { Node } from './support/node.js';
import { GenericClient } from './support/generic-client.js';

const MIB = 2 ** 20;
const UNARY = '/lol.v1.Raft/Write';

/** Each account may hold 1 MiB and one more addition. */
class Memory implements ClientMemory {
  bytes = 0;
  peak = 0;
  readonly evictions: (() => void)[] = [];

  openAccount(_kind?: string, evict?: () => void) {
    let held = 0;
    if (evict !== undefined) this.evictions.push(evict);
    return {
      allows: () => held < MIB,
      add: (bytes: number) => {
        held += bytes;
        this.bytes += bytes;
        this.peak = Math.max(this.peak, this.bytes);
      },
    };
  }
}

function message(body: Buffer, isCompressed = false): Buffer {
  const prefix = Buffer.of(Number(isCompressed), 0, 0, 0, 0);
  prefix.writeUInt32BE(body.length, 1);
  return Buffer.concat([prefix, body]);
}

const UNFINISHED = message(Buffer.alloc(300_000)).subarray(0, -1);

interface RawCall {
  readonly stream: ClientHttp2Stream;
  code?: status;
}

describe('requests that arrive over gRPC', () => {
  const cleanups: (() => unknown)[] = [];
  afterEach(async () => {
    for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
  });

  function dial(port: number) {
    const session = connect(`http://127.0.0.1:${port}`);
    cleanups.push(() => session.destroy());
    const start = (path: string, bytes: Buffer, headers = {}): RawCall => {
      const stream = session.request({
        ':method': 'POST',
        ':path': path,
        'content-type': 'application/grpc',
        ...headers,
      });
      const call: RawCall = { stream };
      // The tests read the code of a reset from the stream.
      stream.on('error', () => undefined);
      stream.on('response', (response) => (call.code = Number(response['grpc-status'])));
      stream.resume().write(bytes);
      return call;
    };
    return { session, start };
  }

  /** A server whose calls never end, with a clock that the test moves. */
  async function serve({ hasBudget = true } = {}) {
    const memory = new Memory();
    const seen = { now: 0, calls: 0, messages: 0 };
    const arriving = new ArrivingRequests({ memory: hasBudget ? memory : undefined, now: () => seen.now });
    const server = new Server({ interceptors: [arriving.interceptor] });
    server.addService(
      { unary: { ...PIPELINE, path: UNARY, requestStream: false, responseStream: false }, pipeline: PIPELINE },
      { unary: () => seen.calls++, pipeline: (call: NodeJS.EventEmitter) => call.on('data', () => seen.messages++) },
    );
    cleanups.push(() => server.forceShutdown());
    const port = await promisify(server.bindAsync.bind(server))('127.0.0.1:0', ServerCredentials.createInsecure());
    return { memory, seen, arriving, ...dial(port) };
  }

  it('hold no more than the share of their connection, while another is served', async () => {
    const memory = new Memory();
    const node = await Node.start('a', { reflection: false, clientMemory: memory });
    cleanups.push(() => node.close());
    const { session, start } = dial(node.port);
    const calls = Array.from({ length: 27 }, (_, i) => start(i % 6 === 0 ? PIPELINE.path : UNARY, UNFINISHED));
    await until(() => calls.filter(({ stream }) => !stream.closed).length <= 3, 'at most three are left');
    expect(memory.peak).to.be.within(MIB, MIB + 70_000);
    expect(calls.map(({ code }) => code)).to.include(status.RESOURCE_EXHAUSTED);
    const other = new GenericClient(node.target);
    cleanups.push(() => other.close());
    expect((await other.call('write', { group: 'default', payload: Buffer.alloc(500_000) })).error).to.equal(undefined);
    expect(node.calls).to.equal(1);
    session.destroy();
    await until(() => memory.bytes === 0, 'all memory is released');
  });

  it('leave no listener on their connection, which would keep their messages', async () => {
    const node = await Node.start('a', { reflection: false });
    const warnings: string[] = [];
    const onWarning = ({ name }: Error): number => warnings.push(name);
    process.on('warning', onWarning);
    cleanups.push(
      () => node.close(),
      () => process.off('warning', onWarning),
    );
    const { start } = dial(node.port);
    for (let i = 0; i < 20; i++) {
      const { stream } = start(PIPELINE.path, Buffer.of(0));
      await once(stream, 'response');
      stream.close(constants.NGHTTP2_CANCEL);
    }
    expect(warnings).to.not.include('MaxListenersExceededWarning');
  });

  it('count until their calls end, and do not run if they do not fit', async () => {
    const { memory, seen, start } = await serve();
    const complete = message(Buffer.alloc(600_000));
    for (const count of [1, 2]) {
      start(UNARY, complete).stream.end();
      await until(() => seen.calls === count, 'it runs');
    }
    const third = start(UNARY, complete);
    third.stream.end();
    await until(() => third.code !== undefined || seen.calls > 2, 'it is refused or runs');
    expect([third.code, seen.calls, memory.bytes]).to.deep.equal([status.RESOURCE_EXHAUSTED, 2, 1_200_000]);
  });

  it('count with their decompressed size, and do not run if that does not fit', async () => {
    const { memory, seen, start } = await serve();
    const compressed = message(gzipSync(Buffer.alloc(500_000)), true);
    const calls = Array.from({ length: 20 }, () => start(UNARY, compressed, { 'grpc-encoding': 'gzip' }));
    for (const { stream } of calls) stream.end();
    const refused = (): number => calls.filter(({ code }) => code === status.RESOURCE_EXHAUSTED).length;
    await until(() => seen.calls + refused() >= calls.length, 'each runs or is refused');
    expect([seen.calls, memory.bytes]).to.deep.equal([3, 1_500_000]);
  });

  it('are decompressed after others that are not valid', async () => {
    const { seen, start } = await serve();
    const valid = gzipSync(Buffer.alloc(1_000));
    const bodies = [
      valid.subarray(0, -9),
      Buffer.alloc(0),
      Buffer.from('text'),
      Buffer.concat([valid, Buffer.alloc(9)]),
    ];
    for (const body of bodies) start(UNARY, message(body, true), { 'grpc-encoding': 'gzip' }).stream.end();
    start(PIPELINE.path, message(valid, true), { 'grpc-encoding': 'gzip' });
    await until(() => seen.messages === 1, 'the valid one has arrived');
  });

  it('are decompressed one at a time, and not if their call ends while they wait', async () => {
    const [mutex, gone] = [new Mutex(), {}];
    let running = 0;
    const task = async (): Promise<number> => {
      const others = running++;
      await setImmediate();
      running--;
      return others;
    };
    const results = [{}, gone, {}, {}].map((owner) => mutex.run(owner, task));
    mutex.cancel(gone);
    expect(await Promise.all(results)).to.deep.equal([0, undefined, 0, 0]);
  });

  for (const cause of ['their deadline', 'an eviction'])
    it(`end by ${cause} if they are unfinished, unlike complete requests and idle streams`, async () => {
      const { memory, seen, arriving, session, start } = await serve();
      const small = message(Buffer.alloc(10));
      const [complete, idle] = [start(UNARY, small), start(PIPELINE.path, small)];
      complete.stream.end();
      await until(() => seen.calls + seen.messages === 2, 'both have arrived');
      const [unary, streaming] = [start(UNARY, UNFINISHED), start(PIPELINE.path, UNFINISHED)];
      await until(() => memory.bytes > 2 * UNFINISHED.length, 'all has arrived');
      arriving.tick();
      seen.now = 60_000;
      arriving.tick();
      expect(memory.bytes).to.be.above(2 * UNFINISHED.length);
      seen.now++;
      if (cause === 'their deadline') arriving.tick();
      else for (const evict of memory.evictions) evict();
      expect(memory.bytes).to.equal(10);
      await until(() => unary.stream.closed && streaming.stream.closed, 'both are closed');
      expect(unary.code).to.equal(status.RESOURCE_EXHAUSTED);
      expect(streaming.stream.rstCode).to.equal(constants.NGHTTP2_ENHANCE_YOUR_CALM);
      session.settings({});
      await once(session, 'localSettings');
      expect([complete.stream.closed, idle.stream.closed]).to.deep.equal([false, false]);
    });

  it('may share a slow link for minutes, but not stand still or trickle, also without a budget', async () => {
    const { seen, arriving, session, start } = await serve({ hasBudget: false });
    const begin = (): RawCall => start(UNARY, message(Buffer.alloc(3 * MIB)).subarray(0, 9));
    const [still, moving] = [begin(), [begin(), begin(), begin()]];
    const advance = async (bytes: number): Promise<void> => {
      for (const { stream } of moving) await new Promise((resolve) => stream.write(Buffer.alloc(bytes), resolve));
      await new Promise((resolve) => session.ping(resolve));
      seen.now += 50_000;
      arriving.tick();
    };
    for (let i = 0; i < 4; i++) await advance(400_000);
    await until(() => still.stream.closed, 'the one that stands still is closed');
    expect(moving.filter(({ code }) => code !== undefined)).to.have.length(0);
    for (let i = 0; i < 2; i++) await advance(100);
    await until(() => moving.every(({ code }) => code === status.RESOURCE_EXHAUSTED), 'the others are refused');
  });

  it('do not run after they were refused, although their message is complete', async () => {
    const { memory, seen, arriving, start } = await serve();
    const late = start(UNARY, message(Buffer.alloc(10)));
    await until(() => memory.bytes === 10, 'it has arrived');
    arriving.tick();
    seen.now = 60_001;
    arriving.tick();
    await until(() => late.stream.closed, 'it is closed');
    start(PIPELINE.path, message(Buffer.alloc(1)));
    await until(() => seen.messages === 1, 'a later message has arrived');
    expect([late.code, seen.calls]).to.deep.equal([status.RESOURCE_EXHAUSTED, 0]);
  });

  it('are delimited correctly however they are split into chunks', () => {
    const bytes = Buffer.concat([0, 300, 0, 1].map((length) => message(Buffer.alloc(length, 1))));
    for (let step = 1; step < 12; step++) {
      const boundaries = new MessageBoundaries();
      let sum = 0;
      for (let at = 0; at < bytes.length; at += step) sum += boundaries.read(bytes.subarray(at, at + step)) ?? 0;
      expect([sum, boundaries.isWithinMessage]).to.deep.equal([301, false]);
    }
  });
});
