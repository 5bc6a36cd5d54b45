import { InvalidArgumentError, OverloadedError, type RaftError } from '../../model/errors.js';
import type { GroupSettings } from '../../model/group-settings.js';
import type { Clock } from '../../ports/clock.js';
import { bounded, errorBeforeStart, type Settle } from '../calls/bounded-call.js';
import type { CallerOptions } from '../calls/call-options.js';

/** The usage of a group's session table, as the leader sees it. */
export interface SessionUsage {
  /** The settings that apply to the next entry. */
  readonly settings: GroupSettings;
  /** Sessions that are open. */
  readonly sessions: number;
  /** Sequence numbers that are applied and not acknowledged, of all sessions. */
  readonly sequences: number;
  /** Entries that are not applied yet: each may open a session, or add a sequence number. */
  readonly coming: number;
}

/** A request to lower the limit, which waits until the usage fits. */
interface Lowering {
  readonly limit: number;
  readonly settle: Settle<undefined>;
}

/**
 * Keeps the session table below `maxSessionSequences`. In a full table no session command could be applied, not even
 * one whose acknowledgement would free capacity.
 *
 * One slot is reserved per open session, for the oldest command that its client waits for. After that response, the
 * client acknowledges the command and all that completed earlier. So the oldest command is always admitted, and others
 * as capacity allows.
 */
export class SessionCapacity {
  readonly #usage: () => SessionUsage;
  readonly #clock: Clock;
  readonly #lowering = new Set<Lowering>();

  constructor(clock: Clock, usage: () => SessionUsage) {
    this.#clock = clock;
    this.#usage = usage;
  }

  /** The error if there is no capacity for a command. `window` is as in `WriteOptions`. */
  refuseCommand(window: number): RaftError | undefined {
    return window === 1 ? undefined : this.#refuse(this.#usage());
  }

  /** The error if there is no capacity for a new session. */
  refuseSession(): RaftError | undefined {
    return this.#refuse(this.#usage());
  }

  #refuse(usage: SessionUsage): RaftError | undefined {
    let limit = usage.settings.maxSessionSequences;
    for (const lowering of this.#lowering) limit = Math.min(limit, lowering.limit);
    return inUse(usage) < limit
      ? undefined
      : new OverloadedError(
          `clients have not acknowledged ${usage.sequences} commands of sessions, of ${limit} at most`,
        );
  }

  /**
   * Runs `change`, which sets `maxSessionSequences` to `limit`, as soon as the usage fits. Admission uses the lower
   * limit meanwhile, so that the usage falls quickly.
   * @throws {InvalidArgumentError} if the open sessions alone need more.
   * @throws {DeadlineExceededError | AbortedError} with the outcome `not_applied`.
   */
  lower<T>(limit: number, caller: CallerOptions, change: (left: CallerOptions) => Promise<T>): Promise<T> {
    const ended = errorBeforeStart(caller);
    if (ended !== undefined) return Promise.reject(ended);
    const startedAt = this.#clock.now();
    return new Promise((resolve, reject) => {
      const settle = bounded<undefined>(this.#clock, caller, 'not_applied', {
        resolve: () => {
          const { timeout } = caller;
          const left = timeout === undefined ? undefined : timeout - (this.#clock.now() - startedAt);
          // Keep enforcing the limit until it is in the log, so that no command slips in between.
          change({ ...caller, timeout: left }).then(resolve, reject);
          this.#lowering.delete(lowering);
        },
        reject: (error) => {
          this.#lowering.delete(lowering);
          reject(error);
        },
      });
      const lowering = { limit, settle };
      this.#lowering.add(lowering);
      this.look();
    });
  }

  /** Rechecks the pending requests to lower the limit. Called after entries are applied. */
  look(): void {
    if (this.#lowering.size === 0) return;
    const usage = this.#usage();
    for (const { limit, settle } of [...this.#lowering]) {
      if (usage.sessions >= limit)
        settle.reject(
          new InvalidArgumentError(
            `maxSessionSequences must be above the number of open sessions, which is ${usage.sessions}`,
          ),
        );
      else if (inUse(usage) <= limit) settle.resolve(undefined);
    }
  }

  /** Called when this node loses leadership or the group stops. */
  failAll(error: () => RaftError): void {
    for (const { settle } of [...this.#lowering]) settle.reject(error());
  }
}

/** Includes the slot reserved for each session. */
function inUse({ sessions, sequences, coming }: SessionUsage): number {
  return sessions + sequences + coming;
}
