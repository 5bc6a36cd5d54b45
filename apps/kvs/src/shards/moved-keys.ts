import { ByteReader } from '@lolraft/app/parts';
import { LENGTH_BYTES } from '@lolraft/app/parts/internal';
import { leaseRoutingKey } from '@lolraft/kvs-client';
import { CorruptionError } from '@lolraft/raft-core';
import { varintLength, writeVarint } from '../machine/tree/bytes.js';
import { type Bounds, type Key, keyBytes } from '../machine/tree/keys.js';
import type { MovedLease, Store } from '../machine/state/store.js';
import type { Version } from '../machine/tree/version.js';
import { DamagedValueError } from '../machine/values/salvage.js';
import { explicitHistoryBytes } from './retention.js';

/**
 * Format 1 of keys that move to another shard: a version byte; the source store's revision as a base-128 varint; then
 * for each key its record in snapshot format, prefixed by its length as a 32-bit little-endian integer.
 */
const VERSION = 1;
/** The format with leases. The revision is followed by their count, then the id and TTL of each, all as varints. */
const LEASED_VERSION = 2;
/**
 * The format for a shard with an explicit history limit. The revision is followed by that limit in bytes, then by the
 * lease count, even if it is 0.
 */
const RETENTION_VERSION = 4;
/** Maximum number of leases in one piece. Each takes at most 16 bytes. */
const MAX_LEASES = 8_192;

export interface EncodedKeys {
  readonly bytes: Uint8Array;
  /** The first key that did not fit. */
  readonly next: Key | undefined;
}

/**
 * Encodes the first keys within the bounds: as many as fit in `maxBytes`, but at least one if there is any.
 * @throws {FixedKeysError} if etcd auth is enabled. Protected keys must not move to a shard that lacks the users.
 */
export function encodeKeys(store: Store, bounds: Bounds, maxBytes: number): EncodedKeys {
  const { head, versions, size, next } = selectKeys(store, bounds, maxBytes);
  const bytes = Buffer.allocUnsafe(size);
  let at = head.copy(bytes);
  for (const version of versions) {
    try {
      version.copyRecord(bytes, at + LENGTH_BYTES);
    } catch (error) {
      if (error instanceof DamagedValueError && store.history.values?.dropsFromMove(version) === true) continue;
      throw error;
    }
    at = bytes.writeUInt32LE(version.recordLength, at) + version.recordLength;
  }
  return { bytes: bytes.subarray(0, at), next };
}

interface SelectedKeys extends Pick<EncodedKeys, 'next'> {
  readonly head: Buffer;
  /** The selected versions. They are valid until the store changes. */
  readonly versions: readonly Version[];
  /** The length of the encoding. */
  readonly size: number;
}

/** Selects the keys for `encodeKeys`, and reads no value. @throws {FixedKeysError} */
export function selectKeys(store: Store, { from, to: last }: Bounds, maxBytes: number): SelectedKeys {
  if (store.users.areEnabled) throw new FixedKeysError("etcd's users are enabled, and do not go with the keys");
  const leases: MovedLease[] = [];
  let to = last;
  for (const [id, { ttl }] of store.leasesWithin({ from, to })) {
    if (leases.length === MAX_LEASES) {
      to = leaseRoutingKey(id);
      break;
    }
    leases.push({ id, ttl });
  }
  const piece = selectRecords(store, { from, to }, maxBytes, leases);
  return to === last ? piece : { ...piece, next: piece.next ?? to };
}

function selectRecords(
  store: Store,
  { from, to }: Bounds,
  maxBytes: number,
  leases: readonly MovedLease[],
): SelectedKeys {
  const head = encodeHead(store, leases);
  const versions: Version[] = [];
  let size = head.length;
  const end = to === undefined ? undefined : keyBytes(to);
  const walk = store.walk(from);
  for (let found = walk.next(); found !== undefined; found = walk.next()) {
    if (end !== undefined && found.compareKey(end) >= 0) break;
    const length = found.recordLength;
    if (versions.length > 0 && size + LENGTH_BYTES + length > maxBytes)
      return { head, versions, size, next: found.key };
    versions.push(found);
    size += LENGTH_BYTES + length;
  }
  return { head, versions, size, next: undefined };
}

function encodeHead(store: Store, leases: readonly MovedLease[]): Buffer {
  const historyBytes = explicitHistoryBytes(store);
  const version = historyBytes !== undefined ? RETENTION_VERSION : leases.length > 0 ? LEASED_VERSION : VERSION;
  const numbers = [store.revision];
  if (historyBytes !== undefined) numbers.push(historyBytes);
  if (version !== VERSION) numbers.push(leases.length, ...leases.flatMap(({ id, ttl }) => [id, ttl]));
  const head = Buffer.allocUnsafe(numbers.reduce((sum, number) => sum + varintLength(number), 1));
  head[0] = version;
  let at = 1;
  for (const number of numbers) at = writeVarint(head, at, number);
  return head;
}

export interface DecodedKeys {
  readonly revision: number;
  /** The explicit history limit of the source shard, if it has one. */
  readonly pastBytes?: number | undefined;
  readonly leases: readonly MovedLease[];
  /** The records of the keys, as views into the input, not copies. */
  readonly records: readonly Uint8Array[];
}

/** @throws {CorruptionError} */
export function decodeKeys(bytes: Uint8Array): DecodedKeys {
  const reader = new ByteReader(
    bytes,
    (why) => new CorruptionError(`keys that come from another shard do not decode: ${why}`),
  );
  const version = reader.byte();
  if (version !== VERSION && version !== LEASED_VERSION && version !== RETENTION_VERSION)
    reader.fail('another build wrote them');
  const revision = reader.varint();
  const pastBytes = version === RETENTION_VERSION ? reader.varint() : undefined;
  const leases: MovedLease[] = [];
  for (let left = version === VERSION ? 0 : reader.varint(); left > 0; left--)
    leases.push({ id: reader.varint(), ttl: reader.varint() });
  const rest = reader.rest();
  const view = new DataView(rest.buffer, rest.byteOffset, rest.length);
  const records: Uint8Array[] = [];
  for (let at = 0; at < rest.length; ) {
    const end = at + LENGTH_BYTES <= rest.length ? at + LENGTH_BYTES + view.getUint32(at, true) : Infinity;
    if (end > rest.length) reader.fail('they are cut short');
    records.push(rest.subarray(at + LENGTH_BYTES, end));
    at = end;
  }
  return { revision, pastBytes, leases, records };
}

/** The keys cannot move now. The move waits until the cause is gone. */
class FixedKeysError extends Error {
  constructor(why: string) {
    super(`${why}: its shard stays whole`);
    this.name = 'FixedKeysError';
  }
}
