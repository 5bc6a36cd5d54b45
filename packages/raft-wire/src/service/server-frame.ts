import { WireReader, WireWriter } from '@lolraft/proto-kit';
import { asReader } from '@lolraft/proto-kit/internal';
import { type Allocate, allocateNew } from '../allocate.js';
import { atMost, checkInteger } from '../arguments.js';
import { errorFromProto, errorToProto } from '../error/error-codec.js';
import { fromWireError, toWireError } from '../error/wire-error.js';
import { inRange, MAX_INT32 } from '../protobuf/check.js';
import { decoding } from '../protobuf/decoding.js';
import { proto } from '../protobuf/generated.js';
import { messageTag, readRepeated } from '../protobuf/repeated.js';
import { callId } from './call-id.js';
import { MAX_SERVICE_MESSAGES } from './limits.js';
import { type FailureMessage, type ReplyMessage, type ServerMessage } from './messages.js';
import { itemFromProto, itemToProto, responseFromProto, responseToProto } from './response-codec.js';

/** Field numbers of `ServerFrame`. */
const REPLIES = 1;
const ITEMS = 2;
const ENDS = 3;
const WINDOWS = 4;

/** A generous size estimate for a reply, excluding its value. A status makes the writer grow. */
const EXPECTED_BYTES = 48;

/**
 * Encodes one turn's messages for one client as a single message for framing.
 * @throws {InvalidArgumentError} on more than `MAX_SERVICE_MESSAGES`, or a number out of range.
 */
export function encodeServerFrame(messages: readonly ServerMessage[]): Uint8Array {
  return writeServerFrame(messages, allocateNew);
}

/** Like `encodeServerFrame`, but into memory from `allocate`. */
export function writeServerFrame(messages: readonly ServerMessage[], allocate: Allocate): Uint8Array {
  atMost(messages.length, MAX_SERVICE_MESSAGES);
  let capacity = 0;
  for (const message of messages) capacity += EXPECTED_BYTES + valueBytes(message);
  const writer = new WireWriter(allocate(capacity));
  for (const message of messages) {
    const id = checkInteger('id', message.id, 1, Number.MAX_SAFE_INTEGER);
    switch (message.type) {
      case 'reply': {
        const reply: proto.Reply.$Properties = responseToProto(message.response);
        reply.id = id;
        proto.Reply.encode(reply, writer.uint32(messageTag(REPLIES)).fork());
        break;
      }
      case 'failure': {
        const error = errorToProto(toWireError(message.error));
        proto.Reply.encode({ id, error }, writer.uint32(messageTag(REPLIES)).fork());
        break;
      }
      case 'item': {
        proto.StreamItem.encode({ id, ...itemToProto(message.item) }, writer.uint32(messageTag(ITEMS)).fork());
        break;
      }
      case 'end': {
        const error = message.error === undefined ? null : errorToProto(toWireError(message.error));
        proto.StreamEnd.encode({ id, error }, writer.uint32(messageTag(ENDS)).fork());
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

function valueBytes(message: ServerMessage): number {
  if (message.type === 'item') return 'bytes' in message.item ? message.item.bytes.length : 0;
  return message.type === 'reply' && 'value' in message.response ? (message.response.value?.length ?? 0) : 0;
}

/**
 * Decodes a node's messages to this client, in order.
 *
 * Takes ownership of `bytes`, which must not be modified. A value that covers at least three quarters of the
 * underlying buffer stays a view, and smaller ones are copied.
 *
 * @throws {ProtocolError} on an invalid or unknown message.
 */
export function decodeServerFrame(bytes: Uint8Array): ServerMessage[] {
  return decoding('a server frame', () => {
    const wire = new WireReader(bytes);
    const reader = asReader(wire);
    const messages: ServerMessage[] = [];
    readRepeated(wire, MAX_SERVICE_MESSAGES, (field, length) => {
      switch (field) {
        case REPLIES:
          messages.push(replyFromProto(proto.Reply.decode(reader, length)));
          return true;
        case ITEMS: {
          const item = proto.StreamItem.decode(reader, length);
          messages.push({ type: 'item', id: callId(item.id), item: itemFromProto(item) });
          return true;
        }
        case ENDS: {
          const { id, error } = proto.StreamEnd.decode(reader, length);
          messages.push({
            type: 'end',
            id: callId(id),
            error: error ? fromWireError(errorFromProto(error)) : undefined,
          });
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

function replyFromProto(m: proto.Reply): ReplyMessage | FailureMessage {
  const id = callId(m.id);
  if (m.error) return { type: 'failure', id, error: fromWireError(errorFromProto(m.error)) };
  return { type: 'reply', id, response: responseFromProto(m) };
}
