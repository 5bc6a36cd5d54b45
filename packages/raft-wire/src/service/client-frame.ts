import { WireReader, WireWriter } from '@lolraft/proto-kit';
import { asReader, ownBytes, plainBytes, scalars } from '@lolraft/proto-kit/internal';
import { inRange, MAX_INT32 } from '../protobuf/check.js';
import { decoding } from '../protobuf/decoding.js';
import { proto } from '../protobuf/generated.js';
import { messageTag, readRepeated } from '../protobuf/repeated.js';
import { type Allocate, allocateNew } from '../allocate.js';
import { atMost, printable, checkInteger } from '../arguments.js';
import { callId } from './call-id.js';
import { MAX_CREDENTIAL, MAX_SERVICE_MESSAGES, MAX_TRACEPARENT, MAX_TRACESTATE } from './limits.js';
import { type CallMessage, type ClientMessage } from './messages.js';
import { duplexFromProto, duplexToProto, requestFromProto, requestToProto } from './request-codec.js';
import { fittingTracestate } from './tracestate.js';

/** Field numbers of `ClientFrame`. */
const CALLS = 1;
const PULLS = 2;
const CANCELS = 3;
const INPUTS = 4;
const WINDOWS = 5;

/** A generous size estimate for a call, excluding payload, trace context and credential. */
const EXPECTED_BYTES = 96;

/**
 * Encodes a client's messages of one turn as a single message for framing.
 * @throws {InvalidArgumentError} on more than `MAX_SERVICE_MESSAGES`, or a number or string out of range.
 */
export function encodeClientFrame(messages: readonly ClientMessage[]): Uint8Array {
  return writeClientFrame(messages, allocateNew);
}

/** Like `encodeClientFrame`, but into memory from `allocate`. */
export function writeClientFrame(messages: readonly ClientMessage[], allocate: Allocate): Uint8Array {
  atMost(messages.length, MAX_SERVICE_MESSAGES);
  let capacity = 0;
  for (const message of messages) capacity += EXPECTED_BYTES + variableBytes(message);
  const writer = new WireWriter(allocate(capacity));
  for (const message of messages) {
    const id = checkInteger('id', message.id, 1, Number.MAX_SAFE_INTEGER);
    switch (message.type) {
      case 'call':
        proto.Call.encode(callToProto(message), writer.uint32(messageTag(CALLS)).fork());
        break;
      case 'pull': {
        const count = checkInteger('count', message.count, 1, MAX_INT32);
        proto.StreamPull.encode({ id, count }, writer.uint32(messageTag(PULLS)).fork());
        break;
      }
      case 'cancel':
        proto.Cancel.encode({ id }, writer.uint32(messageTag(CANCELS)).fork());
        break;
      case 'input': {
        const { bytes } = message;
        const input = bytes === undefined ? { id, end: true } : { id, value: bytes };
        proto.StreamInput.encode(input, writer.uint32(messageTag(INPUTS)).fork());
        break;
      }
      case 'window': {
        const bytes = checkInteger('bytes', message.bytes, 1, MAX_INT32);
        proto.StreamWindow.encode({ id, bytes }, writer.uint32(messageTag(WINDOWS)).fork());
        break;
      }
    }
    writer.ldelim();
  }
  return writer.take();
}

function variableBytes(message: ClientMessage): number {
  if (message.type === 'input') return message.bytes?.length ?? 0;
  if (message.type !== 'call') return 0;
  const { request, traceparent, tracestate, credential } = message;
  const payload = 'payload' in request ? request.payload.length : 0;
  return payload + (traceparent?.length ?? 0) + (tracestate?.length ?? 0) + (credential?.length ?? 0);
}

function callToProto(message: CallMessage): proto.Call.$Properties {
  const { timeout, traceparent, tracestate, credential, request } = message;
  const call: proto.Call.$Properties =
    request.type === 'invokeDuplex' ? { invokeDuplex: duplexToProto(request) } : requestToProto(request);
  call.id = message.id;
  if (timeout !== undefined) call.timeout = checkInteger('timeout', timeout, 1, MAX_INT32);
  if (credential !== undefined) call.credential = printable('credential', credential, MAX_CREDENTIAL);
  if (message.forwarded === true) call.forwarded = true;
  if (traceparent === undefined) return call;
  call.traceparent = printable('traceparent', traceparent, MAX_TRACEPARENT);
  if (tracestate !== undefined) call.tracestate = fittingTracestate(tracestate) ?? null;
  return call;
}

/**
 * Decodes a client's messages, in order.
 *
 * Takes ownership of `bytes`, which must not be modified. A write's payload is a view and must be used immediately
 * (see `TransportHandlers.onCall`). Other payloads may be retained: they are copied if they cover less than three
 * quarters of the underlying buffer.
 *
 * @throws {ProtocolError} on an invalid or unknown message.
 */
export function decodeClientFrame(bytes: Uint8Array): ClientMessage[] {
  return decoding('a client frame', () => {
    const wire = new WireReader(bytes);
    const reader = asReader(wire);
    const messages: ClientMessage[] = [];
    readRepeated(wire, MAX_SERVICE_MESSAGES, (field, length) => {
      switch (field) {
        case CALLS:
          messages.push(callFromProto(proto.Call.decode(reader, length)));
          return true;
        case PULLS: {
          const { id, count } = proto.StreamPull.decode(reader, length);
          messages.push({ type: 'pull', id: callId(id), count: inRange('a count', count, 1, MAX_INT32) });
          return true;
        }
        case CANCELS:
          messages.push({ type: 'cancel', id: callId(proto.Cancel.decode(reader, length).id) });
          return true;
        case INPUTS: {
          const { id, value, end } = scalars(proto.StreamInput.decode(reader, length));
          messages.push({ type: 'input', id: callId(id), bytes: end ? undefined : ownBytes(plainBytes(value)) });
          return true;
        }
        case WINDOWS: {
          const { id, bytes } = proto.StreamWindow.decode(reader, length);
          messages.push({ type: 'window', id: callId(id), bytes: inRange('a window', bytes, 1, MAX_INT32) });
          return true;
        }
        default:
          return false;
      }
    });
    return messages;
  });
}

/** A write or a query as its receiver would decode it, but with the same payload. It checks no 64-bit number. */
export function checkedCall(message: CallMessage): CallMessage {
  return callFromProto(callToProto(message));
}

function callFromProto(m: proto.Call.$Properties): CallMessage {
  const { timeout, traceparent, tracestate, credential } = m;
  const call: CallMessage = {
    type: 'call',
    id: callId(scalars(m).id),
    timeout: timeout === undefined || timeout === null ? undefined : inRange('a timeout', timeout, 1, MAX_INT32),
    traceparent: traceparent ? printable('a traceparent', traceparent, MAX_TRACEPARENT) : undefined,
    credential: credential ? printable('a credential', credential, MAX_CREDENTIAL) : undefined,
    request: m.invokeDuplex ? duplexFromProto(m.invokeDuplex) : requestFromProto(m),
  };
  if (!m.forwarded && !tracestate) return call;
  return {
    ...call,
    ...(m.forwarded ? { forwarded: true } : undefined),
    ...(tracestate ? { tracestate: printable('a tracestate', tracestate, MAX_TRACESTATE) } : undefined),
  };
}
