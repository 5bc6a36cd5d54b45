/** Frames of HTTP/2 (RFC 9113), as far as a server needs them. */
export const FrameType = {
  Data: 0,
  Headers: 1,
  Priority: 2,
  Reset: 3,
  Settings: 4,
  PushPromise: 5,
  Ping: 6,
  GoAway: 7,
  WindowUpdate: 8,
  Continuation: 9,
} as const;

export const Flag = { EndStream: 1, Ack: 1, EndHeaders: 4, Padded: 8, Priority: 0x20 } as const;

export const Setting = {
  MaxConcurrentStreams: 3,
  InitialWindowSize: 4,
  MaxFrameSize: 5,
  MaxHeaderListSize: 6,
} as const;

export const ErrorCode = {
  None: 0,
  Protocol: 1,
  Internal: 2,
  FlowControl: 3,
  FrameSize: 6,
  RefusedStream: 7,
  Cancel: 8,
  Compression: 9,
  EnhanceYourCalm: 11,
} as const;

export type ErrorCode = (typeof ErrorCode)[keyof typeof ErrorCode];

export const FRAME_HEADER_BYTES = 9;
/** The window of a connection and of each stream, until the peer changes it. */
export const DEFAULT_WINDOW = 65_535;
/** No window may become larger. */
export const MAX_WINDOW = 0x7fff_ffff;
/** The largest frame that one side sends before the other allows more. */
export const DEFAULT_FRAME_BYTES = 16_384;

/** The first bytes that every client sends. */
export const PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n', 'latin1');

/** A connection error: the peer has violated the protocol or exceeded a limit. */
export class Http2Error extends Error {
  readonly code: ErrorCode;

  constructor(code: ErrorCode, message: string) {
    super(message);
    this.name = 'Http2Error';
    this.code = code;
  }
}

export interface Frame {
  readonly type: number;
  readonly flags: number;
  readonly stream: number;
  /** A view of the received bytes, not a copy. */
  readonly payload: Buffer;
}

/** Checks the preface, and splits the bytes after it into frames. */
export class FrameReader {
  #remainder: Buffer | undefined;
  #hasPreface = false;

  /** @throws {Http2Error} if a frame is too large or the preface is wrong. */
  push(chunk: Buffer, onFrame: (frame: Frame) => void): void {
    const bytes = this.#remainder === undefined ? chunk : Buffer.concat([this.#remainder, chunk]);
    let offset = 0;
    if (!this.#hasPreface) {
      const head = bytes.subarray(0, PREFACE.length);
      if (!head.equals(PREFACE.subarray(0, head.length)))
        throw new Http2Error(ErrorCode.Protocol, 'a connection does not begin with the HTTP/2 preface');
      this.#hasPreface = head.length === PREFACE.length;
      if (this.#hasPreface) offset = PREFACE.length;
    }
    while (this.#hasPreface && offset + FRAME_HEADER_BYTES <= bytes.length) {
      const length = bytes.readUIntBE(offset, 3);
      if (length > DEFAULT_FRAME_BYTES) throw new Http2Error(ErrorCode.FrameSize, `a frame has ${length} bytes`);
      const begin = offset + FRAME_HEADER_BYTES;
      if (begin + length > bytes.length) break;
      const stream = bytes.readUInt32BE(offset + 5) & 0x7fff_ffff;
      const [type, flags] = [bytes.readUInt8(offset + 3), bytes.readUInt8(offset + 4)];
      offset = begin + length;
      onFrame({ type, flags, stream, payload: bytes.subarray(begin, offset) });
    }
    this.#remainder = offset === bytes.length ? undefined : bytes.subarray(offset);
  }
}

/** A payload of one 32-bit integer. */
export function numberPayload(value: number): Buffer {
  const payload = Buffer.alloc(4);
  payload.writeUInt32BE(value);
  return payload;
}

/** The payload of a DATA or HEADERS frame without its padding. @throws {Http2Error} */
export function withoutPadding({ flags, payload }: Frame): Buffer {
  if ((flags & Flag.Padded) === 0) return payload;
  const padding = payload[0] ?? payload.length;
  if (padding >= payload.length) throw new Http2Error(ErrorCode.Protocol, 'a frame has more padding than bytes');
  return payload.subarray(1, payload.length - padding);
}
