import type { ValidationInfo } from '../../ports/app.js';
import { EntryDraft } from '../../model/entry-draft.js';
import { ENTRY_HEADER_BYTES, type Proposal } from '../../model/entry.js';
import type { RaftError } from '../../model/errors.js';
import type { Acknowledge } from '../../model/service.js';
import type { Settle } from '../calls/bounded-call.js';

/** A successful write's log index and the app's response. `value` is undefined if it waited only for the commit. */
export interface WriteResult<T = Uint8Array> {
  readonly index: number;
  readonly value: T;
}

/** Receives the result of a write. */
export type WriteCaller = Settle<WriteResult<Uint8Array | undefined>>;

/**
 * A write that is not settled. The command itself is in the draft, and then in the log. It is a class for the reason
 * that `PromiseSettle` gives.
 */
export class PendingProposal {
  readonly session: number;
  readonly sequence: number;
  readonly caller: WriteCaller;
  /** With `append`, the write succeeds once it is in the leader's log. Its final outcome is not reported. */
  readonly acknowledge: Acknowledge | 'append';
  /** The versions under which the command was validated. */
  readonly versions: ValidationInfo;
  /** The size that counts against `maxPendingWriteBytes`. */
  readonly bytes: number;
  /** The entry, as long as it waits for `Evaluation` outside of the draft. */
  unevaluated: Proposal | undefined;

  constructor(
    proposal: Proposal,
    caller: WriteCaller,
    acknowledge: PendingProposal['acknowledge'],
    versions: ValidationInfo,
  ) {
    this.session = proposal.session;
    this.sequence = proposal.sequence;
    this.caller = caller;
    this.acknowledge = acknowledge;
    this.versions = versions;
    this.bytes = ENTRY_HEADER_BYTES + proposal.payload.length;
  }
}

/** Proposals that were appended together. `callers[i]` belongs to index `firstIndex + i` until it is settled. */
interface Appended {
  readonly firstIndex: number;
  readonly callers: (PendingProposal | undefined)[];
}

/**
 * A group's unsettled writes: queued for the next turn, or appended and waiting to be applied. Each counts towards the
 * limits on number and bytes until it is settled.
 */
export class Proposals {
  /** The commands of the queued writes, in order. */
  readonly draft = new EntryDraft();
  #queued: PendingProposal[] = [];
  /** The appended writes, in the order of the log. */
  #appended: Appended[] = [];
  /** The indexes of appended writes that are acknowledged on commit, in ascending order. */
  #onCommit: number[] = [];
  #count = 0;
  #bytes = 0;
  readonly #isEvaluated: boolean;

  /** @param isEvaluated whether `Evaluation` fills the draft. The payloads must not change until then. */
  constructor(isEvaluated = false) {
    this.#isEvaluated = isEvaluated;
  }

  get count(): number {
    return this.#count;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** The number of writes queued for the next turn. */
  get queued(): number {
    return this.#queued.length;
  }

  isQueued(session: number, sequence: number): boolean {
    return this.#queued.some((each) => each.session === session && each.sequence === sequence);
  }

  /** Queues a write for the next turn. Copies the payload, unless `Evaluation` fills the draft. */
  queue(
    proposal: Proposal,
    caller: WriteCaller,
    acknowledge: PendingProposal['acknowledge'],
    versions: ValidationInfo,
  ): void {
    const pending = new PendingProposal(proposal, caller, acknowledge, versions);
    if (this.#isEvaluated) pending.unevaluated = proposal;
    else this.draft.add(proposal);
    this.#queued.push(pending);
    this.#count++;
    this.#bytes += pending.bytes;
  }

  /** Removes and returns the queued writes. Their commands stay in the draft until it is cleared. */
  takeQueued(): PendingProposal[] {
    const queued = this.#queued;
    this.#queued = [];
    return queued;
  }

  /** Puts writes of `takeQueued` back at the front of the queue. */
  requeue(writes: readonly PendingProposal[]): void {
    this.#queued = writes.concat(this.#queued);
  }

  /** Records that these writes were appended from `firstIndex` on. */
  appended(firstIndex: number, callers: PendingProposal[]): void {
    const run = { firstIndex, callers };
    this.#appended.push(run);
    for (const [i, { acknowledge }] of callers.entries()) {
      const index = firstIndex + i;
      if (acknowledge === 'commit') this.#onCommit.push(index);
      else if (acknowledge === 'append') this.#take(run, index)?.resolve({ index, value: undefined });
    }
  }

  /** Resolves the writes up to `index` that wait only for their commit. */
  committed(index: number): void {
    let done = 0;
    for (const at of this.#onCommit) {
      if (at > index) break;
      done++;
    }
    if (done === 0) return;
    for (const at of this.#onCommit.splice(0, done)) {
      const run = this.#appended.find(({ firstIndex, callers }) => at < firstIndex + callers.length);
      if (run !== undefined) this.#take(run, at)?.resolve({ index: at, value: undefined });
    }
  }

  /** Removes the writes up to `index` in log order. The callback must settle each. */
  takeUpTo(index: number, settle: (caller: WriteCaller, at: number) => void): void {
    let done = 0;
    for (const run of this.#appended) {
      const end = run.firstIndex + run.callers.length;
      for (let at = run.firstIndex; at < end && at <= index; at++) {
        const caller = this.#take(run, at);
        if (caller !== undefined) settle(caller, at);
      }
      if (end > index + 1) break;
      done++;
    }
    this.#appended.splice(0, done);
  }

  #take({ firstIndex, callers }: Appended, at: number): WriteCaller | undefined {
    const proposal = callers[at - firstIndex];
    if (proposal === undefined) return undefined;
    callers[at - firstIndex] = undefined;
    this.#settled(proposal);
    return proposal.caller;
  }

  #settled({ bytes }: PendingProposal): void {
    this.#count--;
    this.#bytes -= bytes;
  }

  refuse(proposal: PendingProposal, error: RaftError): void {
    this.#settled(proposal);
    proposal.caller.reject(error);
  }

  /**
   * Fails the writes above `index`, whose outcome this node will not learn. Writes up to `index` are committed, and
   * are settled as usual when they are applied.
   */
  failAppendedAbove(index: number, error: () => RaftError): void {
    this.#onCommit = this.#onCommit.filter((at) => at <= index);
    for (const run of this.#appended) {
      const { firstIndex, callers } = run;
      const kept = Math.max(0, index + 1 - firstIndex);
      for (let at = firstIndex + kept; at < firstIndex + callers.length; at++) this.#take(run, at)?.reject(error());
      callers.splice(kept);
    }
    // A later term may reuse these indexes.
    this.#appended = this.#appended.filter(({ callers }) => callers.length > 0);
  }

  /** Fails the writes up to `index`. They were committed, but arrived in a snapshot, without their responses. */
  failAppendedUpTo(index: number, error: () => RaftError): void {
    this.takeUpTo(index, (caller) => caller.reject(error()));
  }

  failQueued(error: () => RaftError): void {
    for (const proposal of this.takeQueued()) this.refuse(proposal, error());
    this.draft.clear();
  }
}
