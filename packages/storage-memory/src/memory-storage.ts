import {
  ClosedError,
  CorruptionError,
  EntryBatch,
  type GroupId,
  type GroupWrite,
  IdentityMismatchError,
  InvalidArgumentError,
  type RaftStorage,
  type StorageCapabilities,
  type StoredGroup,
  type StoredState,
  type StoreId,
  type StoreIdentity,
} from '@lolraft/raft-core';
import { warnOfUnknownOptions, copyBytes, drawStoreId } from '@lolraft/raft-core/internal';
import { MemoryGroup } from './memory-group.js';

export interface MemoryStorageOptions {
  /** Yields numbers in [0, 1) for the store id. Default: the platform's secure source. */
  readonly random?: () => number;
}

/**
 * Keeps everything in memory, for tests, simulations and caches. Acknowledged writes are lost when the process exits,
 * so a restarted voter has a new store and must join as a new member (rule 19 of docs/reference/safety.md).
 *
 * Copies all arguments and results, so it shares no bytes or objects with its caller.
 */
export class MemoryStorage implements RaftStorage {
  readonly capabilities: StorageCapabilities = { durable: false, remembers: true };
  readonly #store: StoreId;
  readonly #groups = new Map<GroupId, MemoryGroup>();
  readonly #removed = new Set<GroupId>();
  #identity: StoreIdentity | undefined;
  #opened = 0;
  #notes: Uint8Array | undefined;
  #closed = false;

  constructor(options: MemoryStorageOptions = {}) {
    warnOfUnknownOptions('MemoryStorage', options, { random: true });
    this.#store = drawStoreId(options.random ?? secureRandom);
  }

  async load(): Promise<StoredState> {
    this.#checkOpen();
    return {
      store: this.#store,
      identity: this.#identity === undefined ? undefined : { ...this.#identity },
      groups: [...this.#groups.values()].flatMap((group) => group.describe()),
      removed: [...this.#removed],
      opened: ++this.#opened,
      openedInMemory: this.#opened,
      ...(this.#notes && { notes: copyBytes(this.#notes) }),
    };
  }

  async writeNotes(notes: Uint8Array): Promise<void> {
    this.#checkOpen();
    this.#notes = copyBytes(notes);
  }

  async bind(identity: StoreIdentity): Promise<void> {
    this.#checkOpen();
    const { cluster, node } = (this.#identity ??= { ...identity });
    if (cluster !== identity.cluster || node !== identity.node) {
      throw new IdentityMismatchError(
        `this store belongs to node ${node} of cluster ${cluster}, not to ${identity.node} of ${identity.cluster}`,
      );
    }
  }

  async write(writes: readonly GroupWrite[]): Promise<void> {
    this.#checkOpen();
    // Plan every write before applying any, so that a rejected batch changes nothing.
    const plans = new Map<GroupId, { group: MemoryGroup; write: GroupWrite; next: StoredGroup }>();
    for (const write of writes) {
      if (plans.has(write.group)) throw new InvalidArgumentError(`group ${write.group} appears twice in one write`);
      const group = this.#groups.get(write.group) ?? new MemoryGroup(write.group);
      plans.set(write.group, { group, write, next: group.plan(write) });
    }
    for (const [id, { group, write, next }] of plans) {
      group.apply(write, next);
      this.#groups.set(id, group);
      this.#removed.delete(id);
    }
  }

  noteCommit(group: GroupId, index: number): void {
    this.#groups.get(group)?.noteCommit(index);
  }

  async read(group: GroupId, from: number, to: number, maxBytes: number): Promise<EntryBatch> {
    this.#checkOpen();
    if (from > to) throw new InvalidArgumentError(`read of ${from}..${to}`);
    const found = this.#groups.get(group);
    if (found === undefined) throw new CorruptionError(`group ${group} is not in this store`);
    return EntryBatch.concat(found.read(from, to, maxBytes)).copy();
  }

  async loadGroup(group: GroupId): Promise<StoredGroup | undefined> {
    this.#checkOpen();
    return this.#groups.get(group)?.describe()[0];
  }

  async removeGroup(group: GroupId): Promise<void> {
    this.#checkOpen();
    if (this.#groups.delete(group)) this.#removed.add(group);
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#groups.clear();
  }

  #checkOpen(): void {
    if (this.#closed) throw new ClosedError('the store');
  }
}

function secureRandom(): number {
  const [bits] = crypto.getRandomValues(new Uint32Array(1));
  return (bits ?? 0) / 0x1_0000_0000;
}
