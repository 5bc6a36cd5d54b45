import {
  credentials,
  loadPackageDefinition,
  Metadata,
  status,
  type Client,
  type ClientDuplexStream,
  type ClientReadableStream,
  type ServiceError,
} from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import {
  AppError,
  InvalidArgumentError,
  NotLeaderError,
  type CallContext,
  type InvokeRequest,
  type ServiceDescription,
} from '@lolraft/raft-core';
import { decodeError } from '@lolraft/raft-wire/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, afterEach, before, describe, it } from 'mocha';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import {
  ERROR_TRAILER,
  GrpcClientTransport,
  LEADER_ADDRESS_TRAILER,
  readDescriptors,
  type GrpcTransportOptions,
} from '../src/index.js';
import { Node } from './support/node.js';

const PROTO = `
syntax = "proto3";
package test.lock.v1;
service Lock {
  rpc Acquire(AcquireRequest) returns (AcquireResponse);
  rpc Watch(AcquireRequest) returns (stream AcquireResponse);
  rpc Talk(stream AcquireRequest) returns (stream AcquireResponse);
}
message AcquireRequest { string name = 1; }
message AcquireResponse { uint64 token = 1; }
`;
const NAME = 'test.lock.v1.Lock';
const methods: ServiceDescription['methods'] = {
  Acquire: { kind: 'unary', role: 'write' },
  Watch: { kind: 'stream', role: 'read' },
};
const duplex: NonNullable<ServiceDescription['duplex']> = { Talk: { role: 'write' } };
/** The encoded request `{ name: 'x' }` and the encoded response `{ token: 7 }`. */
const REQUEST = Uint8Array.of(10, 1, 0x78);
const RESPONSE = Uint8Array.of(8, 7);
/** The tag and length of field 9 with 64 KiB. */
const LONG = Uint8Array.of(74, 0x80, 0x80, 4);

type AnyClient = Client & Record<string, (...args: any[]) => any>;

describe("an app's own service over gRPC", () => {
  let folder: string;
  let node: Node;
  let stub: AnyClient;

  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'lol-mounted-'));
    await writeFile(path.join(folder, 'lock.proto'), PROTO);
  });
  after(() => rm(folder, { recursive: true, force: true }));
  afterEach(async () => {
    stub?.close();
    await node.close();
  });

  async function start(
    options: GrpcTransportOptions = {},
    service: ServiceDescription = { name: NAME, methods, duplex },
  ): Promise<void> {
    node = await Node.start('a', { reflection: false, ...options }, 1, [service]);
    const definition = loadSync('lock.proto', { includeDirs: [folder], longs: Number });
    stub = new (loadPackageDefinition(definition) as any).test.lock.v1.Lock(node.target, credentials.createInsecure(), {
      'grpc.use_local_subchannel_pool': 1,
    });
  }

  const acquire = (deadline?: number): Promise<{ response?: { token: number }; error?: ServiceError }> =>
    new Promise((resolve) => {
      const options = deadline === undefined ? {} : { deadline: Date.now() + deadline };
      stub['Acquire']!({ name: 'x' }, new Metadata(), options, (error: ServiceError | null, response: any) =>
        resolve(error === null ? { response } : { error }),
      );
    });

  it('is called by its own name with unchanged bytes, and also through the pipeline', async () => {
    await start();
    const seen: [InvokeRequest, string | undefined][] = [];
    node.onCallWith = async (request, context) => {
      seen.push([request as InvokeRequest, context.remote]);
      return { type: 'invoke', value: RESPONSE };
    };
    expect((await acquire()).response).to.deep.equal({ token: 7 });
    const connection = await new GrpcClientTransport().connect(node.address);
    const request = { type: 'invoke', service: NAME, method: 'Acquire', payload: REQUEST } as const;
    expect(await connection.call(request)).to.deep.equal({ type: 'invoke', value: RESPONSE });
    await connection.close();
    expect(seen.map(([invocation]) => ({ ...invocation, payload: [...invocation.payload] }))).to.deep.equal(
      [request, request].map((each) => ({ ...each, payload: [...REQUEST] })),
    );
    for (const [{ payload }, remote] of seen) {
      expect(payload.constructor).to.equal(Uint8Array);
      expect(remote).to.match(/^127\.0\.0\.1:\d+$/);
    }
  });

  it('streams as fast as it is read, and is notified when its reader cancels', async () => {
    await start();
    let made = 0;
    let aborted = false;
    node.onStreamWith = async function* (request, { signal }) {
      expect(request).to.include({ type: 'invokeStream', service: NAME, method: 'Watch' });
      signal.addEventListener('abort', () => (aborted = true));
      for (; made < 3; made++) yield { type: 'invokeItem', bytes: RESPONSE };
      await new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve()));
    };
    const stream = stub['Watch']!({ name: 'x' }) as ClientReadableStream<{ token: number }>;
    const seen: number[] = [];
    stream.on('data', ({ token }: { token: number }) => seen.push(token));
    stream.on('error', () => undefined);
    await until(() => seen.length === 3, 'all have come');
    stream.cancel();
    await until(() => aborted, 'the method is notified');
    expect(seen).to.deep.equal([7, 7, 7]);
  });

  describe('with a duplex method', () => {
    type Talk = ClientDuplexStream<{ name: string }, { token: number }>;
    const talk = (options: object = {}): { stream: Talk; tokens: number[]; end: Promise<status> } => {
      const stream = stub['Talk']!(new Metadata(), options) as Talk;
      const tokens: number[] = [];
      stream.on('data', ({ token }) => tokens.push(token));
      stream.on('error', () => undefined);
      return { stream, tokens, end: new Promise((resolve) => stream.on('status', ({ code }) => resolve(code))) };
    };

    it('is a bidirectional method, which either side may end first', async () => {
      await start();
      const received: string[] = [];
      node.onDuplexWith = async function* (request, messages) {
        expect(request).to.deep.equal({ type: 'invokeDuplex', service: NAME, method: 'Talk' });
        for await (const bytes of messages) {
          expect(bytes.constructor).to.equal(Uint8Array);
          received.push(Buffer.from(bytes).toString('latin1').slice(2));
          if (received.at(-1) === 'bye') return;
          yield { type: 'invokeItem', bytes: Uint8Array.of(8, received.length) };
        }
        yield { type: 'invokeItem', bytes: Uint8Array.of(8, 99) };
      };
      const first = talk();
      for (const name of ['a', 'b', 'c']) first.stream.write({ name });
      await until(() => first.tokens.length === 3, 'all have responses');
      first.stream.end();
      expect(await first.end).to.equal(status.OK);
      expect(first.tokens).to.deep.equal([1, 2, 3, 99]);
      const second = talk();
      second.stream.write({ name: 'bye' });
      expect(await second.end).to.equal(status.OK);
      expect(received).to.deep.equal(['a', 'b', 'c', 'bye']);
    });

    it('ends with the errors of the method, and notifies it of a cancellation or deadline', async () => {
      await start();
      node.onDuplexWith = async function* () {
        yield { type: 'invokeItem', bytes: RESPONSE };
        throw new AppError('SESSION_GONE', 'session 5');
      };
      const failed = talk();
      expect(await failed.end).to.equal(status.FAILED_PRECONDITION);
      expect(failed.tokens).to.deep.equal([7]);

      const ends: unknown[] = [];
      node.onDuplexWith = async function* (_request, _messages, { signal }) {
        yield { type: 'invokeItem', bytes: RESPONSE };
        await new Promise((resolve) => signal.addEventListener('abort', resolve));
        ends.push((signal.reason as Error).name);
      };
      const left = talk();
      await until(() => left.tokens.length === 1, 'it is there');
      left.stream.cancel();
      await until(() => ends.length === 1, 'the method is notified');
      expect(await talk({ deadline: Date.now() + 300 }).end).to.equal(status.DEADLINE_EXCEEDED);
      await until(() => ends.length === 2, 'the method is notified again');
      expect(ends[0]).to.equal('AbortedError');
      // The client cancels at its deadline, which may pass just before the node's.
      expect(ends[1]).to.be.oneOf(['AbortedError', 'DeadlineExceededError']);
    });

    it('applies backpressure if one side does not read, and delays no other call', async () => {
      await start();
      const size = 64 * 1024;
      let made = 0;
      let goOn: () => void = () => undefined;
      const pause = new Promise<void>((resolve) => (goOn = resolve));
      let received = 0;
      node.onDuplexWith = async function* (_request, messages) {
        await pause;
        for await (const bytes of messages) received += bytes.length;
        // Each item has a large field that the stub does not know, but must receive in full.
        for (; made < 1000; made++) yield { type: 'invokeItem', bytes: Buffer.concat([LONG, Buffer.alloc(size)]) };
      };
      node.onCallWith = async () => ({ type: 'invoke', value: RESPONSE });
      const deaf = stub['Talk']!() as Talk;
      deaf.on('error', () => undefined);
      let taken = 0;
      for (let i = 0; i < 500; i++) deaf.write({ name: 'x'.repeat(size) }, () => taken++);
      for (let i = 0; i < 20; i++) expect((await acquire()).response).to.deep.equal({ token: 7 });
      expect(taken * size, 'what the method has not read').to.be.below(8 * 1024 * 1024);
      deaf.end();
      // Until its first read, grpc-js buffers all responses, and never closes the window.
      deaf.read();
      goOn();
      await until(() => made > 0, 'the method responds');
      expect(received).to.be.above(500 * size);
      for (let i = 0; i < 150; i++) expect((await acquire()).response).to.deep.equal({ token: 7 });
      expect(made * size, 'what the caller has not read').to.be.below(8 * 1024 * 1024);
      deaf.cancel();
    });
  });

  it('fails with a standard status, and the complete error in the trailers', async () => {
    await start();
    const details = Uint8Array.of(0, 255);
    const fail = async (error: Error): Promise<ServiceError | undefined> => {
      node.onCallWith = () => Promise.reject(error);
      return (await acquire()).error;
    };
    const codes: [Error, status][] = [
      [new AppError('SESSION_GONE', 'session 5', { details }), status.FAILED_PRECONDITION],
      [new AppError('BUSY', 'again', { retryable: true }), status.ABORTED],
      [new AppError('LOST', 'who knows', { retryable: true, outcome: 'unknown' }), status.UNKNOWN],
      [new TypeError('a secret'), status.INTERNAL],
    ];
    for (const [error, code] of codes) expect((await fail(error))?.code, error.message).to.equal(code);
    const gone = await fail(codes[0]![0]);
    expect(decodeError(gone?.metadata.get(ERROR_TRAILER)[0] as Buffer)).to.deep.include({
      code: 'APP_ERROR',
      message: 'session 5',
      outcome: 'not_applied',
      retryable: false,
      app: { code: 'SESSION_GONE', details },
    });
    // The largest error that can be encoded, which exceeds the HTTP/2 trailer limit.
    const largest = new AppError('X'.repeat(64), 'm'.repeat(4096), { details: new Uint8Array(4096).fill(255) });
    const big = await fail(largest);
    expect(decodeError(big?.metadata.get(ERROR_TRAILER)[0] as Buffer).app?.details).to.deep.equal(largest.details);
    const elsewhere = await fail(new NotLeaderError({ id: 'b', address: 'grpc://h:1' }));
    expect(elsewhere?.metadata.get(LEADER_ADDRESS_TRAILER)).to.deep.equal(['grpc://h:1']);
  });

  it('has the same deadlines, limits and shutdown as the built-in service', async () => {
    await start({ limits: { maxCalls: 2 } });
    const contexts: CallContext[] = [];
    node.onCallWith = (_request, context) => {
      contexts.push(context);
      return new Promise((_, reject) =>
        context.signal.addEventListener('abort', () => reject(new AppError('GIVEN_UP', ''))),
      );
    };
    const late = acquire(300);
    const waits = acquire();
    await until(() => contexts.length === 2, 'both wait');
    expect(contexts[0]?.remaining).to.be.within(0, 300);
    expect((await acquire()).error?.code).to.equal(status.RESOURCE_EXHAUSTED);
    expect((await late).error?.code).to.equal(status.DEADLINE_EXCEEDED);
    await until(() => contexts[0]?.signal.aborted === true, 'the method is notified');
    await node.close();
    expect((await waits).error).to.not.equal(undefined);
    expect(contexts[1]?.signal.aborted).to.equal(true);
  });

  it('rejects an unmounted method without calling any handler', async () => {
    await start({}, { name: NAME, methods: { Other: { kind: 'unary', role: 'read' } } });
    expect((await acquire()).error?.code).to.equal(status.UNIMPLEMENTED);
    expect(node.calls).to.equal(0);
  });

  it('is known to the health service, and to reflection if it has descriptors', async () => {
    const descriptors = readDescriptors(['lock.proto'], [folder]);
    await start({ reflection: true }, { name: NAME, methods, descriptors });
    const load = (file: string, ...folders: string[]): any =>
      loadPackageDefinition(loadSync(file, { enums: String, includeDirs: folders }));
    const { protoPath } = await import('grpc-health-check');
    const health = new (load(protoPath).grpc.health.v1.Health)(node.target, credentials.createInsecure());
    const check = (service: string): Promise<string> =>
      new Promise((resolve) =>
        health.check({ service }, (error: { code: number } | null, reply: { status: string }) =>
          resolve(error === null ? reply.status : status[error.code]!),
        ),
      );
    expect(await check(NAME)).to.equal('SERVING');
    expect(await check('test.lock.v1.Other')).to.equal('NOT_FOUND');
    health.close();

    const root = path.dirname(createRequire(import.meta.url).resolve('@grpc/reflection/package.json'));
    const { grpc } = load('grpc/reflection/v1/reflection.proto', path.join(root, 'build/proto'));
    const reflection = new grpc.reflection.v1.ServerReflection(node.target, credentials.createInsecure());
    const stream = reflection.serverReflectionInfo();
    const responses: any[] = [];
    stream.on('data', (reply: unknown) => responses.push(reply));
    stream.on('error', () => undefined);
    stream.write({ listServices: '' });
    stream.write({ fileContainingSymbol: NAME });
    stream.write({ fileContainingSymbol: 'lol.v1.Raft' });
    await until(() => responses.length === 3, 'all have responses');
    stream.end();
    reflection.close();
    const names = responses[0].listServicesResponse.service.map(({ name }: { name: string }) => name);
    expect(names).to.include.members([NAME, 'lol.v1.Raft']);
    const file = Buffer.concat(responses[1].fileDescriptorResponse.fileDescriptorProto).toString('latin1');
    expect(file).to.include('AcquireRequest');
    expect(responses[2].fileDescriptorResponse.fileDescriptorProto).to.have.length.above(0);
  });

  it('does not start with invalid descriptors', async () => {
    const descriptors = Uint8Array.of(1, 2, 3);
    let failure: unknown;
    try {
      await start({ reflection: true }, { name: NAME, methods, descriptors });
    } catch (error) {
      failure = error;
    }
    expect(failure).to.be.instanceOf(InvalidArgumentError);
    expect(String(failure)).to.include(NAME);
    await start();
  });
});
