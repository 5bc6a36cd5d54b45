import {
  ClosedError,
  type EntryBatch,
  type GroupId,
  type GroupWrite,
  type RaftStorage,
  type StorageCapabilities,
  type StoredGroup,
  type StoredState,
} from '@lolraft/raft-core';

/** A handle to an in-memory store that survives `close`, like a disk. */
export class KeptStorage implements RaftStorage {
  readonly #disk: RaftStorage;
  #closed = false;

  constructor(disk: RaftStorage) {
    this.#disk = disk;
  }

  get capabilities(): StorageCapabilities {
    return this.#disk.capabilities;
  }

  #open(): RaftStorage {
    if (this.#closed) throw new ClosedError('the store');
    return this.#disk;
  }

  async load(): Promise<StoredState> {
    return this.#open().load();
  }

  async bind(identity: Parameters<RaftStorage['bind']>[0]): Promise<void> {
    await this.#open().bind(identity);
  }

  async write(writes: readonly GroupWrite[]): Promise<void> {
    await this.#open().write(writes);
  }

  async writeNotes(notes: Uint8Array): Promise<void> {
    await this.#open().writeNotes?.(notes);
  }

  noteCommit(group: GroupId, index: number): void {
    if (!this.#closed) this.#disk.noteCommit?.(group, index);
  }

  async read(group: GroupId, from: number, to: number, maxBytes: number): Promise<EntryBatch> {
    return this.#open().read(group, from, to, maxBytes);
  }

  async loadGroup(group: GroupId): Promise<StoredGroup | undefined> {
    return this.#open().loadGroup?.(group);
  }

  async removeGroup(group: GroupId): Promise<void> {
    await this.#open().removeGroup(group);
  }

  async close(): Promise<void> {
    this.#closed = true;
  }
}
