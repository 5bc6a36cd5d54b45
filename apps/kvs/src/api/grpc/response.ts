import { headerBlock, type Headers } from '../http2/headers.js';
import type { Http2Stream } from '../http2/stream.js';
import { withPrefix } from './messages.js';
import { type GrpcFailure, GrpcStatus } from './status.js';

const RESPONSE_FIELDS = [
  [':status', '200'],
  ['content-type', 'application/grpc'],
  ['grpc-accept-encoding', 'identity,gzip'],
] as const;
const HEADERS = headerBlock(RESPONSE_FIELDS);
const SUCCESS = headerBlock([['grpc-status', String(GrpcStatus.OK)]]);
/** Limit on the encoded `grpc-message`, so that the trailers fit into one frame. */
const MAX_ERROR_LENGTH = 8_192;
const PERCENT = 0x25;
/** Milliseconds for each unit of `grpc-timeout`. */
const UNITS: Readonly<Record<string, number>> = { H: 3_600_000, M: 60_000, S: 1_000, m: 1, u: 1e-3, n: 1e-6 };
/** The longest delay that `setTimeout` accepts. */
const MAX_TIMER_MS = 0x7fff_ffff;

/** Writes the response to one call, and tracks the call's deadline. */
export class GrpcResponse {
  readonly #stream: Http2Stream;
  readonly #timer: NodeJS.Timeout | undefined;
  #hasBegun = false;
  #hasEnded = false;

  /** @param onDeadline Called if the deadline passes before the response has ended. */
  constructor(stream: Http2Stream, headers: Headers, onDeadline: () => void) {
    this.#stream = stream;
    const timeout = parseTimeout(headers.get('grpc-timeout'));
    if (timeout !== undefined) this.#timer = setTimeout(onDeadline, timeout);
  }

  /** Whether the response is complete, even if the client has not read it. Further input is then ignored. */
  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Sends the response headers, unless they have been sent. */
  begin(): void {
    if (!this.#hasBegun) this.#stream.respond(HEADERS);
    this.#hasBegun = true;
  }

  /** @returns false for backpressure. */
  send(message: Uint8Array): boolean {
    if (this.#hasEnded) return true;
    this.begin();
    return this.#stream.write(withPrefix(message));
  }

  /** Begins a message whose bytes follow by `sendChunk`. @returns as `send`. */
  sendLength(length: number): boolean {
    const prefix = Buffer.from(withPrefix(new Uint8Array(0)));
    prefix.writeUInt32BE(length, 1);
    return this.sendChunk(prefix);
  }

  /** @returns as `send`. */
  sendChunk(chunk: Uint8Array): boolean {
    if (this.#hasEnded || chunk.length === 0) return true;
    this.begin();
    return this.#stream.write(chunk);
  }

  succeed(): void {
    if (this.#hasEnded) return;
    this.begin();
    this.#end(SUCCESS);
  }

  fail({ code, message }: GrpcFailure): void {
    if (this.#hasEnded) return;
    this.#end(
      headerBlock([
        ...(this.#hasBegun ? [] : RESPONSE_FIELDS),
        ['grpc-status', String(code)],
        ['grpc-message', percentEncode(message)],
      ]),
    );
  }

  #end(trailers: Uint8Array): void {
    this.#hasEnded = true;
    clearTimeout(this.#timer);
    this.#stream.end(trailers);
  }
}

/** Parses `grpc-timeout` into milliseconds. Undefined if it is missing, invalid or too long for a timer. */
function parseTimeout(text: string | undefined): number | undefined {
  const [, amount = '', unit = ''] = /^(\d{1,8})([HMSmun])$/.exec(text ?? '') ?? [];
  const milliseconds = Number(amount) * (UNITS[unit] ?? 0);
  return amount === '' || milliseconds > MAX_TIMER_MS ? undefined : milliseconds;
}

/** Printable ASCII is sent as it is, and each other byte of UTF-8 as `%` and two digits. */
function percentEncode(text: string): string {
  let encoded = '';
  for (const byte of Buffer.from(text)) {
    if (encoded.length >= MAX_ERROR_LENGTH) break;
    const isPlain = byte >= 0x20 && byte <= 0x7e && byte !== PERCENT;
    encoded += isPlain ? String.fromCharCode(byte) : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`;
  }
  return encoded;
}
