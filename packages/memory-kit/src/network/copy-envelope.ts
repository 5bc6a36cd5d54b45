import { copyBytes, type PeerEnvelope, type PeerMessage } from '@lolraft/raft-core';

/** Deep-copies an envelope, so that the receiver shares no objects or bytes with the sender. */
export function copyEnvelope({ group, message }: PeerEnvelope): PeerEnvelope {
  return { group, message: copyMessage(message) };
}

function copyMessage(message: PeerMessage): PeerMessage {
  switch (message.type) {
    // Frequent types are copied field by field: a spread over objects of many shapes is much slower.
    case 'append': {
      if (message.seat !== undefined) return { ...message, entries: message.entries?.copy() };
      const { type, term, prevIndex, prevTerm, commit, entries } = message;
      return { type, term, prevIndex, prevTerm, commit, entries: entries?.copy() };
    }
    case 'appendReply': {
      if (!message.accepted) return { ...message };
      const { type, term, accepted, matchIndex } = message;
      return { type, term, accepted, matchIndex };
    }
    case 'heartbeat': {
      if (message.seat !== undefined || message.rest !== undefined) return { ...message };
      const { type, term, commit, round } = message;
      return { type, term, commit, round };
    }
    case 'heartbeatReply': {
      const { type, term, round, electionTimeoutMin, lacksState, rests } = message;
      if (electionTimeoutMin === undefined || lacksState !== undefined || rests !== undefined) return { ...message };
      return { type, term, round, electionTimeoutMin };
    }
    case 'hostBeat':
      return { ...message, awake: [...message.awake] };
    case 'peerRequest':
      return { ...message, payload: copyBytes(message.payload) };
    case 'peerResponse':
      return { ...message, payload: message.payload && copyBytes(message.payload) };
    case 'snapshotOffer':
      return { ...message, record: { ...message.record, tag: copyBytes(message.record.tag) } };
    case 'snapshotPull':
    case 'snapshotGone':
      return { ...message, tag: copyBytes(message.tag) };
    case 'snapshotChunk':
      return { ...message, tag: copyBytes(message.tag), bytes: copyBytes(message.bytes) };
    default:
      return { ...message };
  }
}
