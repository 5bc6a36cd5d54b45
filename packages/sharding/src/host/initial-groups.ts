import {
  groupId,
  type GroupOptions,
  type MemberOption,
  type NewGroupOptions,
  type NodeId,
  RaftError,
  type RaftGroup,
  type RaftHost,
  type RestoreSource,
} from '@lolraft/raft-core';
import { DIRECTORY } from '../directory/directory-app.js';
import { isLaterGroup } from '../directory/shard-map.js';
import type { Warn } from '../group/warnings.js';

export interface InitialGroupsOptions {
  readonly host: RaftHost;
  readonly initial: 'new' | 'existing';
  readonly members: readonly MemberOption[];
  readonly first: string;
  readonly restore: RestoreSource | undefined;
  readonly groupOptions: (group: string) => GroupOptions;
  readonly warn: Warn;
  readonly onTrouble: ((what: string, error: unknown) => void) | undefined;
}

/**
 * Creates the two groups that exist before the map: the first group, and the directory. Only the options of a host
 * bootstrap them. The map never does, because it does not know whether the first group began from a backup.
 * If the first group has run without a directory, `Conversion` bootstraps the directory.
 */
export class InitialGroups {
  readonly #options: InitialGroupsOptions;

  constructor(options: InitialGroupsOptions) {
    this.#options = options;
  }

  /** @returns A function that removes the listeners from the host. @throws {RaftError} */
  async create(): Promise<() => void> {
    const { host, initial, members, first, restore } = this.#options;
    if (this.#lacksOnlyDirectory()) return this.#joinOnRequest();
    if (initial === 'new') {
      if (!this.#hasJoined()) {
        // The directory comes last: it can be created after a crash, while the backup may be gone by then.
        await this.#create(first, members, restore);
        await this.#create(DIRECTORY, members);
      }
      return this.#listenForOlderService();
    }
    const stopListening = this.#joinOnRequest();
    if (members.some(({ id, initialStore }) => id === host.id && initialStore === host.storeId)) {
      await this.#create(DIRECTORY, undefined);
      await this.#create(first, undefined);
    }
    return stopListening;
  }

  /** Whether the host has a part of a sharded service. The first group with members may be a store without shards. */
  #hasJoined(): boolean {
    const { host, first } = this.#options;
    if (this.#group(first)?.configuration.voters.length === 0) return true;
    return hasShardedGroups(host);
  }

  /** Whether the first group is past its bootstrap, and is the only one: as in a store without shards. */
  #lacksOnlyDirectory(): boolean {
    const { host, first } = this.#options;
    const group = this.#group(first);
    if (group === undefined || hasShardedGroups(host)) return false;
    return group.hasBootstrapRecord || !group.isBlank;
  }

  /** Creates either replica when a peer requests it: the directory may need this host's vote before it has any map. */
  #joinOnRequest(): () => void {
    const { host, first, onTrouble } = this.#options;
    return host.events.on('groupMissing', ({ group, state, isBootstrapping }) => {
      // A blank replica could not vote for that peer, nor bootstrap when its host is started as an initial member.
      if (isBootstrapping === true) return;
      if (state !== undefined || (group !== DIRECTORY && group !== first)) return;
      this.#create(group, undefined).catch((error: unknown) => onTrouble?.(`group ${group} of this host`, error));
    });
  }

  /**
   * A peer that is no initial member connects only after the service has grown. So an empty host bootstraps neither
   * group then, even if the peer is a member of neither and cannot refuse the host there.
   */
  #listenForOlderService(): () => void {
    const { host, first } = this.#options;
    const onPeer = (peer: NodeId): void => {
      if (!this.#isInitialMember(peer)) this.cancelBootstrap(peer);
    };
    for (const peer of this.#group(first)?.connectedPeers ?? []) onPeer(peer);
    return host.events.on('peerUp', ({ peer }) => onPeer(peer));
  }

  /** Permanently cancels the automatic bootstrap of both groups, because `peer` belongs to an existing service. */
  cancelBootstrap(peer: NodeId): void {
    const { host, initial, members, first, warn } = this.#options;
    const groups = [first, DIRECTORY].flatMap((id) => this.#group(id) ?? []);
    const hasRecord = groups.some(({ hasBootstrapRecord }) => hasBootstrapRecord);
    if (initial !== 'new' || groups.length < 2 || hasRecord) return;
    for (const group of groups) group.cancelBootstrap(peer);
    // The other initial members may only have been faster, and then their leader takes this host in.
    if (this.#isInitialMember(peer)) return;
    const advice =
      members.length > 1
        ? 'If most initial members have lost their directories, read docs/runbooks/losing-a-majority.md.'
        : "Start it with an empty directory to join (--join, join: true, or initial: 'existing' with endpoints).";
    warn(
      'olderService',
      `${host.id} has an empty data directory, but ${peer} knows it from a service that exists, so it bootstraps ` +
        `nothing. ${advice}`,
    );
  }

  #isInitialMember(peer: NodeId): boolean {
    return this.#options.members.some(({ id }) => id === peer);
  }

  #group(id: string): RaftGroup | undefined {
    return this.#options.host.groups.get(groupId(id));
  }

  async #create(id: string, members: readonly MemberOption[] | undefined, restore?: RestoreSource): Promise<void> {
    const { host, groupOptions } = this.#options;
    if (host.listGroups().some((group) => group.id === id)) return;
    await createReplica(host, id, { ...groupOptions(id), restore }, members);
  }
}

/** Whether the host has, or has had, a group that only a sharded service has. */
export function hasShardedGroups(host: Pick<RaftHost, 'listGroups'>): boolean {
  return host.listGroups().some(({ id }) => id === DIRECTORY || isLaterGroup(id));
}

/**
 * Creates the replica of a group, unless the host has it or has removed it.
 * @param members The initial members, if the host is to bootstrap the group. Undefined for a blank replica.
 * @param replica The number of a blank replica.
 */
export async function createReplica(
  host: Pick<RaftHost, 'createGroup'>,
  id: string,
  options: GroupOptions & Pick<NewGroupOptions, 'clusterVersion'>,
  members: readonly MemberOption[] | undefined,
  replica = 0,
): Promise<void> {
  try {
    const startOptions =
      members === undefined ? ({ initial: 'existing', replica } as const) : ({ initial: 'new', members } as const);
    await host.createGroup(id, { ...options, ...startOptions }, { whileListening: true });
  } catch (error) {
    if (!(error instanceof RaftError) || !['GROUP_REMOVED', 'GROUP_EXISTS'].includes(error.code)) throw error;
  }
}
