// Messages between nodes.
export { encodePeerBatch } from './peer/encode-peer-batch.js';
export { decodePeerBatch } from './peer/decode-peer-batch.js';
export type { Allocate } from './allocate.js';
export type { LinkMessage } from './grpc/link-message.js';

// The handshake.
export { encodeHello, decodeHello } from './handshake/hello-codec.js';
export { encodeHelloReply, decodeHelloReply } from './handshake/hello-reply-codec.js';
export type {
  Hello,
  PeerHello,
  ClientHello,
  HelloReply,
  PeerAccepted,
  ClientAccepted,
  HelloRefused,
  RefusalReason,
} from './handshake/hello.js';

// Requests, responses and streams of clients.
export { encodeClientFrame, decodeClientFrame } from './service/client-frame.js';
export { encodeServerFrame, decodeServerFrame } from './service/server-frame.js';
export type * from './service/messages.js';

// Errors on the wire.
export { toWireError, fromWireError, type WireError } from './error/wire-error.js';

// Framing.
export { FrameWriter } from './framing/frame-writer.js';
export { FrameReader, type ReceivedMessage } from './framing/frame-reader.js';
export { frameLimits, type FrameLimits } from './framing/frame-limits.js';
export type { FrameClass, FrameType } from './framing/frame-header.js';

// For lol's own packages, tools and tests.
/** @internal */
export { writePeerBatch } from './peer/encode-peer-batch.js';
/** @internal */
export { MAX_BATCH_MESSAGES } from './peer/batch-fields.js';
/** @internal */
export { creditFor, MAX_SERVICE_MESSAGES, STREAM_WINDOW } from './service/limits.js';
/** @internal */
export { writeClientFrame } from './service/client-frame.js';
/** @internal */
export { writeServerFrame } from './service/server-frame.js';
/** @internal */
export { decodeError, encodeError } from './error/error-codec.js';
/** @internal */
export {
  FRAME_CLASSES,
  FRAME_HEADER_BYTES,
  FRAME_VERSION,
  readFrameHeader,
  writeFrameHeader,
  type FrameHeader,
} from './framing/frame-header.js';
/** @internal */
export { DEFAULT_FRAME_LIMITS, MAX_HELLO_BYTES, MIN_FRAME_BYTES } from './framing/frame-limits.js';
/** @internal */
export { decodeLinkMessage, encodeLinkMessage, LINK_MESSAGE_BYTES } from './grpc/link-message.js';
/** @internal */
export {
  decodeMethodItem,
  decodeMethodRequest,
  decodeMethodResponse,
  encodeMethodItem,
  encodeMethodRequest,
  encodeMethodResponse,
  SERVICE_METHODS,
} from './grpc/method-codec.js';
/** @internal */
export { PROTO_FOLDER } from './grpc/proto-folder.js';
/** @internal */
export { chooseProtocol, PROTOCOL_MIN, PROTOCOL_MAX } from './handshake/hello.js';
