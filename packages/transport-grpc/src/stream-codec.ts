import type { LinkMessage } from '@lolraft/raft-wire';
import { decodeLinkMessage, encodeLinkMessage } from '@lolraft/raft-wire/internal';

/** Encodes and decodes the messages of a stream. */
export interface StreamCodec {
  frame(frame: Uint8Array): Uint8Array;
  ping(sequence: number): Uint8Array;
  pong(sequence: number | undefined): Uint8Array;
  /** Encodes the close message, or returns undefined if the protocol has none. The status then gives the reason. */
  goodbye(code: number, reason: string): Uint8Array | undefined;
  /** @throws {ProtocolError} */
  read(bytes: Uint8Array): LinkMessage;
}

/** `lol.v1.Link/Connect`: frames between nodes. */
export const LINK_CODEC: StreamCodec = {
  frame: (frame) => encodeLinkMessage({ type: 'frame', frame }),
  ping: (sequence) => encodeLinkMessage({ type: 'ping', sequence }),
  pong: (sequence) => encodeLinkMessage({ type: 'pong', sequence }),
  goodbye: (code, reason) => encodeLinkMessage({ type: 'goodbye', code, reason }),
  read: decodeLinkMessage,
};

const EMPTY = new Uint8Array();

/** The client side of `lol.v1.Raft/Pipeline`. Each message is a complete frame; an empty one is a keep-alive. */
export const CLIENT_CODEC: StreamCodec = {
  frame: (frame) => frame,
  ping: () => EMPTY,
  pong: () => EMPTY,
  goodbye: () => undefined,
  read: (frame) => (frame.length === 0 ? { type: 'pong' } : { type: 'frame', frame }),
};

/** The node's side of `lol.v1.Raft/Pipeline`. */
export const SERVER_CODEC: StreamCodec = {
  ...CLIENT_CODEC,
  read: (frame) => (frame.length === 0 ? { type: 'ping' } : { type: 'frame', frame }),
};
