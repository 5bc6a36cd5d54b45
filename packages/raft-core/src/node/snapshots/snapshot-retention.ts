import { ClosedError } from '../../model/errors.js';
import { sameTag } from '../../model/snapshot-record.js';
import type { SnapshotTag } from '../../model/state.js';
import { kindOfTag, parseSnapshotTag, sameSnapshotOwner } from '../../ports/snapshot-names.js';
import type { ListedSnapshot, SnapshotName, SnapshotOwner } from '../../ports/snapshots.js';
import type { CompactionOptions } from './compaction-options.js';
import type { SnapshotDeps } from './deps.js';
import { SnapshotParts } from './parts/snapshot-parts.js';

interface Retained {
  readonly tag: SnapshotTag;
  /** The snapshot is not deleted before this time, because it is being read or was offered. */
  pinnedUntil: number;
  readonly isExport?: boolean;
  isWithdrawn?: boolean;
}

/** The name in the tag, if the tag belongs to `owner`. */
function nameOf(tag: SnapshotTag, owner: SnapshotOwner): SnapshotName | undefined {
  const named = parseSnapshotTag(tag);
  return named !== undefined && sameSnapshotOwner(named.owner, owner) ? named.name : undefined;
}

function isOlder(a: SnapshotName, b: SnapshotName): boolean {
  return a.index < b.index || (a.index === b.index && a.term < b.term);
}

/**
 * Retains the recorded snapshot, some older ones, and pinned ones. Deletes all other resources of this owner,
 * including leftovers of crashes.
 *
 * After a restart only the recorded snapshot is known. The others are classified by name: older ones are retained as
 * its predecessors, newest first. The remaining ones were never recorded.
 *
 * A recorded checkpoint counts as the newest snapshot, and exports as its predecessors. Older checkpoints are deleted,
 * because the app has changed their files.
 */
export class SnapshotRetention {
  readonly #deps: SnapshotDeps;
  readonly #options: () => CompactionOptions;
  readonly #onPruned: (tag: SnapshotTag) => void;
  /** Oldest first; the last one is recorded. */
  #retained: Retained[] = [];
  /** Created with the first manifest. */
  #parts: SnapshotParts | undefined;
  #isStopped = false;
  #collecting: { readonly stop: AbortController; readonly done: Promise<void> } | undefined;

  constructor(deps: SnapshotDeps, options: () => CompactionOptions, onPruned: (tag: SnapshotTag) => void) {
    this.#onPruned = onPruned;
    this.#deps = deps;
    this.#options = options;
  }

  get parts(): SnapshotParts {
    this.#parts ??= new SnapshotParts(this.#deps);
    if (this.#isStopped) void this.#parts.stop();
    return this.#parts;
  }

  /** The newest complete snapshot, whose parts the next one may share. */
  get shareable(): SnapshotTag | undefined {
    return this.#retained[this.#retained.length - (this.#isAtCheckpoint ? 2 : 1)]?.tag;
  }

  /** Makes `tag` the recorded snapshot. Returns false if it was already retained. */
  recorded(tag: SnapshotTag): boolean {
    if (this.holds(tag)) return false;
    if (this.#isAtCheckpoint) void this.delete((this.#retained.pop() as Retained).tag);
    this.#retained.push({ tag, pinnedUntil: -Infinity });
    return true;
  }

  get #isAtCheckpoint(): boolean {
    const recorded = this.#retained[this.#retained.length - 1];
    return recorded !== undefined && kindOfTag(recorded.tag) === 'checkpoint';
  }

  /** Retains and pins a snapshot that was made on demand. */
  exported(tag: SnapshotTag): void {
    this.#retained.splice(-1, 0, { tag, pinnedUntil: -Infinity, isExport: true });
    this.pin(tag);
  }

  /** The export is deleted when its pin ends, whatever `keep` is: its successor may need the space. */
  withdrawn(tag: SnapshotTag): void {
    const retained = this.#find(tag);
    if (retained?.isExport === true) retained.isWithdrawn = true;
  }

  holds(tag: SnapshotTag): boolean {
    return this.#find(tag) !== undefined;
  }

  #find(tag: SnapshotTag): Retained | undefined {
    return this.#retained.find((retained) => sameTag(retained.tag, tag));
  }

  /** Retains a snapshot for at least `pinLimit` from now, even if newer ones are recorded. */
  pin(tag: SnapshotTag): void {
    const retained = this.#find(tag);
    if (retained === undefined) return;
    retained.pinnedUntil = Math.max(retained.pinnedUntil, this.#deps.clock.now() + this.#options().pinLimit);
    // Only its pin keeps an export, so even a short `pinLimit` must not delete it between two reads.
    const { snapshotPatience } = this.#deps.consensus.state.options;
    if (retained.isExport === true)
      retained.pinnedUntil = Math.max(retained.pinnedUntil, this.#deps.clock.now() + snapshotPatience);
  }

  /** When the next pin of a surplus snapshot expires. */
  get deadline(): number {
    if (this.#retained.length <= 1) return Infinity;
    return this.#surplus().reduce((at, { pinnedUntil }) => Math.min(at, pinnedUntil), Infinity);
  }

  #surplus(): Retained[] {
    const firstKept = this.#retained.length - this.#options().keep;
    return this.#retained.filter(({ isWithdrawn }, position) => position < firstKept || isWithdrawn === true);
  }

  /** Deletes unpinned snapshots beyond the newest `keep`. */
  prune(): void {
    const now = this.#deps.clock.now();
    for (const old of this.#surplus()) {
      if (old.pinnedUntil > now) continue;
      this.#retained = this.#retained.filter((retained) => retained !== old);
      void this.delete(old.tag);
      this.#onPruned(old.tag);
    }
  }

  /**
   * Deletes all predecessors of the recorded snapshot, even pinned ones, and all leftovers below `index`.
   * @param index At most that of the recorded snapshot, so that no snapshot below it is still wanted.
   * @throws {RaftError} if the store fails.
   */
  async deleteOlder(index: number): Promise<void> {
    const { store, owner } = this.#deps;
    const older = this.#retained.splice(0, this.#retained.length - 1);
    for (const { tag } of older) this.#onPruned(tag);
    for (const { tag } of older) await store.delete(owner, tag);
    for await (const { tag } of store.list(owner))
      if ((nameOf(tag, owner)?.index ?? Infinity) < index) await store.delete(owner, tag);
    await this.parts.collectNow();
  }

  /** Never rejects. A failure is reported, and the next collection finds the resource again. */
  async delete(tag: SnapshotTag): Promise<void> {
    const { store, owner, events, group } = this.#deps;
    try {
      await store.delete(owner, tag);
      if (kindOfTag(tag) === 'manifest') this.parts.collect();
    } catch (error) {
      // The next start collects it.
      if (error instanceof ClosedError) return;
      events.emit('snapshotFailed', { group, what: 'delete', error });
    }
  }

  /**
   * Garbage-collects the store. Retains the predecessors of the recorded snapshot, and deletes unrecorded resources
   * and, if `partial`, incomplete ones. No snapshot may be written meanwhile: call `stopCollecting` before starting
   * one.
   */
  collect(partial: boolean): void {
    // At a start: an interrupted snapshot may have left parts without a manifest, and no export may ever follow.
    if (!partial && this.#retained.some(({ tag }) => kindOfTag(tag) !== 'plain')) this.parts.collect();
    if (this.#collecting !== undefined) return;
    void this.#begin((found) =>
      found.partial ? partial : !this.holds(found.tag) && !this.#retainIfPredecessor(found.tag),
    );
  }

  /**
   * Deletes incomplete snapshots that a fetch cannot resume. As with `collect`, no snapshot may be written meanwhile.
   */
  collectPartial(canResume: (name: SnapshotName) => boolean): Promise<void> {
    if (this.#collecting !== undefined) return this.#collecting.done;
    return this.#begin(({ tag, partial }) => {
      const name = partial ? nameOf(tag, this.#deps.owner) : undefined;
      return name !== undefined && !canResume(name);
    });
  }

  #begin(isUnwanted: (found: ListedSnapshot) => boolean): Promise<void> {
    const stop = new AbortController();
    const done = this.#collect(isUnwanted, stop.signal).catch((error: unknown) => {
      if (!stop.signal.aborted)
        this.#deps.events.emit('snapshotFailed', { group: this.#deps.group, what: 'delete', error });
    });
    const collecting = { stop, done };
    this.#collecting = collecting;
    return done.then(() => {
      if (this.#collecting === collecting) this.#collecting = undefined;
    });
  }

  async #collect(isUnwanted: (found: ListedSnapshot) => boolean, signal: AbortSignal): Promise<void> {
    const { store, owner } = this.#deps;
    for await (const found of store.list(owner)) {
      if (signal.aborted) break;
      if (isUnwanted(found)) await this.delete(found.tag);
    }
  }

  /** If the snapshot is older than the recorded one, adds it to the retained ones and returns true. */
  #retainIfPredecessor(tag: SnapshotTag): boolean {
    const { owner } = this.#deps;
    const name = nameOf(tag, owner);
    const names = this.#retained.map((retained) => nameOf(retained.tag, owner));
    const recorded = names[names.length - 1];
    if (name === undefined || recorded === undefined || kindOfTag(tag) === 'checkpoint') return false;
    if (name.index >= recorded.index && !this.#isAtCheckpoint) return false;
    // If none is found, -1 inserts the export before the checkpoint.
    const at = names.findIndex((other) => other === undefined || !isOlder(other, name));
    this.#retained.splice(at, 0, { tag, pinnedUntil: -Infinity });
    this.prune();
    return true;
  }

  /** Ends all collections, because the group has stopped. Idempotent. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all([this.stopCollecting(), this.#parts?.stop()]);
  }

  /** Aborts the running collection. Returns undefined if there is none, so that the caller need not wait. */
  stopCollecting(): Promise<void> | undefined {
    this.#collecting?.stop.abort();
    return this.#collecting?.done;
  }
}
