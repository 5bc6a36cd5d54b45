import { OverloadedError, UnavailableError } from '@lolraft/raft-core';
import type { HttpResponse, HttpRequest } from '@lolraft/node';
import type { NodeMemory } from '../node-memory.js';
import { CHUNK_BYTES, isLong, sizeOf, slicesOf } from '../response-size.js';
import { type Chunks, writeChunks } from '../write-chunks.js';
import { jsonChunks, jsonText } from './json-chunks.js';

const JSON_TYPE = 'application/json';

/**
 * Makes the responses to one request. A long one counts against the node's memory, and is sent in chunks.
 * @throws {OverloadedError | UnavailableError} from each method, if there is no memory for the response.
 */
export class Responses {
  readonly #memory: NodeMemory;
  readonly #request: HttpRequest;
  readonly #onFault: (error: unknown) => void;

  constructor(memory: NodeMemory, request: HttpRequest, onFault: (error: unknown) => void) {
    this.#memory = memory;
    this.#request = request;
    this.#onFault = onFault;
  }

  /** @param value may have `Uint8Array`s. @param hasChanged Whether the request has changed something. */
  json(status: number, value: object, hasChanged = false): HttpResponse {
    if (!isLong(value)) return { status, type: JSON_TYPE, body: `${jsonText(value)}\n` };
    const size = sizeOf(value, this.#memory.budget.share);
    return { status, type: JSON_TYPE, ...this.#streamed(jsonLine(value), size, hasChanged) };
  }

  /** For a body that is encoded already. */
  encoded(response: HttpResponse, hasChanged = false): HttpResponse {
    const { body, headers } = response;
    if (typeof body === 'string' || body.length <= CHUNK_BYTES) return response;
    const streamed = this.#streamed(slicesOf(body), body.length, hasChanged);
    return { ...response, ...streamed, headers: { ...headers, 'content-length': String(body.length) } };
  }

  #streamed(chunks: Chunks, bytes: number, hasChanged: boolean): Pick<HttpResponse, 'body' | 'stream'> {
    const { signal: gone, connection } = this.#request;
    const reservation = this.#memory.reserve({ gone, connection }, bytes);
    if (reservation !== undefined)
      return { body: '', stream: (to) => void writeChunks(chunks, reservation, to, this.#onFault) };
    const problem = 'too many large responses wait for their clients at this node';
    throw hasChanged
      ? new UnavailableError(`the request was handled, but ${problem}: read the keys to see its effect`, 'unknown')
      : new OverloadedError(problem);
  }
}

function* jsonLine(value: object): Generator<string> {
  yield* jsonChunks(value);
  yield '\n';
}
