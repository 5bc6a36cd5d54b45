import type { RangeRequest } from '@lolraft/kvs-client';
import { decodeQuery, encodeQuery } from '@lolraft/kvs-client/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';

/** Encodes the request for the next page as a URL-safe cursor. */
export function cursorOf(next: RangeRequest): string {
  return Buffer.from(encodeQuery(next)).toString('base64url');
}

/** Decodes a cursor. @throws {InvalidArgumentError} if it is invalid. */
export function rangeAt(cursor: string): RangeRequest {
  try {
    const query = decodeQuery(new Uint8Array(Buffer.from(cursor, 'base64url')));
    if (query.type === 'range') return query;
  } catch {
    // A cursor that cannot be decoded is reported below, in the terms of this API.
  }
  throw new InvalidArgumentError('next is not a cursor from an earlier page');
}
