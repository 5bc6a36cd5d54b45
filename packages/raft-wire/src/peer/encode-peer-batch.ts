import { WireWriter } from '@lolraft/proto-kit';
import type { PeerEnvelope, PeerMessage } from '@lolraft/raft-core';
import { MAX_NAMED_GROUPS, MAX_PEER_PAYLOAD_BYTES } from '@lolraft/raft-core/client/internal';
import { type Allocate, allocateNew } from '../allocate.js';
import { atMost, checkInteger } from '../arguments.js';
import { type proto, ProtoPeerMessage } from '../protobuf/generated.js';
import { messageTag } from '../protobuf/repeated.js';
import { MAX_BATCH_MESSAGES, MESSAGES } from './batch-fields.js';
import { seatToProto } from './seat-codec.js';
import { snapshotToProto } from './snapshot-codec.js';

/** A generous size estimate for a message with a typical group id, excluding entries. */
const EXPECTED_BYTES = 96;

/**
 * Encodes one turn's messages for one peer and class as a single message for framing. Entries are copied once.
 * @throws {InvalidArgumentError} on more than `MAX_BATCH_MESSAGES`, a number that is not an integer from 0 to 2^53 -
 * 1, or an invalid snapshot message.
 */
export function encodePeerBatch(envelopes: readonly PeerEnvelope[]): Uint8Array {
  return writePeerBatch(envelopes, allocateNew);
}

/** Like `encodePeerBatch`, but into memory from `allocate`. */
export function writePeerBatch(envelopes: readonly PeerEnvelope[], allocate: Allocate): Uint8Array {
  atMost(envelopes.length, MAX_BATCH_MESSAGES);
  let capacity = 0;
  for (const { message } of envelopes) {
    capacity += EXPECTED_BYTES + contentBytes(message);
  }
  const writer = new WireWriter(allocate(capacity));
  for (const envelope of envelopes) {
    ProtoPeerMessage.encode(toProto(envelope), writer.uint32(messageTag(MESSAGES)).fork());
    writer.ldelim();
  }
  return writer.take();
}

function contentBytes(message: PeerMessage): number {
  if (message.type === 'append') return message.entries?.byteLength ?? 0;
  return message.type === 'snapshotChunk' ? message.bytes.length : 0;
}

function checkedPayload(payload: Uint8Array): Uint8Array {
  checkInteger('the size of a payload', payload.length, 0, MAX_PEER_PAYLOAD_BYTES);
  return payload;
}

function toProto({ group, message }: PeerEnvelope): proto.PeerMessage.$Properties {
  switch (message.type) {
    case 'preVoteRequest': {
      const { term, lastIndex, lastTerm, seat, standing, bindsOtherStore = false } = message;
      const seatInfo = { seat: seatToProto(seat), standing: seatToProto(standing) };
      return { group, preVoteRequest: { term, lastIndex, lastTerm, ...seatInfo, bindsOtherStore } };
    }
    case 'preVoteReply': {
      const { term, granted, standing, clusterVersion = 0, appVersion = 0 } = message;
      return { group, preVoteReply: { term, granted, standing: seatToProto(standing), clusterVersion, appVersion } };
    }
    case 'voteRequest': {
      const { term, lastIndex, lastTerm, transfer, seat, standing } = message;
      const seatInfo = { seat: seatToProto(seat), standing: seatToProto(standing) };
      return { group, voteRequest: { term, lastIndex, lastTerm, transfer, ...seatInfo } };
    }
    case 'voteReply': {
      const { term, granted, standing } = message;
      return { group, voteReply: { term, granted, standing: seatToProto(standing) } };
    }
    case 'append': {
      const { term, prevIndex, prevTerm, commit, entries, seat } = message;
      const packed = entries?.bytes ?? null;
      return {
        group,
        appendRequest: { term, prevIndex, prevTerm, commit, entries: packed, seat: seatToProto(seat) },
      };
    }
    case 'appendReply': {
      const { term } = message;
      if (message.accepted) return { group, appendReply: { term, accepted: { matchIndex: message.matchIndex } } };
      const { prevIndex, hintIndex, hintTerm, committed = false } = message;
      return { group, appendReply: { term, rejected: { prevIndex, hintIndex, hintTerm, committed } } };
    }
    case 'heartbeat': {
      const { term, commit, round, seat, rest = null } = message;
      return { group, heartbeat: { term, commit, round, seat: seatToProto(seat), rest } };
    }
    case 'heartbeatReply': {
      const { term, round, electionTimeoutMin = null, lacksState = null, lacksSpace = null, rests = null } = message;
      const { appliedIndex = null } = message;
      return {
        group,
        heartbeatReply: { term, round, electionTimeoutMin, lacksState, lacksSpace, appliedIndex, rests },
      };
    }
    case 'storeRefused': {
      const { term, outdated = false, index = null } = message;
      return { group, storeRefused: { term, outdated, index } };
    }
    case 'memberRemoved':
      return {
        group,
        memberRemoved: { term: message.term, generation: message.generation ?? null, store: message.store ?? null },
      };
    case 'timeoutNow':
      return { group, timeoutNow: { term: message.term } };
    case 'readIndexRequest': {
      const { term, asker, id, lease } = message;
      return { group, readIndexRequest: { term, asker, id, lease } };
    }
    case 'readIndexReply': {
      const { term, asker, id, index } = message;
      return { group, readIndexReply: { term, asker, id, index } };
    }
    case 'hostBeat': {
      const { named, awake } = message;
      checkInteger('the number of groups that are named', awake.length, 0, MAX_NAMED_GROUPS);
      return { hostBeat: { named, awake: [...awake] } };
    }
    case 'peerRequest':
      return { group, peerRequest: { id: message.id, topic: message.topic, payload: checkedPayload(message.payload) } };
    case 'peerResponse': {
      const { id, payload } = message;
      return { group, peerResponse: { id, payload: payload === undefined ? null : checkedPayload(payload) } };
    }
    default:
      return { group, ...snapshotToProto(message) };
  }
}
