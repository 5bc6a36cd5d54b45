import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { Writable } from 'node:stream';
import { mock } from 'node:test';
import { SocketCaller, Peer } from '../../src/api/grpc/caller.js';
import type { GrpcMethod, GrpcStreamMethod } from '../../src/api/grpc/contract.js';
import { withPrefix } from '../../src/api/grpc/messages.js';
import { GrpcServer } from '../../src/api/grpc/server.js';
import { GrpcStatus } from '../../src/api/grpc/status.js';
import { StreamCall } from '../../src/api/grpc/stream-call.js';
import { UnaryCall } from '../../src/api/grpc/unary-call.js';
import { Http2Connection, type Http2Handler } from '../../src/api/http2/connection.js';
import { ErrorCode, Flag, FrameType, numberPayload, PREFACE } from '../../src/api/http2/frames.js';
import { headerBlock } from '../../src/api/http2/headers.js';
import { DRAIN_MS, MemoryAccount, MemoryBudget, STALL_MS } from '../../src/api/memory/memory-budget.js';
import { CHECK_INTERVAL_MS, RESPONSE_TIMEOUT_CHECKS } from '../../src/api/http2/timeouts.js';
import { nextTurn, RawClient } from './support.js';

const MIB = 1024 * 1024;
const REQUEST_TIMEOUT_CHECKS = 60_000 / CHECK_INTERVAL_MS;
const BUDGET = 4 * MIB;
const FRAME = Buffer.alloc(16_384);
const DEPS = {
  budget: { maxBytes: 8 * MIB },
  failureOf: () => ({ code: GrpcStatus.INTERNAL, message: 'failed' }),
  stopped: () => new Error('stopped'),
};

/** A request for a response of so many bytes. */
const request = (bytes: number): Uint8Array => withPrefix(numberPayload(bytes));

/** `/unary` is a unary call. On any other path, each message gets a response of the size that it requests. */
function connect(memory = new MemoryBudget(BUDGET)) {
  const client = new RawClient();
  const seen = { messages: 0, ends: 0 };
  const method: GrpcStreamMethod = {
    open: (_, reader) => ({
      receive: (message) => {
        seen.messages++;
        const bytes = Buffer.from(message).readUInt32BE();
        if (bytes > 0) reader.send(Buffer.alloc(bytes));
      },
      inputEnded: () => reader.end(),
      drained: () => undefined,
      end: () => seen.ends++,
    }),
  };
  const connection = new Http2Connection(
    client.socket,
    {
      open: (stream, headers) => {
        const caller = new SocketCaller(headers, new Peer(client.socket));
        return headers.get(':path') === '/unary'
          ? new UnaryCall(stream, { handle: () => Promise.resolve(Buffer.alloc(++seen.messages)) }, caller, DEPS)
          : new StreamCall(stream, method, caller, DEPS);
      },
      closed: () => undefined,
      onFault: (error) => expect.fail(String(error)),
    },
    memory,
  );
  client.write(PREFACE);
  const data = (stream: number, bytes: Uint8Array): void => {
    for (let at = 0; at < bytes.length; at += FRAME.length)
      client.send(FrameType.Data, 0, stream, bytes.subarray(at, at + FRAME.length));
  };
  return {
    ...{ client, seen, memory, data },
    start: (stream: number, bytes: Uint8Array, path = '/stream'): void => {
      client.open(stream, path);
      data(stream, bytes);
    },
    credit: (stream: number, bytes: number): void => {
      for (const id of [0, stream]) client.send(FrameType.WindowUpdate, 0, id, numberPayload(bytes));
    },
    check: async (times: number): Promise<void> => {
      for (let i = 0; i < times; i++) connection.checkTimeouts();
      await nextTurn();
    },
    resets: (stream: number): number[] => client.numbers(FrameType.Reset, stream),
  };
}

/** Keeps the budget under pressure for one period. `meanwhile` runs after the period has begun. */
async function staysShort(memory: MemoryBudget, meanwhile = (): void => undefined): Promise<void> {
  mock.timers.enable({ apis: ['setTimeout'] });
  try {
    memory.free = BUDGET * 0.3;
    memory.check();
    meanwhile();
    mock.timers.tick(DRAIN_MS);
  } finally {
    mock.timers.reset();
  }
  await nextTurn();
}

describe('the limits of an HTTP/2 connection', () => {
  it('keep one connection with unfinished requests from starving another, and release its memory', async () => {
    const greedy = connect();
    const unfinished = withPrefix(Buffer.alloc(400_000)).subarray(0, -1);
    for (let id = 1; id < 40; id += 2) greedy.start(id, unfinished, id % 4 === 1 ? '/unary' : '/stream');
    await nextTurn();
    expect(greedy.resets(5)).to.deep.equal([ErrorCode.EnhanceYourCalm]);
    expect(greedy.memory.free).to.be.at.least(BUDGET * 0.75);
    const other = connect(greedy.memory);
    other.start(1, withPrefix(Buffer.alloc(900_000)));
    expect(other.seen.messages).to.equal(1);
    for (const { client } of [greedy, other]) client.socket.destroy();
    await until(() => greedy.memory.free === BUDGET, 'all memory is released');
  });

  it('hold for all connections together, and still let small calls through', () => {
    const memory = new MemoryBudget(BUDGET);
    for (let i = 0; i < 8; i++) connect(memory).start(1, withPrefix(Buffer.alloc(MIB)).subarray(0, 900_000));
    expect(memory.free).to.be.above(0);
    memory.free = 0;
    const small = connect(memory);
    small.start(1, withPrefix(Buffer.alloc(30_000)));
    expect(small.seen.messages).to.equal(1);
  });

  it('give long requests their credit in turn, and do not count that wait against the client', async () => {
    const { client, start, data, check, seen, resets } = connect();
    const message = withPrefix(Buffer.alloc(600_000));
    const hasCredit = (id: number): boolean => client.numbers(FrameType.WindowUpdate, id).length > 0;
    for (const id of [1, 3, 5]) start(id, message.subarray(0, 60_000), '/unary');
    await nextTurn();
    expect([1, 3, 5].map(hasCredit)).to.deep.equal([true, false, false]);
    for (const id of [1, 3, 5]) {
      await until(() => hasCredit(id), 'it is its turn');
      await check(REQUEST_TIMEOUT_CHECKS - 1);
      data(id, message.subarray(60_000));
      client.send(FrameType.Data, Flag.EndStream, id, Buffer.alloc(0));
    }
    expect([seen.messages, [1, 3, 5].flatMap(resets)]).to.deep.equal([3, []]);
  });

  it('evict only unfinished requests if other connections need the memory', async () => {
    const { start, memory, resets } = connect();
    start(1, withPrefix(Buffer.alloc(600_000)).subarray(0, 60_000), '/unary');
    start(3, withPrefix(Buffer.alloc(10)));
    for (let id = 5; id < 50; id += 2) start(id, Buffer.alloc(0));
    await nextTurn();
    expect(memory.holders.size).to.equal(1);
    await staysShort(memory);
    expect([1, 3, 5].map(resets)).to.deep.equal([[ErrorCode.EnhanceYourCalm], [], []]);
  });

  it('spare a new request among many idle streams, and still evict a stalled connection', async () => {
    const { start, memory, resets } = connect();
    for (let id = 1; id < 1_100; id += 2) start(id, Buffer.alloc(0));
    const evict = mock.fn();
    new MemoryAccount(memory, 'responses', evict).add(100_000);
    await staysShort(memory, () => start(1_501, withPrefix(Buffer.alloc(600_000)).subarray(0, 60_000), '/unary'));
    expect([resets(1_501), evict.mock.callCount()]).to.deep.equal([[], 1]);
  });

  it('also evict the requests that wait for credit behind a stalled one', async () => {
    const { start, memory, resets } = connect();
    for (const id of [1, 3, 5]) start(id, withPrefix(Buffer.alloc(600_000)).subarray(0, 60_000), '/unary');
    await staysShort(memory);
    expect([1, 3, 5].flatMap(resets)).to.have.length(3);
  });

  it('shrink the reservation of a complete request to its size', async () => {
    const server = new GrpcServer({
      ...DEPS,
      methods: new Map(),
      maxRequestBytes: 1,
      memory: new MemoryBudget(BUDGET),
      onFault: (error) => expect.fail(String(error)),
    });
    const client = new RawClient();
    server.accept(client.socket, { maxBodyBytes: BUDGET, respond: () => new Promise(() => undefined) });
    client.write(PREFACE);
    for (const id of [1, 3, 5]) {
      client.send(FrameType.Headers, Flag.EndHeaders, id, headerBlock([[':path', '/']]));
      for (let i = 0; i < 3; i++) client.send(FrameType.Data, 0, id, Buffer.alloc(16_000));
    }
    await nextTurn();
    expect([3, 5].flatMap((id) => client.numbers(FrameType.WindowUpdate, id))).to.deep.equal([]);
    // The second request ends while it waits for credit.
    for (const id of [3, 1]) client.send(FrameType.Data, Flag.EndStream, id, Buffer.alloc(0));
    await nextTurn();
    expect(client.numbers(FrameType.WindowUpdate, 5)).to.have.length(1);
  });

  it('do not run a request that they refuse', async () => {
    const { client, start, memory, seen, resets } = connect();
    const message = withPrefix(Buffer.alloc(70_000));
    start(1, message.subarray(0, -1), '/unary');
    memory.free = 0;
    client.send(FrameType.Data, Flag.EndStream, 1, message.subarray(-1));
    await nextTurn();
    expect(resets(1)).to.deep.equal([ErrorCode.EnhanceYourCalm]);
    expect(seen.messages).to.equal(0);
  });

  it('end unfinished requests after the timeout, but no idle or busy stream', async () => {
    const { start, data, check, resets } = connect();
    start(1, request(0), '/unary');
    start(3, withPrefix(FRAME).subarray(0, 9));
    start(5, request(0));
    start(7, request(0).subarray(0, 4));
    for (let i = 0; i <= REQUEST_TIMEOUT_CHECKS; i++) {
      expect([1, 3].flatMap(resets)).to.deep.equal([]);
      data(3, Buffer.alloc(1));
      data(7, Buffer.concat([request(0).subarray(4), request(0).subarray(0, 4)]));
      await check(1);
    }
    expect([1, 3, 5, 7].map(resets)).to.deep.equal([[ErrorCode.Cancel], [ErrorCode.Cancel], [], []]);
  });

  it('let requests share a slow link for minutes, but end one that stands still', async () => {
    const { start, data, check, resets } = connect(new MemoryBudget());
    for (const id of [1, 3, 5]) start(id, withPrefix(Buffer.alloc(1_500_000)).subarray(0, 40_000), '/unary');
    for (let i = 0; i < 2 * REQUEST_TIMEOUT_CHECKS; i++) {
      await check(1);
      for (const id of [1, 3]) data(id, Buffer.alloc(55_000));
    }
    expect([1, 3, 5].map(resets)).to.deep.equal([[], [], [ErrorCode.Cancel]]);
  });

  it('deliver no messages of a stream, and return no credit, while its output is queued', async () => {
    const { client, start, data, credit, seen } = connect();
    start(1, request(100_000));
    data(1, withPrefix(Buffer.alloc(60_000)));
    start(3, request(0));
    await nextTurn();
    expect(seen.messages).to.equal(2);
    expect(client.numbers(FrameType.WindowUpdate, 1)).to.deep.equal([]);
    credit(1, 100_000);
    await nextTurn();
    expect(seen.messages).to.equal(3);
    expect(client.numbers(FrameType.WindowUpdate, 1)).to.have.length(1);
  });

  it('end a connection that ignores the window of a stream', async () => {
    const { client, start, data } = connect(new MemoryBudget());
    start(1, request(100_000));
    data(1, Buffer.alloc(MIB));
    await nextTurn();
    expect(client.numbers(FrameType.GoAway, 0)).to.deep.equal([ErrorCode.FlowControl]);
  });

  it('deliver no input of a connection while much of its output is queued', async () => {
    const { client, start, data, credit, seen } = connect();
    for (const id of [1, 3]) start(id, request(400_000));
    start(5, request(0));
    data(99, Buffer.alloc(5 * MIB));
    await nextTurn();
    expect(seen.messages).to.equal(2);
    expect(client.numbers(FrameType.WindowUpdate, 0), 'only the first window').to.have.length(1);
    credit(1, MIB);
    await until(() => seen.messages === 3 && client.numbers(FrameType.WindowUpdate, 0).length === 2, 'input resumes');
  });

  it('end a connection that ignores its own window', () => {
    const { client, start, data } = connect();
    for (const id of [1, 3]) start(id, request(400_000));
    data(99, Buffer.alloc(8 * MIB));
    expect(client.numbers(FrameType.GoAway, 0)).to.deep.equal([ErrorCode.FlowControl]);
  });

  it('allow one response of any size, and drop a long one beside it, but no short one', async () => {
    const { start, resets, seen, memory } = connect();
    start(1, request(2 * BUDGET));
    start(3, request(100_000));
    start(5, request(100));
    await nextTurn();
    expect([1, 3, 5].map(resets)).to.deep.equal([[], [ErrorCode.Internal], []]);
    expect(seen).to.deep.equal({ messages: 3, ends: 1 });
    expect(memory.free).to.be.above(BUDGET / 2);
  });

  it('run no more requests than their reserved responses allow, and none whose client has gone', async () => {
    const client = new RawClient();
    let runs = 0;
    const handle: GrpcMethod['handle'] = async (_message, _caller, reserve) => {
      await reserve(300_000);
      runs++;
      return Buffer.alloc(300_000);
    };
    const memory = new MemoryBudget(BUDGET);
    const onFault = (error: unknown): void => expect.fail(String(error));
    const server = new GrpcServer({
      ...DEPS,
      methods: new Map([['/', { handle }]]),
      maxRequestBytes: 9,
      memory,
      onFault,
    });
    server.accept(client.socket);
    client.write(PREFACE);
    const headers = headerBlock([
      [':path', '/'],
      ['content-type', 'application/grpc'],
    ]);
    const ids = Array.from({ length: 10 }, (_, i) => 2 * i + 1);
    for (const id of ids) {
      client.send(FrameType.Headers, Flag.EndHeaders, id, headers);
      client.send(FrameType.Data, Flag.EndStream, id, request(0));
    }
    await nextTurn();
    expect(runs).to.equal(2);
    client.send(FrameType.Reset, 0, 19, numberPayload(ErrorCode.Cancel));
    for (const id of [0, ...ids]) client.send(FrameType.WindowUpdate, 0, id, numberPayload(BUDGET));
    await until(() => runs >= 9 && memory.free === BUDGET, 'all calls have ended');
    expect([runs, ids.flatMap((id) => client.numbers(FrameType.Reset, id))]).to.deep.equal([9, []]);
    server.destroy();
  });

  it('end a stream that is not read after the timeout, but not a slow one', async () => {
    const { start, credit, check, resets } = connect();
    for (const id of [1, 3]) start(id, request(100_000));
    for (let i = 0; i < 4; i++) {
      await check(RESPONSE_TIMEOUT_CHECKS - 1);
      credit(3, 10);
    }
    expect([1, 3].map(resets)).to.deep.equal([[ErrorCode.Internal], []]);
  });

  it('end long responses that are not read sooner, also deferred ones, and free their sources', async () => {
    const client = new RawClient();
    let closes = 0;
    async function* chunks(): AsyncGenerator<Uint8Array> {
      for (;;) yield await Promise.resolve(Buffer.alloc(2 * MIB));
    }
    const method = { handle: () => Promise.resolve({ length: 100 * MIB, chunks, close: () => closes++ }) };
    const open: Http2Handler['open'] = (stream, headers) =>
      new UnaryCall(stream, method, new SocketCaller(headers, new Peer(client.socket)), DEPS);
    const handler = { open, closed: () => undefined, onFault: (error: unknown) => expect.fail(String(error)) };
    const connection = new Http2Connection(client.socket, handler, new MemoryBudget(BUDGET));
    client.write(PREFACE);
    for (const id of [1, 3]) {
      client.open(id, '/');
      client.send(FrameType.Data, Flag.EndStream, id, request(0));
    }
    await nextTurn();
    for (let i = 0; i < STALL_MS / CHECK_INTERVAL_MS; i++) connection.checkTimeouts();
    await nextTurn();
    expect(closes).to.equal(0);
    for (let i = 0; i < 2; i++) connection.checkTimeouts();
    await until(() => closes === 2, 'both sources are closed');
  });

  it('stop reading a socket that is not read, and close it after the timeout', async () => {
    const { client, check } = connect();
    client.isReading = false;
    const headers = headerBlock([[':path', '/unary']]);
    for (let id = 1; id < 100_000 && !client.socket.isPaused(); id += 2) {
      client.send(FrameType.Headers, Flag.EndHeaders | Flag.EndStream, id, headers);
      if (id % 1_000 === 1) await nextTurn();
    }
    expect(client.socket.isPaused()).to.equal(true);
    await check(RESPONSE_TIMEOUT_CHECKS + 2);
    expect(client.socket.destroyed).to.equal(true);
  });

  it('deliver many messages over several turns of the event loop', async () => {
    const { start, seen } = connect();
    start(1, Buffer.concat(Array.from({ length: 5_000 }, () => request(0))));
    expect(seen.messages).to.be.below(2_000);
    await until(() => seen.messages === 5_000, 'all messages');
  });

  it('start long requests that end together over several turns', async () => {
    const { client, start, seen } = connect(new MemoryBudget());
    const ids = Array.from({ length: 8 }, (_, i) => 2 * i + 1);
    for (const id of ids) {
      start(id, withPrefix(Buffer.alloc(2 * MIB)), '/unary');
      await nextTurn();
    }
    for (const id of ids) client.send(FrameType.Data, Flag.EndStream, id, Buffer.alloc(0));
    expect(seen.messages).to.be.below(4);
    await until(() => seen.messages === ids.length, 'all requests');
  });

  it('count the streamed output of a plain HTTP route, and apply backpressure to it', async () => {
    const memory = new MemoryBudget(BUDGET);
    const onFault = (error: unknown): void => expect.fail(String(error));
    const server = new GrpcServer({ ...DEPS, methods: new Map(), maxRequestBytes: 1, memory, onFault });
    const client = new RawClient();
    const seen = { hasCapacity: true, hasDrained: false };
    const stream = (to: Writable): void => {
      to.on('drain', () => (seen.hasDrained = true));
      for (let i = 0; i < 5; i++) seen.hasCapacity = to.write(Buffer.alloc(40_000));
    };
    const response = { status: 200, headers: {}, body: Buffer.alloc(0), stream, isLast: false };
    server.accept(client.socket, { maxBodyBytes: 0, respond: () => Promise.resolve(response) });
    client.write(PREFACE);
    client.send(FrameType.Headers, Flag.EndHeaders | Flag.EndStream, 1, headerBlock([[':path', '/']]));
    await nextTurn();
    expect(seen).to.deep.equal({ hasCapacity: false, hasDrained: false });
    expect(BUDGET - memory.free).to.be.above(160_000);
    for (const id of [0, 1]) client.send(FrameType.WindowUpdate, 0, id, numberPayload(MIB));
    await until(() => seen.hasDrained, 'the route may write again');
    server.destroy();
  });

  it('are checked by the server', async () => {
    const { failureOf, stopped } = DEPS;
    const onFault = (error: unknown): void => expect.fail(String(error));
    const options = { methods: new Map(), maxRequestBytes: 1, checkInterval: 1, failureOf, stopped, onFault };
    const server = new GrpcServer(options);
    const client = new RawClient();
    server.accept(client.socket);
    client.write(PREFACE);
    client.send(FrameType.Headers, Flag.EndHeaders, 1, headerBlock([['content-type', 'application/grpc']]));
    await until(() => client.numbers(FrameType.Reset, 1).includes(ErrorCode.Cancel), 'the stream is reset');
    server.destroy();
  });
});
