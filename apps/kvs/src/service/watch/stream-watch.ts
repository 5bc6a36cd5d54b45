import type { MovedKeys } from '@lolraft/kvs-client';
import { encodeEvent, eventCredit, type WatchBegin } from '@lolraft/kvs-client/internal';
import type { Position } from '@lolraft/sharding';
import { boundsOf } from '../../machine/tree/keys.js';
import type { Watch } from './cohort.js';
import type { WatchedChange } from './watched-change.js';
import type { WatchHub } from './watch-hub.js';
import type { WatchedRevision, WatchSink } from './watch-sink.js';

/** An event as it is sent: in one part, or two. */
export type Encoder = (change: WatchedChange) => readonly Uint8Array[];

const bare: Encoder = ({ key, revision, kv }) => encodeEvent({ key, revision, kv, previous: undefined });
const withPrevious: Encoder = ({ key, revision, kv, previous }) => encodeEvent({ key, revision, kv, previous });

/** The approximate memory of a watch, without its keys. */
export const WATCH_BYTES = 1_024;

/** Where the events of a watch go. */
export interface EventStream {
  /**
   * Sends as many changes of a watch as the stream has capacity for, up to `limit`.
   * @returns how many. If they are fewer, the stream resumes the watch when the backpressure ends.
   */
  put(watch: StreamWatch, revision: WatchedRevision, encoder: Encoder, limit: number): number;
  /** A compaction has ended the watch. @param oldest The oldest revision at which a watch can begin. */
  compacted(watch: StreamWatch, oldest: number): void;
  /** The watch has ended, because some of its keys have moved to another group. */
  moved(watch: StreamWatch, keys: MovedKeys): void;
  /** Ends the stream, so that its client continues at another node. */
  fail(error: Error): void;
}

/** A watch that a client has begun on a stream. */
export class StreamWatch implements WatchSink {
  readonly id: number;
  /** The approximate memory of the watch. */
  readonly bytes: number;
  readonly #hub: WatchHub;
  readonly #stream: EventStream;
  readonly #hasPrevious: boolean;
  readonly #begin: WatchBegin;
  /** The watch in the hub. Undefined until this shard has the keys. */
  #watch: Watch | undefined;
  #position: Position;
  #credit: number;

  /** In a store with shards, the watch begins only once its coverage is checked. */
  constructor(hub: WatchHub, stream: EventStream, begin: WatchBegin) {
    const { id, range, revision, previous, credit, move = 0 } = begin;
    this.id = id;
    this.bytes = WATCH_BYTES + 2 * (range.key.length + range.rangeEnd.length);
    this.#hub = hub;
    this.#stream = stream;
    this.#hasPrevious = previous;
    this.#credit = credit;
    this.#begin = begin;
    const mark = revision === 0 ? hub.revision : revision - 1;
    this.#position = move === 0 ? { mark } : { move };
    if (hub.coverage === undefined) this.#watch = this.#beginAfter(mark);
  }

  #beginAfter(revision: number): Watch {
    const { range, only } = this.#begin;
    return this.#hub.begin({ bounds: boundsOf(range), from: revision + 1, only }, this);
  }

  /** All events up to this revision are on the stream; 0 if the watch has not begun. */
  get revision(): number {
    return this.#watch?.revision ?? 0;
  }

  /** Begins, fences or ends the watch after the shard's ranges or revision have changed. It must not have ended. */
  checkCoverage(): void {
    const coverage = this.#hub.coverage?.(this.#begin.range, this.#position);
    if (coverage === undefined || coverage.type === 'later') return;
    if (coverage.type === 'lost') {
      this.end();
      this.#stream.compacted(this, 0);
      return;
    }
    const { after, gone } = coverage;
    this.#position = { mark: after };
    if (gone !== undefined && this.#watch === undefined && after >= gone.revision) this.#stream.moved(this, gone);
    else {
      this.#watch ??= this.#beginAfter(after);
      if (gone !== undefined) this.#hub.fence(this.#watch, gone.revision, () => this.#stream.moved(this, gone));
    }
  }

  /** Whether the watch waits for this shard to reach its start position. */
  get isWaiting(): boolean {
    return this.#hub.coverage !== undefined && this.#watch === undefined;
  }

  grant(credit: number): void {
    this.#credit += credit;
    this.resume();
  }

  /** Continues after a wait for credit or for the end of backpressure. */
  resume(): void {
    if (this.#credit > 0 && this.#watch !== undefined) this.#hub.resume(this.#watch);
  }

  take(revision: WatchedRevision): number {
    const { changes } = revision;
    let allowed = 0;
    let credit = this.#credit;
    for (; allowed < changes.length && credit > 0; allowed++) credit -= this.#creditFor(changes[allowed]);
    const taken = this.#stream.put(this, revision, this.#hasPrevious ? withPrevious : bare, allowed);
    if (taken < allowed)
      credit = changes.slice(0, taken).reduce((left, one) => left - this.#creditFor(one), this.#credit);
    this.#credit = credit;
    return taken;
  }

  #creditFor(change: WatchedChange | undefined): number {
    if (change === undefined) return 0;
    return eventCredit(change.keyLength, change.valueLength, this.#hasPrevious ? change.previousLength : 0);
  }

  compacted(oldest: number): void {
    this.#stream.compacted(this, oldest);
  }

  failed(error: Error): void {
    this.#stream.fail(error);
  }

  end(): void {
    if (this.#watch !== undefined) this.#hub.end(this.#watch);
  }
}
