import {
  type Clock,
  type Configuration,
  groupId,
  type MaybePromise,
  RaftError,
  type RaftGroup,
  type RaftHost,
  StoreRefusedError,
  UnavailableError,
} from '@lolraft/raft-core';
import { because, isRevocation, withDefaults, drawHex128, waitFor } from '@lolraft/raft-core/internal';
import { OtherMapError } from '../client/errors.js';
import { type Inherited, INHERITED_SINCE } from '../backup/inherited.js';
import type { DirectoryClient } from '../client/directory-client.js';
import type { HostsChange } from '../directory/changes.js';
import { directoryCodec } from '../directory/directory-app.js';
import type { ShardPolicy } from '../directory/policy.js';
import { isForgottenStore, isRemovedHost, type ShardMap } from '../directory/shard-map.js';
import type { Warn } from '../group/warnings.js';
import type { Key } from '../keys/key-range.js';
import { COORDINATOR_TIMES, type CoordinatorTimes } from '../moves/move-coordinator.js';
import type { HostReport, Reports } from '../survey/reports.js';
import type { HostNote } from './host-note.js';
import type { LocalReplicas } from './local-replicas.js';

export interface HostAgentOptions {
  readonly host: Pick<RaftHost, 'id' | 'address' | 'storeId' | 'clusterId' | 'groups' | 'stopGroup' | 'copyGuard'>;
  readonly directory: DirectoryClient;
  readonly note: HostNote;
  readonly replicas: Pick<LocalReplicas, 'follow' | 'close'>;
  /** Gets each map of this service that the host reads. */
  readonly onMap: (map: ShardMap) => void;
  /** Fetches the report of the process at the address that the map has for this host. */
  readonly fetchRegistered: (map: ShardMap) => Promise<Reports[string]>;
  readonly warn: Warn;
  /** The initial contents of the map. */
  readonly bootstrap: {
    readonly group: string;
    readonly directory: string;
    readonly replicas: () => MaybePromise<number>;
    /** The initial split keys. */
    readonly cuts?: () => MaybePromise<readonly Key[]>;
    /** Whether the first group has staged shards. It is called after `cuts`. */
    readonly isRestoring?: () => boolean;
    /** What a restored backup has of its map. It is called after `cuts`. */
    readonly inherited?: () => Inherited | undefined;
  };
  /** Whether this host's replica has applied the creation of the map. Then it can set the initial policy too. */
  readonly hasAppliedBootstrap: () => boolean;
  /** The policy of a new service. */
  readonly policy?: Partial<ShardPolicy> | undefined;
  readonly zone?: string;
  readonly clock: Clock;
  readonly times: Partial<CoordinatorTimes>;
  readonly onTrouble?: (what: string, error: unknown) => void;
}

/** Polls the map for a host, keeps the host's record in it current, and bootstraps the map of a new service. */
export class HostAgent {
  readonly #options: HostAgentOptions;
  readonly #end = new AbortController();
  #conflict: string | undefined;
  #removal: string | undefined;
  #otherCluster: string | undefined;
  #notAdded: string | undefined;
  /**
   * Why this host is refused as a duplicate. It stays set until the host restarts. Otherwise this process could take
   * over while the original restarts.
   */
  #duplicate: string | undefined;
  #running: Promise<void> | undefined;
  #confirmedAt = Number.NEGATIVE_INFINITY;

  constructor(options: HostAgentOptions) {
    this.#options = options;
  }

  /** A readable reason why the host does not follow the map. */
  get problem(): string | undefined {
    return this.#conflict ?? this.refusal;
  }

  /** A readable reason why the host is not part of the service. */
  get refusal(): string | undefined {
    return this.#exclusion ?? this.#otherCluster ?? this.#duplicate ?? this.#removal ?? this.#notAdded;
  }

  /** Set if the host only waits to be added. */
  get joining(): HostReport['joining'] {
    return this.#notAdded !== undefined && this.problem === this.#notAdded ? { zone: this.#options.zone } : undefined;
  }

  /** The time of the clock at which the directory last responded with the map of this host. */
  get confirmedAt(): number {
    return this.#confirmedAt;
  }

  start(): void {
    this.#running ??= this.#run();
  }

  async #run(): Promise<void> {
    const { clock, directory, times, onTrouble } = this.#options;
    await this.#checkFormerAddress().catch((error: unknown) => onTrouble?.('the address of this host', error));
    while (!this.#isClosed()) {
      try {
        await this.#resumeGeneration();
        await this.#followMap(await directory.read().catch(otherMap));
      } catch (error) {
        this.#noteRevocation(error);
        if (!this.#isClosed()) onTrouble?.('the groups of this host', error);
      }
      await waitFor(clock, times.interval ?? COORDINATOR_TIMES.interval, this.#end.signal);
    }
  }

  /**
   * A host at a new address serves no call until it has looked for its original at the stored one. Its map would lead
   * clients there, and it may share no group with a host that could refuse it.
   */
  async #checkFormerAddress(): Promise<void> {
    const { host, note, directory, bootstrap } = this.#options;
    const stored = note.completeMap(directory.known);
    const former = stored.hosts[host.id]?.address;
    if (former === undefined || former === host.address) return;
    const waits = new UnavailableError(`${host.id} looks for its original at ${former}`, 'not_applied');
    const serve = host.copyGuard.refuse(waits);
    // The note may be older than the first map, and name no host of the directory. The survey needs one.
    const hosts = { [host.id]: { address: former, store: host.storeId } };
    const groups = { [bootstrap.directory]: { founders: [], hosts: [host.id], left: [] } };
    await this.#refuseDuplicate({ ...stored, hosts, groups, directory: bootstrap.directory }).finally(serve);
  }

  /** Records a revoked certificate as a removal. With TLS, a removed host cannot read its removal in the map. */
  #noteRevocation(error: unknown): void {
    const { host, warn } = this.#options;
    if (!(error instanceof RaftError) || !isRevocation(error, host.id)) return;
    this.#removal = error.message;
    warn('revoked', error.message);
  }

  /**
   * Reads the generation from the directory that this host leads. A recovery may be interrupted just after it has
   * forced the directory on this host, before any host knows the new generation.
   */
  async #resumeGeneration(): Promise<void> {
    const { note } = this.#options;
    const own = this.#ownDirectory;
    if (own?.isLeader !== true || note.generations.inspectedFor.every((each) => each <= note.generation)) return;
    const { value } = await own.read(directoryCodec.query.encode({}), { level: 'local' });
    await this.stopIfExcluded(directoryCodec.answer.decode(value)?.generation);
  }

  async #followMap(map: ShardMap): Promise<void> {
    const { host, note, replicas } = this.#options;
    this.#conflict = note.conflictWith(map);
    if (this.#conflict !== undefined) throw new RaftError('IDENTITY_MISMATCH', this.#conflict);
    this.#confirmedAt = this.#options.clock.now();
    await this.stopIfExcluded(map.generation);
    if (this.#exclusion !== undefined) throw new RaftError('IDENTITY_MISMATCH', this.#exclusion);
    this.#otherCluster = undefined;
    this.#removal = removalOf(map, host);
    if (this.#removal === undefined) await this.#refuseDuplicate(map);
    else this.#options.warn('removed', this.#removal);
    await note.record(map, this.#options.hasAppliedBootstrap());
    if (map.epoch === 0) {
      await this.#createMap();
      return;
    }
    this.#options.onMap(map);
    replicas.follow(map);
    if (this.#removal !== undefined) throw new RaftError('REMOVED', this.#removal);
    await this.#join(map);
    await this.#completeMap(map);
  }

  /**
   * Stops all groups, and deletes nothing, if this host has missed a recovery of the directory.
   * @param generation Must come from a map with the same id as this host's map.
   */
  async stopIfExcluded(generation = 0): Promise<void> {
    const { note, warn } = this.#options;
    try {
      await note.learnGeneration(generation);
    } finally {
      if (this.#exclusion !== undefined) {
        warn('excluded', this.#exclusion);
        await this.#stopGroups();
      }
    }
  }

  async #stopGroups(): Promise<void> {
    const { host, replicas } = this.#options;
    // A change of replicas may wait long for a leader, and may start a group before it ends.
    const stopAll = (): Promise<unknown> => Promise.all([...host.groups.keys()].map((id) => host.stopGroup(id)));
    await Promise.all([replicas.close(), stopAll()]);
    await stopAll();
  }

  get #exclusion(): string | undefined {
    const { host, note } = this.#options;
    if (!note.isExcluded) return undefined;
    return (
      `the service was recovered without ${host.id}, so ${host.id} stops its groups and takes no part. ITS DATA ` +
      'DIRECTORY MAY HAVE WRITES THAT THE SERVICE LACKS: read "Excluded hosts" in docs/runbooks/losing-a-majority.md'
    );
  }

  /** Handles an endpoint with another cluster id. A host that has never read a map takes it for its own service. */
  foundOtherCluster(cluster: string): void {
    const { host, note, warn } = this.#options;
    if (note.hasSeenMap) return;
    this.#otherCluster =
      `the service has the cluster id ${cluster}, but ${host.id} has ${host.clusterId}, so it takes no part. ` +
      'The id depends on the name, the token, the initial members and a restored backup, with the build and, for kvs, ' +
      'the --shards that read it. To join, start it with ' +
      `an empty data directory and --join (join: true), or with initial: 'existing' and cluster: { id: '${cluster}' }`;
    warn('otherCluster', this.#otherCluster);
  }

  /** @throws {RaftError} if another process runs with this host's id, and with the store that the map has for it. */
  async #refuseDuplicate(map: ShardMap): Promise<void> {
    this.#duplicate ??= await this.#findOriginal(map);
    if (this.#duplicate === undefined) return;
    this.#options.host.copyGuard.refuse(because('RUNNING_COPY', new StoreRefusedError(this.#duplicate)));
    // A copy would lead each group that has no other member, and acknowledge writes that the service never gets.
    await this.#stopGroups();
    this.#options.warn('duplicate', this.#duplicate);
    throw new RaftError('IDENTITY_MISMATCH', this.#duplicate);
  }

  async #findOriginal(map: ShardMap): Promise<string | undefined> {
    const { host, fetchRegistered } = this.#options;
    const known = Object.hasOwn(map.hosts, host.id) ? map.hosts[host.id] : undefined;
    if (known === undefined) return undefined;
    if ((known.store ?? host.storeId) === host.storeId && known.address === host.address) return undefined;
    const report = await fetchRegistered(map);
    if ('failure' in report || report.store !== (known.store ?? report.store)) return undefined;
    // The former address may still lead to this process. A copy of the data directory has the same store.
    if (report.store === host.storeId && report.address === host.address) return undefined;
    return (
      `another ${host.id} runs at ${known.address} with the data directory that the service knows, so this one is ` +
      'refused. Stop it, or give it another id. To replace the other one, stop that and restart this one. To try ' +
      'out a copy, make it a cluster of its own with "raftctl recover"'
    );
  }

  /**
   * Gives the map its id, and a new service its policy. A service from before policies stays paused until its
   * administrator sets one, so that an upgrade moves no replica.
   */
  async #completeMap(map: ShardMap): Promise<void> {
    const { directory, note, policy, clock } = this.#options;
    if (map.id !== undefined) {
      if (map.policy === undefined && note.isNewService)
        await directory.change({
          type: 'configure',
          policy: withDefaults<Partial<ShardPolicy>>({ automatic: true }, policy),
          unlessSet: true,
        });
    } else if (this.#ledDirectory !== undefined)
      await directory.change({ type: 'identify', id: drawHex128(() => clock.random()) });
  }

  get #ownDirectory(): RaftGroup | undefined {
    const { host, bootstrap } = this.#options;
    return host.groups.get(groupId(bootstrap.directory));
  }

  /** The configuration of the directory, if this host leads it. */
  get #ledDirectory(): Configuration | undefined {
    const own = this.#ownDirectory;
    return own?.isLeader === true ? own.configuration : undefined;
  }

  /** The leader of the directory creates the map, from its members and the stores that they are bound to. */
  async #createMap(): Promise<void> {
    const { directory, bootstrap } = this.#options;
    const configuration = this.#ledDirectory;
    if (configuration === undefined) return;
    const { voters } = configuration;
    const hosts = voters.map(({ id, address }) => ({ id, address }));
    const change: HostsChange = {
      type: 'found',
      ...bootstrap,
      hosts,
      replicas: await bootstrap.replicas(),
      cuts: await bootstrap.cuts?.(),
      isRestoring: bootstrap.isRestoring?.() === true || undefined,
      inherited: this.#inherited(configuration),
    };
    const stores = Object.fromEntries(voters.flatMap(({ id, store }) => (store === undefined ? [] : [[id, store]])));
    await directory.change({ type: 'withStores', change, stores });
  }

  #inherited({ clusterVersion }: Configuration): Inherited | undefined {
    const { bootstrap, warn } = this.#options;
    const inherited = bootstrap.inherited?.();
    if (inherited === undefined || clusterVersion >= INHERITED_SINCE) return inherited;
    warn(
      'inherited',
      `the service begins with cluster version ${clusterVersion}, so it lacks the policy and the revoked ` +
        'certificates of its backup. Set the policy again, and change the authority if a key was stolen',
    );
    return undefined;
  }

  /** Registers this host. A certificate alone makes no member, so a new host without a token waits for an admin. */
  async #join(map: ShardMap): Promise<void> {
    const { host, warn } = this.#options;
    try {
      await this.#register(map);
      this.#notAdded = undefined;
    } catch (error) {
      if (error instanceof RaftError && error.code === 'PERMISSION_DENIED' && !Object.hasOwn(map.hosts, host.id)) {
        this.#notAdded = `${host.id} is no host of the service yet: run "raftctl add ${host.id} ${host.address}"`;
        warn('notAdded', this.#notAdded);
      }
      throw error;
    }
  }

  async #register(map: ShardMap): Promise<void> {
    const { host, directory, zone } = this.#options;
    const known = map.hosts[host.id];
    const change: HostsChange = { type: 'host', id: host.id, address: host.address, zone };
    if (known?.store !== host.storeId)
      try {
        await directory.change({ type: 'withStores', change, stores: { [host.id]: host.storeId } });
        return;
      } catch (error) {
        // A leader of 0.4.0 may be below the cluster version floor. It takes the host without its store, which a
        // later attempt adds.
        if (!(error instanceof RaftError) || error.code !== 'CLUSTER_VERSION') throw error;
      }
    if (known?.address !== host.address || known.zone !== zone) await directory.change(change);
  }

  #isClosed(): boolean {
    return this.#end.signal.aborted;
  }

  /** Stops the loop, and waits for the current step. */
  async close(): Promise<void> {
    this.#end.abort();
    await Promise.all([this.#running, this.#options.replicas.close()]);
  }
}

/** What the operator of a removed host should do. Undefined if the host may take part. */
function removalOf(map: ShardMap, { id, address, storeId }: HostAgentOptions['host']): string | undefined {
  const add = isRemovedHost(map, id) ? ` after "raftctl add ${id} ${address}"` : '';
  if (isForgottenStore(map, storeId))
    return `${id} was removed from the service: stop it. With an empty data directory, it joins again${add}`;
  return add === '' ? undefined : `a host with the name ${id} was removed from the service: this one joins${add}`;
}

/** Returns the map of an `OtherMapError`. The host has to see that map, to report the conflict with its own. */
function otherMap(error: unknown): ShardMap {
  if (error instanceof OtherMapError) return error.map;
  throw error;
}
