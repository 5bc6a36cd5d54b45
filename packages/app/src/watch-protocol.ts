import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';

/** The service behind `watch`. The first result of a watch is linearizable. */
export const WATCH_SERVICE = 'lol.app.v1.App';
/** A stream of the results of one query. Clients of 0.3.0 and 0.4.0 use it if their transport has no duplex calls. */
export const WATCH_METHOD = 'Watch';
/**
 * A duplex stream for all watches of a client in one group. The client's first message is the name of the group, or
 * empty without shards. All other messages are frames.
 */
export const WATCH_MANY_METHOD = 'WatchMany';
/** @limit Watches of one client in one group. Further ones poll every one or two seconds. */
export const MAX_WATCHES_PER_STREAM = 65_536;

export interface Frame {
  /** The id of the watch. The client chooses it, and never reuses it. */
  readonly id: number;
  /** The log index of a result. 0 from the node ends the watch. */
  readonly index: number;
  /** From the client: a query, or nothing to end the watch. From the node: a result; at the end, any `AppError`. */
  readonly body: Uint8Array;
}

const NUMBER_BYTES = 6;
const HEAD_BYTES = 2 * NUMBER_BYTES;

export function encodeFrame(id: number, body: Uint8Array = new Uint8Array(), index = 0): Uint8Array {
  const bytes = Buffer.allocUnsafe(HEAD_BYTES + body.length);
  bytes.writeUIntBE(id, 0, NUMBER_BYTES);
  bytes.writeUIntBE(index, NUMBER_BYTES, NUMBER_BYTES);
  bytes.set(body, HEAD_BYTES);
  return bytes;
}

/** @throws {InvalidArgumentError} */
export function decodeFrame(bytes: Uint8Array): Frame {
  if (bytes.length < HEAD_BYTES) throw new InvalidArgumentError('the message of a watch is damaged');
  const head = Buffer.from(bytes.buffer, bytes.byteOffset, HEAD_BYTES);
  return {
    id: head.readUIntBE(0, NUMBER_BYTES),
    index: head.readUIntBE(NUMBER_BYTES, NUMBER_BYTES),
    body: bytes.subarray(HEAD_BYTES),
  };
}
