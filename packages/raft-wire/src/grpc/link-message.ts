import { WireReader, WireWriter } from '@lolraft/proto-kit';
import { asReader, scalars, plainBytes } from '@lolraft/proto-kit/internal';
import { ProtocolError } from '@lolraft/raft-core/client/internal';
import { decoding } from '../protobuf/decoding.js';
import { proto } from '../protobuf/generated.js';
import { cutText } from '../protobuf/text.js';

/** A message of a gRPC stream between nodes: a frame, or the equivalent of a WebSocket control frame. */
export type LinkMessage =
  | { readonly type: 'frame'; readonly frame: Uint8Array }
  | { readonly type: 'ping'; readonly sequence?: number | undefined }
  | { readonly type: 'pong'; readonly sequence?: number | undefined }
  | { readonly type: 'goodbye'; readonly code: number; readonly reason: string };

/** Maximum bytes that a message adds to its frame. */
export const LINK_MESSAGE_BYTES = 16;
const MAX_REASON_BYTES = 1024;

/** Encodes a link message. The reason of a goodbye is cut to 1,024 bytes of UTF-8. */
export function encodeLinkMessage(message: LinkMessage): Uint8Array {
  const writer = new WireWriter(LINK_MESSAGE_BYTES + (message.type === 'frame' ? message.frame.length : 0));
  switch (message.type) {
    case 'frame':
      proto.LinkMessage.encode({ frame: message.frame }, writer);
      break;
    case 'ping':
      proto.LinkMessage.encode({ ping: sequenceOf(message) }, writer);
      break;
    case 'pong':
      proto.LinkMessage.encode({ pong: sequenceOf(message) }, writer);
      break;
    case 'goodbye': {
      const { code, reason } = message;
      proto.LinkMessage.encode({ goodbye: { code, reason: cutText(reason, MAX_REASON_BYTES) } }, writer);
      break;
    }
  }
  return writer.take();
}

/**
 * Decodes a link message. Takes ownership of `bytes`, of which a frame is a view.
 * @throws {ProtocolError}
 */
export function decodeLinkMessage(bytes: Uint8Array): LinkMessage {
  return decoding('a message of a link', () => {
    const m = proto.LinkMessage.decode(asReader(new WireReader(bytes)));
    if (m.frame instanceof Uint8Array) return { type: 'frame', frame: plainBytes(m.frame) };
    if (m.ping) return { type: 'ping', ...sequenceOf(scalars(m.ping)) };
    if (m.pong) return { type: 'pong', ...sequenceOf(scalars(m.pong)) };
    if (m.goodbye) return { type: 'goodbye', ...goodbyeFromProto(m.goodbye) };
    throw new ProtocolError('it has no body that this build knows');
  });
}

function goodbyeFromProto(m: proto.Goodbye.$Properties): { readonly code: number; readonly reason: string } {
  const { code, reason } = scalars(m);
  return { code, reason: cutText(reason, MAX_REASON_BYTES) };
}

function sequenceOf({ sequence = 0 }: { readonly sequence?: number | undefined }): { readonly sequence?: number } {
  return sequence === 0 ? {} : { sequence };
}
