import { invariant } from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import type { SnapshotReply } from '../../model/messages.js';
import { isCheckpoint, tagged } from '../../model/snapshot-record.js';
import type { TaggedRecord } from '../../model/state.js';
import type { Offer, Progress } from '../replication/progress.js';
import { seatFor } from '../identity/seats.js';
import type { ConsensusState, Leadership } from '../state.js';

/** Offers to a follower that keeps failing are at most 2 to this power heartbeat rounds apart. */
const MAX_BACKOFF_EXPONENT = 6;

/** The newest snapshot that another node can use. A checkpoint never leaves its node (rule 25). */
export function completeSnapshot(s: Pick<ConsensusState, 'snapshot' | 'exported'>): TaggedRecord | undefined {
  return isCheckpoint(s.snapshot) ? s.exported : tagged(s.snapshot);
}

/** Whether the follower needs a snapshot, and the leader has none to offer yet. */
export function awaitsExport(s: Pick<ConsensusState, 'log'>, p: Progress): boolean {
  return p.state === 'probe' && p.offer === undefined && p.nextIndex <= s.log.baseIndex;
}

/** Offers a new export at once, so that the next checkpoint retains the entries after it. */
export function onExportChanged(s: ConsensusState, record: TaggedRecord | undefined, isExporting: boolean): void {
  const isNew = record !== undefined && record !== s.exported;
  s.exported = record;
  s.isExporting = isExporting;
  const l = s.leadership;
  if (l === undefined || !isNew) return;
  for (const [id, p] of l.peers) if (awaitsExport(s, p)) offerSnapshot(s, l, id, p);
}

/** Repeats the current offer while the follower makes progress. Otherwise offers the newest snapshot. */
export function offerSnapshot(s: ConsensusState, l: Leadership, to: NodeId, p: Progress): void {
  if (l.round < p.offerRound || s.divergence !== undefined) return;
  p.offer = currentOffer(s, p);
  p.catchUpFrom = p.offer?.record;
  if (p.offer !== undefined) sendOffer(s, to, p, p.offer.record);
  // An export copies the whole state, so only a follower that responds causes one.
  else if (s.now - p.lastContact < s.options.electionTimeoutMax) s.emit({ type: 'snapshotWanted' });
}

function currentOffer(s: ConsensusState, { offer, nextIndex }: Progress): Offer | undefined {
  const { snapshotPatience } = s.options;
  // Without the entries after an export, the follower would need another one anyway.
  const isUseful = offer !== undefined && (!isCheckpoint(s.snapshot) || offer.record.index >= s.log.baseIndex);
  if (isUseful && s.now - offer.progressAt < snapshotPatience) return offer;
  const record = completeSnapshot(s);
  if (isCheckpoint(s.snapshot) && (record?.index ?? 0) < Math.max(s.log.baseIndex, nextIndex)) return undefined;
  invariant(record !== undefined, 'the initial record is offered');
  return { record, received: 0, progressAt: s.now };
}

function sendOffer(s: ConsensusState, to: NodeId, p: Progress, record: TaggedRecord): void {
  p.rouse(s.now);
  s.send(to, { type: 'snapshotOffer', term: s.term, record, realm: s.identity.realm, seat: seatFor(s, to, p) });
}

export function onSnapshotReply(s: ConsensusState, l: Leadership, from: NodeId, m: SnapshotReply): void {
  const p = l.peers.get(from);
  if (p === undefined) return;
  p.lastContact = s.now;
  const { offer } = p;
  switch (m.status) {
    case 'fetching':
      if (offer?.record.index !== m.index || m.received <= offer.received) return;
      offer.received = m.received;
      offer.progressAt = s.now;
      return;
    case 'failed':
      if (offer?.record.index !== m.index) return;
      p.offer = undefined;
      p.offerRound = l.round + (1 << Math.min(p.failedOffers++, MAX_BACKOFF_EXPONENT));
      return;
    case 'needed': {
      p.rouse(s.now);
      if (s.divergence !== undefined) return;
      const record = completeSnapshot(s);
      if (record !== undefined && record.index >= m.index) sendOffer(s, from, p, record);
      else s.emit({ type: 'snapshotWanted' });
    }
  }
}
