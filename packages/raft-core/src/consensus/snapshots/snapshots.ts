import { checkAppVersion } from '../../model/app-version.js';
import { invariant } from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import type { SnapshotOffer } from '../../model/messages.js';
import { isCheckpoint, sameResource } from '../../model/snapshot-record.js';
import type { SnapshotRecord, TaggedRecord } from '../../model/state.js';
import { setCommit } from '../replication/commit.js';
import type { Trailing } from '../effects.js';
import { onLeaderContact } from '../election/election.js';
import { acknowledge } from '../replication/follower.js';
import { checkVersion } from '../../model/versions.js';
import { flushDelayedEntries } from '../replication/replication.js';
import type { ConsensusState, Fetching, Leadership } from '../state.js';
import { catchUpIndex } from './catch-up.js';

/** After repeated failures, snapshot requests are at most 2 to this power heartbeat intervals apart. */
const MAX_BACKOFF_EXPONENT = 6;

/** Compacts the log after a snapshot, but retains entries that followers and feeds may still need. */
export function onSnapshotRecorded(s: ConsensusState, record: TaggedRecord, trailing: Trailing): void {
  invariant(
    isSuccessor(s.snapshot, record) && record.index <= s.appliedIndex && record.index <= s.log.durableIndex,
    () => `a snapshot at ${record.index}, after ${s.snapshot.index}, where ${s.appliedIndex} is applied`,
  );
  s.snapshot = record;
  const { log } = s;
  let to = Math.min(record.index, Math.max(record.index - trailing.entries, log.lowestWithin(trailing.bytes)));
  for (const { offer } of s.leadership?.peers.values() ?? []) {
    // A follower continues from the snapshot that it is fetching. Retain those entries, up to `fetchingBytes`.
    if (offer !== undefined && log.bytesAfter(offer.record.index) <= trailing.fetchingBytes)
      to = Math.min(to, offer.record.index);
  }
  for (const index of trailing.followed ?? [])
    if (index >= log.baseIndex && log.bytesAfter(index) <= trailing.fetchingBytes) to = Math.min(to, index);
  if (isCheckpoint(record)) to = Math.min(to, catchUpIndex(s, trailing));
  if (to <= log.baseIndex) return;
  if (s.leadership !== undefined) to = Math.min(to, sendHeldEntries(s, s.leadership));
  if (to <= log.baseIndex) return;
  log.compactTo(to);
  s.emit({ type: 'compact', to });
}

/**
 * Sends delayed entries, so that the delay does not cost the follower a snapshot. Uncached entries need a disk read
 * first, so up to one message of them stays in the log.
 * @returns The index up to which the log may be compacted.
 */
function sendHeldEntries(s: ConsensusState, l: Leadership): number {
  let limit = Infinity;
  for (const [id, p] of l.peers) {
    if (p.state !== 'replicate' || !p.isSpare) continue;
    flushDelayedEntries(s, l, id);
    const sent = p.nextIndex - 1;
    const isUnsent = sent >= s.log.baseIndex && sent < s.log.lastIndex;
    if (isUnsent && s.log.bytesAfter(sent) < s.options.maxAppendBytes) limit = Math.min(limit, sent);
  }
  return limit;
}

/** Whether `record` is newer, or has the same state in another resource. Never an older one (rule 14). */
function isSuccessor(former: SnapshotRecord, record: TaggedRecord): boolean {
  if (record.index > former.index) return true;
  return record.index === former.index && record.term === former.term && former.tag !== undefined;
}

/** InstallSnapshot at the receiver (Raft §7). The message is of the current term. */
export function onSnapshotOffer(s: ConsensusState, from: NodeId, m: SnapshotOffer): void {
  onLeaderContact(s, from);
  const { record } = m;
  const { installing } = s;
  if (installing !== undefined) {
    // A durable snapshot counts for the quorum while the app loads it. Acknowledge each repeated offer.
    if (installing.begun && record.index <= installing.record.index) acknowledge(s, from);
    else if (record.index >= installing.record.index) reply(s, from, record, record.size);
    return;
  }
  if (!isWanted(s, record)) {
    s.verifiedIndex = Math.max(s.verifiedIndex, s.commitIndex);
    acknowledge(s, from);
    return;
  }
  checkVersion(record.configuration.clusterVersion, s.build);
  checkAppVersion(record.configuration, s.identity.appVersion);
  const { fetching } = s;
  if (fetching === undefined || !shouldContinueFetch(s, fetching, from, record)) {
    s.fetching = { from, record, received: 0 };
    s.emit({
      type: 'fetchSnapshot',
      from,
      record,
      realm: m.realm,
      ...(m.stateSize !== undefined && { stateSize: m.stateSize }),
    });
  }
  reply(s, from, record, s.fetching?.received ?? 0);
}

/**
 * Whether the current fetch continues. A new leader's offer does not restart it, because both snapshots are committed
 * and any node may serve its own. It restarts if the source has disconnected.
 */
function shouldContinueFetch(s: ConsensusState, fetching: Fetching, from: NodeId, offered: TaggedRecord): boolean {
  if (fetching.from === from) return sameResource(fetching.record, offered);
  return s.peerStores.has(fetching.from) && isWanted(s, fetching.record);
}

/**
 * An older snapshot never replaces newer state (rule 14). If the local snapshot is unreadable, the app has no state,
 * so a snapshot with the same index is accepted too.
 */
function isWanted(s: ConsensusState, record: SnapshotRecord): boolean {
  if (s.divergence !== undefined) return record.index >= neededIndex(s);
  return s.unreadable ? record.index >= s.snapshot.index : record.index > s.commitIndex;
}

/** The oldest snapshot that can replace a state which is unreadable or has diverged. */
function neededIndex({ snapshot, divergence }: ConsensusState): number {
  return Math.max(snapshot.index, divergence?.needed ?? 0);
}

function reply(s: ConsensusState, to: NodeId, { index }: SnapshotRecord, received: number): void {
  s.send(to, { type: 'snapshotReply', term: s.term, index, status: 'fetching', received });
}

function delayNextRequest(s: ConsensusState): void {
  s.askAt = s.now + s.options.heartbeatInterval * (1 << Math.min(s.failedFetches++, MAX_BACKOFF_EXPONENT));
}

/** A fetched snapshot that cannot be read counts as a failed fetch. */
export function onSnapshotUnreadable(s: ConsensusState): void {
  if (s.installing !== undefined) delayNextRequest(s);
  s.unreadable = true;
  s.loading = false;
  s.installing = undefined;
}

export function onSnapshotFailed(s: ConsensusState): void {
  const { fetching } = s;
  s.fetching = undefined;
  delayNextRequest(s);
  if (fetching === undefined || s.leader === undefined) return;
  const { index } = fetching.record;
  if (s.leader === fetching.from)
    s.send(s.leader, { type: 'snapshotReply', term: s.term, index, status: 'failed', received: 0 });
}

/**
 * Installs the fetched snapshot if it is still needed. A leader accepts none beyond its commit index, because it
 * already has every committed entry.
 */
export function onSnapshotFetched(s: ConsensusState, record: TaggedRecord): void {
  s.fetching = undefined;
  invariant(s.installing === undefined, 'a snapshot was fetched while another one is installed');
  const shouldInstall = isWanted(s, record) && (s.leadership === undefined || record.index <= s.commitIndex);
  if (!shouldInstall) {
    s.emit({ type: 'dropSnapshot', tag: record.tag });
    return;
  }
  const write = s.replaceBySnapshot(record);
  s.installing = { record, write, begun: false };
  if (s.divergence !== undefined) s.divergence.isReplaced = true;
  s.verifiedIndex = Math.max(s.verifiedIndex, record.index);
  if (record.index > s.commitIndex) setCommit(s, record.index);
}

/** Starts the installation in the app once the record is durable. */
export function onSnapshotWritten(s: ConsensusState): void {
  const { installing } = s;
  if (installing === undefined || installing.begun || installing.write > s.durableWrite) return;
  installing.begun = true;
  s.emit({ type: 'installSnapshot', record: installing.record });
  // Safe to acknowledge: after a crash, the snapshot is installed again from its tag.
  if (s.role === 'follower' && s.leader !== undefined) acknowledge(s, s.leader);
}

export function onSnapshotInstalled(s: ConsensusState, index = s.snapshot.index): void {
  // The app has applied this entry before the restart, so it is committed.
  if (index > s.commitIndex) setCommit(s, index);
  if (s.divergence !== undefined) s.divergence.needed = Math.max(s.divergence.needed, index);
  if (s.divergence?.isReplaced === true) s.endDivergence();
  s.failedFetches = 0;
  s.unreadable = false;
  s.loading = false;
  s.installing = undefined;
  s.appliedIndex = Math.max(s.appliedIndex, index);
  s.configurations.forgetBefore(s.appliedIndex);
  if (s.fetching !== undefined && !isWanted(s, s.fetching.record)) {
    s.fetching = undefined;
    s.emit({ type: 'cancelFetch' });
  }
}

/**
 * Requests a snapshot to replace an unreadable or diverged state. Repeated at each heartbeat, with exponential backoff
 * after failed fetches.
 */
export function requestSnapshotIfNeeded(s: ConsensusState, leader: NodeId): void {
  const isNeeded = s.unreadable || s.divergence?.isAsking === true;
  if (!isNeeded || s.installing !== undefined || s.fetching !== undefined || s.now < s.askAt) return;
  s.send(leader, { type: 'snapshotReply', term: s.term, index: neededIndex(s), status: 'needed', received: 0 });
}
