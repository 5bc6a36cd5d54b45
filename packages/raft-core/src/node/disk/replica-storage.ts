import { CorruptionError } from '../../model/errors.js';
import type { GroupId, NodeId } from '../../model/ids.js';
import {
  parseStoredGroupName,
  parseStoredMemberName,
  storedGroupName,
  storedMemberName,
} from '../../model/replica-names.js';
import type { HardState } from '../../model/state.js';
import type { GroupWrite, RaftStorage, StoredGroup, StoredState } from '../../ports/storage.js';

/** The storage methods that a host's groups use after startup. */
export type GroupStorage = Pick<RaftStorage, 'write' | 'read' | 'noteCommit' | 'removeGroup'>;

function withVote(hardState: HardState, rename: (member: NodeId) => NodeId): HardState {
  const { term, votedFor } = hardState;
  return votedFor === undefined ? hardState : { term, votedFor: rename(votedFor) };
}

function fromStored(stored: StoredGroup, group: GroupId): StoredGroup {
  return { ...stored, group, hardState: withVote(stored.hardState, parseStoredMemberName) };
}

/**
 * A storage as the groups of a host see it: by their plain ids. To the storage each replica is a group of its own, with
 * its number in its name. So the first write of a replica records its number atomically, and the names of removed
 * groups tell the highest number that a group has had here.
 */
export class ReplicaStorage implements GroupStorage {
  readonly #storage: RaftStorage;
  /** The replica number of each group, if it is above 0. */
  readonly #numbers = new Map<GroupId, number>();

  constructor(storage: RaftStorage) {
    this.#storage = storage;
  }

  /**
   * Records the replica numbers in the loaded state, and returns that state with plain group ids. A group that has
   * returned to this host is not listed as removed.
   * @throws {CorruptionError} if the storage has a replica that is not the newest of its group.
   */
  adopt(stored: StoredState): StoredState {
    const removed = new Set<GroupId>();
    for (const name of [...(stored.removed ?? []), ...stored.groups.map(({ group }) => group)]) {
      const { group, replica } = parseStoredGroupName(name);
      if (replica > this.numberOf(group)) this.setNumber(group, replica);
      removed.add(group);
    }
    const groups = stored.groups.map((each) => {
      const { group, replica } = parseStoredGroupName(each.group);
      if (replica !== this.numberOf(group))
        throw new CorruptionError(
          `the storage has replica ${replica} of group ${group}, though it has had replica ${this.numberOf(group)}: ` +
            'an older build has created the group again. Remove the group with that build',
        );
      removed.delete(group);
      return fromStored(each, group);
    });
    return { ...stored, groups, removed: [...removed] };
  }

  /** The number of the group's replica here, or of its last one; 0 if there never was one. */
  numberOf(group: GroupId): number {
    return this.#numbers.size === 0 ? 0 : (this.#numbers.get(group) ?? 0);
  }

  /** Call this only while the storage has no replica of the group. */
  setNumber(group: GroupId, replica: number): void {
    if (replica === 0) this.#numbers.delete(group);
    else this.#numbers.set(group, replica);
  }

  #nameOf(group: GroupId): GroupId {
    return storedGroupName(group, this.numberOf(group));
  }

  write(writes: readonly GroupWrite[]): Promise<void> {
    return this.#storage.write(writes.map((write) => this.#toStored(write)));
  }

  #toStored(write: GroupWrite): GroupWrite {
    const group = this.#nameOf(write.group);
    const { hardState } = write;
    if (hardState !== undefined) return { ...write, group, hardState: withVote(hardState, storedMemberName) };
    return group === write.group ? write : { ...write, group };
  }

  read(group: GroupId, from: number, to: number, maxBytes: number): ReturnType<RaftStorage['read']> {
    return this.#storage.read(this.#nameOf(group), from, to, maxBytes);
  }

  noteCommit(group: GroupId, index: number): void {
    this.#storage.noteCommit?.(this.#nameOf(group), index);
  }

  /** Undefined also if the storage has no `loadGroup`. */
  async loadGroup(group: GroupId): Promise<StoredGroup | undefined> {
    const stored = await this.#storage.loadGroup?.(this.#nameOf(group));
    return stored && fromStored(stored, group);
  }

  removeGroup(group: GroupId): Promise<void> {
    return this.#storage.removeGroup(this.#nameOf(group));
  }
}
