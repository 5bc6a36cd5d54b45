import type { ConsensusState, PeerMessage } from '@lolraft/raft-core';
import type { Ledger } from './ledger.js';

/** Rule 23: a replica that has diverged gives its snapshot to no other node. */
export class RepairChecker {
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

/**
 * Rule 23: a replica that was outvoted serves nothing from that state, even after a restart. One checker lasts as long
 * as one node's disk. It does not read the notes, so it also notices if none were written.
 */
export class OutvotedChecker {
  /** For each group, the last write that the replica had begun when it was outvoted. A crash may lose that write. */
  readonly #findings = new Map<Ledger, { readonly state: Readonly<ConsensusState>; readonly write: number }>();

  outvoted(ledger: Ledger, state: Readonly<ConsensusState>): void {
    if (!this.#isDurable(ledger)) this.#findings.set(ledger, { state, write: state.lastWrite });
  }

  servesCorruptState(ledger: Ledger, node: string): void {
    // If a second node has had the corrupt state, a repair may have brought it back.
    if (this.#isDurable(ledger) && ledger.corrupted.size === 1)
      ledger.violate('diverged replica', `${node} serves the state with which it was outvoted`);
  }

  /** The node has another disk, or a build that ignores the finding. */
  forget(): void {
    this.#findings.clear();
  }

  #isDurable(ledger: Ledger): boolean {
    const finding = this.#findings.get(ledger);
    return finding !== undefined && finding.state.durableWrite >= finding.write;
  }
}
