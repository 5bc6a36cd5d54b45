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

// The folder of the `.proto` files.
export { PROTO_FOLDER } from './grpc/proto-folder.js';
