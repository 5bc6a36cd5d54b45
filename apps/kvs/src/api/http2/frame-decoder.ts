import {
  ErrorCode,
  Flag,
  type Frame,
  FrameReader,
  FrameType,
  Http2Error,
  MAX_WINDOW,
  withoutPadding,
} from './frames.js';
import { HeaderDecoder, type Headers } from './headers.js';

/** Limit on the encoded headers of one request. */
export const MAX_HEADER_BYTES = 64 * 1024;

/** Receives the client's frames. Each method may throw an `Http2Error`. */
export interface FrameListener {
  /** @param blockBytes The size of the headers as they were sent. */
  headers(stream: number, headers: Headers, blockBytes: number, isLast: boolean): void;
  data(frame: Frame): void;
  reset(stream: number): void;
  settings(payload: Buffer): void;
  ping(payload: Buffer): void;
  windowUpdate(stream: number, bytes: number): void;
}

/** Turns the bytes of a connection into calls of a listener. It joins and decodes the frames of a header block. */
export class FrameDecoder {
  readonly #listener: FrameListener;
  readonly #reader = new FrameReader();
  readonly #headers = new HeaderDecoder();
  /** A header block that continues in the next frame. */
  #unfinished: { readonly frame: Frame; readonly parts: Buffer[]; bytes: number } | undefined;
  #isStopped = false;

  constructor(listener: FrameListener) {
    this.#listener = listener;
  }

  /** @throws {Http2Error} */
  push(chunk: Buffer): void {
    this.#reader.push(chunk, this.#onFrame);
  }

  /** Ignores all further frames, also those of the current chunk. */
  stop(): void {
    this.#isStopped = true;
  }

  /** @throws {Http2Error} */
  readonly #onFrame = (frame: Frame): void => {
    const { type, flags, stream, payload } = frame;
    if (this.#isStopped) return;
    if (this.#unfinished !== undefined && (type !== FrameType.Continuation || stream !== this.#unfinished.frame.stream))
      throw new Http2Error(ErrorCode.Protocol, 'headers are not finished');
    switch (type) {
      case FrameType.Data:
        this.#listener.data(frame);
        return;
      case FrameType.Headers:
        this.#onHeaders(frame);
        return;
      case FrameType.Continuation:
        this.#onContinuation(frame);
        return;
      case FrameType.Reset:
        this.#listener.reset(stream);
        return;
      case FrameType.Settings:
        if ((flags & Flag.Ack) === 0) this.#listener.settings(payload);
        return;
      case FrameType.Ping:
        if ((flags & Flag.Ack) === 0) this.#listener.ping(payload);
        return;
      case FrameType.WindowUpdate:
        if (payload.length !== 4) throw new Http2Error(ErrorCode.FrameSize, 'a WINDOW_UPDATE frame must have 4 bytes');
        this.#listener.windowUpdate(stream, payload.readUInt32BE() & MAX_WINDOW);
        return;
      case FrameType.PushPromise:
        throw new Http2Error(ErrorCode.Protocol, 'a client must not send PUSH_PROMISE');
    }
    // Other frame types, known or unknown, are ignored.
  };

  #onHeaders(frame: Frame): void {
    if (frame.stream % 2 === 0) throw new Http2Error(ErrorCode.Protocol, 'a stream has an even number');
    let block = withoutPadding(frame);
    if ((frame.flags & Flag.Priority) !== 0) block = block.subarray(5);
    if ((frame.flags & Flag.EndHeaders) === 0) this.#unfinished = { frame, parts: [block], bytes: block.length };
    else this.#finishHeaders(frame, block);
  }

  #onContinuation({ flags, payload }: Frame): void {
    const unfinished = this.#unfinished;
    if (unfinished === undefined)
      throw new Http2Error(ErrorCode.Protocol, 'a CONTINUATION frame has no preceding HEADERS');
    unfinished.parts.push(payload);
    // Empty frames count too, which bounds their number.
    unfinished.bytes += payload.length + 1;
    if (unfinished.bytes > MAX_HEADER_BYTES) throw new Http2Error(ErrorCode.EnhanceYourCalm, 'headers are too long');
    if ((flags & Flag.EndHeaders) === 0) return;
    this.#unfinished = undefined;
    this.#finishHeaders(unfinished.frame, Buffer.concat(unfinished.parts));
  }

  #finishHeaders({ stream, flags }: Frame, block: Buffer): void {
    // Decode even if the stream is ignored: the block updates the dynamic table.
    this.#listener.headers(stream, this.#headers.decode(block), block.length, (flags & Flag.EndStream) !== 0);
  }
}
