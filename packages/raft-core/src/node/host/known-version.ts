// What a host knows of the version of its cluster, from which its new and recovered groups get theirs (`raise.ts`).
//
// 1. It is the highest version that the host has seen in the group that stands for the cluster. That is its first group
//    that has had a leader, as `main` has, unless callers state the version of another, such as a directory of shards.
// 2. A host that has seen none, but knows that its cluster has begun, takes the floor.
// 3. Only an initial member that has met no cluster says `new`.
import { isBlank } from '../../model/configuration.js';
import { DEFAULT_GROUP, type GroupId } from '../../model/ids.js';
import type { StoredState } from '../../ports/storage.js';
import { classifyStore } from '../bootstrap/store-class.js';
import type { GroupDriver } from '../group/group-driver.js';
import type { CheckedHostOptions } from './checked-options.js';

interface KnownVersionDeps {
  readonly options: CheckedHostOptions;
  readonly drivers: ReadonlyMap<GroupId, GroupDriver>;
  readonly floor: number;
}

export class KnownVersion {
  readonly #deps: KnownVersionDeps;
  /** The highest version from `init`, and from groups that no longer run. 0: none. */
  #seen: number;
  /** The highest `NewGroupOptions.clusterVersion`. 0: none. */
  #stated = 0;

  constructor(deps: KnownVersionDeps, stored: StoredState) {
    this.#deps = deps;
    const { initial, cluster } = deps.options;
    const { kind, hasBootstrapped, hasJoinedShards } = classifyStore(stored);
    const hasBegun = initial !== 'new' || kind === 'vacated' || hasBootstrapped || hasJoinedShards;
    this.#seen = hasBegun ? deps.floor : (cluster.initialVersion ?? 0);
  }

  /** See `Identity.clusterVersion`. */
  readonly get = (): number | 'new' => this.#stated || Math.max(this.#seen, this.#ofGroups()) || 'new';

  /** See `Identity.firstAppVersion`. A host that is not started with `main` has no version to inherit. */
  readonly ofMainApp = (): number => {
    if (!this.#deps.options.groups.has(DEFAULT_GROUP)) return Infinity;
    const state = this.#deps.drivers.get(DEFAULT_GROUP)?.consensus.state;
    // A raise counts once it is committed. The first entry counts at once, since groups may begin together with `main`.
    return state?.configurations.at(Math.max(state.commitIndex, 1)).configuration.appVersion ?? 0;
  };

  /** Keeps what the running groups show, because one of them stops. */
  keep(): void {
    this.#seen = Math.max(this.#seen, this.#ofGroups());
  }

  state(version = 0): void {
    this.#stated = Math.max(this.#stated, version);
  }

  /**
   * The version to store with a new group, so that the choice of `init` or of a caller outlasts a crash before the
   * first election. An inherited version is not stored, because it depends on the builds of the group's members.
   */
  toStore(stated = 0): number {
    const { options, floor } = this.#deps;
    const chosen = this.#ofGroups() === 0 ? options.cluster.initialVersion : undefined;
    return Math.max(floor, stated || (chosen ?? 0));
  }

  #ofGroups(): number {
    const { drivers, options, floor } = this.#deps;
    let version = 0;
    for (const { id, consensus } of drivers.values()) {
      const { configurations, configuration, late } = consensus.state;
      if (configurations.current.index > 0) return configuration.clusterVersion;
      // An initial group is blank only if its bootstrap record names a directory that this host has lost.
      if (late || (isBlank(configuration) && options.groups.has(id))) version = floor;
    }
    return version;
  }
}
