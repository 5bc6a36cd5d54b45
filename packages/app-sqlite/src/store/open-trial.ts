// A leader keeps the transaction of its successful trial open, and commits it when it applies the entry that commits
// these migrations. So it runs their SQL once. The rules:
//
// 1. Only an entry with the trial's recorded text commits it. Only fragments, which change no table of the app, may
//    have been applied since it began. So the result is that of a replay.
// 2. The thread has the write lock, so lol's records of those fragments are deferred. The thread commits them in any
//    case: with the migrations, or after their rollback. If it cannot, the store fails.
// 3. No checkpoint is recorded ahead of deferred records. So after a crash, the log still has their entries.
// 4. Any other entry, the end of the term, a close or `MAX_IDLE` rolls the trial back. Its entry is then replayed.
import { decodeMessage, type Entry, isMessage } from '@lolraft/app/internal';
import type { AppliedCommand } from '@lolraft/raft-core';
import { onAbort, invariant } from '@lolraft/raft-core/internal';
import type { RecordWriter } from './records.js';
import type { BoundStatement, Thread } from './thread.js';

/** Milliseconds that a trial waits for a fragment. Its WAL may have taken the disk space that the next entry needs. */
export const MAX_IDLE = 30_000;

/** Ends the transaction of the thread, and commits the deferred records. */
export type Commit = (thread: Thread, deferred: readonly BoundStatement[]) => Promise<void>;

function typeOf({ payload }: AppliedCommand): Entry['type'] | undefined {
  return isMessage(payload) ? decodeMessage<Entry>(payload).header.type : undefined;
}

/** Whether an entry only precedes the commit of migrations, and so changes no table of the app. */
export function preparesMigration(command: AppliedCommand): boolean {
  const type = typeOf(command);
  return type === 'beginMigration' || type === 'fragment';
}

/** The transaction of a trial, from its start until an entry commits it or it is rolled back. */
export class OpenTrial {
  readonly #deferred: BoundStatement[] = [];
  /** Set while the trial has succeeded and waits for its entry. */
  #waiting: { readonly recorded: string; readonly timer: NodeJS.Timeout; end(commit?: Commit): void } | undefined;
  #isDiscarded = false;

  /** Whether the machine has applied entries whose records only the end of this trial commits. */
  get hasDeferred(): boolean {
    return this.#deferred.length > 0;
  }

  get isWaiting(): boolean {
    return this.#waiting !== undefined;
  }

  /** Whether this entry is for `defer`. */
  defers(command: AppliedCommand): boolean {
    return this.isWaiting && typeOf(command) === 'fragment';
  }

  /** Whether the entry with these migrations is for `commit`. */
  matches(recorded: string): boolean {
    return this.#waiting?.recorded === recorded;
  }

  /** Keeps a successful trial open. Resolves when `rollBack`, or the argument of `commit`, has ended it. */
  async keep(recorded: string, thread: Thread, signal: AbortSignal, rollBack: Commit): Promise<void> {
    const timer = setTimeout(() => this.discard(), MAX_IDLE).unref();
    const decided = new Promise<Commit | undefined>((end) => (this.#waiting = { recorded, timer, end }));
    const unsubscribe = onAbort(signal, () => this.discard());
    if (this.#isDiscarded) this.discard();
    const commit = await decided;
    unsubscribe();
    clearTimeout(timer);
    await (commit ?? rollBack)(thread, this.#deferred);
  }

  defer(applyEntry: (records: RecordWriter) => void): void {
    invariant(this.#waiting !== undefined, 'only a waiting trial takes records');
    this.#waiting.timer.refresh();
    applyEntry({ run: (...statement) => void this.#deferred.push(statement) });
  }

  commit(commit: Commit): void {
    invariant(this.#waiting !== undefined, 'only a waiting trial can be committed');
    this.#waiting.end(commit);
    this.#waiting = undefined;
  }

  /** Rolls the trial back, once it has ended if it still runs. After `commit`, this has no effect. */
  discard(): void {
    this.#isDiscarded = true;
    this.#waiting?.end();
    this.#waiting = undefined;
  }
}
