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
import type { NodeSettings } from '../world.js';
import { later, rejection } from '../waiting.js';
import type { TransportFactory } from '../suite.js';
import { inWorld } from '../world.js';

type OnDuplex = NonNullable<NodeSettings['onDuplex']>;
type Messages = AsyncIterable<Uint8Array>;

const TALK: InvokeDuplexRequest = { type: 'invokeDuplex', service: 'lol.test.v1.Chat', method: 'Talk' };
/** The most bytes that a transport may buffer for an unread stream, in flow control windows, sockets and queues. */
const MOST_UNREAD = 8 * 1024 * 1024;
const PIECE = 64 * 1024;

const item = (bytes: Uint8Array): InvokeItem => ({ type: 'invokeItem', bytes });

function open(connection: ClientConnection, messages: Messages, options?: CallOptions): AsyncIterator<InvokeItem> {
  check(connection.duplex !== undefined, 'the connection has no calls that stream both ways');
  return connection.duplex(TALK, messages, options)[Symbol.asyncIterator]();
}

async function read(answers: AsyncIterator<InvokeItem>): Promise<Uint8Array[]> {
  const seen: Uint8Array[] = [];
  for (;;) {
    const next = await answers.next();
    if (next.done === true) return seen;
    seen.push(next.value.bytes);
  }
}

/** Yields the messages, then ends. */
async function* say(...messages: readonly Uint8Array[]): AsyncGenerator<Uint8Array, void, undefined> {
  yield* messages;
}

const nothing = (): Messages => say();

/** A message source that counts the messages pulled from it and the calls of `return`. */
class Speaker implements AsyncIterableIterator<Uint8Array> {
  asked = 0;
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
    return Promise.resolve({ done: false, value: pattern(this.#size, this.asked++) });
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
class Listener {
  readonly contexts: CallContext[] = [];
  readonly heard: Uint8Array[] = [];
  /** Per call, the error that the message stream threw, or `undefined` if it ended normally. */
  readonly ends: unknown[] = [];

  readonly onDuplex: OnDuplex = (_request, messages, context) => this.#listen(messages, context);

  async *#listen(messages: Messages, context: CallContext): AsyncGenerator<InvokeItem, void, undefined> {
    this.contexts.push(context);
    try {
      yield item(pattern(1));
      for await (const bytes of messages) this.heard.push(bytes);
      this.ends.push(undefined);
    } catch (error) {
      this.ends.push(error);
      throw error;
    }
  }

  /** Whether the handler of the only call has seen its cancellation. */
  get isAlone(): boolean {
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
    title: 'calls that stream both ways',
    cases: [
      testCase('bring what each side says as it is, in order', () =>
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
          equal(await world.settled('the call', read(open(connection, say(...sent)))), sent, 'what came back');
          equal(requests, [TALK], 'requests');
        }),
      ),

      testCase('take memory that their sources use again at once', () =>
        inWorld(factory, async (world) => {
          const reusing = async function* (count: number): AsyncGenerator<Uint8Array, void, undefined> {
            const memory = new Uint8Array(100);
            for (let i = 0; i < count; i++) yield memory.fill(i);
          };
          const heard: (number | undefined)[] = [];
          const a = await world.node('a', {
            onDuplex: async function* (_request, messages) {
              for await (const bytes of messages) heard.push(bytes[99]);
              for await (const bytes of reusing(50)) yield item(bytes);
            },
          });
          const answers = await world.settled('the call', read(open(await world.connect(a), reusing(50))));
          const expected = Array.from({ length: 50 }, (_, i) => i);
          equal(heard, expected, 'messages');
          equal(
            answers.map((bytes) => bytes[99]),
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
          const answers = await world.settled('the answers', read(open(connection, say(pattern(1), pattern(2)))));
          equal(answers, [pattern(5, 0), pattern(5, 1)], 'answers after the end of the caller');
          equal(end, 1, 'ends of the method');

          const b = await world.node('b', {
            onDuplex: async function* (_request, messages) {
              for await (const bytes of messages) {
                yield item(bytes);
                return;
              }
            },
          });
          const speaker = new Speaker(3);
          const brief = await world.settled('the brief call', read(open(await world.connect(b), speaker)));
          equal(brief, [pattern(1, 0)], 'the one answer');
          await world.until('the caller’s iterator is closed', () => speaker.returned === 1);
        }),
      ),

      testCase('end with the errors of their method, after what it said before', () =>
        inWorld(factory, async (world) => {
          const expected = new AppError('ROOM_CLOSED', 'the room is closed', { details: pattern(9) });
          const a = await world.node('a', {
            onDuplex: async function* () {
              for (let i = 0; i < 3; i++) yield item(pattern(4, i));
              throw expected;
            },
          });
          const speaker = new Speaker(1);
          const answers = open(await world.connect(a), speaker);
          for (let i = 0; i < 3; i++)
            equal((await world.settled('a response', answers.next())).value, item(pattern(4, i)), 'a response');
          const error = await world.settled('the end', rejection('the end', answers.next()));
          check(error instanceof AppError, () => `expected an AppError, got ${String(error.stack)}`);
          equal([error.appCode, error.message, error.details], ['ROOM_CLOSED', expected.message, pattern(9)], 'it');
          equal((await answers.next()).done, true, 'after the end');
          await world.until('the caller’s iterator is closed', () => speaker.returned === 1);
        }),
      ),

      testCase('can be refused, which touches nobody else', () =>
        inWorld(factory, async (world) => {
          const a = await world.node('a', {
            onCall: async () => ({ type: 'invoke', value: pattern(1) }),
            onDuplex: () => {
              throw new AppError('NO', 'not you');
            },
          });
          const connection = await world.connect(a);
          const error = await world.settled('it', rejection('it', open(connection, nothing()).next()));
          check(error instanceof AppError && error.appCode === 'NO', () => `got ${String(error.stack)}`);
          await world.settled('a call', connection.call({ ...TALK, type: 'invoke', payload: pattern(1) }));
        }),
      ),

      testCase('end on both sides when their reader leaves', () =>
        inWorld(factory, async (world) => {
          const listener = new Listener();
          const connection = await world.connect(await world.node('a', listener));
          const speaker = new Speaker(2);
          const answers = open(connection, speaker);
          await world.settled('a response', answers.next());
          await world.until('the handler has received both', () => listener.heard.length === 2);
          const open2 = answers.next();
          await world.settled('the leaving', Promise.resolve(answers.return?.()));
          equal((await world.settled('what was asked for', open2)).done, true, 'the end');
          await world.until('the handler is notified', () => listener.isAlone);
          await world.until('the caller’s iterator is closed', () => speaker.returned === 1);
        }),
      ),

      testCase('end when the signal fires, and when their time is over', () =>
        inWorld(factory, async (world) => {
          for (const code of ['ABORTED', 'DEADLINE_EXCEEDED']) {
            const listener = new Listener();
            const connection = await world.connect(await world.node(code.charAt(0), listener));
            const speaker = new Speaker(1);
            const controller = new AbortController();
            const options = code === 'ABORTED' ? { signal: controller.signal } : { timeout: 500 };
            const answers = open(connection, speaker, options);
            await world.settled('a response', answers.next());
            const end = rejection(code, answers.next());
            controller.abort();
            failure(code, await world.settled(code, end), code);
            await world.until('the handler is notified', () => listener.isAlone);
            await world.until('the caller’s iterator is closed', () => speaker.returned === 1);
          }
        }),
      ),

      testCase('fail with what the caller’s messages throw', () =>
        inWorld(factory, async (world) => {
          const listener = new Listener();
          const connection = await world.connect(await world.node('a', listener));
          const own = new TypeError('the caller’s own');
          const messages = async function* (): AsyncGenerator<Uint8Array, void, undefined> {
            yield pattern(1);
            await world.until('the method listens', () => listener.contexts.length === 1);
            throw own;
          };
          const end = rejection('the call', read(open(connection, messages())));
          check((await world.settled('the call', end)) === own, 'it failed with something else');
          await world.until('the handler is notified', () => listener.isAlone);
        }),
      ),

      testCase('end with their connection, and say that they may have had an effect', () =>
        inWorld(factory, async (world) => {
          const listener = new Listener();
          const a = await world.node('a', listener);
          const speaker = new Speaker(1);
          const answers = open(await world.connect(a), speaker);
          await world.settled('a response', answers.next());
          const lost = later(rejection('the call', answers.next()));
          await a.close();
          const error = await world.settled('the call', lost);
          failure('a lost connection', error, 'UNAVAILABLE');
          check(error instanceof RaftError && error.retryable, 'it is not marked as retryable');
          await world.until('the handler is notified', () => listener.isAlone);
          await world.until('the caller’s iterator is closed', () => speaker.returned === 1);

          const second = new Listener();
          const connection = await world.connect(await world.node('b', second));
          await world.settled('a response', open(connection, new Speaker(1)).next());
          await connection.close();
          await world.until('the handler is notified that the client has gone', () => second.isAlone);
          const late = await world.settled('it', rejection('it', open(connection, nothing()).next()));
          failure('a closed connection', late, 'CLOSED', 'not_applied');
        }),
      ),

      testCase('stop a method whose caller does not read, and nobody else', () =>
        inWorld(factory, async (world) => {
          const loud = new Speaker(Infinity, PIECE);
          let hasEnded = false;
          const a = await world.node('a', {
            onCall: async () => ({ type: 'invoke', value: pattern(1) }),
            onDuplex: async function* (request, messages, context) {
              if (request.method !== 'Flood') yield* echo(request, messages, context);
              else
                try {
                  for await (const bytes of loud) yield item(bytes);
                } finally {
                  hasEnded = true;
                }
            },
          });
          const connection = await world.connect(a);
          const flood = connection.duplex?.({ ...TALK, method: 'Flood' }, nothing())[Symbol.asyncIterator]();
          await world.settled('the first answer', Promise.resolve(flood?.next()));
          const sent = Array.from({ length: 200 }, (_, i) => pattern(PIECE, i));
          const [echoed] = await world.settled(
            'the others',
            Promise.all([
              read(open(connection, say(...sent))),
              connection.call({ ...TALK, type: 'invoke', payload: pattern(1) }),
            ]),
          );
          equal(echoed.length, sent.length, 'answers to one that reads');
          const made = loud.asked * PIECE;
          check(made <= MOST_UNREAD, () => `${made} bytes were made for a reader that has taken one piece`);
          // The stream resumes without losing an item.
          for (let i = 1; i < 300; i++) {
            const next = await world.settled('a later answer', Promise.resolve(flood?.next()));
            equal(next?.value, item(pattern(PIECE, i)), `answer ${i}`);
          }
          await flood?.return?.();
          await world.until('the method ends', () => hasEnded);
        }),
      ),

      testCase('stop a caller whose method does not read, and nobody else', () =>
        inWorld(factory, async (world) => {
          let goOn: () => void = () => undefined;
          const pause = new Promise<void>((resolve) => (goOn = resolve));
          const heard: Uint8Array[] = [];
          const a = await world.node('a', {
            onCall: async () => ({ type: 'invoke', value: pattern(1) }),
            onDuplex: async function* (request, messages, context) {
              if (request.method !== 'Deaf') {
                yield* echo(request, messages, context);
                return;
              }
              await pause;
              for await (const bytes of messages) if (heard.push(bytes) === 300) yield item(pattern(1));
            },
          });
          const connection = await world.connect(a);
          const loud = new Speaker(Infinity, PIECE);
          const deaf = connection.duplex?.({ ...TALK, method: 'Deaf' }, loud)[Symbol.asyncIterator]();
          const answer = later(Promise.resolve(deaf?.next()));
          const sent = Array.from({ length: 200 }, (_, i) => pattern(PIECE, i));
          const [echoed] = await world.settled(
            'the others',
            Promise.all([
              read(open(connection, say(...sent))),
              connection.call({ ...TALK, type: 'invoke', payload: pattern(1) }),
            ]),
          );
          equal(echoed.length, sent.length, 'answers to one that is read');
          const taken = loud.asked * PIECE;
          check(taken <= MOST_UNREAD, () => `${taken} bytes were taken for a method that reads nothing`);
          goOn();
          await world.settled('the answer', answer);
          equal(
            heard.slice(0, 300),
            Array.from({ length: 300 }, (_, i) => pattern(PIECE, i)),
            'messages received after resuming',
          );
          await deaf?.return?.();
          await world.until('the caller’s iterator is closed', () => loud.returned === 1);
        }),
      ),

      testCase('go on beside each other, each in its own order', () =>
        inWorld(factory, async (world) => {
          const connection = await world.connect(await world.node('a', { onDuplex: echo }));
          const talks = Array.from({ length: 100 }, (_, talk) =>
            Array.from({ length: 50 }, (_message, i) => pattern(1 + ((talk * i) % 2000), talk + i)),
          );
          const answers = await world.settled(
            'the calls',
            Promise.all(talks.map((messages) => read(open(connection, say(...messages))))),
          );
          equal(answers, talks, 'what came back');
        }),
      ),
    ],
  };
}
