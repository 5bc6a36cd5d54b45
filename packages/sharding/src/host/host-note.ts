import type { Member, RaftHost } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { DIRECTORY } from '../directory/directory-app.js';
import { groupOf, isLaterGroup, type ShardHostRecord, type ShardMap, UNKNOWN_GROUP } from '../directory/shard-map.js';
import { type HostGenerations, isExcludedBy } from '../recovery/generations.js';

/** The size limit of the ids and addresses in a note, as JSON within JSON. A host can store about 2,500 bytes. */
const HOST_BYTES = 2_100;

/**
 * How far the stored epoch may lag. A recovery must exceed all epochs that survivors have seen, but a write for each
 * epoch would cost too much.
 */
const EPOCH_LAG = 1_000;

/** The maximum number of recovery attempts in a note. */
const MAX_INSPECTIONS = 4;

type KnownHost = readonly [id: string, address: string];

/** The note, stored as JSON in the data directory. */
interface Stored {
  readonly map?: string | undefined;
  /** The host has seen the service without a map, and the map has no policy yet. */
  readonly isNewService?: true | undefined;
  /** As in the last map that the host has seen. After a restart, its shards run before it reads the map again. */
  readonly isRestoring?: true | undefined;
  /** Hosts of the map, those of the directory first. */
  readonly hosts?: readonly KnownHost[];
  /** How many of `hosts` have the directory. */
  readonly directoryHosts?: number;
  /** An epoch in which the map had these hosts. It is less than `EPOCH_LAG` behind the last one that was seen. */
  readonly epoch?: number;
  /** See `HostGenerations`. */
  readonly generation?: number | undefined;
  readonly inspectedFor?: readonly number[] | undefined;
  readonly isExcluded?: true | undefined;
}

type NotingHost = Pick<RaftHost, 'id' | 'storeId' | 'note' | 'writeNote' | 'groups' | 'listGroups'>;

/** A host's stored record of its service: which map it follows, and where other hosts are. */
export class HostNote {
  readonly #host: NotingHost;
  #stored: Stored;

  constructor(host: NotingHost) {
    this.#host = host;
    this.#stored = JSON.parse(host.note ?? '{}') as Stored;
  }

  /** The id of the map that the host follows. */
  get mapId(): string | undefined {
    return this.#stored.map;
  }

  get isNewService(): boolean {
    return this.#stored.isNewService === true;
  }

  get isRestoring(): boolean {
    return this.#stored.isRestoring === true;
  }

  get hasSeenMap(): boolean {
    return this.knownHosts.ids.length > 0;
  }

  /** The hosts of the last map that the host has seen, as many as fit, and an epoch in which the map had them. */
  get knownHosts(): { readonly epoch: number; readonly ids: readonly string[] } {
    const { epoch = 0, hosts = [] } = this.#stored;
    return { epoch, ids: hosts.map(([id]) => id) };
  }

  /** See `HostGenerations.latest`. */
  get generation(): number {
    return this.#stored.generation ?? 0;
  }

  get generations(): HostGenerations {
    const { inspectedFor = [] } = this.#stored;
    const hasReplicas = this.hasSeenMap && this.#host.listGroups().length > 0;
    return { latest: this.generation, inspectedFor, hasReplicas, isExcluded: this.isExcluded };
  }

  /** Whether the host has missed a recovery of the directory. Its replicas never run again, and are never deleted. */
  get isExcluded(): boolean {
    return this.#stored.isExcluded === true;
  }

  /** A recovery calls this on all survivors before it begins the generation. @throws {RaftError} if the disk fails. */
  async enterGeneration(generation: number): Promise<void> {
    await this.#write({ inspectedFor: [...this.generations.inspectedFor, generation].slice(-MAX_INSPECTIONS) });
  }

  /**
   * Stores that a generation has begun, and whether it excludes this host.
   * @throws {RaftError} if the disk fails. The host then knows both until it restarts.
   */
  async learnGeneration(generation: number): Promise<void> {
    if (generation <= this.generation) return;
    await this.#write({ generation, isExcluded: isExcludedBy(this.generations, generation) || undefined });
  }

  /** The addresses in the note, and those of the voters of the host's groups. Its configured peers may be gone. */
  get addresses(): string[] {
    const stored = (this.#stored.hosts ?? []).map(([, address]) => address);
    return [...new Set([...stored, ...this.#voters.map(({ address }) => address)])];
  }

  get #voters(): Member[] {
    return [...this.#host.groups.values()].flatMap(({ configuration }) => configuration.voters);
  }

  /** Adds the hosts that an old or empty map lacks, so that a survey reaches them. See `inferMap`. */
  completeMap(map: ShardMap): ShardMap {
    const { map: id, generation, epoch = 0, hosts: noted = [], directoryHosts = map.replicas } = this.#stored;
    const hosts: Record<string, ShardHostRecord> = { ...map.hosts };
    if (epoch > map.epoch) for (const [host, address] of noted) hosts[host] = { ...hosts[host], address };
    for (const voter of this.#voters) hosts[hostOfReplica(voter.id)] ??= { address: voter.address };
    if (map.epoch > 0) return { ...map, hosts };
    const directory = { founders: [], hosts: this.knownHosts.ids.slice(0, directoryHosts), left: [] };
    const shards = [{ from: '', group: UNKNOWN_GROUP }];
    const groups = { [DIRECTORY]: directory };
    return { ...map, id, generation, epoch, hosts, groups, shards, directory: DIRECTORY, replicas: directoryHosts };
  }

  /**
   * Why the map is not that of this data directory; undefined if it is. If the hosts of the directory lose their disks,
   * the automatic bootstrap gives them a second map under the same cluster id.
   */
  conflictWith(map: ShardMap): string | undefined {
    const { id } = this.#host;
    const own = this.#stored.map;
    if (own === undefined ? this.#fits(map) : map.id === own) return undefined;
    return (
      `the data directory of ${id} belongs to another map of shards${own === undefined ? '' : ` (${own})`} than the ` +
      `directory has now. So ${id} creates and deletes nothing. It may have the last copy of some shards: remove no ` +
      'data directory, and read docs/runbooks/losing-a-majority.md'
    );
  }

  /** For a note without a map id: if the host has shards, their map must know the host. */
  #fits(map: ShardMap): boolean {
    const { id, storeId, groups } = this.#host;
    // The map that the host has followed was still without an id. One with an id is that map only if it has this store.
    const hasData = [...groups.values()].some(({ isSeated }) => isSeated);
    if (map.id !== undefined && this.hasSeenMap && hasData)
      return Object.hasOwn(map.hosts, id) && (map.hosts[id]?.store ?? storeId) === storeId;
    if (Object.hasOwn(map.hosts, id) || Object.values(map.groups).some(({ left }) => left.includes(id))) return true;
    return !this.#host.listGroups().some((group) => isLaterGroup(group.id));
  }

  /** Call it only with a map that has no conflict. @throws {RaftError} if the disk fails. */
  async record(map: ShardMap, hasAppliedBootstrap = false): Promise<void> {
    const isNewService = map.epoch === 0 || ((this.isNewService || hasAppliedBootstrap) && map.policy === undefined);
    const hosts = hostsToNote(map);
    const noted = this.knownHosts.epoch;
    const isCurrent = JSON.stringify(hosts) === JSON.stringify(this.#stored.hosts) && map.epoch - noted < EPOCH_LAG;
    const epoch = isCurrent ? noted : map.epoch;
    const directoryHosts = groupOf(map, map.directory ?? '')?.hosts.length ?? 0;
    await this.#write({
      map: map.id,
      isNewService: isNewService || undefined,
      isRestoring: map.isRestoring,
      hosts,
      directoryHosts,
      epoch,
    });
  }

  async #write(changes: Stored): Promise<void> {
    const next = { ...this.#stored, ...changes };
    const text = JSON.stringify(next);
    if (text === JSON.stringify(this.#stored)) return;
    // On a full disk this update fails only once, so that the host can still delete obsolete replicas.
    this.#stored = next;
    await this.#host.writeNote(text);
  }
}

function hostsToNote(map: ShardMap): KnownHost[] {
  const ids = new Set([...(groupOf(map, map.directory ?? '')?.hosts ?? []), ...Object.keys(map.hosts)]);
  let bytes = 0;
  return [...ids]
    .flatMap((id): KnownHost[] => (map.hosts[id] === undefined ? [] : [[id, map.hosts[id].address]]))
    .filter((host) => (bytes += new TextEncoder().encode(JSON.stringify(JSON.stringify(host))).length) <= HOST_BYTES);
}
