import {
  type CallContext,
  type ClientConnection,
  type InvokeDuplexRequest,
  type InvokeItem,
  RaftError,
} from '@lolraft/raft-core';
import {
  decodeServerFrame,
  encodeHelloReply,
  encodeServerFrame,
  FrameReader,
  FrameWriter,
  type ClientMessage,
} from '@lolraft/raft-wire';
import { creditFor, STREAM_WINDOW } from '@lolraft/raft-wire/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { WebSocketServer } from 'ws';
import { WsClientTransport, type WsTransportOptions } from '../src/index.js';
import { Node } from './support/node.js';
import { queryRequest, Raw } from './support/raw.js';

const MIB = 1024 * 1024;
const TALK: InvokeDuplexRequest = { type: 'invokeDuplex', service: 'lol.test.v1.Chat', method: 'Talk' };
const item = (length: number): InvokeItem => ({ type: 'invokeItem', bytes: new Uint8Array(length) });

/** Yields messages of these lengths, and then hangs. */
async function* messagesOf(...lengths: readonly number[]): AsyncGenerator<Uint8Array, void, undefined> {
  for (const length of lengths) yield new Uint8Array(length);
  await new Promise(() => undefined);
}

// The conformance suite covers the common behaviour. These tests cover limits and misbehaving peers.
describe('duplex calls', () => {
  const closing: (() => unknown)[] = [];
  afterEach(async () => {
    for (const close of closing.splice(0).reverse()) await close();
  });

  async function start(limits: WsTransportOptions['limits'] = {}): Promise<Node> {
    const node = await Node.start('a', { limits });
    closing.push(() => node.close());
    return node;
  }

  async function connect(address: string): Promise<ClientConnection> {
    const connection = await new WsClientTransport().connect(address);
    closing.push(() => connection.close());
    return connection;
  }

  function open(
    connection: ClientConnection,
    messages: AsyncIterable<Uint8Array> = messagesOf(),
  ): AsyncIterator<InvokeItem> {
    const call = connection.duplex?.(TALK, messages);
    if (call === undefined) throw new Error('no such calls');
    return call[Symbol.asyncIterator]();
  }

  async function failure(responses: AsyncIterator<InvokeItem>): Promise<RaftError> {
    try {
      while ((await responses.next()).done !== true);
    } catch (error) {
      if (error instanceof RaftError) return error;
      throw error;
    }
    return expect.fail('it succeeded');
  }

  /** Responds once immediately, and then reads the client's messages unless `reads` is false. */
  function serveDuplex(node: Node, reads = true): CallContext[] {
    const contexts: CallContext[] = [];
    node.onDuplexWith = async function* (_request, messages, context) {
      contexts.push(context);
      yield item(1);
      if (reads) for await (const _ of messages);
      else await new Promise((resolve) => context.signal.addEventListener('abort', resolve));
    };
    return contexts;
  }

  it('are refused with a reason if the node is too old, and the connection stays open', async () => {
    const server = new WebSocketServer({ port: 0, host: '127.0.0.1', path: '/lol' });
    closing.push(() => new Promise((resolve) => server.close(resolve)));
    await once(server, 'listening');
    let frames = 0;
    server.on('connection', (socket) => {
      const reader = new FrameReader(['hello', 'client']);
      const writer = new FrameWriter();
      socket.on('message', (data) => {
        for (const { type } of reader.read(data as Buffer)) {
          frames++;
          // The released build's reply does not mention duplex calls.
          if (type === 'hello')
            writer.offer('helloReply', 'control', encodeHelloReply({ type: 'client', protocol: 1 }));
          else {
            const response = { type: 'query' as const, index: 1, value: new Uint8Array() };
            writer.offer('server', 'service', encodeServerFrame([{ type: 'reply', id: 2, response }]));
          }
          socket.send(writer.nextFrame() ?? new Uint8Array());
        }
      });
    });
    const connection = await connect(`ws://127.0.0.1:${String((server.address() as AddressInfo).port)}`);
    const error = await failure(open(connection));
    expect(error).to.include({ code: 'METHOD_NOT_FOUND', outcome: 'not_applied' });
    expect(error.message).to.include('upgrade');
    await connection.call(queryRequest());
    expect(frames, 'the hello and the query').to.equal(2);
  });

  it('have messages of a bounded size, in both directions', async () => {
    const node = await start({ maxMessageBytes: 2 * MIB });
    const contexts = serveDuplex(node);
    const connection = await new WsClientTransport({ limits: { maxMessageBytes: 2 * MIB } }).connect(node.address);
    closing.push(() => connection.close());
    const tooLong = await failure(open(connection, messagesOf(1, 2 * MIB)));
    expect(tooLong.code).to.equal('INVALID_ARGUMENT');
    expect(tooLong.message).to.include('maxMessageBytes');
    await until(() => contexts[0]?.signal.aborted === true, 'the method is notified');

    node.onDuplexWith = async function* () {
      yield item(2 * MIB);
    };
    expect(await failure(open(connection))).to.include({ code: 'OVERLOADED', outcome: 'unknown' });
  });

  it('are limited in number per connection, and free their slot when they end', async () => {
    const node = await start({ maxCalls: 2 });
    const contexts = serveDuplex(node);
    const connection = await connect(node.address);
    const calls = [open(connection), open(connection)];
    for (const call of calls) await call.next();
    expect(await failure(open(connection))).to.include({ code: 'OVERLOADED', outcome: 'not_applied' });
    await calls[0]?.return?.();
    await until(() => contexts[0]?.signal.aborted === true, 'the method is notified');
    expect((await open(connection).next()).done).to.equal(false);
  });

  it('share a byte limit, and only the call that exceeds it fails', async () => {
    const node = await start({ maxCallBytes: MIB });
    const contexts = serveDuplex(node, false);
    const connection = await connect(node.address);
    const large = 200 * 1024;
    let taken = 0;
    const produce = async function* (): AsyncGenerator<Uint8Array, void, undefined> {
      yield new Uint8Array(large);
      taken++;
      yield* messagesOf();
    };
    const calls = Array.from({ length: 8 }, () => open(connection, produce()));
    const broken: unknown[] = [];
    for (const call of calls) {
      await call.next();
      void call.next().catch((error: unknown) => broken.push(error));
    }
    await until(() => taken === calls.length, 'all have spoken');
    // This round trip ensures that all earlier messages have been processed.
    await connection.call(queryRequest());
    expect(broken).to.have.length(3);
    for (const error of broken) expect(error).to.include({ code: 'OVERLOADED', outcome: 'unknown', retryable: true });
    await until(() => contexts.filter(({ signal }) => signal.aborted).length === 3, 'their methods are notified');
    for (const call of calls) await call.return?.();
    await until(() => contexts.every(({ signal }) => signal.aborted), 'all are notified');
    // The memory of the ended calls has been released, so new calls succeed.
    const again = Array.from({ length: 5 }, () => open(connection, produce()));
    for (const call of again) await call.next();
    await until(() => taken === calls.length + again.length, 'these have spoken too');
    await connection.call(queryRequest());
    expect(contexts.filter(({ signal }) => !signal.aborted)).to.have.length(again.length);
  });

  it('close the connection of a client that sends without credit', async () => {
    const node = await start();
    serveDuplex(node, false);
    const raw = await Raw.client(node.address);
    const call = { type: 'call', id: 1, timeout: undefined, traceparent: undefined, credential: undefined } as const;
    const input = (length: number): ClientMessage => ({ type: 'input', id: 1, bytes: new Uint8Array(length) });
    const size = 64 * 1024;
    raw.ask({ ...call, request: TALK });
    for (let sent = 0; sent < STREAM_WINDOW; sent += creditFor(new Uint8Array(size))) raw.ask(input(size));
    await until(() => raw.received.some(({ type }) => type === 'server'), 'it is answered');
    const [first] = raw.received.filter(({ type }) => type === 'server');
    expect(decodeServerFrame(first?.bytes ?? new Uint8Array())[0]).to.include({ type: 'item', id: 1 });
    raw.ask(input(0));
    expect(await raw.closed).to.deep.include({ code: 1002 });
  });
});
