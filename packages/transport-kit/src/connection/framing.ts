import { FrameReader, FrameWriter, type FrameClass, type FrameLimits, type FrameType } from '@lolraft/raft-wire';

/** Converts between messages and frames for one connection. */
export interface Framing {
  readonly writer: Pick<FrameWriter, 'nextFrame' | 'pendingMessages' | 'pendingBytes'> & {
    offer(type: FrameType, cls: FrameClass, bytes: Uint8Array, count: number): unknown;
  };
  readonly reader: Pick<FrameReader, 'accept' | 'read'> & Partial<Pick<FrameReader, 'heldBytes'>>;
}

/** The framing of docs/reference/protocol.md: messages are fragmented, so that one class can overtake another. */
export function fragmentedFraming(limits: FrameLimits): Framing {
  return { writer: new FrameWriter(limits), reader: new FrameReader([], limits) };
}

/** Each frame is one complete message of a fixed type, in FIFO order. */
export function unfragmentedFraming(received: FrameType): Framing {
  const waiting: { readonly bytes: Uint8Array; readonly count: number }[] = [];
  let messages = 0;
  let bytes = 0;
  return {
    writer: {
      offer: (_type, _cls, message, count) => {
        waiting.push({ bytes: message, count });
        messages += count;
        bytes += message.length;
      },
      nextFrame: () => {
        const next = waiting.shift();
        if (next === undefined) return undefined;
        messages -= next.count;
        bytes -= next.bytes.length;
        return next.bytes;
      },
      pendingMessages: () => messages,
      pendingBytes: () => bytes,
    },
    reader: { accept: () => undefined, read: (frame) => [{ type: received, class: 'service', bytes: frame }] },
  };
}
