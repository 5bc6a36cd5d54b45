import { invariant } from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import type { SnapshotReply } from '../../model/messages.js';
import { tagged } from '../../model/snapshot-record.js';
import type { TaggedRecord } from '../../model/state.js';
import type { Offer, Progress } from '../replication/progress.js';
import { seatFor } from '../identity/seats.js';
import type { ConsensusState, Leadership } from '../state.js';

/** Offers to a follower that keeps failing are at most 2 to this power heartbeat rounds apart. */
const MAX_BACKOFF_EXPONENT = 6;

/** Repeats the current offer while the follower makes progress. Otherwise offers the newest snapshot. */
export function offerSnapshot(s: ConsensusState, l: Leadership, to: NodeId, p: Progress): void {
  if (l.round < p.offerRound || s.divergence !== undefined) return;
  p.offer = currentOffer(s, p.offer);
  sendOffer(s, to, p, p.offer.record);
}

function currentOffer(s: ConsensusState, offer: Offer | undefined): Offer {
  const { snapshotPatience } = s.options;
  if (offer !== undefined && s.now - offer.progressAt < snapshotPatience) return offer;
  const record = tagged(s.snapshot);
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
      const record = tagged(s.snapshot);
      if (record !== undefined && record.index >= m.index) sendOffer(s, from, p, record);
      else s.emit({ type: 'snapshotWanted' });
    }
  }
}
