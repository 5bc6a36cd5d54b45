import type { AppHost } from '@lolraft/raft-core';
import { tryRaise, type VersionedGroup, type VersionWish } from '@lolraft/raft-core/internal';
import { versionPending } from '../errors.js';
import { DERIVED_IDS_SINCE, INPUT_KEYS_SINCE, KEY_CLOCK_SINCE } from '../machine/messages.js';

/** Milliseconds between two attempts of `prefer`. */
const RETRY_DELAY = 5_000;

/** What a declared app wants. */
export interface AppWish extends Pick<VersionWish, 'waitsForAbsent'> {
  readonly version: number;
}

/** The cluster version of a declared app's group. It runs one raise at a time, and refuses the calls that need it. */
export class AppVersion {
  /** The attempt in progress. */
  attempt: Promise<void> | undefined;
  /** Why the last attempt has failed. */
  error: string | undefined;
  readonly #onEnd: () => void;
  #host: AppHost | undefined;
  /** The committed cluster version as last read. It never falls, so most calls of `has` need not read it again. */
  #known = 0;
  /** Undefined until an attempt of `prefer` has ended. */
  #retryAt: number | undefined;
  readonly #group: VersionedGroup = {
    has: (version) => this.has(version),
    raise: async (version, options) => await this.#host?.raiseClusterVersion?.(version, options),
  };

  /** @param onEnd is called after each attempt. */
  constructor(onEnd: () => void) {
    this.#onEnd = onEnd;
  }

  attach(host: AppHost): void {
    this.#host = host;
  }

  /** Whether the group has `DERIVED_IDS_SINCE`, the first version that declared apps use. */
  get isDone(): boolean {
    return this.has(DERIVED_IDS_SINCE);
  }

  /** Whether the group lacks `DERIVED_IDS_SINCE`. */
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
  require(what: string, wish: AppWish): void {
    if (!this.lacks(wish.version)) return;
    const { error } = this;
    void this.start(wish);
    // The Raft client retries until the first attempt has ended, however little time the call has left.
    throw versionPending(`${what} needs cluster version ${wish.version}: ${error ?? 'it is being raised'}`, {
      retryable: error === undefined,
    });
  }

  /**
   * Like `require`, for a call that also works below that version, as it must while a member has an older build.
   * All attempts but the first wait for absent members, because the member that has refused the first may be down.
   * @throws {AppError} `VERSION_PENDING` until the first attempt has ended.
   */
  prefer(what: string, { version, waitsForAbsent }: AppWish): void {
    if (this.#host === undefined || !this.lacks(version)) return;
    const { clock } = this.#host;
    if (this.attempt === undefined && clock.now() >= (this.#retryAt ?? -Infinity))
      void this.start({ version, waitsForAbsent: waitsForAbsent || this.#retryAt !== undefined }).then(
        () => (this.#retryAt = clock.now() + RETRY_DELAY),
      );
    if (this.#retryAt === undefined)
      throw versionPending(`${what} waits for cluster version ${version}: it is being raised`, { retryable: true });
  }

  /** Joins the attempt in progress, if there is one. */
  start({ version, waitsForAbsent }: AppWish): Promise<void> {
    // If a member lacks the version of timers or keys, they still gain from the first version.
    const versions =
      version === INPUT_KEYS_SINCE || version === KEY_CLOCK_SINCE ? [version, DERIVED_IDS_SINCE] : [version];
    return (this.attempt ??= tryRaise(this.#group, { versions, waitsForAbsent }).then((error) => {
      this.error = error?.message;
      this.attempt = undefined;
      this.#onEnd();
    }));
  }
}
