import type { ConsensusState, PeerMessage } from '@lolraft/raft-core';
import type { Ledger } from './ledger.js';

/** Rule 23: a replica that has diverged gives its snapshot to no other node. */
export class RepairWatch {
  /** When each diverged replica first sent something. Those messages may have been queued before it knew. */
  readonly #firstSentAt = new WeakMap<object, number>();

  sent(ledger: Ledger, sender: Readonly<ConsensusState> | undefined, { type }: PeerMessage, now: number): void {
    if (sender?.divergence === undefined) return;
    const first = this.#firstSentAt.get(sender.divergence) ?? now;
    this.#firstSentAt.set(sender.divergence, first);
    if (now > first && (type === 'snapshotOffer' || type === 'snapshotChunk'))
      ledger.violate('diverged replica', `${sender.identity.node} sends a ${type}`);
  }
}
