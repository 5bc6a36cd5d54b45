import { encodeMessage, type MessageType } from '@lolraft/proto-kit';
import { decodeWith, encodeWith } from '@lolraft/proto-kit/internal';
import type { KeyValue } from '../model/key-value.js';
import type { OperationResult, Response } from '../model/responses.js';
import { proto } from './generated.js';
import { decodeResponse, encodeResponse, keyValue, operationFromProto } from './response-codec.js';

// Encoded fields can be concatenated. So a long response is written and read as short runs of fields, each by the
// generated code, and has the same bytes as if it were encoded at once.

type Steps<T> = Generator<undefined, T, undefined>;

/** A step encodes, copies or decodes about this many bytes. */
const STEP_BYTES = 64 * 1024;
/** The fixed cost of a key or result, counted in bytes. */
const ITEM_BYTES = 128;
const LENGTH_DELIMITED = 2;

/** Numbers of fields in kvs.proto. */
const IN_RESPONSE = { put: 3, deleteRange: 4, range: 5, txn: 6 } as const;
const IN_OPERATION = { put: 1, deleteRange: 2, range: 3, txn: 4 } as const;
const [VALUE, PREV_KV, PREV_KVS, KVS, RESULTS] = [5, 1, 2, 1, 2];
const TYPES = ['put', 'deleteRange', 'range', 'txn'] as const;

function isOperation(result: Response['result']): result is OperationResult {
  return result.type in IN_RESPONSE;
}

function costOfKey({ key, value }: KeyValue): number {
  return ITEM_BYTES + key.length + value.length;
}

/** Estimates the size of a result. Stops counting once it exceeds one step. */
function costOf(result: OperationResult): number {
  if (result.type === 'put') return result.prevKv === undefined ? ITEM_BYTES : costOfKey(result.prevKv);
  let cost = ITEM_BYTES;
  for (const item of result.type === 'txn' ? result.results : result.type === 'range' ? result.kvs : result.prevKvs) {
    cost += 'type' in item ? costOf(item) : costOfKey(item);
    if (cost > STEP_BYTES) break;
  }
  return cost;
}

/** The same bytes as `encodeResponse`, in steps. @param encodeShort Takes a response that needs only one step. */
export function* encodeResponseInSteps(response: Response, encodeShort = encodeResponse): Steps<Uint8Array> {
  const { revision, result } = response;
  if (!isOperation(result) || costOf(result) <= STEP_BYTES) return encodeShort(response);
  const parts = new Parts();
  parts.add(encodeMessage(proto.Response, { revision }));
  yield* parts.inner(IN_RESPONSE[result.type], writeOperation(parts, result));
  return yield* parts.join();
}

/** The parts of an encoded message. Long values are not copied before `join`. */
class Parts {
  readonly #parts: Uint8Array[] = [];
  #length = 0;

  add(bytes: Uint8Array): void {
    this.#parts.push(bytes);
    this.#length += bytes.length;
  }

  /** A field whose content is what `write` adds. */
  *inner(field: number, write: Iterable<undefined>): Steps<void> {
    const slot = this.#parts.push(new Uint8Array(0)) - 1;
    const start = this.#length;
    yield* write;
    const head = headOf(field, this.#length - start);
    this.#parts[slot] = head;
    this.#length += head.length;
  }

  *join(): Steps<Uint8Array> {
    const bytes = new Uint8Array(this.#length);
    let at = 0;
    for (const part of this.#parts) {
      for (let from = 0; from < part.length; from += STEP_BYTES) {
        bytes.set(part.subarray(from, from + STEP_BYTES), at + from);
        yield;
      }
      at += part.length;
    }
    return bytes;
  }
}

function headOf(field: number, length: number): Uint8Array {
  return encodeWith((writer) => writer.uint32(field * 8 + LENGTH_DELIMITED).uint32(length));
}

function* writeOperation(parts: Parts, result: OperationResult): Steps<void> {
  switch (result.type) {
    case 'put':
      if (result.prevKv !== undefined) yield* parts.inner(PREV_KV, writeKey(parts, result.prevKv));
      return;
    case 'deleteRange':
      parts.add(encodeMessage(proto.DeleteRangeResult, { deleted: result.deleted }));
      yield* writeKeys(parts, PREV_KVS, result.prevKvs, (prevKvs) =>
        encodeMessage(proto.DeleteRangeResult, { prevKvs }),
      );
      return;
    case 'range':
      yield* writeKeys(parts, KVS, result.kvs, (kvs) => encodeMessage(proto.RangeResult, { kvs }));
      parts.add(encodeMessage(proto.RangeResult, { more: result.more, count: result.count }));
      return;
    case 'txn':
      parts.add(encodeMessage(proto.TxnResult, { succeeded: result.succeeded }));
      for (const each of result.results)
        yield* parts.inner(RESULTS, parts.inner(IN_OPERATION[each.type], writeOperation(parts, each)));
  }
}

function* writeKeys(
  parts: Parts,
  field: number,
  kvs: readonly KeyValue[],
  encode: (group: KeyValue[]) => Uint8Array,
): Steps<void> {
  let group: KeyValue[] = [];
  let cost = 0;
  for (const kv of kvs) {
    const isLong = costOfKey(kv) > STEP_BYTES;
    if (!isLong) group.push(kv);
    cost += costOfKey(kv);
    if (cost <= STEP_BYTES) continue;
    parts.add(encode(group));
    [group, cost] = [[], 0];
    if (isLong) yield* parts.inner(field, writeKey(parts, kv));
    yield;
  }
  parts.add(encode(group));
}

function* writeKey(parts: Parts, kv: KeyValue): Steps<void> {
  const { key, createRevision, modRevision, version, value, lease } = kv;
  if (value.length <= STEP_BYTES) parts.add(encodeMessage(proto.KeyValue, kv));
  else {
    parts.add(encodeMessage(proto.KeyValue, { key, createRevision, modRevision, version }));
    parts.add(headOf(VALUE, value.length));
    parts.add(value);
    parts.add(encodeMessage(proto.KeyValue, { lease }));
  }
  yield;
}

/** Consecutive fields of a message. */
interface Run {
  readonly bytes: Uint8Array;
  /** If the run is a single field that is longer than a step: its number and its content. */
  readonly long?: { readonly field: number; readonly content: Uint8Array } | undefined;
}

function firstRun(bytes: Uint8Array): Run {
  return decodeWith('a response', bytes, { maxFields: STEP_BYTES }, (reader) => {
    while (reader.pos < Math.min(bytes.length, STEP_BYTES)) {
      const start = reader.pos;
      const tag = reader.uint32();
      if ((tag & 7) !== LENGTH_DELIMITED) {
        reader.skipType(tag & 7);
        continue;
      }
      const length = reader.uint32();
      const end = reader.pos + length;
      if (end > bytes.length) throw new RangeError('a field extends beyond its message');
      reader.pos = end;
      if (length <= STEP_BYTES) continue;
      if (start > 0) return { bytes: bytes.subarray(0, start) };
      return { bytes: bytes.subarray(0, end), long: { field: tag >>> 3, content: bytes.subarray(end - length, end) } };
    }
    return { bytes: bytes.subarray(0, reader.pos) };
  });
}

function* runsOf(bytes: Uint8Array): Generator<Run> {
  for (let at = 0; at < bytes.length; ) {
    const run = firstRun(bytes.subarray(at));
    at += run.bytes.length;
    yield run;
  }
}

function decode<T>(type: MessageType<never, T>, bytes: Uint8Array): T {
  return decodeWith('a response', bytes, { maxFields: Infinity, strict: false }, (reader) => type.decode(reader));
}

/** The same as `decodeResponse`, in steps. @throws {ProtocolError} */
export function* decodeResponseInSteps(bytes: Uint8Array): Steps<Response> {
  const [head, body, more] = runsOf(bytes);
  const type = TYPES.find((each) => IN_RESPONSE[each] === body?.long?.field);
  if (head === undefined || body?.long === undefined || type === undefined || more !== undefined)
    return decodeResponse(bytes);
  return {
    revision: decode(proto.Response, head.bytes).revision,
    result: yield* readOperation(type, body.long.content),
  };
}

function* readOperation(type: OperationResult['type'], bytes: Uint8Array): Steps<OperationResult> {
  if (type === 'put') return operationFromProto({ put: decode(proto.PutResult, bytes) });
  if (type === 'txn') return yield* readTxn(bytes);
  const kvs: KeyValue[] = [];
  let [count, more] = [0, false];
  for (const run of runsOf(bytes)) {
    if (type === 'range') {
      const part = decode(proto.RangeResult, run.bytes);
      for (const kv of part.kvs) kvs.push(keyValue(kv));
      count ||= part.count;
      more ||= part.more;
    } else {
      const part = decode(proto.DeleteRangeResult, run.bytes);
      for (const kv of part.prevKvs) kvs.push(keyValue(kv));
      count ||= part.deleted;
    }
    yield;
  }
  return type === 'range' ? { type, kvs, more, count } : { type, deleted: count, prevKvs: kvs };
}

function* readTxn(bytes: Uint8Array): Steps<OperationResult> {
  const results: OperationResult[] = [];
  let succeeded = false;
  for (const run of runsOf(bytes)) {
    const inner = run.long?.field === RESULTS ? firstRun(run.long.content).long : undefined;
    const type = TYPES.find((each) => IN_OPERATION[each] === inner?.field);
    if (inner !== undefined && type !== undefined) results.push(yield* readOperation(type, inner.content));
    else {
      const part = decode(proto.TxnResult, run.bytes);
      for (const each of part.results) results.push(operationFromProto(each));
      succeeded ||= part.succeeded;
    }
    yield;
  }
  return { type: 'txn', succeeded, results };
}
