import { EntryDraft } from '../model/entry-draft.js';
import { ENTRY_HEADER_BYTES, type Proposal } from '../model/entry.js';
import type { RaftError } from '../model/errors.js';
import type { Acknowledge } from '../model/service.js';
import type { Settle } from './bounded-call.js';

/** How a write ended well: its place in the log, and the app's answer; undefined where only the commit was waited for. */
export interface WriteResult<T = Uint8Array> {
  readonly index: number;
  readonly value: T;
}

/** Who waits for a write. */
export type WriteCaller = Settle<WriteResult<Uint8Array | undefined>>;

/** A write that is not settled. The command itself is in the draft, and then in the log. */
export interface PendingProposal {
  readonly caller: WriteCaller;
  /** With `append` it ends well as soon as the leader has it in its log: what becomes of it there, nobody is told. */
  readonly acknowledge: Acknowledge | 'append';
  /** Under which it was let in. */
  readonly clusterVersion: number;
  /** As it is counted against the bound. */
  readonly bytes: number;
}

/** What was appended together: the caller of the entry at `firstIndex + i` is `callers[i]`, until it has its answer. */
interface Appended {
  readonly firstIndex: number;
  readonly callers: (PendingProposal | undefined)[];
}

/**
 * The writes of one group that are not settled: queued for the next turn, or appended and waiting to be applied. Bounded
 * in number and bytes, counted until the caller has an answer.
 */
export class Proposals {
  /** The commands of those that are queued, in their order. */
  readonly draft = new EntryDraft();
  #queued: PendingProposal[] = [];
  /** In the order of the log. */
  #appended: Appended[] = [];
  /** Of those that were appended, the ones that are answered on commit, oldest first. */
  #onCommit: number[] = [];
  #count = 0;
  #bytes = 0;

  get count(): number {
    return this.#count;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Those that wait for the next turn. */
  get queued(): number {
    return this.#queued.length;
  }

  /** Copies the payload. */
  queue(
    proposal: Proposal,
    caller: WriteCaller,
    acknowledge: PendingProposal['acknowledge'],
    clusterVersion: number,
  ): void {
    const bytes = ENTRY_HEADER_BYTES + proposal.payload.length;
    this.draft.add(proposal);
    this.#queued.push({ caller, acknowledge, clusterVersion, bytes });
    this.#count++;
    this.#bytes += bytes;
  }

  /** Those that wait for the next turn. Their commands are in the draft until that is cleared. */
  takeQueued(): PendingProposal[] {
    const queued = this.#queued;
    this.#queued = [];
    return queued;
  }

  /** What was taken is in the log from `firstIndex` on. */
  appended(firstIndex: number, callers: PendingProposal[]): void {
    const run = { firstIndex, callers };
    this.#appended.push(run);
    for (const [i, { acknowledge }] of callers.entries()) {
      const index = firstIndex + i;
      if (acknowledge === 'commit') this.#onCommit.push(index);
      else if (acknowledge === 'append') this.#take(run, index)?.resolve({ index, value: undefined });
    }
  }

  /** Answers those up to `index` that wait for their commit only. */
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

  /** Takes everybody who waits for an entry up to `index`, in the order of the log; `answer` is to settle each. */
  takeUpTo(index: number, answer: (caller: WriteCaller, at: number) => void): void {
    let done = 0;
    for (const run of this.#appended) {
      const end = run.firstIndex + run.callers.length;
      for (let at = run.firstIndex; at < end && at <= index; at++) {
        const caller = this.#take(run, at);
        if (caller !== undefined) answer(caller, at);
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
   * Settles what was appended above `index`: nobody here will learn what becomes of it. What is committed, up to `index`, will
   * be applied here all the same and is answered then.
   */
  failAppendedAbove(index: number, error: () => RaftError): void {
    this.#onCommit = this.#onCommit.filter((at) => at <= index);
    for (const run of this.#appended) {
      const { firstIndex, callers } = run;
      const kept = Math.max(0, index + 1 - firstIndex);
      for (let at = firstIndex + kept; at < firstIndex + callers.length; at++) this.#take(run, at)?.reject(error());
      callers.splice(kept);
    }
    // Another leadership may append in their place.
    this.#appended = this.#appended.filter(({ callers }) => callers.length > 0);
  }

  /** Settles what was appended up to `index`: it was committed, but applied elsewhere, and came here as part of a snapshot. */
  failAppendedUpTo(index: number, error: () => RaftError): void {
    this.takeUpTo(index, (caller) => caller.reject(error()));
  }

  failQueued(error: () => RaftError): void {
    for (const proposal of this.takeQueued()) this.refuse(proposal, error());
    this.draft.clear();
  }
}
