import { ProtocolError } from '@lolraft/raft-core';
import { decodeResponseInSteps } from '../codec/long-response.js';
import { decodeResponse } from '../codec/response-codec.js';
import type { Response, Result } from '../model/responses.js';
import { kvsError } from './kvs-error.js';

export type ResultOf<T extends Result['type']> = Extract<Result, { type: T }>;

/** A result, and the store's revision when it was produced. */
export interface StoreResponse<T extends Result['type']> {
  revision: number;
  result: ResultOf<T>;
}

/**
 * Decodes the response to a request of this type.
 * @throws {KvsError} if the store rejected the request.
 * @throws {ProtocolError} if the response is malformed or of another type.
 */
export function resultOf<T extends Result['type']>(type: T, response: Uint8Array): StoreResponse<T> {
  return expected(type, decodeResponse(response));
}

/** The same as `resultOf` in steps, for a server that must not block while it reads a long response. */
export function* resultInSteps<T extends Result['type']>(
  type: T,
  response: Uint8Array,
): Generator<undefined, StoreResponse<T>, undefined> {
  return expected(type, yield* decodeResponseInSteps(response));
}

function expected<T extends Result['type']>(type: T, { revision, result }: Response): StoreResponse<T> {
  if (result.type === 'failure') throw kvsError(result);
  if (result.type !== type) throw new ProtocolError(`a ${type} got a response of type ${result.type}`);
  return { revision, result: result as ResultOf<T> };
}
