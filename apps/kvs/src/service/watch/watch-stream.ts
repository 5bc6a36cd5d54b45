import type { MovedKeys, WatchEnd } from '@lolraft/kvs-client';
import { decodeWatchRequest, type EncodedUpdate, encodeWatchResponse } from '@lolraft/kvs-client/internal';
import { InternalError, InvalidArgumentError } from '@lolraft/raft-core';
import { AsyncQueue } from '@lolraft/raft-core/internal';
import { BlockedWatches } from './blocked-watches.js';
import { type Encoder, type EventStream, StreamWatch } from './stream-watch.js';
import type { WatchHub } from './watch-hub.js';
import type { WatchedRevision } from './watch-sink.js';

/** The limit for buffered events; the last event may exceed it. Further changes stay in the history. */
const MAX_BUFFERED_BYTES = 64 * 1024;
/** A response is complete once it has this many bytes. */
const RESPONSE_BYTES = 64 * 1024;
/** The overhead of an update, and of each further watch id in it. */
const UPDATE_BYTES = 16;
const ID_BYTES = 4;

const DONE: IteratorReturnResult<undefined> = { done: true, value: undefined };

export interface StreamDeps {
  /** A promise if the first request has to wait. If it rejects, the stream fails. */
  whenReady?(group: string): Promise<void> | undefined;
  /** @throws {RaftError} if the group does not run here. */
  hub(group: string): WatchHub;
  /** Called before each response. @throws {PermissionDeniedError} if the client may not read any more. */
  admit?(): void;
  /** Reserves memory for watches; negative bytes release it. @throws {OverloadedError} if there is not enough. */
  reserve(bytes: number): void;
  /** Called when the stream has ended. */
  onEnd(stream: WatchStream): void;
}

/** A buffered update. `serial` and `encoder` show whether another watch can share it. */
interface BufferedUpdate extends EncodedUpdate {
  readonly ids: number[];
  readonly serial: number;
  readonly encoder: Encoder | undefined;
}

/** The watches of one call. */
export class WatchStream implements EventStream, AsyncIterableIterator<Uint8Array, undefined> {
  readonly #deps: StreamDeps;
  #hub: WatchHub | undefined;
  readonly #watches = new Map<number, StreamWatch>();
  /** The watches that wait because of backpressure. */
  readonly #blocked = new BlockedWatches(() => this.#bytes < MAX_BUFFERED_BYTES);
  /** The serial of the changes on which a watch blocked last. */
  #blockedSerial = 0;
  #updates: BufferedUpdate[] = [];
  /** The size of `#updates`. */
  #bytes = 0;
  #reserved = 0;
  #hasLeader: boolean | undefined;
  #sentHasLeader: boolean | undefined;
  #hasResponded = false;
  /** The queue of responses. It buffers nothing: a response is built only for a waiting reader. */
  readonly #responses = new AsyncQueue<Uint8Array>({ onWait: () => this.#serve() });
  #isServing = false;
  #end: { readonly error: Error | undefined } | undefined;

  constructor(deps: StreamDeps) {
    this.#deps = deps;
  }

  /** Handles requests until the client half-closes the stream, which ends no watch. Never rejects. */
  async listen(messages: AsyncIterable<Uint8Array>): Promise<void> {
    try {
      for await (const bytes of messages) {
        const request = decodeWatchRequest(bytes);
        const ready = this.#hub === undefined ? this.#deps.whenReady?.(request.group) : undefined;
        if (ready !== undefined) await ready;
        if (this.#end !== undefined) return;
        this.#handle(request);
      }
    } catch (error) {
      this.fail(error instanceof Error ? error : new InternalError(String(error)));
    }
  }

  #handle(request: ReturnType<typeof decodeWatchRequest>): void {
    const hub = (this.#hub ??= this.#deps.hub(request.group));
    for (const id of request.end) this.#endWatch(id);
    for (const begin of request.begin) {
      if (this.#watches.has(begin.id)) throw new InvalidArgumentError(`there is a watch ${begin.id} on this stream`);
      const watch = new StreamWatch(hub, this, begin);
      this.#watches.set(begin.id, watch);
      this.#deps.reserve(watch.bytes);
      this.#reserved += watch.bytes;
      watch.checkCoverage();
    }
    for (const { id, credit } of request.credit) this.#watches.get(id)?.grant(credit);
  }

  /**
   * Checks again which changes the shard can deliver to each watch.
   * @param hasSameRanges True if only the revision has advanced, and the shard's ranges are unchanged.
   */
  checkCoverage(hasSameRanges: boolean): void {
    for (const watch of [...this.#watches.values()]) if (!hasSameRanges || watch.isWaiting) watch.checkCoverage();
  }

  #endWatch(id: number): void {
    const watch = this.#watches.get(id);
    if (watch === undefined) return;
    watch.end();
    this.#forget(watch);
  }

  #forget(watch: StreamWatch): void {
    this.#watches.delete(watch.id);
    this.#blocked.delete(watch);
    this.#reserved -= watch.bytes;
    this.#deps.reserve(-watch.bytes);
  }

  put(watch: StreamWatch, watched: WatchedRevision, encoder: Encoder, limit: number): number {
    const { revision, changes, serial } = watched;
    const last = this.#updates.at(-1);
    // A watch that shares the last update adds only its id to the buffer.
    if (limit === changes.length && last?.serial === serial && last.encoder === encoder && !last.more) {
      last.ids.push(watch.id);
      this.#bytes += ID_BYTES;
      return limit;
    }
    const events: Uint8Array[] = [];
    let taken = 0;
    for (; taken < limit && this.#bytes < MAX_BUFFERED_BYTES; taken++) {
      for (const part of (changes[taken] as (typeof changes)[number]).once(encoder)) {
        events.push(part);
        this.#bytes += part.length;
      }
    }
    if (taken < changes.length) this.#block(watch, watched);
    if (taken > 0) this.#push({ ids: [watch.id], revision, events, more: taken < changes.length, serial, encoder });
    return taken;
  }

  #block(watch: StreamWatch, { bytes, serial }: WatchedRevision): void {
    // Watches of the same changes share one update, if it is complete and they are resumed together.
    const isShared = serial === this.#blockedSerial && bytes < MAX_BUFFERED_BYTES;
    this.#blockedSerial = serial;
    this.#blocked.add(watch, isShared ? ID_BYTES : bytes);
  }

  compacted(watch: StreamWatch, oldestRevision: number): void {
    const left =
      this.#hub?.coverage === undefined
        ? `the oldest ones left are of revision ${oldestRevision}`
        : 'begin again from now';
    this.#sendEnd(watch, { message: `changes that the watch has not seen are compacted: ${left}`, oldestRevision });
  }

  moved(watch: StreamWatch, moved: MovedKeys): void {
    this.#sendEnd(watch, { message: `keys that are watched are in group ${moved.group} now`, moved });
  }

  #sendEnd(watch: StreamWatch, end: WatchEnd): void {
    this.#forget(watch);
    this.#push({ ids: [watch.id], revision: 0, events: [], more: false, serial: 0, encoder: undefined, end });
  }

  #push(update: BufferedUpdate): void {
    this.#updates.push(update);
    this.#bytes += UPDATE_BYTES;
    this.#serve();
  }

  /** If no update is buffered, sends the revision of each watch. So the client knows that it has missed nothing. */
  sendProgress(): void {
    if (this.#updates.length > 0) return;
    const ids = new Map<number, number[]>();
    for (const { id, revision } of this.#watches.values()) {
      const same = ids.get(revision);
      if (same === undefined) ids.set(revision, [id]);
      else same.push(id);
    }
    for (const [revision, watchIds] of ids)
      this.#push({ ids: watchIds, revision, events: [], more: false, serial: 0, encoder: undefined });
  }

  /** Whether the node has a leader, and keeps up with it. */
  set hasLeader(hasLeader: boolean) {
    this.#hasLeader = hasLeader;
    this.#serve();
  }

  /** Responds in a microtask, so that the updates of this turn share one response. */
  #serve(): void {
    if (!this.#responses.hasWaitingReader || this.#isServing) return;
    this.#isServing = true;
    queueMicrotask(() => {
      this.#isServing = false;
      if (!this.#responses.hasWaitingReader) return;
      if (this.#end === undefined && this.#updates.length === 0 && this.#hasLeader === this.#sentHasLeader) return;
      if (this.#end === undefined) this.#checkRights();
      if (this.#end === undefined) this.#responses.push(this.#nextResponse());
      else if (this.#end.error === undefined) this.#responses.end();
      else this.#responses.fail(this.#end.error);
    });
  }

  #checkRights(): void {
    try {
      this.#deps.admit?.();
    } catch (error) {
      this.fail(error instanceof Error ? error : new InternalError(String(error)));
    }
  }

  #nextResponse(): Uint8Array {
    const updates: EncodedUpdate[] = [];
    let bytes = 0;
    let sent = 0;
    for (; sent < this.#updates.length && bytes < RESPONSE_BYTES; sent++) {
      const update = this.#updates[sent] as BufferedUpdate;
      const { events, ids } = update;
      let count = 0;
      for (; count < events.length && bytes < RESPONSE_BYTES; count++) bytes += (events[count] as Uint8Array).length;
      bytes += UPDATE_BYTES + ID_BYTES * (ids.length - 1);
      if (count === events.length) {
        updates.push(update);
        continue;
      }
      // No other watch may share a partly sent update.
      updates.push({ ...update, events: events.slice(0, count), more: true });
      this.#updates[sent] = { ...update, events: events.slice(count), serial: 0 };
      this.#bytes += UPDATE_BYTES + ID_BYTES * (ids.length - 1);
      break;
    }
    this.#updates = this.#updates.slice(sent);
    this.#bytes -= bytes;
    const hasLeader = this.#hasLeader === this.#sentHasLeader ? undefined : this.#hasLeader;
    this.#sentHasLeader = this.#hasLeader;
    const isSharded = !this.#hasResponded && this.#hub?.coverage !== undefined;
    this.#hasResponded = true;
    this.#blocked.resume();
    return encodeWatchResponse(updates, hasLeader, isSharded);
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  next(): Promise<IteratorResult<Uint8Array, undefined>> {
    return this.#responses.next();
  }

  return(): Promise<IteratorResult<Uint8Array, undefined>> {
    this.fail(undefined);
    return Promise.resolve(DONE);
  }

  /** Ends all watches, and the call with this error; undefined: the reader has left. */
  fail(error: Error | undefined): void {
    if (this.#end !== undefined) return;
    this.#end = { error };
    for (const watch of this.#watches.values()) watch.end();
    this.#watches.clear();
    this.#blocked.clear();
    this.#updates = [];
    this.#deps.reserve(-this.#reserved);
    this.#reserved = 0;
    this.#deps.onEnd(this);
    this.#serve();
  }
}
