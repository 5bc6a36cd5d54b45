import type { AppHost } from '@lolraft/raft-core';
import { errorMessage, versionPending } from '../errors.js';
import { DERIVED_IDS_SINCE, INPUT_KEYS_SINCE, KEY_CLOCK_SINCE } from '../machine/messages.js';

type RaiseOptions = Parameters<NonNullable<AppHost['raiseClusterVersion']>>[1];

/** Milliseconds between two attempts of `prefer`. */
const RETRY_DELAY = 5_000;

/** Raises the cluster version when the app first needs it: to `DERIVED_IDS_SINCE`, unless another is named. */
export class VersionRaise {
  /** The attempt in progress. It never rejects. */
  attempt: Promise<void> | undefined;
  /** Why the last attempt has failed. */
  error: string | undefined;
  readonly #onEnd: () => void;
  #host: AppHost | undefined;
  /** The cluster version as last read. It never falls, so most calls of `has` need not read it again. */
  #known = 0;
  /** Undefined until an attempt of `prefer` has ended. */
  #retryAt: number | undefined;

  /** @param onEnd is called after each attempt. */
  constructor(onEnd: () => void) {
    this.#onEnd = onEnd;
  }

  attach(host: AppHost): void {
    this.#host = host;
  }

  get isDone(): boolean {
    return this.has(DERIVED_IDS_SINCE);
  }

  get isNeeded(): boolean {
    return this.lacks(DERIVED_IDS_SINCE);
  }

  has(version: number): boolean {
    if (this.#known < version) this.#known = this.#host?.logStatus?.().clusterVersion ?? 0;
    return this.#known >= version;
  }

  /** Whether the entries of that version must wait for a raise. A test cluster has no other builds, and no raise. */
  lacks(version: number): boolean {
    return this.#host?.raiseClusterVersion !== undefined && !this.has(version);
  }

  /**
   * @param what needs the version.
   * @throws {AppError} `VERSION_PENDING` until the version is raised. The caller retries.
   */
  require(what: string, options?: RaiseOptions, version = DERIVED_IDS_SINCE): void {
    if (!this.lacks(version)) return;
    const { error } = this;
    void this.start(options, version);
    // The Raft client retries until the first attempt has ended, however little time the call has left.
    throw versionPending(`${what} needs cluster version ${version}: ${error ?? 'it is being raised'}`, {
      retryable: error === undefined,
    });
  }

  /**
   * Like `require`, for a call that also works below that version, as it must while a member has an older build.
   * @param options only for the first attempt. Later ones wait for all members, because that member may be down.
   * @throws {AppError} `VERSION_PENDING` until the first attempt has ended.
   */
  prefer(what: string, options: RaiseOptions, version: number): void {
    if (this.#host === undefined || !this.lacks(version)) return;
    const { clock } = this.#host;
    if (this.attempt === undefined && clock.now() >= (this.#retryAt ?? -Infinity))
      void this.start(this.#retryAt === undefined ? options : undefined, version).then(
        () => (this.#retryAt = clock.now() + RETRY_DELAY),
      );
    if (this.#retryAt === undefined)
      throw versionPending(`${what} waits for cluster version ${version}: it is being raised`, { retryable: true });
  }

  /** Joins the attempt in progress, if there is one. */
  start(options?: RaiseOptions, version = DERIVED_IDS_SINCE): Promise<void> {
    return (this.attempt ??= this.#raise(options, version).then(() => {
      this.attempt = undefined;
      this.#onEnd();
    }));
  }

  async #raise(options: RaiseOptions, version: number): Promise<void> {
    try {
      await this.#host?.raiseClusterVersion?.(version, options);
      this.error = undefined;
    } catch (error) {
      this.error = errorMessage(error);
      // A member with an older build may still support the lower version.
      if ((version === INPUT_KEYS_SINCE || version === KEY_CLOCK_SINCE) && this.isNeeded)
        await this.#raise(options, DERIVED_IDS_SINCE);
    }
  }
}
