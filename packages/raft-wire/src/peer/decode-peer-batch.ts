import { WireReader } from '@lolraft/proto-kit';
import { asReader, scalars, ownBytes } from '@lolraft/proto-kit/internal';
import type {
  SeatInfo,
  AppendReply,
  AppendRequest,
  HeartbeatReply,
  HostBeat,
  NotUnderstood,
  PeerMessage,
  ReceivedEnvelope,
  ReceivedMessage,
} from '@lolraft/raft-core';
import {
  copyBytes,
  EntryBatch,
  groupId,
  MAX_NAMED_GROUPS,
  MAX_PEER_PAYLOAD_BYTES,
  NO_GROUP,
  ProtocolError,
  UnknownEntryError,
  checkEnvelopeGroup,
} from '@lolraft/raft-core/client/internal';
import { measured } from '../protobuf/check.js';
import { decoding } from '../protobuf/decoding.js';
import { type proto, ProtoPeerMessage } from '../protobuf/generated.js';
import { readRepeated } from '../protobuf/repeated.js';
import { MAX_BATCH_MESSAGES, MESSAGES } from './batch-fields.js';
import { checkedTerm } from './checked-term.js';
import { seatField } from './seat-codec.js';
import { snapshotFromProto } from './snapshot-codec.js';

/**
 * Decodes and validates a batch: message types, number ranges, group ids, entry checksums (`EntryBatch.decode`), and
 * that no entry has a later term than its message.
 *
 * Takes ownership of `bytes`, which must not be modified. Entries or a snapshot chunk that cover at least three
 * quarters of the underlying buffer stay as a view, and smaller ones are copied. So a payload is copied at most once,
 * and pins at most a third more than its size.
 *
 * Chunk checksums are not verified here. Rejecting the batch would close the connection and lose everything in flight,
 * whereas the receiver can simply request the chunk again.
 *
 * A message with an entry or snapshot record of an unknown version or kind becomes a `NotUnderstood`, which stops only
 * its own group (rule 20).
 *
 * @throws {ProtocolError} on a protocol violation.
 * @throws {CorruptionError} on damaged or inconsistent entries, or an invalid snapshot record.
 */
export function decodePeerBatch(bytes: Uint8Array): ReceivedEnvelope[] {
  return decoding('a peer batch', () => {
    const reader = new WireReader(bytes);
    const envelopes: ReceivedEnvelope[] = [];
    readRepeated(reader, MAX_BATCH_MESSAGES, (field, length) => {
      if (field !== MESSAGES) return false;
      const message = ProtoPeerMessage.decode(asReader(reader), length);
      envelopes.push(
        message.hostBeat
          ? { group: NO_GROUP, message: hostBeat(message.hostBeat) }
          : { group: checkEnvelopeGroup(message.group), message: toMessage(message) },
      );
      return true;
    });
    return envelopes;
  });
}

function toMessage(m: proto.PeerMessage): ReceivedMessage {
  try {
    return decodeBody(m);
  } catch (error) {
    if (error instanceof UnknownEntryError) return notUnderstood(m, error);
    throw error;
  }
}

function notUnderstood({ appendRequest, snapshotOffer }: proto.PeerMessage, error: UnknownEntryError): NotUnderstood {
  const message = appendRequest ?? snapshotOffer;
  if (!message) throw error;
  return { type: 'notUnderstood', term: checkedTerm(scalars(message).term), why: error.message };
}

function decodeBody(m: proto.PeerMessage): PeerMessage {
  if (m.appendRequest) return appendRequest(m.appendRequest);
  if (m.appendReply) return appendReply(m.appendReply);
  if (m.heartbeat) {
    const { term, commit, round, seat } = scalars(m.heartbeat);
    const rest = optionalCount('rest', m.heartbeat.rest);
    return { type: 'heartbeat', term: checkedTerm(term), commit, round, ...seatField('seat', seat), ...rest };
  }
  if (m.heartbeatReply) return heartbeatReply(m.heartbeatReply);
  if (m.preVoteRequest) {
    const { term, lastIndex, lastTerm, bindsOtherStore } = scalars(m.preVoteRequest);
    const stores = { ...seatInfo(m.preVoteRequest), ...(bindsOtherStore && { bindsOtherStore }) };
    return { type: 'preVoteRequest', term: checkedTerm(term), lastIndex, lastTerm, ...stores };
  }
  if (m.preVoteReply) {
    const { term, granted, standing, clusterVersion, appVersion } = scalars(m.preVoteReply);
    return {
      type: 'preVoteReply',
      term: granted ? checkedTerm(term) : term,
      granted,
      ...seatField('standing', standing),
      ...(clusterVersion > 0 && { clusterVersion }),
      ...(appVersion > 0 && { appVersion }),
    };
  }
  if (m.voteRequest) {
    const { term, lastIndex, lastTerm, transfer } = scalars(m.voteRequest);
    return {
      type: 'voteRequest',
      term: checkedTerm(term),
      lastIndex,
      lastTerm,
      transfer,
      ...seatInfo(m.voteRequest),
    };
  }
  if (m.voteReply) {
    const { term, granted, standing } = scalars(m.voteReply);
    return { type: 'voteReply', term: granted ? checkedTerm(term) : term, granted, ...seatField('standing', standing) };
  }
  if (m.storeRefused) {
    const { term, outdated } = scalars(m.storeRefused);
    const { index } = m.storeRefused;
    return {
      type: 'storeRefused',
      term: outdated ? term : checkedTerm(term),
      ...(outdated ? { outdated } : undefined),
      ...(typeof index === 'number' && { index }),
    };
  }
  if (m.memberRemoved) {
    const { term, generation, store } = scalars(m.memberRemoved);
    return {
      type: 'memberRemoved',
      term: checkedTerm(term),
      ...(generation > 0 && { generation }),
      ...(store !== '' && { store }),
    };
  }
  if (m.timeoutNow) return { type: 'timeoutNow', term: checkedTerm(scalars(m.timeoutNow).term) };
  if (m.readIndexRequest) {
    const { term, asker, id, lease } = scalars(m.readIndexRequest);
    return { type: 'readIndexRequest', term: checkedTerm(term), asker, id, lease };
  }
  if (m.readIndexReply) {
    const { term, asker, id, index } = scalars(m.readIndexReply);
    return { type: 'readIndexReply', term: checkedTerm(term), asker, id, index };
  }
  const other = snapshotFromProto(m) ?? requestOrResponse(m);
  if (other !== undefined) return other;
  throw new ProtocolError('a peer message has no body that this build knows');
}

function requestOrResponse({ peerRequest, peerResponse }: proto.PeerMessage): PeerMessage | undefined {
  if (peerRequest) {
    const { id, topic, payload } = scalars(peerRequest);
    return { type: 'peerRequest', term: 0, id, topic, payload: ownPayload(payload) };
  }
  if (!peerResponse) return undefined;
  const { payload } = peerResponse;
  return {
    type: 'peerResponse',
    term: 0,
    id: scalars(peerResponse).id,
    payload: payload ? ownPayload(payload) : undefined,
  };
}

function ownPayload(payload: Uint8Array): Uint8Array {
  if (payload.length > MAX_PEER_PAYLOAD_BYTES) throw new ProtocolError(`a payload has ${payload.length} bytes`);
  return copyBytes(payload);
}

function seatInfo({ seat, standing }: proto.PreVoteRequest.$Properties | proto.VoteRequest.$Properties): SeatInfo {
  return { ...seatField('seat', seat), ...seatField('standing', standing) };
}

function appendRequest(m: proto.AppendRequest.$Properties): AppendRequest {
  const { term, prevIndex, prevTerm, commit, entries: packed } = scalars(m);
  checkedTerm(term);
  const seat = seatField('seat', m.seat);
  if (packed.length === 0) return { type: 'append', term, prevIndex, prevTerm, commit, entries: undefined, ...seat };
  // Every entry has a header, so the byte length is an upper bound on the entry count.
  if (prevIndex + packed.length > Number.MAX_SAFE_INTEGER)
    throw new ProtocolError('entries extend above index 2^53 - 1');
  const entries = EntryBatch.decode(prevIndex + 1, ownBytes(packed));
  if (entries.term(entries.firstIndex) < prevTerm)
    throw new ProtocolError('an entry has a lower term than the one before it');
  if (entries.term(entries.lastIndex) > term) throw new ProtocolError('an entry has a higher term than its message');
  return { type: 'append', term, prevIndex, prevTerm, commit, entries, ...seat };
}

function heartbeatReply(m: proto.HeartbeatReply.$Properties): HeartbeatReply {
  const { term, round, lacksState, lacksSpace, appliedIndex } = scalars(m);
  const { electionTimeoutMin } = m;
  return {
    type: 'heartbeatReply',
    term: checkedTerm(term),
    round,
    ...(typeof electionTimeoutMin === 'number'
      ? { electionTimeoutMin: measured('the election timeout', electionTimeoutMin) }
      : undefined),
    ...(lacksState ? { lacksState } : undefined),
    ...(lacksSpace ? { lacksSpace } : undefined),
    ...(appliedIndex > 0 ? { appliedIndex } : undefined),
    ...optionalCount('rests', m.rests),
  };
}

/** An optional field in which 0 differs from absent. */
function optionalCount<Name extends 'rest' | 'rests'>(
  name: Name,
  value: proto.Heartbeat.$Properties['rest'],
): { readonly [Key in Name]?: number } {
  const known = value === null || value === undefined ? {} : { [name]: value };
  return known as { readonly [Key in Name]?: number };
}

function hostBeat(m: proto.HostBeat.$Properties): HostBeat {
  const { named } = scalars(m);
  const awake = m.awake ?? [];
  if (awake.length > MAX_NAMED_GROUPS) throw new ProtocolError(`a host names ${awake.length} groups at once`);
  return { type: 'hostBeat', term: 0, named, awake: awake.map((group) => groupId(group)) };
}

function appendReply(m: proto.AppendReply.$Properties): AppendReply {
  const { term } = scalars(m);
  if (m.accepted || m.rejected?.committed !== true) checkedTerm(term);
  if (m.accepted) return { type: 'appendReply', term, accepted: true, matchIndex: scalars(m.accepted).matchIndex };
  if (m.rejected) {
    const { prevIndex, hintIndex, hintTerm, committed } = scalars(m.rejected);
    const reply = { type: 'appendReply', term, accepted: false, prevIndex, hintIndex, hintTerm } as const;
    return committed ? { ...reply, committed } : reply;
  }
  throw new ProtocolError('a reply to entries is neither accepted nor rejected');
}
