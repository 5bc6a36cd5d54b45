import { decodeWith, encodeWith, lendEncoded, scalars } from '@lolraft/proto-kit/internal';
import { ProtocolError } from '@lolraft/raft-core';
import type { PartRequest, Query } from '../model/requests.js';
import { proto } from './generated.js';
import { rangeFromProto, txnFromProto, txnToProto } from './operation-codec.js';
import { REQUEST_BOUNDS } from './request-bounds.js';

/** @throws {InvalidArgumentError} if a number is not an integer from 0 to 2^53 - 1. */
export function encodeQuery(query: Query): Uint8Array {
  return encodeWith((writer) => proto.Query.encode(toProto(query), writer));
}

/** Like `lendCommand`, but for a query. */
export function lendQuery(query: Query, use: (bytes: Uint8Array) => void): void {
  lendEncoded((writer) => proto.Query.encode(toProto(query), writer), use);
}

function toProto(query: Query): proto.Query.$Properties {
  switch (query.type) {
    case 'range':
      return { range: query };
    case 'txn':
      return { txn: txnToProto(query) };
    case 'stats':
      return { stats: query };
    case 'lease':
      return { lease: query };
    case 'leases':
      return { leases: query };
  }
}

/**
 * Decodes a query. Its keys and values are views into `bytes`.
 * @throws {UnknownEntryError} on an unknown field, since skipping it would change the query's meaning.
 * @throws {ProtocolError} if the query is malformed.
 */
export function decodeQuery(bytes: Uint8Array): Query {
  return decodeWith('a query', bytes, REQUEST_BOUNDS, (reader) => fromProto(proto.Query.decode(reader)));
}

function fromProto({ range, txn, stats, lease, leases }: proto.Query.$Properties): Query {
  if (range) return rangeFromProto(range);
  if (txn) return txnFromProto(txn);
  if (stats) return { type: 'stats', ...partOf(stats) };
  if (lease) {
    const { id, limit, after } = scalars(lease);
    return { type: 'lease', id, limit, after, ...partOf(lease) };
  }
  if (leases) {
    const { after, limit } = scalars(leases);
    return { type: 'leases', after, limit, ...partOf(leases) };
  }
  throw new ProtocolError('it is empty');
}

function partOf({ part }: proto.Lease.$Properties | proto.Leases.$Properties | proto.Stats.$Properties): PartRequest {
  if (!part) return {};
  const { key, rangeEnd } = scalars(part);
  return { part: { key, rangeEnd } };
}
