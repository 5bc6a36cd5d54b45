import type { IncomingMessage } from 'node:http';
import { HttpError } from './route.js';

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
 * Reads the complete body. Reading stops if it is too large, and the connection then closes after the response.
 * @throws {HttpError} 413
 */
export async function readBody(message: IncomingMessage, maxBytes: number): Promise<Uint8Array> {
  if (bodyBytesOf(message) === 0) return new Uint8Array(0);
  const endedEarly = (): HttpError => new HttpError(400, 'the body ended early');
  // The client disconnected before the listeners were attached.
  if (message.destroyed) throw endedEarly();
  const chunks: Buffer[] = [];
  let size = 0;
  return new Promise((resolve, reject) => {
    const onData = (chunk: Buffer): void => {
      size += chunk.length;
      if (size <= maxBytes) {
        chunks.push(chunk);
        return;
      }
      message.off('data', onData);
      message.pause();
      reject(tooLarge(maxBytes));
    };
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
  });
}
