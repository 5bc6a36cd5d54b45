import { AbortedError, type Clock, ClosedError, InvalidArgumentError } from '@lolraft/raft-core';
import { linkSignal, onAbort } from '@lolraft/raft-core/internal';
import type { Bytes } from '../client/keys.js';
import type { WatchedKeys } from '../client/types.js';
import type { KeyValue } from '../model/key-value.js';
import type { Change } from '../watch/changes.js';
import { followKeys, type KeySource } from './follow-keys.js';
import { nameOf } from './key-name.js';

export interface MirrorOptions {
  /** Closes the mirror, or ends the wait for its first values. */
  readonly signal?: AbortSignal | undefined;
}

interface MirrorDeps {
  readonly source: KeySource;
  readonly clock: Clock;
  /** Aborts when the client is closed. */
  readonly closed: AbortSignal;
}

/**
 * A local map of some keys, which stays current through failovers and compactions. Its keys are the full keys as text,
 * in no particular order. The changes of one revision appear together.
 *
 * It lags behind the store as a watch does, and keeps its last values during an outage. Once it is closed or has failed
 * for good, every read throws the reason of its `signal`.
 */
export class Mirror implements ReadonlyMap<string, KeyValue>, AsyncDisposable {
  readonly #entries = new Map<string, KeyValue>();
  readonly #listeners = new Set<(changes: readonly Change[]) => Promise<void>>();
  readonly #ended = new AbortController();
  #running: Promise<void> | undefined;

  private constructor() {}

  /** @internal */
  static async open(keys: WatchedKeys, { signal }: MirrorOptions, deps: MirrorDeps): Promise<Mirror> {
    const mirror = new Mirror();
    const ended = mirror.#ended;
    const unlinks = [
      linkSignal(deps.closed, ended),
      onAbort(signal, () => ended.abort(new AbortedError('not_applied', signal?.reason))),
    ];
    onAbort(ended.signal, () => {
      for (const unlink of unlinks) unlink();
    });
    const steps = followKeys(deps.source, keys, { clock: deps.clock, entries: mirror.#entries, signal: ended.signal });
    await steps.next().catch((error: unknown) => ended.abort(error));
    mirror.#running = mirror.#run(steps);
    ended.signal.throwIfAborted();
    return mirror;
  }

  /** Notifies the listeners of each update until the mirror ends, and then frees the map. Never rejects. */
  async #run(steps: AsyncIterable<readonly Change[]>): Promise<void> {
    try {
      for await (const changes of steps) {
        if (this.signal.aborted) break;
        // A listener that another one adds has already seen this update in the map.
        const listeners = [...this.#listeners];
        if (changes.length > 0) for (const listener of listeners) void listener(changes);
      }
    } catch (error) {
      this.#ended.abort(error);
    }
    this.#entries.clear();
    this.#listeners.clear();
  }

  /**
   * Aborts when the mirror has ended. The reason is a `ClosedError` or an `AbortedError` if you closed it, and else its
   * failure: for example a lost permission, or an `IdentityMismatchError` after a restore.
   */
  get signal(): AbortSignal {
    return this.#ended.signal;
  }

  /**
   * Calls `listener` after each update of the map, with the changes of one revision, or with the difference that a new
   * listing has made. The mirror does not wait for the listener. If that throws or rejects, the mirror fails.
   * @returns A function that removes the listener.
   */
  onChange(listener: (changes: readonly Change[]) => unknown): () => void {
    if (typeof listener !== 'function') throw new InvalidArgumentError('onChange needs a function');
    this.signal.throwIfAborted();
    const guarded = async (changes: readonly Change[]): Promise<void> => {
      try {
        // An earlier listener may have removed this one, or closed the mirror.
        if (this.#listeners.has(guarded) && !this.signal.aborted) await listener(changes);
      } catch (error) {
        this.#ended.abort(error);
      }
    };
    this.#listeners.add(guarded);
    return () => void this.#listeners.delete(guarded);
  }

  #current(): ReadonlyMap<string, KeyValue> {
    this.signal.throwIfAborted();
    return this.#entries;
  }

  get size(): number {
    return this.#current().size;
  }

  get(key: Bytes): KeyValue | undefined {
    return this.#current().get(nameOf(key));
  }

  has(key: Bytes): boolean {
    return this.#current().has(nameOf(key));
  }

  /** An iterator that is held across the mirror's end throws too, so that it never looks complete. */
  *entries(): MapIterator<[string, KeyValue]> {
    for (const entry of this.#current()) {
      yield entry;
      this.signal.throwIfAborted();
    }
    return undefined;
  }

  keys(): MapIterator<string> {
    return this.entries().map(([key]) => key);
  }

  values(): MapIterator<KeyValue> {
    return this.entries().map(([, value]) => value);
  }

  [Symbol.iterator](): MapIterator<[string, KeyValue]> {
    return this.entries();
  }

  forEach(callback: (value: KeyValue, key: string, mirror: this) => void, thisArg?: unknown): void {
    for (const [key, value] of this) callback.call(thisArg, value, key, this);
  }

  /** Ends the watch, and frees the values. Never rejects. */
  async close(): Promise<void> {
    this.#ended.abort(new ClosedError('the mirror'));
    await this.#running;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
