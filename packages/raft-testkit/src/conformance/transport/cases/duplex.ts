import {
  AppError,
  RaftError,
  type CallContext,
  type CallOptions,
  type ClientConnection,
  type InvokeDuplexRequest,
  type InvokeItem,
} from '@lolraft/raft-core';
import { pattern } from '../../../aids/bytes.js';
import { testCase, type ConformanceGroup } from '../../case.js';
import { check, equal } from '../../checks.js';
import { inWorld, type NodeSettings } from '../world.js';
import { markHandled, rejection } from '../waiting.js';
import type { TransportFactory } from '../suite.js';

type OnDuplex = NonNullable<NodeSettings['onDuplex']>;
type Messages = AsyncIterable<Uint8Array>;

const TALK: InvokeDuplexRequest = { type: 'invokeDuplex', service: 'lol.test.v1.Chat', method: 'Talk' };
/** The most bytes that a transport may buffer for an unread stream, in flow control windows, sockets and queues. */
const MAX_UNREAD_BYTES = 8 * 1024 * 1024;
const CHUNK_BYTES = 64 * 1024;

const item = (bytes: Uint8Array): InvokeItem => ({ type: 'invokeItem', bytes });

function open(connection: ClientConnection, messages: Messages, options?: CallOptions): AsyncIterator<InvokeItem> {
  check(connection.duplex !== undefined, 'the connection does not support duplex calls');
  return connection.duplex(TALK, messages, options)[Symbol.asyncIterator]();
}

async function read(responses: AsyncIterator<InvokeItem>): Promise<Uint8Array[]> {
  const seen: Uint8Array[] = [];
  for (;;) {
    const next = await responses.next();
    if (next.done === true) return seen;
    seen.push(next.value.bytes);
  }
}

/** Yields the messages, then ends. */
async function* streamOf(...messages: readonly Uint8Array[]): AsyncGenerator<Uint8Array, void, undefined> {
  yield* messages;
}

const emptyStream = (): Messages => streamOf();

/** A message source that counts the messages pulled from it and the calls of `return`. */
class CountingSource implements AsyncIterableIterator<Uint8Array> {
  pulled = 0;
  returned = 0;
  /** Messages left to yield. After the last one, `next` never settles. */
  left: number;
  readonly #size: number;

  constructor(left: number, size = 1) {
    this.left = left;
    this.#size = size;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  next(): Promise<IteratorResult<Uint8Array>> {
    if (this.left === 0) return new Promise(() => undefined);
    this.left--;
    return Promise.resolve({ done: false, value: pattern(this.#size, this.pulled++) });
  }

  return(): Promise<IteratorResult<Uint8Array>> {
    this.returned++;
    return Promise.resolve({ done: true, value: undefined });
  }
}

const echo: OnDuplex = async function* (_request, messages) {
  for await (const bytes of messages) yield item(bytes);
};

/** A handler that reads the caller's messages until they end, and records how they ended. */
class RecordingHandler {
  readonly contexts: CallContext[] = [];
  readonly received: Uint8Array[] = [];
  /** Per call, the error that the message stream threw, or `undefined` if it ended normally. */
  readonly ends: unknown[] = [];

  readonly onDuplex: OnDuplex = (_request, messages, context) => this.#listen(messages, context);

  async *#listen(messages: Messages, context: CallContext): AsyncGenerator<InvokeItem, void, undefined> {
    this.contexts.push(context);
    try {
      yield item(pattern(1));
      for await (const bytes of messages) this.received.push(bytes);
      this.ends.push(undefined);
    } catch (error) {
      this.ends.push(error);
      throw error;
    }
  }

  /** Whether the handler of the only call has seen its cancellation. */
  get isCancelled(): boolean {
    return this.contexts.length === 1 && this.contexts[0]?.signal.aborted === true && this.ends[0] instanceof Error;
  }
}

function failure(what: string, error: Error, code: string, outcome = 'unknown'): void {
  check(error instanceof RaftError, () => `${what}: expected a RaftError, got ${String(error.stack)}`);
  equal([error.code, error.outcome], [code, outcome], what);
}

/** Both sides send independently, a slow side blocks no other call, and ending a call frees its resources. */
export function duplexCases(factory: TransportFactory): ConformanceGroup {
  return {
    title: 'duplex calls',
    cases: [
      testCase('deliver the messages of both sides unchanged, in order', () =>
        inWorld(factory, async (world) => {
          const requests: unknown[] = [];
          const a = await world.node('a', {
            onDuplex: (request, messages, context) => {
              requests.push(request);
              return echo(request, messages, context);
            },
          });
          const connection = await world.connect(a);
          const sent = [1, 1024 * 1024, 0, 300_000, 3].map((length, i) => pattern(length, i));
          for (let i = 0; i < 10_000; i++) sent.push(pattern(1 + (i % 50), i));
          equal(await world.settled('the call', read(open(connection, streamOf(...sent)))), sent, 'what came back');
          equal(requests, [TALK], 'requests');
        }),
      ),

      testCase('let their sources reuse memory at once', () =>
        inWorld(factory, async (world) => {
          const reusing = async function* (count: number): AsyncGenerator<Uint8Array, void, undefined> {
            const memory = new Uint8Array(100);
            for (let i = 0; i < count; i++) yield memory.fill(i);
          };
          const received: (number | undefined)[] = [];
          const a = await world.node('a', {
            onDuplex: async function* (_request, messages) {
              for await (const bytes of messages) received.push(bytes[99]);
              for await (const bytes of reusing(50)) yield item(bytes);
            },
          });
          const responses = await world.settled('the call', read(open(await world.connect(a), reusing(50))));
          const expected = Array.from({ length: 50 }, (_, i) => i);
          equal(received, expected, 'messages');
          equal(
            responses.map((bytes) => bytes[99]),
            expected,
            'answers',
          );
        }),
      ),

      testCase('let either side end first', () =>
        inWorld(factory, async (world) => {
          let end = 0;
          const a = await world.node('a', {
            onDuplex: async function* (_request, messages) {
              let count = 0;
              for await (const _ of messages) count++;
              // The handler can still respond after the caller has half-closed.
              for (let i = 0; i < count; i++) yield item(pattern(5, i));
              end++;
            },
          });
          const connection = await world.connect(a);
          const responses = await world.settled(
            'the responses',
            read(open(connection, streamOf(pattern(1), pattern(2)))),
          );
          equal(responses, [pattern(5, 0), pattern(5, 1)], 'responses after the end of the caller');
          equal(end, 1, 'ends of the method');

          const b = await world.node('b', {
            onDuplex: async function* (_request, messages) {
              for await (const bytes of messages) {
                yield item(bytes);
                return;
              }
            },
          });
          const source = new CountingSource(3);
          const brief = await world.settled('the brief call', read(open(await world.connect(b), source)));
          equal(brief, [pattern(1, 0)], 'the one response');
          await world.until('the caller’s iterator is closed', () => source.returned === 1);
        }),
      ),

      testCase('end with the errors of their method, after its earlier responses', () =>
        inWorld(factory, async (world) => {
          const expected = new AppError('ROOM_CLOSED', 'the room is closed', { details: pattern(9) });
          const a = await world.node('a', {
            onDuplex: async function* () {
              for (let i = 0; i < 3; i++) yield item(pattern(4, i));
              throw expected;
            },
          });
          const source = new CountingSource(1);
          const responses = open(await world.connect(a), source);
          for (let i = 0; i < 3; i++)
            equal((await world.settled('a response', responses.next())).value, item(pattern(4, i)), 'a response');
          const error = await world.settled('the end', rejection('the end', responses.next()));
          check(error instanceof AppError, () => `expected an AppError, got ${String(error.stack)}`);
          equal([error.appCode, error.message, error.details], ['ROOM_CLOSED', expected.message, pattern(9)], 'it');
          equal((await responses.next()).done, true, 'after the end');
          await world.until('the caller’s iterator is closed', () => source.returned === 1);
        }),
      ),

      testCase('can be refused, without affecting other calls', () =>
        inWorld(factory, async (world) => {
          const a = await world.node('a', {
            onCall: async () => ({ type: 'invoke', value: pattern(1) }),
            onDuplex: () => {
              throw new AppError('NO', 'not you');
            },
          });
          const connection = await world.connect(a);
          const error = await world.settled('it', rejection('it', open(connection, emptyStream()).next()));
          check(error instanceof AppError && error.appCode === 'NO', () => `got ${String(error.stack)}`);
          await world.settled('a call', connection.call({ ...TALK, type: 'invoke', payload: pattern(1) }));
        }),
      ),

      testCase('end on both sides when their reader leaves', () =>
        inWorld(factory, async (world) => {
          const handler = new RecordingHandler();
          const connection = await world.connect(await world.node('a', handler));
          const source = new CountingSource(2);
          const responses = open(connection, source);
          await world.settled('a response', responses.next());
          await world.until('the handler has received both', () => handler.received.length === 2);
          const pendingNext = responses.next();
          await world.settled('the leaving', Promise.resolve(responses.return?.()));
          equal((await world.settled('the pending read', pendingNext)).done, true, 'the end');
          await world.until('the handler is notified', () => handler.isCancelled);
          await world.until('the caller’s iterator is closed', () => source.returned === 1);
        }),
      ),

      testCase('end when the signal fires, and at their deadline', () =>
        inWorld(factory, async (world) => {
          for (const code of ['ABORTED', 'DEADLINE_EXCEEDED']) {
            const handler = new RecordingHandler();
            const connection = await world.connect(await world.node(code.charAt(0), handler));
            const source = new CountingSource(1);
            const controller = new AbortController();
            const options = code === 'ABORTED' ? { signal: controller.signal } : { timeout: 500 };
            const responses = open(connection, source, options);
            await world.settled('a response', responses.next());
            const end = rejection(code, responses.next());
            controller.abort();
            failure(code, await world.settled(code, end), code);
            await world.until('the handler is notified', () => handler.isCancelled);
            await world.until('the caller’s iterator is closed', () => source.returned === 1);
          }
        }),
      ),

      testCase('fail with what the caller’s messages throw', () =>
        inWorld(factory, async (world) => {
          const handler = new RecordingHandler();
          const connection = await world.connect(await world.node('a', handler));
          const own = new TypeError('the caller’s own');
          const messages = async function* (): AsyncGenerator<Uint8Array, void, undefined> {
            yield pattern(1);
            await world.until('the method listens', () => handler.contexts.length === 1);
            throw own;
          };
          const end = rejection('the call', read(open(connection, messages())));
          check((await world.settled('the call', end)) === own, 'it failed with something else');
          await world.until('the handler is notified', () => handler.isCancelled);
        }),
      ),

      testCase('end with their connection, and say that they may have had an effect', () =>
        inWorld(factory, async (world) => {
          const handler = new RecordingHandler();
          const a = await world.node('a', handler);
          const source = new CountingSource(1);
          const responses = open(await world.connect(a), source);
          await world.settled('a response', responses.next());
          const lost = markHandled(rejection('the call', responses.next()));
          await a.close();
          const error = await world.settled('the call', lost);
          failure('a lost connection', error, 'UNAVAILABLE');
          check(error instanceof RaftError && error.retryable, 'it is not marked as retryable');
          await world.until('the handler is notified', () => handler.isCancelled);
          await world.until('the caller’s iterator is closed', () => source.returned === 1);

          const second = new RecordingHandler();
          const connection = await world.connect(await world.node('b', second));
          await world.settled('a response', open(connection, new CountingSource(1)).next());
          await connection.close();
          await world.until('the handler is notified that the client has gone', () => second.isCancelled);
          const late = await world.settled('it', rejection('it', open(connection, emptyStream()).next()));
          failure('a closed connection', late, 'CLOSED', 'not_applied');
        }),
      ),

      testCase('apply backpressure only to a method whose caller does not read', () =>
        inWorld(factory, async (world) => {
          const endless = new CountingSource(Infinity, CHUNK_BYTES);
          let hasEnded = false;
          const a = await world.node('a', {
            onCall: async () => ({ type: 'invoke', value: pattern(1) }),
            onDuplex: async function* (request, messages, context) {
              if (request.method !== 'Flood') yield* echo(request, messages, context);
              else
                try {
                  for await (const bytes of endless) yield item(bytes);
                } finally {
                  hasEnded = true;
                }
            },
          });
          const connection = await world.connect(a);
          const flood = connection.duplex?.({ ...TALK, method: 'Flood' }, emptyStream())[Symbol.asyncIterator]();
          await world.settled('the first response', Promise.resolve(flood?.next()));
          const sent = Array.from({ length: 200 }, (_, i) => pattern(CHUNK_BYTES, i));
          const [echoed] = await world.settled(
            'the others',
            Promise.all([
              read(open(connection, streamOf(...sent))),
              connection.call({ ...TALK, type: 'invoke', payload: pattern(1) }),
            ]),
          );
          equal(echoed.length, sent.length, 'responses to one that reads');
          const made = endless.pulled * CHUNK_BYTES;
          check(made <= MAX_UNREAD_BYTES, () => `${made} bytes were made for a reader that has taken one piece`);
          // The stream resumes without losing an item.
          for (let i = 1; i < 300; i++) {
            const next = await world.settled('a later response', Promise.resolve(flood?.next()));
            equal(next?.value, item(pattern(CHUNK_BYTES, i)), `response ${i}`);
          }
          await flood?.return?.();
          await world.until('the method ends', () => hasEnded);
        }),
      ),

      testCase('apply backpressure only to a caller whose method does not read', () =>
        inWorld(factory, async (world) => {
          let resume: () => void = () => undefined;
          const pause = new Promise<void>((resolve) => (resume = resolve));
          const received: Uint8Array[] = [];
          const a = await world.node('a', {
            onCall: async () => ({ type: 'invoke', value: pattern(1) }),
            onDuplex: async function* (request, messages, context) {
              if (request.method !== 'Deaf') {
                yield* echo(request, messages, context);
                return;
              }
              await pause;
              for await (const bytes of messages) if (received.push(bytes) === 300) yield item(pattern(1));
            },
          });
          const connection = await world.connect(a);
          const endless = new CountingSource(Infinity, CHUNK_BYTES);
          const unread = connection.duplex?.({ ...TALK, method: 'Deaf' }, endless)[Symbol.asyncIterator]();
          const response = markHandled(Promise.resolve(unread?.next()));
          const sent = Array.from({ length: 200 }, (_, i) => pattern(CHUNK_BYTES, i));
          const [echoed] = await world.settled(
            'the others',
            Promise.all([
              read(open(connection, streamOf(...sent))),
              connection.call({ ...TALK, type: 'invoke', payload: pattern(1) }),
            ]),
          );
          equal(echoed.length, sent.length, 'responses to one that is read');
          const taken = endless.pulled * CHUNK_BYTES;
          check(taken <= MAX_UNREAD_BYTES, () => `${taken} bytes were taken for a method that reads nothing`);
          resume();
          await world.settled('the response', response);
          equal(
            received.slice(0, 300),
            Array.from({ length: 300 }, (_, i) => pattern(CHUNK_BYTES, i)),
            'messages received after resuming',
          );
          await unread?.return?.();
          await world.until('the caller’s iterator is closed', () => endless.returned === 1);
        }),
      ),

      testCase('run concurrently, each in its own order', () =>
        inWorld(factory, async (world) => {
          const connection = await world.connect(await world.node('a', { onDuplex: echo }));
          const conversations = Array.from({ length: 100 }, (_, talk) =>
            Array.from({ length: 50 }, (_message, i) => pattern(1 + ((talk * i) % 2000), talk + i)),
          );
          const responses = await world.settled(
            'the calls',
            Promise.all(conversations.map((messages) => read(open(connection, streamOf(...messages))))),
          );
          equal(responses, conversations, 'what came back');
        }),
      ),
    ],
  };
}
