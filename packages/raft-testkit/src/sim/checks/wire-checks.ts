import type {
  ConsensusOptions,
  ConsensusState,
  HardState,
  NodeId,
  ConsensusMessage,
  PeerMessage,
  StoreId,
} from '@lolraft/raft-core';
import { storedMemberName } from '@lolraft/raft-core/internal';
import type { GroupImage } from '../storage/disk-image.js';
import type { SimProcess } from '../kernel/process.js';
import type { Ledger } from './ledger.js';

/** A leader's state, to compare acknowledgements with its log. */
export interface Leading {
  readonly process: SimProcess;
  readonly state: Readonly<ConsensusState>;
}

export interface Receiver {
  /** Undefined if the receiver is down. */
  readonly leading: Leading | undefined;
  /** The group's data that is currently synced to the receiver's disk. */
  readonly image: GroupImage | undefined;
  readonly store?: StoreId | undefined;
}

export interface Sender {
  readonly id: NodeId;
  readonly options: ConsensusOptions;
  /** The group's data that is currently synced to the sender's disk. */
  readonly image: GroupImage | undefined;
  readonly state: Readonly<ConsensusState> | undefined;
}

/**
 * Checks a message when it is sent, whether it arrives or not. It must be backed by synced state (rules 1 to 3), and
 * must not contradict any earlier message of any node.
 */
export function checkSent(ledger: Ledger, sender: Sender, to: NodeId, m: ConsensusMessage, receiver: Receiver): void {
  const stored = sender.image?.state?.hardState;
  const early = (what: string): void => {
    ledger.violate(
      'nothing before its write',
      `${sender.id} sends ${what} to ${to}, but its disk has term ${stored?.term ?? 'none'}, ` +
        `vote ${stored?.votedFor ?? '-'}`,
    );
  };
  switch (m.type) {
    case 'preVoteRequest':
      if ((stored?.term ?? 0) < m.term - 1) early(`a pre-vote for term ${m.term}`);
      return;
    case 'preVoteReply':
      if (!m.granted && !holdsTerm(stored, m.term)) early(`term ${m.term}`);
      return;
    case 'voteRequest':
      if (stored?.term !== m.term || stored.votedFor !== storedMemberName(sender.id))
        early(`a vote request in term ${m.term}`);
      ledger.votes(voterOf(sender), m.term, sender.id);
      return;
    case 'voteReply':
      if (!m.granted) break;
      if (stored?.term !== m.term || stored.votedFor !== storedMemberName(to)) early(`a vote in term ${m.term}`);
      ledger.votes(voterOf(sender), m.term, to);
      return;
    case 'append': {
      ledger.leads(sender.id, m.term);
      checkCommit(ledger, sender.id, m.commit);
      const { entries } = m;
      if (entries === undefined) break;
      if (entries.count > 1 && entries.byteLength > sender.options.maxAppendBytes)
        ledger.violate('bounds', `${sender.id} sends ${entries.byteLength} bytes of entries in one message`);
      ledger.sees(`sent by ${sender.id}`, entries, m.prevTerm);
      break;
    }
    case 'heartbeat':
      ledger.leads(sender.id, m.term);
      checkCommit(ledger, sender.id, m.commit);
      if (isForEmptyTwin(sender, to, receiver)) break;
      // Rule 5: a heartbeat has no log consistency check, so its commit index may only cover entries that the receiver
      // is known to hold.
      if (m.commit > 0 && receiver.image?.held(m.commit, ledger.committedTerm(m.commit)) !== true)
        ledger.violate('commit', `${sender.id} sends commit index ${m.commit} to ${to}, whose entry there differs`);
      break;
    case 'appendReply':
      if (m.accepted) checkAcknowledged(ledger, sender, m.term, m.matchIndex, receiver.leading);
      break;
    case 'snapshotOffer':
      ledger.leads(sender.id, m.term);
      if (ledger.committedTerm(m.record.index) !== m.record.term)
        ledger.violate('snapshot', `${sender.id} offers a snapshot at ${m.record.index}, which is not committed`);
      break;
    case 'timeoutNow':
      ledger.leads(sender.id, m.term);
      checkTakeover(ledger, sender, to, m.term, receiver.image);
      break;
    case 'memberRemoved':
      if (!ledger.wasRemoved(to))
        ledger.violate('removed for ever', `${sender.id} notifies ${to} of a removal that is not committed`);
      break;
    case 'readIndexReply':
      checkCommit(ledger, sender.id, m.index);
      break;
    case 'heartbeatReply':
      checkCommit(ledger, sender.id, m.appliedIndex ?? 0);
      break;
    case 'readIndexRequest':
    case 'snapshotReply':
    case 'storeRefused':
      break;
  }
  if (!holdsTerm(stored, m.term)) early(`${m.type} of term ${m.term}`);
}

/**
 * Rule 22: a node that has met a later start of a store never counts an old copy of it. A heartbeat names only a commit
 * index that its receiver has acknowledged, so it shows whether the leader has counted the copy.
 */
export function checkOldCopyIgnored(
  ledger: Ledger,
  sender: NodeId,
  to: NodeId,
  m: PeerMessage,
  copy: GroupImage | undefined,
): void {
  if (m.type === 'heartbeat' && m.commit > 0 && copy?.heldBefore(m.commit, ledger.committedTerm(m.commit)) === false)
    ledger.violate('old copy', `${sender} counts the old copy of ${to}, which has acknowledged entry ${m.commit}`);
}

/**
 * Votes are tracked per store, because a new disk cannot know the votes of a lost one. The bootstrap rules decide
 * whether the new disk may vote.
 */
function voterOf({ id, state }: Sender): string {
  return `${id} (${state?.identity.store ?? 'down'})`;
}

function holdsTerm(stored: HardState | undefined, term: number): boolean {
  return stored !== undefined && stored.term >= term;
}

function checkCommit(ledger: Ledger, node: string, commit: number): void {
  if (commit > ledger.committed)
    ledger.violate('commit', `${node} reports commit index ${commit}, but ${ledger.committed} is committed`);
}

/** Rule 12: `timeoutNow` goes only to a voter that has the complete log, in the term that the sender leads. */
function checkTakeover(
  ledger: Ledger,
  { id, state }: Sender,
  to: NodeId,
  term: number,
  image: GroupImage | undefined,
): void {
  // Messages leave at the end of a turn. If the sender saw a later term in that turn, the message is stale and
  // harmless.
  if (state === undefined || state.term !== term) return;
  const { log, configuration, leadership } = state;
  if (leadership?.abdicated === false)
    ledger.violate('transfer', `${id} transfers leadership to ${to}, but acts as if it had not`);
  // The transfer may have failed in the same turn, and queued writes been appended. The target was up to date before.
  if (leadership !== undefined && leadership.transfer === undefined) return;
  if (!configuration.voters.some((member) => member.id === to))
    ledger.violate('transfer', `${id} transfers leadership to ${to}, which is not a voter`);
  if (image?.held(log.lastIndex, log.lastTerm) !== true)
    ledger.violate('transfer', `${id} transfers leadership to ${to}, whose log does not match up to ${log.lastIndex}`);
}

/** A leaving member is in no quorum, so a leader may also replicate to a second process with its id. */
function isForEmptyTwin({ state }: Sender, to: NodeId, { store }: Receiver): boolean {
  const progress = state?.leadership?.peers.get(to);
  return progress?.leaving !== undefined && progress.store !== store && state?.peerStores.get(to) !== store;
}

/** An acknowledged entry is synced at the sender and matches the leader's (rules 2 and 5). */
function checkAcknowledged(
  ledger: Ledger,
  sender: Sender,
  term: number,
  index: number,
  leading: Leading | undefined,
): void {
  if (sender.image?.holds(index, ledger.committedTerm(index)) === true) return;
  const own = sender.image?.termAt(index);
  if (own === undefined) {
    const last = sender.image?.lastIndex ?? 0;
    ledger.violate('nothing before its write', `${sender.id} acknowledges ${index}, but its disk ends at ${last}`);
    return;
  }
  if (leading === undefined || !leading.process.alive) return;
  const { state } = leading;
  if (state.leadership === undefined || state.term !== term) return;
  if (state.log.termAt(index) !== own)
    ledger.violate(
      'acknowledgement',
      `${sender.id} acknowledges ${index}/t${own} to the leader of term ${term}, which has another entry there`,
    );
}
