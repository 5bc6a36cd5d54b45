/** The HTTP/2 frames (RFC 9113) that a client needs for unary gRPC calls. */
export const FrameType = {
  Data: 0,
  Headers: 1,
  Reset: 3,
  Settings: 4,
  Ping: 6,
  GoAway: 7,
  WindowUpdate: 8,
} as const;

export const Flag = { EndStream: 1, Ack: 1, EndHeaders: 4, Padded: 8 } as const;

export const Setting = { HeaderTableSize: 1, EnablePush: 2, InitialWindowSize: 4, MaxFrameSize: 5 } as const;

export const FRAME_HEADER_BYTES = 9;
/** The initial flow-control window of a connection and of each stream. */
export const DEFAULT_WINDOW = 65_535;
/** Largest frame that either side sends before the other allows more. */
export const DEFAULT_FRAME_BYTES = 16_384;

export const PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n', 'latin1');

export interface Frame {
  readonly type: number;
  readonly flags: number;
  readonly stream: number;
  /** A view of the received chunk. Copy it to keep it. */
  readonly payload: Buffer;
}

export function writeFrameHeader(
  target: Buffer,
  offset: number,
  length: number,
  type: number,
  flags: number,
  stream: number,
): void {
  target.writeUIntBE(length, offset, 3);
  target[offset + 3] = type;
  target[offset + 4] = flags;
  target.writeUInt32BE(stream, offset + 5);
}

export function frame(type: number, flags: number, stream: number, payload: Uint8Array): Buffer {
  const bytes = Buffer.allocUnsafe(FRAME_HEADER_BYTES + payload.length);
  writeFrameHeader(bytes, 0, payload.length, type, flags, stream);
  bytes.set(payload, FRAME_HEADER_BYTES);
  return bytes;
}

export function settingsFrame(settings: readonly (readonly [id: number, value: number])[]): Buffer {
  const payload = Buffer.allocUnsafe(settings.length * 6);
  settings.forEach(([id, value], i) => {
    payload.writeUInt16BE(id, i * 6);
    payload.writeUInt32BE(value, i * 6 + 2);
  });
  return frame(FrameType.Settings, 0, 0, payload);
}

export function windowUpdateFrame(stream: number, increment: number): Buffer {
  const payload = Buffer.allocUnsafe(4);
  payload.writeUInt32BE(increment, 0);
  return frame(FrameType.WindowUpdate, 0, stream, payload);
}

/** Splits a socket's data into frames. */
export class FrameParser {
  #remainder: Buffer | undefined;

  /** @throws {Error} if a frame exceeds the maximum size. */
  push(chunk: Buffer, onFrame: (frame: Frame) => void): void {
    const bytes = this.#remainder === undefined ? chunk : Buffer.concat([this.#remainder, chunk]);
    let offset = 0;
    while (offset + FRAME_HEADER_BYTES <= bytes.length) {
      const length = bytes.readUIntBE(offset, 3);
      if (length > DEFAULT_FRAME_BYTES) throw new Error(`a frame of ${length} bytes is larger than allowed`);
      const end = offset + FRAME_HEADER_BYTES + length;
      if (end > bytes.length) break;
      onFrame({
        type: bytes[offset + 3] as number,
        flags: bytes[offset + 4] as number,
        stream: bytes.readUInt32BE(offset + 5) & 0x7fff_ffff,
        payload: bytes.subarray(offset + FRAME_HEADER_BYTES, end),
      });
      offset = end;
    }
    this.#remainder = offset === bytes.length ? undefined : bytes.subarray(offset);
  }
}
