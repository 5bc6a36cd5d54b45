import { ChangeInProgressError, type Clock, ClusterVersionError, type RaftError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { ServedGroup } from './store-deps.js';

/** How long to retry: a member that has just started may not be connected to the leader yet. */
const RAISE_TIMEOUT_MS = 1_000;
const RETRY_DELAY_MS = 50;
/** How long a failure is cached before the next attempt. */
const FAILURE_CACHE_MS = 1_000;

/**
 * Raises the cluster version when a command first needs it, if every member's build supports it. So a new feature
 * works from its first use, and a downgrade stays possible until then.
 */
export class NeededVersion {
  readonly #group: ServedGroup;
  readonly #clock: Clock;
  #isRaising = false;
  #failure: { readonly error: RaftError; readonly at: number } | undefined;

  constructor(group: ServedGroup, clock: Clock) {
    this.#group = group;
    this.#clock = clock;
  }

  /** Starts to raise the version. @returns the error for the command: the raise is in progress, or has failed. */
  refusal(version: number): RaftError {
    const now = this.#clock.now();
    if (this.#failure !== undefined && now - this.#failure.at < FAILURE_CACHE_MS) return this.#failure.error;
    if (!this.#isRaising) {
      this.#isRaising = true;
      this.#failure = undefined;
      void this.#raise(version).finally(() => {
        this.#isRaising = false;
      });
    }
    return new ChangeInProgressError(`the cluster version is being raised to ${version}, which the command needs`);
  }

  /** Never rejects. */
  async #raise(version: number): Promise<void> {
    const end = this.#clock.now() + RAISE_TIMEOUT_MS;
    for (;;) {
      try {
        await this.#group.raiseClusterVersion(version, { timeout: RAISE_TIMEOUT_MS });
        return;
      } catch (error) {
        const now = this.#clock.now();
        if (now >= end) {
          this.#failure = { error: asRefusal(error, version), at: now };
          return;
        }
      }
      await new Promise<void>((resolve) => this.#clock.setTimer(RETRY_DELAY_MS, resolve));
    }
  }
}

function asRefusal(error: unknown, version: number): RaftError {
  if (error instanceof ClusterVersionError) return new ClusterVersionError(error.message);
  const reason = errorMessage(error);
  return new ChangeInProgressError(`the cluster version could not be raised to ${version} yet: ${reason}`);
}
