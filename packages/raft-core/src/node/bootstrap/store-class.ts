import { decodeStoreNotes } from '../../model/store-notes.js';
import type { StoredGroup, StoredState } from '../../ports/storage.js';
import type { MemberOption } from './bootstrap.js';

/**
 * What the groups of a store have, in the order in which a store gets there.
 *
 * - `empty`: no group, now or earlier. Only this kind may get a backup. It may be bound to an id already.
 * - `vacated`: all groups were removed. It has no data, but its node was a member, so it begins no cluster.
 * - `joining`: groups without members or entries. They wait for the state of a leader.
 * - `prepared`: the initial members of an automatic bootstrap, and no entries. It would bootstrap without `init`.
 * - `recorded`: the members of a bootstrap record, and no entries. `init` has created this cluster.
 * - `mixed`: no entries, and only some groups have members. No advice for one of the last three kinds holds for it.
 * - `used`: a group has entries or a snapshot, which may be a restored backup.
 */
export type StoreKind = 'empty' | 'vacated' | 'joining' | 'prepared' | 'recorded' | 'mixed' | 'used';

export interface StoreClass {
  readonly kind: StoreKind;
  readonly identity: StoredState['identity'];
  /** Whether the store has a group. False for `empty` and `vacated`. */
  readonly hasGroups: boolean;
  /**
   * Whether a leader or `init` has written to the store, so that its cluster exists. It differs from `used`: an
   * automatic restore stores data before any cluster exists, and a bootstrap record is a cluster without data.
   */
  readonly hasBootstrapped: boolean;
  /** Whether the node was part of a running service with shards. Such a host may be `empty`, if it got no replica. */
  readonly hasJoinedShards: boolean;
  /** The members of the automatic bootstrap. They are known while the log of each group begins with the same ones. */
  readonly initialMembers: readonly MemberOption[] | undefined;
}

/**
 * The only test of whether a store is new.
 * @throws {CorruptionError | UnknownEntryError} if the notes of the store cannot be read.
 */
export function classifyStore(stored: StoredState): StoreClass {
  const { identity, groups, notes } = stored;
  return {
    kind: kindOf(stored),
    identity,
    hasGroups: groups.length > 0,
    hasBootstrapped: groups.some((group) => group.lastIndex !== group.snapshot.index || bindsStores(group)),
    hasJoinedShards: decodeStoreNotes(notes).note !== undefined,
    initialMembers: initialMembersOf(groups),
  };
}

function initialMembersOf(groups: readonly StoredGroup[]): readonly MemberOption[] | undefined {
  const isInitial = (group: StoredGroup): boolean =>
    group.snapshot.index === 0 && hasVoters(group) && !bindsStores(group);
  const lists = new Set(groups.map(({ snapshot }) => JSON.stringify(snapshot.configuration.voters)));
  return lists.size === 1 && groups.every(isInitial) ? groups[0]?.snapshot.configuration.voters : undefined;
}

function kindOf({ groups, removed = [] }: StoredState): StoreKind {
  if (groups.length === 0) return removed.length === 0 ? 'empty' : 'vacated';
  if (groups.some(({ lastIndex }) => lastIndex > 0)) return 'used';
  if (!groups.some(hasVoters)) return 'joining';
  if (!groups.every(hasVoters)) return 'mixed';
  return groups.some(bindsStores) ? 'recorded' : 'prepared';
}

function hasVoters({ snapshot }: StoredGroup): boolean {
  return snapshot.configuration.voters.length > 0;
}

function bindsStores({ snapshot }: StoredGroup): boolean {
  return snapshot.configuration.voters.some(({ store }) => store !== undefined);
}
