import type { Key, KeyRange } from '../keys/key-range.js';
import type { ShardPolicy } from './policy.js';
import type { MovePhase, ShardGroup, ShardHostRecord, ShardMap } from './shard-map.js';

/** A requested change of the map. One that is already in effect changes nothing, so it is safe to retry. */
export type MapChange =
  | HostsChange
  /**
   * Makes `change`, and records the stores of hosts, by their ids.
   */
  | { readonly type: 'withStores'; readonly change: HostsChange; readonly stores: Readonly<Record<string, string>> }
  /** Drains the host, or ends its drain. */
  | { readonly type: 'drain'; readonly id: string; readonly isLeaving: boolean }
  /** The host is permanently gone. No group is on it. */
  | { readonly type: 'forget'; readonly id: string }
  /** As `forget`, but the name returns only by `admitHost`. See `HostRemoval`. */
  | { readonly type: 'removeHost'; readonly id: string; readonly time: number }
  | { readonly type: 'admitHost'; readonly id: string }
  /** A range goes to another group: to the one that is named, or to a new one on these hosts. */
  | ({ readonly type: 'move'; readonly range: KeyRange; readonly to: string | readonly string[] } & ExpectedEpoch)
  /** A group is to have these members. If the map has an id, this replaces a placement that is under way. */
  | ({ readonly type: 'place'; readonly group: string; readonly hosts: readonly string[] } & ExpectedEpoch)
  /** Moves a staged shard to a new group on these hosts. Only builds that can read the first group know this change. */
  | { readonly type: 'restore'; readonly range: KeyRange; readonly to: readonly string[] }
  /** No shard is staged any more. */
  | { readonly type: 'restored' }
  /** Sets `lastVersion` of the map, unless that is final. It needs cluster version 11. */
  | { readonly type: 'lastVersion'; readonly version: number; readonly isFinal: boolean; readonly expected: number }
  | StepChange
  | ReconcilerChange;

/** Changes that need cluster version 5. */
export type ReconcilerChange =
  /** Gives the map its id, unless it has one. */
  | { readonly type: 'identify'; readonly id: string }
  | {
      readonly type: 'configure';
      /** The settings to change. Those that are not named stay. */
      readonly policy: Partial<ShardPolicy>;
      readonly replicas?: number | undefined;
      /** If set, the change has no effect on a map that has a policy. */
      readonly unlessSet?: boolean | undefined;
    }
  /** The committed configuration of a group, as it was read after the map of the expected epoch. */
  | {
      readonly type: 'members';
      readonly group: string;
      readonly members: readonly SeenMember[];
      readonly expected: number;
    }
  /** A learner that the map does not have as a member of the group is to leave it: the host gets a tombstone. */
  | { readonly type: 'tombstone'; readonly group: string; readonly host: string; readonly expected: number }
  /** An automatic split at this key counts as a manual one from now on, so the service does not undo it. */
  | { readonly type: 'keepSplit'; readonly at: Key }
  /** Replaces the map of a recovered directory. Its epoch may jump. */
  | ({ readonly type: 'recover'; readonly map: ShardMap } & ExpectedEpoch)
  /** Corrects the map after a recovery of shards. It has only edits, because the full map may not fit in an entry. */
  | {
      readonly type: 'amend';
      readonly expected: number;
      /** The minimum epoch of the new map. */
      readonly epoch: number;
      readonly fields: Pick<ShardMap, 'id' | 'first' | 'directory' | 'replicas' | 'moves'>;
      readonly edits: readonly MapEdit[];
    }
  /** Like `move` to a new group, but the service may undo it automatically. */
  | { readonly type: 'split'; readonly range: KeyRange; readonly to: readonly string[]; readonly expected: number };

/** Sets one row of a table of the map. Without a value, it deletes the row. The key of a shard is its first key. */
export type MapEdit = { readonly key: string } & (
  | { readonly table: 'hosts'; readonly value?: ShardHostRecord }
  | { readonly table: 'groups'; readonly value?: ShardGroup }
  | { readonly table: 'lostMembers'; readonly value?: readonly string[] }
  | { readonly table: 'shards'; readonly value?: string }
);

export interface SeenMember {
  /** The replica id, such as `n1` or `n1.17`. */
  readonly id: string;
  readonly address: string;
  readonly isVoter: boolean;
}

/** Changes that add hosts to the map. */
export type HostsChange =
  /** Bootstraps the map: one group on these hosts has all keys, and the directory is on them too. */
  | {
      readonly type: 'found';
      readonly group: string;
      readonly directory?: string | undefined;
      readonly hosts: readonly HostLocation[];
      readonly replicas: number;
      /** The initial split keys, in order. */
      readonly cuts?: readonly Key[] | undefined;
      /** @internal See `ShardMap`. */
      readonly isRestoring?: true | undefined;
      /** @internal What a restored backup has of its map. It needs cluster version 11. */
      readonly inherited?: Pick<ShardMap, 'policy' | 'removals'> | undefined;
    }
  /** Registers a host, or updates its address or zone. */
  | ({ readonly type: 'host' } & HostLocation);

/** Progress of a change that is already in the map. Only the code that carries it out sends these. */
export type StepChange =
  | { readonly type: 'step'; readonly move: number; readonly phase: Exclude<MovePhase, 'copy'> | 'done' }
  /** The group's members now match its placement. */
  | { readonly type: 'placed'; readonly group: string; readonly hosts: readonly string[] }
  /** Removes a group that has no keys. */
  | { readonly type: 'remove'; readonly group: string };

export interface HostLocation {
  readonly id: string;
  readonly address: string;
  readonly zone?: string | undefined;
}

export interface ExpectedEpoch {
  /** Reject the change unless the map still has this epoch. */
  readonly expected?: number | undefined;
}

export interface MapChanged {
  /** The map's epoch after the change. */
  readonly epoch: number;
  /** Number of the move that has begun, or is under way already. */
  readonly move?: number;
}
