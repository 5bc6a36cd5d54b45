import { type Entry, EntryKind, type Member, type PeerMessage } from '@lolraft/raft-core';
import { decodeConfiguration } from '@lolraft/raft-core/internal';
import { decodeCommand, describeCommand } from '@lolraft/raft-testkit/internal';
import type { EntryView, MessageView } from '../../model.js';

type Description = Pick<MessageView, 'kind' | 'isResponse' | 'isRefusal' | 'text'>;

function request(kind: MessageView['kind'], text: string): Description {
  return { kind, text, isResponse: false, isRefusal: false };
}

function response(kind: MessageView['kind'], text: string, isRefusal = false): Description {
  return { kind, text, isResponse: true, isRefusal };
}

export function describeMessage(message: PeerMessage): Description {
  switch (message.type) {
    case 'preVoteRequest':
      return request('preVote', `pre-vote request for term ${message.term}`);
    case 'preVoteReply':
      return response('preVote', message.granted ? 'pre-vote granted' : 'pre-vote refused', !message.granted);
    case 'voteRequest':
      return request('vote', `vote request for term ${message.term}`);
    case 'voteReply':
      return response('vote', message.granted ? 'vote granted' : 'vote refused', !message.granted);
    case 'append': {
      if (message.entries === undefined) return request('append', `probe for entry ${message.prevIndex}`);
      const { firstIndex: first, lastIndex: last } = message.entries;
      return request('append', first === last ? `append entry ${first}` : `append entries ${first} to ${last}`);
    }
    case 'appendReply':
      return message.accepted
        ? response('append', `log matches up to entry ${message.matchIndex}`)
        : response('append', `append after entry ${message.prevIndex} refused`, true);
    case 'heartbeat':
      return request('heartbeat', `heartbeat with commit index ${message.commit}`);
    case 'heartbeatReply':
      return response('heartbeat', 'heartbeat response');
    case 'hostBeat':
      return request('heartbeat', 'host heartbeat');
    case 'snapshotOffer':
      return request('snapshot', `offer of a snapshot up to entry ${message.record.index}`);
    case 'snapshotReply':
      return response('snapshot', `snapshot status: ${message.status}`, message.status === 'failed');
    case 'snapshotPull':
      return request('snapshot', 'request for snapshot data');
    case 'snapshotChunk':
      return response('snapshot', `${message.bytes.length} bytes of a snapshot`);
    case 'snapshotGone':
      return response('snapshot', 'the snapshot no longer exists', true);
    case 'storeRefused':
      return response('other', 'disk refused', true);
    case 'memberRemoved':
      return request('other', 'notice of removal');
    case 'timeoutNow':
      return request('other', 'leadership transfer');
    case 'readIndexRequest':
      return request('other', 'read index request');
    case 'readIndexReply':
      return response('other', `read index ${message.index}`);
    case 'peerRequest':
      return request('other', 'request between hosts');
    case 'peerResponse':
      return response('other', 'response between hosts');
  }
}

/** A replay has many registers, and its commands are written as in its trace. */
export function describeEntry({ kind, payload }: Entry, isReplay: boolean): Omit<EntryView, 'index' | 'term'> {
  switch (kind) {
    case EntryKind.Command: {
      const command = decodeCommand(payload);
      return isReplay
        ? { kind: 'command', label: '', text: describeCommand(command) }
        : { kind: 'command', label: String(command.value), text: `write x = ${command.value}` };
    }
    case EntryKind.Noop:
      return { kind: 'noop', label: '', text: payload.length === 0 ? 'no-op' : 'comparison of the replicas' };
    case EntryKind.Configuration:
      return { kind: 'configuration', label: '', text: describeConfiguration(payload) };
    case EntryKind.Session:
      return { kind: 'other', label: '', text: 'client session' };
  }
}

function describeConfiguration(payload: Uint8Array): string {
  const { voters, outgoing, learners } = decodeConfiguration(payload);
  const list = (name: string, members: readonly Member[]): string[] =>
    members.length === 0 ? [] : [`${name} ${members.map(({ id }) => id).join(', ')}`];
  const parts = [...list('voters', voters), ...list('former voters', outgoing), ...list('learners', learners)];
  return `${outgoing.length > 0 ? 'joint configuration' : 'configuration'}: ${parts.join('; ')}`;
}
