import { onAbort } from '../../internal/abort.js';
import { copyBytes } from '../../model/copy-bytes.js';
import { AbortedError, type ErrorCode, InvalidArgumentError, RaftError } from '../../model/errors.js';
import { notApplied } from '../calls/call-errors.js';
import type { ReadOptions } from '../calls/call-options.js';
import type { GroupDriver } from '../group/group-driver.js';
import { waitFor } from '../wait-for.js';
import type { History } from './position.js';

/** @limit Milliseconds without a command after which a feed or watch confirms that its node reaches a leader. */
const CONFIRM_INTERVAL = 1_000;
/** Milliseconds between two attempts of a read. */
export const RETRY_DELAY = 50;

/** The errors that an election or a busy node causes. */
const TRANSIENT: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['NOT_LEADER', 'DEADLINE_EXCEEDED', 'OVERLOADED']);

/** How one feed or watch reads its replica. That may be a follower. */
export class ReplicaReader {
  readonly driver: GroupDriver;
  readonly signal: AbortSignal;
  readonly isRemote: boolean;
  /** The index of the last command that a feed has read. */
  followed: number | undefined;

  /**
   * @param isRemote A client looks for another node by itself. A local caller has none, and waits.
   * @throws {InvalidArgumentError} if the app has no feed.
   */
  constructor(driver: GroupDriver, signal: AbortSignal, isRemote: boolean) {
    if (driver.app.hasPrivateLog === true)
      throw new InvalidArgumentError(
        'follow and watch are for a RaftApp: the log of this app or shard is private. Use its own watch',
      );
    this.driver = driver;
    this.signal = signal;
    this.isRemote = isRemote;
  }

  /** The log that this reader's positions belong to. Valid once this replica has caught up. */
  get history(): History {
    const { host, id, consensus } = this.driver;
    return { cluster: host.clusterId, group: id, origin: consensus.state.configuration.origin?.slice(-12) ?? '' };
  }

  /** Counts this reader as open until the result is called. A consumer that aborts may never resume its loop. */
  open(): () => void {
    const { readers } = this.driver.feedWaiters;
    readers.add(this);
    const stopListening = onAbort(this.signal, () => void readers.delete(this));
    return () => {
      stopListening();
      readers.delete(this);
    };
  }

  /** The bytes for a page. A local consumer may change or keep them. A client gets a copy in its message anyway. */
  forConsumer(bytes: Uint8Array): Uint8Array {
    return this.isRemote ? bytes : copyBytes(bytes);
  }

  /** @throws {RaftError} if the caller has left, or the replica has stopped or differs from the others. */
  check(): void {
    const { signal, driver } = this;
    if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
    const failure = driver.failure ?? driver.comparison.refusal;
    if (failure !== undefined) throw notApplied(failure);
  }

  /** Repeats a local caller's read until this node reaches a leader, however long that takes. */
  async retry<T>(read: (options: ReadOptions) => Promise<T>): Promise<T> {
    const { driver, signal } = this;
    const { clock } = driver;
    for (;;) {
      this.check();
      try {
        return await read({ signal, timeout: driver.host.limits.readTimeout });
      } catch (error) {
        if (this.isRemote || !(error instanceof RaftError && TRANSIENT.has(error.code))) throw error;
      }
      await waitFor(clock, RETRY_DELAY, signal);
    }
  }

  /** Resolves when this replica has applied all that was committed before the call. */
  catchUp(): Promise<unknown> {
    const { driver } = this;
    return this.retry(
      (options) =>
        new Promise((resolve, reject) =>
          driver.reads.read(new Uint8Array(), options, driver.failure, { readState: () => undefined, resolve, reject }),
        ),
    );
  }

  /**
   * Waits for a command after `index`. A node that is cut off gets none either, so it has to prove that it is not.
   * @returns false after such a proof.
   */
  async awaitCommand(index: number): Promise<boolean> {
    const { driver } = this;
    const deadline = driver.clock.now() + CONFIRM_INTERVAL;
    for (;;) {
      this.check();
      if (driver.applier.outcomes.last.index > index) return true;
      const left = deadline - driver.clock.now();
      if (left < 1) break;
      await driver.feedWaiters.wait(driver.clock, left, this.signal);
    }
    await this.catchUp();
    return false;
  }
}
