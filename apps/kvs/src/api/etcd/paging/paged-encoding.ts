import { encodeMessage, type MessageType } from '@lolraft/proto-kit';
import { InternalError } from '@lolraft/raft-core';
import type { LongMessage } from '../../grpc/contract.js';
import type { Reservation } from '../../node-memory.js';
import { groupsOf, isLong, slicesOf } from '../../response-size.js';
import { writeVarint } from '../../../machine/tree/bytes.js';
import { toJson } from '../gateway/json.js';
import type { MessageName } from '../methods/method.js';
import { Pages } from './pages.js';
import { proto, shapes } from '../wire.js';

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
  if (fields === undefined) throw new InternalError(`a response has a long field in ${type}, which is not a message`);
  const values = message as Readonly<Record<string, unknown>>;
  return Object.entries(fields).map(([name, { id, type: of }]) => ({ name, id, type: of, value: values[name] }));
}

function isList(value: unknown): value is Pages<unknown> | unknown[] {
  return value instanceof Pages || Array.isArray(value);
}

function pagesOf(list: Pages<unknown> | unknown[]): AsyncIterable<readonly unknown[]> | Iterable<readonly unknown[]> {
  return list instanceof Pages ? list : [list];
}

function encodeField(type: string, name: string, value: unknown): Uint8Array {
  const codec: MessageType<object, object> = proto[type as MessageName];
  return encodeMessage(codec, { [name]: value });
}

/** Encodes a message in chunks. Encoded fields can be concatenated, so each chunk is a message with a part of it. */
class ChunkEncoder {
  readonly #reservation: Reservation;
  /** Caches the lengths of measured messages. Without it, each level of nesting would double the work. */
  readonly #lengths = new WeakMap<object, number>();

  constructor(reservation: Reservation) {
    this.#reservation = reservation;
  }

  async lengthOf(type: string, message: object): Promise<number> {
    let length = this.#lengths.get(message);
    if (length !== undefined) return length;
    length = 0;
    for await (const part of this.#parts(type, message))
      length += part instanceof Uint8Array ? part.length : await this.lengthOf(part.type, part.message);
    this.#lengths.set(message, length);
    return length;
  }

  async *chunks(type: string, message: object): AsyncGenerator<Uint8Array> {
    for await (const part of this.#parts(type, message)) {
      if (!(part instanceof Uint8Array)) yield* this.chunks(part.type, part.message);
      else if (part.length > 0) yield part;
    }
  }

  async *#parts(type: string, message: object): AsyncGenerator<Part> {
    for (const field of fieldsOf(type, message)) {
      const { name, value } = field;
      if (!isLong(value)) yield encodeField(type, name, value);
      else if (!isList(value)) yield* this.#longParts(field, value);
      else
        for await (const page of pagesOf(value))
          for (const next of groupsOf(page)) {
            await this.#reservation.pause();
            if ('group' in next) yield encodeField(type, name, next.group);
            else yield* this.#longParts(field, next.long);
          }
    }
  }

  async *#longParts({ id, type }: Field, value: object): AsyncGenerator<Part> {
    const isBytes = value instanceof Uint8Array;
    const length = isBytes ? value.length : await this.lengthOf(type, value);
    const head = new Uint8Array(MAX_FIELD_HEAD_BYTES);
    yield head.subarray(0, writeVarint(head, writeVarint(head, 0, id * 8 + LENGTH_DELIMITED), length));
    if (isBytes) yield* slicesOf(value);
    else yield { type, message: value };
  }
}

/** Encoded bytes, or a long message that is still to be encoded. */
type Part = Uint8Array | { readonly type: string; readonly message: object };

/** A long response for gRPC. It is encoded twice, since the length of a message comes before its bytes. */
export async function pagedMessage(type: string, response: object, reservation: Reservation): Promise<LongMessage> {
  const { close } = reservation;
  const encoder = new ChunkEncoder(reservation);
  try {
    return { length: await encoder.lengthOf(type, response), chunks: () => encoder.chunks(type, response), close };
  } catch (error) {
    close();
    throw error;
  }
}

/** The text that `toJson` and `JSON.stringify` would give for the whole message, in chunks. */
export async function* jsonChunks(type: string, message: object): AsyncGenerator<string> {
  let comma = '';
  yield '{';
  for (const field of fieldsOf(type, message)) {
    const { name, value } = field;
    if (isLong(value)) {
      yield `${comma}"${name}":`;
      yield* isList(value) ? jsonList(type, field, value) : jsonLong(field, value);
    } else {
      const text = JSON.stringify(toJson(type, { [name]: value })).slice(1, -1);
      if (text === '') continue;
      yield comma + text;
    }
    comma = ',';
  }
  yield '}';
}

async function* jsonList(type: string, field: Field, list: Pages<unknown> | unknown[]): AsyncGenerator<string> {
  const { name } = field;
  let comma = '';
  yield '[';
  for await (const page of pagesOf(list))
    for (const next of groupsOf(page)) {
      if ('group' in next) yield comma + JSON.stringify(toJson(type, { [name]: next.group })[name]).slice(1, -1);
      else {
        if (comma !== '') yield comma;
        yield* jsonLong(field, next.long);
      }
      comma = ',';
    }
  yield ']';
}

async function* jsonLong({ type }: Field, value: object): AsyncGenerator<string> {
  if (value instanceof Uint8Array) {
    yield '"';
    for (const slice of slicesOf(value)) yield slice.toString('base64');
    yield '"';
  } else yield* jsonChunks(type, value);
}
