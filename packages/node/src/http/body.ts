import type { IncomingMessage } from 'node:http';
import { ArrivalTimer, TOO_SLOW } from '@lolraft/transport-kit/internal';
import { HttpError } from './route.js';

const CHECK_INTERVAL_MS = 1_000;

function tooLarge(maxBytes: number): HttpError {
  return new HttpError(413, maxBytes === 0 ? 'this route accepts no body' : `the body is over ${maxBytes} bytes`);
}

/** The declared length of a request body, or `maxBytes` if there is none. @throws {HttpError} 413 */
export function announcedBytes(bodyBytes: number | undefined, maxBytes: number): number {
  if (bodyBytes === undefined ? maxBytes === 0 : bodyBytes > maxBytes) throw tooLarge(maxBytes);
  return bodyBytes ?? maxBytes;
}

/** The length of the body of a request of HTTP/1; undefined if it comes in chunks. */
export function bodyBytesOf({ headers }: IncomingMessage): number | undefined {
  return headers['transfer-encoding'] === undefined ? Number(headers['content-length'] ?? 0) : undefined;
}

/**
 * Reads the complete body. Reading stops if it is too large or trickles, and the connection then closes after the
 * response.
 * @throws {HttpError} 408, 413
 */
export async function readBody(message: IncomingMessage, maxBytes: number): Promise<Uint8Array> {
  if (bodyBytesOf(message) === 0) return new Uint8Array(0);
  const endedEarly = (): HttpError => new HttpError(400, 'the body ended early');
  // The client disconnected before the listeners were attached.
  if (message.destroyed) throw endedEarly();
  const chunks: Buffer[] = [];
  let size = 0;
  let checks: NodeJS.Timeout | undefined;
  return new Promise<Uint8Array>((resolve, reject) => {
    const stop = (error: HttpError): void => {
      message.off('data', onData);
      message.pause();
      reject(error);
    };
    const onData = (chunk: Buffer): void => {
      size += chunk.length;
      if (size <= maxBytes) chunks.push(chunk);
      else stop(tooLarge(maxBytes));
    };
    const timer = new ArrivalTimer();
    // Counts checks, so that a blocked event loop is not held against the client.
    let now = 0;
    checks = setInterval(() => {
      now += CHECK_INTERVAL_MS;
      if (timer.isLate(now, size)) stop(new HttpError(408, TOO_SLOW));
    }, CHECK_INTERVAL_MS);
    message.on('data', onData);
    message.once('end', () => {
      // `Buffer.concat` may return a part of a pool, and to copy that out would double the work for a large body.
      const body = new Uint8Array(size);
      let offset = 0;
      for (const chunk of chunks) {
        body.set(chunk, offset);
        offset += chunk.length;
      }
      resolve(body);
    });
    message.once('close', () => {
      reject(endedEarly());
    });
    message.once('error', () => {
      reject(endedEarly());
    });
  }).finally(() => clearInterval(checks));
}
