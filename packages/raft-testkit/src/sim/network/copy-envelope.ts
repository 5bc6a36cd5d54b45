import type { PeerMessage } from '@lolraft/raft-core';

export { copyEnvelope } from '@lolraft/memory-kit/internal';

/** A short description of a message, for the trace. */
export function describeMessage(message: PeerMessage): string {
  const { type } = message;
  const term = termOf(message);
  switch (message.type) {
    case 'preVoteRequest':
    case 'voteRequest':
      return `${type} t${term} last=${message.lastIndex}/t${message.lastTerm}`;
    case 'preVoteReply':
    case 'voteReply':
      return `${type} t${term} ${message.granted ? 'granted' : 'refused'}`;
    case 'append': {
      const { entries, prevIndex, prevTerm, commit } = message;
      const what = entries === undefined ? 'empty' : `${entries.firstIndex}..${entries.lastIndex}`;
      return `append t${term} ${what} after ${prevIndex}/t${prevTerm} commit=${commit}`;
    }
    case 'appendReply':
      return message.accepted
        ? `appendReply t${term} match=${message.matchIndex}`
        : `appendReply t${term} refuses ${message.prevIndex}, hint ${message.hintIndex}/t${message.hintTerm}`;
    case 'heartbeat':
      return (
        `heartbeat t${term} round=${message.round} ` +
        `commit=${message.commit}${message.rest === undefined ? '' : ' may rest'}`
      );
    case 'heartbeatReply':
      return (
        `heartbeatReply t${term} ` +
        `round=${message.round}${message.lacksState ? ' without a state' : ''}${message.rests === undefined ? '' : ' rests'}`
      );
    case 'storeRefused':
    case 'memberRemoved':
    case 'timeoutNow':
      return `${type} t${term}`;
    case 'readIndexRequest':
      return `readIndexRequest t${term} #${message.id}${message.lease ? ' by lease' : ''}`;
    case 'readIndexReply':
      return `readIndexReply t${term} #${message.id} at ${message.index}`;
    case 'snapshotOffer':
      return `snapshotOffer t${term} ${message.record.index}/t${message.record.term}, ${message.record.size} bytes`;
    case 'snapshotReply':
      return `snapshotReply t${term} ${message.index} ${message.status} ${message.received}`;
    case 'snapshotPull':
      return `snapshotPull ${message.offset}+${message.length}`;
    case 'snapshotChunk':
      return `snapshotChunk ${message.offset}+${message.bytes.length}`;
    case 'snapshotGone':
      return type;
    case 'peerRequest':
      return `peerRequest #${message.id} topic ${message.topic}`;
    case 'peerResponse':
      return `peerResponse #${message.id}${message.payload === undefined ? ' empty' : ''}`;
    case 'hostBeat':
      return `hostBeat ${message.named}${message.awake.length === 0 ? '' : ` awake: ${message.awake.join(' ')}`}`;
  }
}

const TYPES = [
  'preVoteRequest',
  'preVoteReply',
  'voteRequest',
  'voteReply',
  'append',
  'appendReply',
  'heartbeat',
  'heartbeatReply',
  'storeRefused',
  'snapshotOffer',
  'snapshotReply',
  'snapshotPull',
  'snapshotChunk',
  'snapshotGone',
  'memberRemoved',
  'timeoutNow',
  'readIndexRequest',
  'readIndexReply',
  'hostBeat',
  'peerRequest',
  'peerResponse',
] as const satisfies readonly PeerMessage['type'][];

const NUMBERS = new Map<PeerMessage['type'], number>(TYPES.map((type, i) => [type, i]));

/** A number for the hash of the trace. */
export function typeNumber({ type }: PeerMessage): number {
  return NUMBERS.get(type) ?? -1;
}

/** The term of a message, or 0 if it has none. */
export function termOf(message: PeerMessage): number {
  return (message as { readonly term?: number }).term ?? 0;
}
