import { scalars, ownBytes, plainBytes } from '@lolraft/proto-kit/internal';
import type { SnapshotOffer, SnapshotReply, SnapshotTag, TransferMessage } from '@lolraft/raft-core';
import {
  decodeSnapshotRecord,
  encodeSnapshotRecord,
  MAX_CHUNK_BYTES,
  MAX_REALM,
  MAX_TAG_BYTES,
  ProtocolError,
  tagged,
} from '@lolraft/raft-core/client/internal';
import { checkInteger } from '../arguments.js';
import { present } from '../protobuf/check.js';
import { type proto, ProtoSnapshotReplyStatus } from '../protobuf/generated.js';
import { Names } from '../protobuf/names.js';
import { checkedTerm } from './checked-term.js';
import { seatField, seatToProto } from './seat-codec.js';

export type SnapshotMessage = SnapshotOffer | SnapshotReply | TransferMessage;
type SnapshotFields = Pick<
  proto.PeerMessage.$Properties,
  'snapshotOffer' | 'snapshotReply' | 'snapshotPull' | 'snapshotChunk' | 'snapshotGone'
>;

/** The size limit of a snapshot record: enough for the longest tag and the largest possible configuration. */
const MAX_RECORD_BYTES = 4 * 1024 * 1024;

const STATUSES = new Names<SnapshotReply['status'], proto.SnapshotReplyStatus>({
  fetching: ProtoSnapshotReplyStatus.SNAPSHOT_REPLY_STATUS_FETCHING,
  failed: ProtoSnapshotReplyStatus.SNAPSHOT_REPLY_STATUS_FAILED,
  needed: ProtoSnapshotReplyStatus.SNAPSHOT_REPLY_STATUS_NEEDED,
});

// Both encoder and decoder run these checks, because a rejected message would close the connection. They throw
// `InvalidArgumentError`, which a decoder turns into `ProtocolError`.

function checkLength(what: string, length: number, min: number, max: number): void {
  checkInteger(`the length of ${what}`, length, min, max);
}

function checkTag(tag: SnapshotTag): SnapshotTag {
  checkLength('a tag', tag.length, 1, MAX_TAG_BYTES);
  return tag;
}

function checkRealm(realm: string): string {
  checkLength('a realm', realm.length, 0, MAX_REALM);
  return realm;
}

function checkRecord(bytes: Uint8Array): Uint8Array {
  checkLength('a snapshot record', bytes.length, 1, MAX_RECORD_BYTES);
  return bytes;
}

function checkRange(what: string, offset: number, length: number): void {
  checkLength(what, length, 1, MAX_CHUNK_BYTES);
  checkInteger(`the end of ${what}`, offset + length, 1, Number.MAX_SAFE_INTEGER);
}

/** @throws {InvalidArgumentError} on input that a decoder would reject. */
export function snapshotToProto(message: SnapshotMessage): SnapshotFields {
  switch (message.type) {
    case 'snapshotOffer': {
      const { term, record, realm, seat, stateSize = null } = message;
      checkTag(record.tag);
      const bytes = checkRecord(encodeSnapshotRecord(record));
      return {
        snapshotOffer: {
          term,
          record: bytes,
          realm: realm === undefined ? null : checkRealm(realm),
          stateSize,
          seat: seatToProto(seat),
        },
      };
    }
    case 'snapshotReply': {
      const { term, index, received } = message;
      return { snapshotReply: { term, index, status: STATUSES.valueOf(message.status), received } };
    }
    case 'snapshotPull': {
      const { tag, offset, length } = message;
      checkRange('a pull', offset, length);
      return { snapshotPull: { tag: checkTag(tag), offset, length } };
    }
    case 'snapshotChunk': {
      const { tag, offset, bytes: data, checksum } = message;
      checkRange('a chunk', offset, data.length);
      return { snapshotChunk: { tag: checkTag(tag), offset, data, checksum } };
    }
    case 'snapshotGone':
      return { snapshotGone: { tag: checkTag(message.tag) } };
  }
}

/**
 * Decodes the body if it is a snapshot message. Tags are copied, and a chunk stays a view if that pins little memory.
 * Throws `InvalidArgumentError`, `ProtocolError`, `CorruptionError` or `UnknownEntryError`.
 */
export function snapshotFromProto(m: SnapshotFields): SnapshotMessage | undefined {
  if (m.snapshotOffer) return offer(m.snapshotOffer);
  if (m.snapshotReply) {
    const { term, index, received, status } = scalars(m.snapshotReply);
    const known = present('the status of a snapshot', STATUSES.nameOf(status));
    return { type: 'snapshotReply', term: checkedTerm(term), index, status: known, received };
  }
  if (m.snapshotPull) {
    const { tag, offset, length } = scalars(m.snapshotPull);
    checkRange('a pull', offset, length);
    return { type: 'snapshotPull', tag: ownTag(tag), offset, length };
  }
  if (m.snapshotChunk) {
    const { tag, offset, data, checksum } = scalars(m.snapshotChunk);
    checkRange('a chunk', offset, data.length);
    return { type: 'snapshotChunk', tag: ownTag(tag), offset, bytes: ownBytes(plainBytes(data)), checksum };
  }
  if (m.snapshotGone) return { type: 'snapshotGone', tag: ownTag(scalars(m.snapshotGone).tag) };
  return undefined;
}

function offer(m: proto.SnapshotOffer.$Properties): SnapshotOffer {
  const { term, record: bytes } = scalars(m);
  const record = tagged(decodeSnapshotRecord(checkRecord(bytes)));
  if (record === undefined) throw new ProtocolError('a snapshot is offered without a tag');
  checkTag(record.tag);
  if (record.term > checkedTerm(term)) throw new ProtocolError('a snapshot has a higher term than its message');
  const realm = typeof m.realm === 'string' ? checkRealm(m.realm) : undefined;
  return {
    type: 'snapshotOffer',
    term,
    record,
    realm,
    ...(typeof m.stateSize === 'number' && { stateSize: m.stateSize }),
    ...seatField('seat', m.seat),
  };
}

function ownTag(tag: Uint8Array): SnapshotTag {
  return new Uint8Array(checkTag(tag));
}
