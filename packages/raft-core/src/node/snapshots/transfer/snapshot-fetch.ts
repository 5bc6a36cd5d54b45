import {
  CorruptionError,
  SnapshotExistsError,
  SnapshotNotFoundError,
  SnapshotStoreError,
  StorageFullError,
  UnknownEntryError,
} from '../../../model/errors.js';
import { drawHex128, type NodeId } from '../../../model/ids.js';
import type { TransferMessage } from '../../../model/messages.js';
import { sameTag, SNAPSHOT_VERSION } from '../../../model/snapshot-record.js';
import { sha256Hex } from '../../../model/sha256.js';
import type { SnapshotRecord, SnapshotTag, TaggedRecord } from '../../../model/state.js';
import type { Timer } from '../../../ports/clock.js';
import { kindOfTag, offeredRealm } from '../../../ports/snapshot-names.js';
import type { SavedSnapshot, SnapshotName, SnapshotWriter } from '../../../ports/snapshots.js';
import { Pull } from './pull.js';
import type { SnapshotDeps } from '../deps.js';
import { checkMeasure, measureResource } from '../stored.js';

/** How many further local names are tried for a resource whose name is taken. */
const MAX_NAMES = 8;
/** How many keep-alives the leader gets within its snapshot timeout. */
const KEEP_ALIVES_PER_TIMEOUT = 6;

/** A leader's snapshot offer. `record.tag` refers to the leader's store. */
export interface Offered {
  readonly from: NodeId;
  readonly record: TaggedRecord;
  readonly realm: string | undefined;
  /** See `SnapshotOffer.stateSize`. */
  readonly stateSize?: number;
}

export interface SnapshotFetchHooks {
  /** Bytes per second. */
  readonly rate: number;
  readonly onProgress: (received: number) => void;
  /** Adopts the offered snapshot, if it has a manifest. */
  readonly adoptParts: (signal: AbortSignal) => Promise<SnapshotTag>;
  /** Deletes a fetched resource that will not be used. Never rejects. */
  readonly discard: (tag: SnapshotTag) => Promise<void>;
}

/** A fetched resource. `measure` is set if its bytes passed through this node. */
interface Fetched {
  readonly tag: SnapshotTag;
  readonly measure?: SavedSnapshot;
}

/**
 * Copies an offered snapshot into the local store and verifies it. Adopts it by tag if both stores share a realm, and
 * otherwise pulls its bytes from the offering node.
 */
export class SnapshotFetch {
  readonly offered: Offered;
  readonly #deps: SnapshotDeps;
  readonly #hooks: SnapshotFetchHooks;
  readonly #stop = new AbortController();
  #pull: Pull | undefined;

  constructor(deps: SnapshotDeps, offered: Offered, hooks: SnapshotFetchHooks) {
    this.#deps = deps;
    this.offered = offered;
    this.#hooks = hooks;
  }

  get signal(): AbortSignal {
    return this.#stop.signal;
  }

  /** Aborts the fetch. Partial data is kept, so that a later fetch of the same resource can resume. */
  cancel(): void {
    this.#stop.abort();
  }

  /** Whether the partial data of this name belongs to the offered resource. Other exports may have its index. */
  canResume({ nonce }: SnapshotName): boolean {
    for (let attempt = 0; attempt <= MAX_NAMES; attempt++)
      if (nonce === resourceNonce(this.offered.record, attempt)) return true;
    return false;
  }

  /**
   * Keeps the source from deleting the snapshot while this node waits for a slot, or while the store copies. A leader's
   * repeated offers do that, but none come during a repair or from a former leader. So this node pulls the last byte.
   * @returns the function that ends it.
   */
  keepPinned(): () => void {
    const { clock, consensus } = this.#deps;
    const { from, record } = this.offered;
    const pin = (): void => {
      timer = clock.setTimer(this.#keepAliveInterval, pin);
      const { leader, lacksState } = consensus.state;
      if (this.#pull === undefined && !this.signal.aborted && (lacksState || leader !== from))
        this.#deps.send(from, { type: 'snapshotPull', tag: record.tag, offset: record.size - 1, length: 1 });
    };
    let timer = clock.setTimer(this.#keepAliveInterval, pin);
    return () => timer.cancel();
  }

  get #keepAliveInterval(): number {
    return this.#deps.consensus.state.options.snapshotPatience / KEEP_ALIVES_PER_TIMEOUT;
  }

  /** @returns the record with the local tag. */
  async run(): Promise<TaggedRecord> {
    const { record, realm } = this.offered;
    const { store, clock } = this.#deps;
    // Refuse the snapshot before it replaces a readable state (rule 20).
    if (record.version > SNAPSHOT_VERSION)
      throw new UnknownEntryError(
        `a snapshot of version ${record.version} is offered, and this build knows up to ${SNAPSHOT_VERSION}: ` +
          'run a newer build',
      );
    if (this.#buildsFiles) await this.#checkSpace();
    const isShared = realm !== undefined && realm === offeredRealm(store.realm, record.tag);
    const { tag, measure }: Fetched = (isShared ? await this.#adopt() : undefined) ?? (await this.#pullAll());
    try {
      const found = measure ?? (await measureResource(store, clock, tag, this.signal, this.#hooks.onProgress));
      checkMeasure(found, record);
    } catch (error) {
      // The resource differs from the offer, or could not be verified.
      await this.#hooks.discard(tag);
      throw error;
    }
    return { ...record, tag };
  }

  get #buildsFiles(): boolean {
    return this.#deps.app.durableState !== undefined;
  }

  /** An install cannot be undone, and the snapshot is deleted only after the app has built its files from it. */
  async #checkSpace(): Promise<void> {
    const { record, stateSize = record.size } = this.offered;
    await this.#deps.checkSpace(stateSize).catch((error: unknown) => {
      if (!(error instanceof StorageFullError)) throw error;
      const inMiB = (bytes: number): string => `${Math.ceil(bytes / 2 ** 20)} MiB`;
      throw new StorageFullError(
        `a snapshot of ${inMiB(record.size)} needs ${inMiB(stateSize)} more for its install, so ` +
          `${inMiB(record.size + stateSize)} in all beside the reserve. ${error.message}`,
      );
    });
  }

  /**
   * Lets the store copy the resource. The copy never passes through the leader. If the store can copy server-side,
   * this node reads the bytes only afterwards.
   */
  async #adopt(): Promise<Fetched | undefined> {
    const { store, owner, clock } = this.#deps;
    const { record } = this.offered;
    const interval = this.#keepAliveInterval;
    // A store reports no progress while it copies, and the leader times out a stalled follower. So report one more
    // byte per interval as a keep-alive.
    let timer: Timer | undefined;
    let keepAlives = 0;
    const keepAlive = (): void => {
      timer = clock.setTimer(interval, keepAlive);
      if (++keepAlives < record.size) this.#hooks.onProgress(keepAlives);
    };
    timer = clock.setTimer(interval, keepAlive);
    try {
      if (kindOfTag(record.tag) === 'manifest') return { tag: await this.#hooks.adoptParts(this.signal) };
      const name = { ...indexAndTerm(record), nonce: this.#drawNonce() };
      return { tag: await store.adopt(owner, name, record.tag, this.signal) };
    } catch (error) {
      // The store can never adopt this resource, so fall back to pulling it.
      if (error instanceof SnapshotStoreError && !error.retryable) return undefined;
      throw error;
    } finally {
      timer.cancel();
    }
  }

  async #pullAll(): Promise<Fetched> {
    const { record, from } = this.offered;
    const { clock, consensus } = this.#deps;
    const writer = await this.#writer();
    let committing = false;
    try {
      if (writer.offset > record.size) throw new CorruptionError('a partial snapshot exceeds the offered size');
      this.#pull = new Pull({ from, tag: record.tag, size: record.size }, writer, this.#hooks.rate, {
        clock,
        idleTimeout: consensus.state.options.snapshotPatience,
        maxInflightBytes: consensus.state.options.maxInflightBytes,
        send: (to, message) => {
          this.#deps.send(to, message);
        },
        onProgress: this.#hooks.onProgress,
      });
      await this.#pull.run(this.signal);
      // The copy may be on the same disk. It is kept if this fails, so a retry pulls nothing again.
      if (this.#buildsFiles) await this.#checkSpace();
      committing = true;
      const measure = await writer.commit();
      return { tag: measure.tag, measure };
    } catch (error) {
      const isCorrupt = error instanceof CorruptionError && !committing;
      await (isCorrupt ? writer.abort() : writer.suspend()).catch(() => undefined);
      throw error;
    }
  }

  /** Derives the name from the resource, so that a retry finds the partial data of an earlier attempt. */
  async #writer(): Promise<SnapshotWriter> {
    const { store, owner } = this.#deps;
    const { record } = this.offered;
    for (let attempt = 0; ; attempt++) {
      const name: SnapshotName = { ...indexAndTerm(record), nonce: resourceNonce(record, attempt) };
      try {
        return await store.create(owner, name, this.signal);
      } catch (error) {
        // The resource was fetched before. That copy awaits collection, or is the one that has become unreadable.
        if (!(error instanceof SnapshotExistsError) || attempt >= MAX_NAMES) throw error;
      }
    }
  }

  #drawNonce(): string {
    return drawHex128(() => this.#deps.clock.random());
  }

  /** Handles a transfer message. Ignores messages about other resources. */
  received(from: NodeId, message: TransferMessage): void {
    if (from !== this.offered.from || !sameTag(message.tag, this.offered.record.tag)) return;
    if (message.type === 'snapshotChunk') this.#pull?.received(message);
    else if (message.type === 'snapshotGone')
      this.#pull?.gone(new SnapshotNotFoundError(`${from} has no such snapshot any more`));
  }
}

function indexAndTerm({ index, term }: SnapshotRecord): { index: number; term: number } {
  return { index, term };
}

function resourceNonce({ tag, size, checksum, index, term }: TaggedRecord, attempt: number): string {
  return sha256Hex(JSON.stringify([[...tag], size, checksum, index, term, attempt])).slice(0, 32);
}
