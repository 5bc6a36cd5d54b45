import type { Writable } from 'node:stream';
import { encodeMessage, type MessageType } from '@lolraft/proto-kit';
import { InternalError } from '@lolraft/raft-core';
import { type LongMessage, STALL_MS } from '../grpc/contract.js';
import { writeVarint } from '../state/bytes.js';
import { toJson } from './json.js';
import type { MessageName } from './method.js';
import { Pages } from './pages.js';
import type { View } from './views.js';
import { proto, shapes } from './wire.js';

/** The wire type of Protocol Buffers for a field that begins with its length. */
const LENGTH_DELIMITED = 2;
/** Two varints: the tag of a field, and its length. */
const MAX_FIELD_HEAD_BYTES = 16;

interface Field {
  readonly name: string;
  readonly id: number;
  readonly type: string;
  readonly value: unknown;
}

/** The fields that a message has, in the order of its definition. */
function fieldsOf(type: string, message: object): Field[] {
  const fields = shapes.nested?.['etcdserverpb']?.nested?.[type]?.fields;
  if (fields === undefined) throw new InternalError(`a response has pages within ${type}, which is no message`);
  const values = message as Readonly<Record<string, unknown>>;
  return Object.entries(fields).map(([name, { id, type: of }]) => ({ name, id, type: of, value: values[name] }));
}

function hasPages(value: unknown): value is object {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return false;
  return value instanceof Pages || Object.values(value).some(hasPages);
}

function messagesIn(value: object): readonly object[] {
  return Array.isArray(value) ? (value as object[]) : [value];
}

function encodeField(type: string, name: string, value: unknown): Uint8Array {
  const codec: MessageType<object, object> = proto[type as MessageName];
  return encodeMessage(codec, { [name]: value });
}

/** Encoded fields can be concatenated, so each page is encoded as a message that has only that page. */
async function measure(type: string, message: object): Promise<Omit<LongMessage, 'close'>> {
  const parts: (() => Iterable<Uint8Array> | AsyncIterable<Uint8Array>)[] = [];
  let length = 0;
  const add = (bytes: Uint8Array): void => {
    length += bytes.length;
    parts.push(() => [bytes]);
  };
  for (const { name, id, type: inner, value } of fieldsOf(type, message)) {
    if (value instanceof Pages) {
      const encoded = async function* (): AsyncGenerator<Uint8Array> {
        for await (const page of value) yield encodeField(type, name, page);
      };
      for await (const bytes of encoded()) length += bytes.length;
      parts.push(encoded);
    } else if (hasPages(value)) {
      for (const each of messagesIn(value)) {
        const measured = await measure(inner, each);
        const head = new Uint8Array(MAX_FIELD_HEAD_BYTES);
        add(head.subarray(0, writeVarint(head, writeVarint(head, 0, id * 8 + LENGTH_DELIMITED), measured.length)));
        length += measured.length;
        parts.push(measured.chunks);
      }
    } else add(encodeField(type, name, value));
  }
  return {
    length,
    async *chunks() {
      for (const part of parts) yield* part();
    },
  };
}

/** A response with `Pages` for gRPC. It is encoded twice, since the length of a message comes before its bytes. */
export async function pagedMessage(type: string, response: object, view: View): Promise<LongMessage> {
  try {
    return { ...(await measure(type, response)), close: view.close };
  } catch (error) {
    view.close();
    throw error;
  }
}

/** The text that `toJson` and `JSON.stringify` would give for the whole message, in chunks. */
async function* jsonChunks(type: string, message: object): AsyncGenerator<string> {
  let comma = '';
  yield '{';
  for (const { name, type: inner, value } of fieldsOf(type, message)) {
    if (hasPages(value)) {
      const isList = value instanceof Pages || Array.isArray(value);
      yield `${comma}"${name}":${isList ? '[' : ''}`;
      yield* value instanceof Pages ? jsonPages(type, name, value) : jsonMessages(inner, messagesIn(value));
      if (isList) yield ']';
    } else {
      const text = JSON.stringify(toJson(type, { [name]: value })).slice(1, -1);
      if (text === '') continue;
      yield comma + text;
    }
    comma = ',';
  }
  yield '}';
}

async function* jsonPages(type: string, name: string, pages: Pages<unknown>): AsyncGenerator<string> {
  let comma = '';
  for await (const page of pages) {
    yield comma + JSON.stringify(toJson(type, { [name]: page })[name]).slice(1, -1);
    comma = ',';
  }
}

async function* jsonMessages(type: string, messages: readonly object[]): AsyncGenerator<string> {
  for (const [i, message] of messages.entries()) {
    if (i > 0) yield ',';
    yield* jsonChunks(type, message);
  }
}

/**
 * Writes a response with `Pages` as JSON, with backpressure. After a failure it closes the connection, so that the
 * caller does not take a part for the whole.
 */
export async function writePagedJson(
  type: string,
  response: object,
  view: View,
  to: Writable,
  onFailure: (error: unknown) => void,
): Promise<void> {
  try {
    for await (const text of jsonChunks(type, response)) {
      if (to.destroyed) return;
      if (!to.write(text)) await drained(to);
    }
    to.end();
  } catch (error) {
    onFailure(error);
    to.destroy();
  } finally {
    view.close();
  }
}

/** Resolves if there is room again, or the connection is closed. Closes it if the caller reads nothing for long. */
function drained(to: Writable): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => to.destroy(), STALL_MS).unref();
    const done = (): void => {
      clearTimeout(timer);
      to.off('drain', done).off('close', done);
      resolve();
    };
    to.on('drain', done).on('close', done);
  });
}
