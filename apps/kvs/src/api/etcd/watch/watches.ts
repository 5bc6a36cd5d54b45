import { scalars } from '@lolraft/proto-kit/internal';
import { type Bounds, boundsOf } from '../../../machine/tree/keys.js';
import { WATCH_BYTES } from '../../../service/watch/stream-watch.js';
import { BlockedWatches } from '../../../service/watch/blocked-watches.js';
import type { Watch } from '../../../service/watch/cohort.js';
import type { WatchHub } from '../../../service/watch/watch-hub.js';
import type { WatchedRevision, WatchSink } from '../../../service/watch/watch-sink.js';
import { cancelReason, etcdError } from '../errors.js';
import { asEtcdError } from '../failures.js';
import { EventEncoding, EventsResponse } from './watch-events.js';
import { type Int64, proto } from '../wire.js';

/** The refusal of an invalid watch. etcd sends its message without a gRPC status. */
class InvalidWatch extends Error {}

const { FilterType } = proto.WatchCreateRequest;

/** The watch id that means no watch, or all watches. */
const NO_WATCH = -1;
const FIRST_KEY = Uint8Array.of(0);
/** Events of watches that catch up are collected up to this size for a stream, and then sent (bytes). */
const BATCH_BYTES = 256 * 1024;
/** A stream remembers this many compacted watches, to respond if its client cancels them. */
const MAX_COMPACTED = 4_096;
/** The interval between checks of whether all watches have caught up. */
const PROGRESS_POLL_MS = 10;

/** Sends the responses of a watch stream to the client. */
export interface WatchResponseSink {
  /** @returns false for backpressure, until `EtcdWatches.drained` is called. */
  send(response: proto.WatchResponse.$Properties): boolean;
  /** See `EtcdSink.pauseIfFull`. */
  pauseIfFull?(): boolean;
  fail(error: Error): void;
}

export interface WatchDeps {
  readonly hub: WatchHub;
  readonly header: (revision: number) => proto.ResponseHeader.$Properties;
  /** @throws {RaftError} unless the client may read. */
  readonly admit: () => void;
  /** Checks that the client may read these keys. Default: all keys are allowed. @throws {EtcdError} */
  readonly permit?: (bounds: Bounds) => void;
  /** Returns another object whenever the rights that `permit` checks have changed. */
  readonly rights?: () => object;
  /** Returns a promise to wait for while this node may lack a compaction that another node has acknowledged. */
  readonly barrier?: () => Promise<void> | undefined;
  /**
   * Reserves memory for watches; negative bytes release it.
   * @throws {OverloadedError} if there is not enough. Nothing is reserved then.
   */
  readonly reserve: (bytes: number) => void;
}

/** The watches of one call. Each reads the history at the speed of its reader; no events are queued beyond a turn. */
export class EtcdWatches {
  readonly #deps: WatchDeps;
  readonly #sink: WatchResponseSink;
  readonly #watches = new Map<Int64, EtcdWatch>();
  readonly #blocked = new BlockedWatches(() => this.#maySendEvents());
  /** Ids of watches that a compaction has ended, and that the client has not cancelled yet. */
  readonly #compactedIds = new Set<Int64>();
  /** Encoded events of watches that catch up, by watch id. They are sent within this turn of the event loop. */
  readonly #batches = new Map<Int64, Uint8Array[]>();
  #batchBytes = 0;
  /** Watches with a start revision that wait for the next barrier. */
  readonly #waiting = new Set<EtcdWatch>();
  #hasBarrier = false;
  /** The rights under which all watches were checked last. */
  #rights: object | undefined;
  #isCheckDue = false;
  #nextId = 0;
  #reserved = 0;
  #hasCapacity = true;
  /** Whether a progress request waits for its response. One response covers all requests that have come by then. */
  #owesProgress = false;
  #progress: NodeJS.Timeout | undefined;
  #hasEnded = false;

  readonly #output: WatchOutput = {
    hasCapacity: () => this.#maySendEvents(),
    take: (watch, revision) => this.#take(watch, revision),
    send: (watch, revision) => this.#sendEvents(watch, revision),
    compacted: (watch) => this.#compacted(watch),
    fail: (error) => this.fail(asEtcdError(error)),
  };

  constructor(deps: WatchDeps, sink: WatchResponseSink) {
    this.#deps = deps;
    this.#sink = sink;
    this.#rights = deps.rights?.();
  }

  /** Handles a request. An invalid watch is canceled, and does not affect the others. */
  receive({ create_request, cancel_request, progress_request }: proto.WatchRequest.$Properties): void {
    if (create_request) this.#create(create_request);
    else if (cancel_request) this.#cancel(cancel_request.watch_id ?? 0);
    else if (progress_request && !this.#owesProgress) this.#sendProgress();
  }

  #create(request: proto.WatchCreateRequest.$Properties): void {
    const { key, range_end, start_revision } = scalars(request);
    const watch_id = request.watch_id ?? 0;
    const range = { key: key.length === 0 ? FIRST_KEY : key, rangeEnd: range_end };
    const bounds = boundsOf(range);
    const { hub } = this.#deps;
    const bytes = WATCH_BYTES + 2 * (key.length + range_end.length);
    try {
      this.#deps.admit();
      this.#deps.permit?.(bounds);
      if (start_revision < 0) throw etcdError('compacted');
      if (bounds.to !== undefined && bounds.from >= bounds.to) throw new InvalidWatch('mvcc: watcher range is empty');
      if (watch_id !== 0 && (this.#watches.has(watch_id) || this.#compactedIds.has(watch_id)))
        throw new InvalidWatch('mvcc: duplicate watch ID provided on the WatchStream');
      this.#reserve(bytes);
    } catch (error) {
      const reason = error instanceof InvalidWatch ? error.message : cancelReason(asEtcdError(error));
      const refused = { created: true, canceled: true, cancel_reason: reason };
      this.#send({ ...refused, watch_id: NO_WATCH, header: this.#deps.header(hub.revision) });
      return;
    }
    const id = watch_id === 0 ? this.#freeId() : watch_id;
    this.#send({ watch_id: id, created: true, header: this.#deps.header(hub.revision) });
    const watch = new EtcdWatch(id, bytes, bounds, request, this.#output);
    this.#watches.set(id, watch);
    if (start_revision === 0) watch.begin(hub);
    else {
      this.#waiting.add(watch);
      if (!this.#hasBarrier) this.#beginWaiting().catch((error: unknown) => this.fail(asEtcdError(error)));
    }
  }

  /**
   * A follower learns of a compaction later than its client does, and must not serve a start revision from before it.
   * So such a watch begins after a barrier that began after its request. It misses nothing, as it reads the history.
   */
  async #beginWaiting(): Promise<void> {
    this.#hasBarrier = true;
    while (this.#waiting.size > 0) {
      const watches = [...this.#waiting];
      const barrier = this.#deps.barrier?.();
      if (barrier !== undefined) {
        await barrier;
        if (!this.#hasEnded && this.#deps.rights?.() !== this.#rights) this.#checkRights();
      }
      for (const watch of watches) if (this.#waiting.delete(watch)) watch.begin(this.#deps.hub);
    }
    this.#hasBarrier = false;
  }

  #freeId(): number {
    while (this.#watches.has(this.#nextId) || this.#compactedIds.has(this.#nextId)) this.#nextId++;
    return this.#nextId++;
  }

  /** @param reason Omitted if the client requested the cancellation. */
  #cancel(id: Int64, reason?: string): void {
    const watch = this.#watches.get(id);
    if (watch === undefined && !this.#compactedIds.delete(id)) return;
    watch?.end();
    this.#forget(id);
    const response = { watch_id: id, canceled: true, header: this.#deps.header(this.#deps.hub.revision) };
    this.#send(reason === undefined ? response : { ...response, cancel_reason: reason });
  }

  #forget(id: Int64): void {
    const watch = this.#watches.get(id);
    if (watch === undefined) return;
    this.#blocked.delete(watch);
    this.#waiting.delete(watch);
    this.#watches.delete(id);
    this.#reserve(-watch.bytes);
  }

  /** @throws {OverloadedError} */
  #reserve(bytes: number): void {
    this.#deps.reserve(bytes);
    this.#reserved += bytes;
  }

  #take(watch: EtcdWatch, revision: WatchedRevision): boolean {
    if (!this.#maySendEvents() || !this.#areRightsChecked()) {
      this.#blocked.add(watch, revision.bytes);
      return false;
    }
    this.#sendEvents(watch, revision);
    return true;
  }

  /** Whether the rights are unchanged. If not, it schedules a check, since a sink must not call the hub directly. */
  #areRightsChecked(): boolean {
    if (this.#deps.rights?.() === this.#rights) return true;
    if (!this.#isCheckDue)
      queueMicrotask(() => {
        this.#isCheckDue = false;
        this.#checkRights();
        this.#blocked.resume();
      });
    this.#isCheckDue = true;
    return false;
  }

  /** Ends the stream if its client may not read at all, and otherwise each watch of keys that it may not read. */
  #checkRights(): void {
    this.#rights = this.#deps.rights?.();
    try {
      this.#deps.admit();
    } catch (error) {
      this.fail(asEtcdError(error));
      return;
    }
    for (const { id, bounds } of this.#watches.values())
      try {
        this.#deps.permit?.(bounds);
      } catch (error) {
        this.#cancel(id, cancelReason(asEtcdError(error)));
      }
  }

  /** Sends all fragments of a revision despite backpressure: a client cannot use half a revision. */
  #sendEvents({ id, encoding, isFragmented, catchUpTo }: EtcdWatch, { revision, changes }: WatchedRevision): void {
    const fragments = encoding.fragments(changes);
    const [first] = fragments;
    const isCatchingUp = revision <= catchUpTo;
    if (isCatchingUp && fragments.length === 1 && first !== undefined) {
      this.#addToBatch(id, first);
      return;
    }
    const header = this.#deps.header(isCatchingUp ? this.#deps.hub.revision : revision);
    if (!isFragmented) this.#send(new EventsResponse(header, id, fragments, false));
    else
      for (const [i, fragment] of fragments.entries())
        this.#send(new EventsResponse(header, id, [fragment], i < fragments.length - 1));
  }

  #addToBatch(id: Int64, events: Uint8Array): void {
    if (this.#batchBytes + events.length > BATCH_BYTES) this.#sendBatches();
    if (this.#batches.size === 0) queueMicrotask(() => this.#sendBatches());
    const batch = this.#batches.get(id);
    if (batch === undefined) this.#batches.set(id, [events]);
    else batch.push(events);
    this.#batchBytes += events.length;
    if (this.#batchBytes >= BATCH_BYTES) this.#sendBatches();
  }

  /** As in etcd, each batch has the store's revision in its header. */
  #sendBatches(): void {
    if (this.#batches.size === 0) return;
    const { hub, header } = this.#deps;
    for (const [id, events] of this.#batches) this.#write(new EventsResponse(header(hub.revision), id, events, false));
    this.#batches.clear();
    this.#batchBytes = 0;
  }

  #compacted({ id }: EtcdWatch): void {
    const { hub, header } = this.#deps;
    this.#forget(id);
    const [oldest] = this.#compactedIds;
    if (oldest !== undefined && this.#compactedIds.size === MAX_COMPACTED) this.#compactedIds.delete(oldest);
    this.#compactedIds.add(id);
    this.#send({ watch_id: id, canceled: true, compact_revision: hub.oldest, header: header(hub.revision) });
  }

  /** Sends a response after the batched events. */
  #send(response: proto.WatchResponse.$Properties): void {
    this.#sendBatches();
    this.#write(response);
  }

  #write(response: proto.WatchResponse.$Properties): void {
    if (!this.#hasEnded && !this.#sink.send(response)) this.#hasCapacity = false;
  }

  #maySendEvents(): boolean {
    if (this.#hasCapacity && this.#sink.pauseIfFull?.() === true) this.#hasCapacity = false;
    return this.#hasCapacity;
  }

  /** Called when the backpressure ends. */
  drained(): void {
    this.#hasCapacity = true;
    if (this.#owesProgress) this.#sendProgress();
    this.#blocked.resume();
  }

  /** Sends one progress response for all watches, once each has caught up and there is no backpressure. */
  #sendProgress(): void {
    clearTimeout(this.#progress);
    this.#owesProgress = true;
    if (!this.#hasCapacity) return;
    const { hub, header } = this.#deps;
    const { revision } = hub;
    const watches = [...this.#watches.values()];
    // As in etcd, there is no response: the client would resume that watch from before its start.
    if (watches.some((watch) => watch.startRevision > revision)) {
      this.#owesProgress = false;
      return;
    }
    if (watches.some((watch) => watch.revision < revision)) {
      this.#progress = setTimeout(() => this.#sendProgress(), PROGRESS_POLL_MS);
      return;
    }
    this.#owesProgress = false;
    this.#send({ watch_id: NO_WATCH, header: header(revision) });
  }

  /** Called periodically. Checks the client's rights again, and sends progress notifications for idle watches. */
  tick(): void {
    this.#checkRights();
    if (!this.#hasCapacity) return;
    for (const [id, watch] of this.#watches)
      if (watch.isQuiet() && watch.revision >= watch.startRevision)
        this.#send({ watch_id: id, header: this.#deps.header(watch.revision) });
  }

  fail(error: Error): void {
    if (this.#hasEnded) return;
    this.end();
    this.#sink.fail(error);
  }

  /** Ends all watches, and releases their memory. Called when the reader has gone or the stream fails. */
  end(): void {
    this.#hasEnded = true;
    clearTimeout(this.#progress);
    for (const watch of this.#watches.values()) watch.end();
    this.#watches.clear();
    this.#waiting.clear();
    this.#blocked.clear();
    this.#reserve(-this.#reserved);
  }
}

/** The stream, as its watches use it. */
interface WatchOutput {
  hasCapacity(): boolean;
  /** Sends the events if it can. Otherwise it returns false, and resumes or ends the watch later. */
  take(watch: EtcdWatch, revision: WatchedRevision): boolean;
  /** Sends the events despite backpressure. */
  send(watch: EtcdWatch, revision: WatchedRevision): void;
  compacted(watch: EtcdWatch): void;
  fail(error: Error): void;
}

class EtcdWatch implements WatchSink {
  readonly id: Int64;
  /** The approximate memory of the watch. */
  readonly bytes: number;
  readonly bounds: Bounds;
  readonly encoding: EventEncoding;
  readonly isFragmented: boolean;
  /** The requested start revision; 0 if the watch began with the next change. */
  readonly startRevision: number;
  /** The store's revision when the watch began or was resumed. Revisions up to it may share a response. */
  catchUpTo = 0;
  readonly #output: WatchOutput;
  readonly #wantsProgress: boolean;
  readonly #only: 'puts' | 'deletions' | undefined;
  readonly #wantsNothing: boolean;
  #hub: WatchHub | undefined;
  #watch: Watch | undefined;
  #hasSentEvents = false;

  constructor(
    id: Int64,
    bytes: number,
    bounds: Bounds,
    request: proto.WatchCreateRequest.$Properties,
    output: WatchOutput,
  ) {
    const { prev_kv, fragment, progress_notify, start_revision } = scalars(request);
    const filters = request.filters ?? [];
    const [noPuts, noDeletions] = [filters.includes(FilterType.NOPUT), filters.includes(FilterType.NODELETE)];
    this.id = id;
    this.bytes = bytes;
    this.bounds = bounds;
    this.#output = output;
    this.encoding = prev_kv ? EventEncoding.WITH_PREVIOUS : EventEncoding.BARE;
    this.isFragmented = fragment;
    this.startRevision = start_revision;
    this.#wantsProgress = progress_notify;
    this.#wantsNothing = noPuts && noDeletions;
    this.#only = noPuts ? 'deletions' : noDeletions ? 'puts' : undefined;
  }

  /** Sends the remaining events of the compacted revision at once, and later events after this turn. */
  begin(hub: WatchHub): void {
    const from = this.startRevision === 0 ? hub.revision + 1 : this.startRevision;
    const filter = { bounds: this.bounds, from, only: this.#only };
    this.catchUpTo = hub.revision;
    const boundary = hub.boundary(filter);
    if (boundary !== undefined && boundary.changes.length > 0 && !this.#wantsNothing) this.#output.send(this, boundary);
    this.#hub = hub;
    this.#watch = hub.begin({ ...filter, from: boundary === undefined ? from : from + 1 }, this);
  }

  /** All events up to this revision have been sent. */
  get revision(): number {
    return this.#watch?.revision ?? 0;
  }

  /** Whether the watch wants progress notifications, and has sent no event since the last call. */
  isQuiet(): boolean {
    const isQuiet = this.#wantsProgress && !this.#hasSentEvents;
    this.#hasSentEvents = false;
    return isQuiet;
  }

  get encoder(): WatchSink['encoder'] {
    return this.#output.hasCapacity() && !this.#wantsNothing ? this.encoding.encode : undefined;
  }

  take(revision: WatchedRevision): number {
    if (this.#wantsNothing) return revision.changes.length;
    if (!this.#output.take(this, revision)) return 0;
    this.#hasSentEvents = true;
    return revision.changes.length;
  }

  compacted(): void {
    this.#output.compacted(this);
  }

  failed(error: Error): void {
    this.#output.fail(error);
  }

  resume(): void {
    if (this.#watch === undefined || this.#hub === undefined) return;
    this.catchUpTo = this.#hub.revision;
    this.#hub.resume(this.#watch);
  }

  end(): void {
    if (this.#watch !== undefined) this.#hub?.end(this.#watch);
  }
}
