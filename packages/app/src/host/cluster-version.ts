import type { AppHost } from '@lolraft/raft-core';
import { errorMessage, versionPending } from '../errors.js';
import { DERIVED_IDS_SINCE } from '../machine/messages.js';

type RaiseOptions = Parameters<NonNullable<AppHost['raiseClusterVersion']>>[1];

/** Raises the cluster version to `DERIVED_IDS_SINCE` when the app first needs it. */
export class VersionRaise {
  /** The attempt in progress. It never rejects. */
  attempt: Promise<void> | undefined;
  /** Why the last attempt has failed. */
  error: string | undefined;
  host: AppHost | undefined;
  /** Called after each attempt. */
  onEnd: (() => void) | undefined;
  /** Each command asks, and a version never falls. */
  #isDone = false;

  get isDone(): boolean {
    return (this.#isDone ||= (this.host?.logStatus?.().clusterVersion ?? 0) >= DERIVED_IDS_SINCE);
  }

  /** Whether the entries of that version must wait for a raise. A test cluster has no other builds, and no raise. */
  get isNeeded(): boolean {
    return this.host?.raiseClusterVersion !== undefined && !this.isDone;
  }

  /**
   * @param what needs the version.
   * @throws {AppError} `VERSION_PENDING` until the version is raised. The caller retries.
   */
  require(what: string, options?: RaiseOptions): void {
    if (!this.isNeeded) return;
    const { error } = this;
    void this.start(options);
    // The Raft client retries until the first attempt has ended, however little time the call has left.
    throw versionPending(`${what} needs cluster version ${DERIVED_IDS_SINCE}: ${error ?? 'it is being raised'}`, {
      retryable: error === undefined,
    });
  }

  /** Joins the attempt in progress, if there is one. */
  start(options?: RaiseOptions): Promise<void> {
    return (this.attempt ??= this.#raise(options).then(() => {
      this.attempt = undefined;
      this.onEnd?.();
    }));
  }

  async #raise(options: RaiseOptions): Promise<void> {
    try {
      await this.host?.raiseClusterVersion?.(DERIVED_IDS_SINCE, options);
      this.error = undefined;
    } catch (error) {
      this.error = errorMessage(error);
    }
  }
}
