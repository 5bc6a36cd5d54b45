import type { PeerEnvelope, PeerMessage } from '@lolraft/raft-core';
import { copyBytes } from '@lolraft/raft-core/internal';

/** Deep-copies an envelope, so that the receiver shares no objects or bytes with the sender. */
export function copyEnvelope({ group, message }: PeerEnvelope): PeerEnvelope {
  return { group, message: copyMessage(message) };
}

function copyMessage(message: PeerMessage): PeerMessage {
  switch (message.type) {
    case 'append':
      return { ...message, entries: message.entries?.copy() };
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
