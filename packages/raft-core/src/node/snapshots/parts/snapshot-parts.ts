import { crc32c } from '../../../model/crc32c.js';
import { ClosedError, InvalidArgumentError, SnapshotNotFoundError } from '../../../model/errors.js';
import type { SnapshotTag, TaggedRecord } from '../../../model/state.js';
import type { StatePart } from '../../../ports/app.js';
import { drawNonce, kindOfTag, type NamedSnapshot, parseSnapshotTag } from '../../../ports/snapshot-names.js';
import type { SavedSnapshot, SnapshotName, SnapshotOwner } from '../../../ports/snapshots.js';
import type { SnapshotDeps } from '../deps.js';
import { BlockBuffer } from '../format/block-buffer.js';
import { encodeBlocks, encodeEnd, encodeStart, type ResourceHeader } from '../format/resource.js';
import { BlockKind, type SummedBytes } from '../format/resource-blocks.js';
import { checkMeasure, isDamage, measureResource, type StoreHooks, storePieces } from '../stored.js';
import { Semaphore } from '../transfer/semaphore.js';
import {
  decodeManifest,
  encodeManifest,
  MAX_PARTS,
  measureOf,
  partOwnerOf,
  partTag,
  type StoredPart,
} from './manifest.js';

const MAX_NAME_LENGTH = 256;

type Position = Pick<SnapshotName, 'index' | 'term'>;

export interface PartedSnapshot {
  readonly header: ResourceHeader;
  readonly sessions: Iterable<Uint8Array>;
  readonly parts: Iterable<StatePart>;
  /** The earlier snapshot whose parts may be shared. */
  readonly previous: SnapshotTag | undefined;
}

/**
 * Stores a group's snapshots as manifests of parts, and deletes the parts that no manifest names. Only one operation
 * runs at a time, so a part is never deleted while a new manifest is about to name it.
 */
export class SnapshotParts {
  readonly #deps: SnapshotDeps;
  readonly #owner: SnapshotOwner;
  readonly #lock = new Semaphore(1);
  readonly #stop = new AbortController();
  #collecting: Promise<void> = Promise.resolve();

  constructor(deps: SnapshotDeps) {
    this.#deps = deps;
    this.#owner = partOwnerOf(deps.owner);
  }

  /** @returns The manifest's tag, with the size and checksum of the joined parts. */
  write(snapshot: PartedSnapshot, signal: AbortSignal, hooks: StoreHooks): Promise<SavedSnapshot> {
    const { store, clock } = this.#deps;
    const storePart = async (blocks: AsyncIterable<SummedBytes>, state?: BlockBuffer): Promise<StoredPart> => {
      const name = this.#newName();
      const writer = await store.create(this.#owner, name, signal);
      const { size, checksum } = await storePieces(writer, clock, blocks, signal, hooks);
      return { nonce: name.nonce, size, checksum, stateBytes: state?.size ?? 0 };
    };
    return this.#publish(snapshot.header, signal, async () => {
      const shared = await this.#sharedParts(snapshot.previous, signal);
      const stored = [await storePart(encodeStart(snapshot.header, snapshot.sessions))];
      for (const part of snapshot.parts) {
        const { name } = checkPart(part, stored.length);
        const old = shared.get(name);
        if (old !== undefined && (await this.#isIntact(old, signal, hooks))) stored.push(old);
        else {
          const state = new BlockBuffer();
          stored.push({ ...(await storePart(encodeBlocks(BlockKind.State, part.read(), state), state)), name });
        }
      }
      const stateBytes = stored.reduce((sum, part) => sum + part.stateBytes, 0);
      return [...stored, await storePart(summed([encodeEnd(stateBytes).bytes]))];
    });
  }

  /** Copies a peer's manifest and its parts within the realm. The caller must verify the content. */
  async adopt(record: TaggedRecord, signal: AbortSignal): Promise<SnapshotTag> {
    const { store } = this.#deps;
    const source = partOwnerOf((parseSnapshotTag(record.tag) as NamedSnapshot).owner);
    const { tag } = await this.#publish(record, signal, async () => {
      const copies: StoredPart[] = [];
      for (const part of await decodeManifest(store.open(record.tag, { signal }))) {
        const name = this.#newName();
        await store.adopt(this.#owner, name, partTag(source, part), signal);
        copies.push({ ...part, nonce: name.nonce });
      }
      return copies;
    });
    return tag;
  }

  #newName(): SnapshotName {
    return { index: 0, term: 0, nonce: drawNonce(() => this.#deps.clock.random(), 'plain') };
  }

  /** The manifest is committed last, so a crash leaves only unnamed parts. */
  async #publish(
    { index, term }: Position,
    signal: AbortSignal,
    storeParts: () => Promise<StoredPart[]>,
  ): Promise<SavedSnapshot> {
    const { store, owner, clock } = this.#deps;
    const release = await this.#lock.take(signal);
    try {
      const parts = await storeParts();
      const nonce = drawNonce(() => clock.random(), 'manifest');
      const writer = await store.create(owner, { index, term, nonce }, signal);
      const { tag } = await storePieces(writer, clock, summed(encodeManifest(parts)), signal);
      return { tag, ...measureOf(parts) };
    } finally {
      release();
      this.collect();
    }
  }

  /** The named parts of `previous`. A damaged manifest shares nothing. */
  async #sharedParts(
    previous: SnapshotTag | undefined,
    signal: AbortSignal,
  ): Promise<Map<string | undefined, StoredPart>> {
    const { store } = this.#deps;
    if (previous === undefined || kindOfTag(previous) !== 'manifest') return new Map();
    const parts = await decodeManifest(store.open(previous, { signal })).catch((error: unknown) => {
      if (isDamage(error)) return [];
      throw error;
    });
    return new Map(parts.filter(({ name }) => name !== undefined).map((part) => [part.name, part]));
  }

  /** Reads the whole part, because every later snapshot would inherit its damage. */
  async #isIntact(part: StoredPart, signal: AbortSignal, { onStored }: StoreHooks): Promise<boolean> {
    const { store, clock, events, group } = this.#deps;
    let reported = 0;
    const onBytes = (read: number): void => {
      onStored?.(read - reported);
      reported = read;
    };
    try {
      checkMeasure(await measureResource(store, clock, partTag(this.#owner, part), signal, onBytes), part);
      return true;
    } catch (error) {
      if (signal.aborted) throw error;
      // The app still has these bytes, so any error only costs a new copy.
      events.emit('snapshotFailed', { group, what: 'read', error });
      return false;
    }
  }

  /** Deletes unnamed parts in the background. A failure is reported, and the next collection finds them again. */
  collect(): void {
    const { events, group } = this.#deps;
    this.#collecting = this.#collecting
      .then(() => this.#deleteUnnamed(this.#stop.signal))
      .catch((error: unknown) => {
        if (!this.#stop.signal.aborted && !(error instanceof ClosedError))
          events.emit('snapshotFailed', { group, what: 'delete', error });
      });
  }

  /** Like `collect`, but the caller gets the failure. */
  async collectNow(): Promise<void> {
    const deleting = this.#collecting.then(() => this.#deleteUnnamed(this.#stop.signal));
    this.#collecting = Promise.allSettled([deleting]).then(() => undefined);
    await deleting;
  }

  async #deleteUnnamed(signal: AbortSignal): Promise<void> {
    const { store, owner } = this.#deps;
    const release = await this.#lock.take(signal);
    try {
      const named = new Set<string | undefined>();
      for await (const { tag, partial } of store.list(owner))
        if (!partial && kindOfTag(tag) === 'manifest')
          for (const { nonce } of await decodeManifest(store.open(tag, { signal }))) named.add(nonce);
      for await (const { tag } of store.list(this.#owner)) {
        if (signal.aborted) return;
        if (!named.has(nonceOf(tag))) await store.delete(this.#owner, tag);
      }
    } catch (error) {
      // A manifest was deleted after the listing, which starts another collection.
      if (!(error instanceof SnapshotNotFoundError)) throw error;
    } finally {
      release();
    }
  }

  /** Resolves when no collection runs any more. */
  stop(): Promise<void> {
    this.#stop.abort();
    return this.#collecting;
  }
}

function nonceOf(tag: SnapshotTag): string | undefined {
  return parseSnapshotTag(tag)?.name.nonce;
}

function checkPart(part: StatePart, stored: number): StatePart {
  if (stored + 2 > MAX_PARTS)
    throw new InvalidArgumentError(`a snapshot may have ${MAX_PARTS - 2} parts at most: make them larger`);
  if (part.name === undefined || (typeof part.name === 'string' && part.name.length <= MAX_NAME_LENGTH)) return part;
  throw new InvalidArgumentError(
    `the name of a snapshot's part must be a string of at most ${MAX_NAME_LENGTH} characters`,
  );
}

async function* summed(pieces: Iterable<Uint8Array>): AsyncGenerator<SummedBytes, void, undefined> {
  for (const bytes of pieces) yield { bytes, checksum: crc32c(bytes) };
}
