import { encodeMessage } from '@lolraft/proto-kit';
import { copyInto, varintLength, writeVarint } from '../../../machine/tree/bytes.js';
import type { LeaseAliases } from '../../../machine/leases/lease-aliases.js';
import type { Version } from '../../../machine/tree/version.js';
import { proto } from '../wire.js';

/** The tags of the message KeyValue: field number and wire type. */
const KEY = 0x0a;
const CREATE_REVISION = 0x10;
const MOD_REVISION = 0x18;
const VERSION = 0x20;
const VALUE = 0x2a;
const LEASE = 0x30;

/** The length of the message that `writeKeyValue` writes. */
export function keyValueLength(from: Version, aliases: LeaseAliases, isDeleted = false): number {
  const { keyLength, valueLength } = from;
  const key = bytesLength(keyLength);
  if (isDeleted) return key;
  const numbers =
    numberLength(from.createRevision) +
    numberLength(from.modRevision) +
    numberLength(from.version) +
    (aliasField(from, aliases)?.length ?? numberLength(from.lease));
  return key + numbers + bytesLength(valueLength);
}

/**
 * Encodes a version as the message KeyValue; for a deletion, only the key. It copies directly from the memory of the
 * state, since there can be millions.
 */
export function writeKeyValue(
  target: Buffer,
  start: number,
  from: Version,
  aliases: LeaseAliases,
  isDeleted = false,
): void {
  const { bytes, keyAt, keyLength, valueLength } = from;
  let at = writeBytes(target, start, KEY, bytes, keyAt, keyLength);
  if (isDeleted) return;
  at = writeNumber(target, at, CREATE_REVISION, from.createRevision);
  at = writeNumber(target, at, MOD_REVISION, from.modRevision);
  at = writeNumber(target, at, VERSION, from.version);
  at = writeNumber(target, at, VALUE, valueLength);
  from.copyValue(target, at);
  at += valueLength;
  const alias = aliasField(from, aliases);
  if (alias === undefined) writeNumber(target, at, LEASE, from.lease);
  else target.set(alias, at);
}

/** The field `lease`, if the lease has an alias. */
function aliasField(from: Version, aliases: LeaseAliases): Uint8Array | undefined {
  const lease = aliases.get(from.lease);
  return lease === undefined ? undefined : encodeMessage(proto.KeyValue, { lease });
}

/** A field that is zero or empty is omitted. */
function numberLength(value: number): number {
  return value === 0 ? 0 : 1 + varintLength(value);
}

function bytesLength(length: number): number {
  return length === 0 ? 0 : 1 + varintLength(length) + length;
}

function writeNumber(target: Buffer, start: number, tag: number, value: number): number {
  if (value === 0) return start;
  target[start] = tag;
  return writeVarint(target, start + 1, value);
}

function writeBytes(target: Buffer, start: number, tag: number, source: Buffer, from: number, length: number): number {
  if (length === 0) return start;
  target[start] = tag;
  const at = writeVarint(target, start + 1, length);
  copyInto(target, at, source, from, from + length);
  return at + length;
}
