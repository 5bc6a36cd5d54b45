import { statedVersionOf } from '../app/app-version.js';
import { isPending } from '../../consensus/identity/auto-bootstrap.js';
import { BLANK_CONFIGURATION } from '../../model/configuration.js';
import {
  AbortedError,
  ClosedError,
  GroupExistsError,
  GroupNotFoundError,
  GroupRemovedError,
  InvalidArgumentError,
} from '../../model/errors.js';
import { crc32c } from '../../model/crc32c.js';
import { DEFAULT_GROUP, groupId, nodeId, type GroupId, type NodeId } from '../../model/ids.js';
import type { ReceivedEnvelope } from '../../model/messages.js';
import { isRemoving, REMOVAL_NOTES } from '../../model/notes.js';
import { hostOfReplica, replicaId } from '../../model/replica-ids.js';
import { storedMemberName } from '../../model/replica-names.js';
import { floorOf, type PeerBuild, type BuildVersions } from '../../model/versions.js';
import type { SnapshotOwner } from '../../ports/snapshots.js';
import type { StoredGroup, StoredState } from '../../ports/storage.js';
import type { PeerIdentity } from '../../ports/transport.js';
import { StoredChecks } from '../comparison/check-entry.js';
import type { DiskWriter } from '../disk/disk-writer.js';
import { bootstrapConfiguration, isBootstrapRecord } from '../bootstrap/bootstrap.js';
import { RaftGroup } from '../group/group.js';
import { GroupDriver } from '../group/group-driver.js';
import {
  prepareNewGroup,
  initialConfigurationOf,
  BootstrapWriter,
  replicaOf,
  type NewGroup,
} from '../bootstrap/group-bootstrap.js';
import type { CheckedHostOptions } from './checked-options.js';
import type { GroupOptions, NewGroupOptions } from './host-options.js';
import type { ConnectedPeer, HostServices } from './host-services.js';
import { KnownVersion } from './known-version.js';
import { MissingGroups } from './missing-groups.js';
import { recoverConsensus } from '../disk/recovery.js';
import type { ReplicaStorage } from '../disk/replica-storage.js';
import { divergedOwnerOf } from '../snapshots/diverged-state.js';
import { rollbackOwnerOf } from '../snapshots/rollback-backup.js';
import { partOwnerOf } from '../snapshots/parts/manifest.js';
import { dateOf } from '../system-clock.js';
import { RemovalDates } from './revocations.js';

/** A group that the storage of a host holds. */
export interface HostedGroup {
  readonly id: GroupId;
  /**
   * - `running`: the replica participates in its group.
   * - `failed`: it has stopped on an error (see `RaftGroup.failure`). `RaftHost.startGroup` tries again.
   * - `stopped`: its data is kept for `RaftHost.startGroup`.
   * - `removing`: it is being removed, and never runs here again.
   */
  readonly state: 'running' | 'failed' | 'stopped' | 'removing';
  /** See `NewGroupOptions.replica`. Absent: 0. */
  readonly replica?: number;
}

export interface GroupCallOptions {
  /**
   * Aborts the call before its next step. Completed steps remain, and `RaftHost.listGroups` shows the state reached.
   */
  readonly signal?: AbortSignal;
  /** @internal `createGroup` resolves while a sole voter still listens for an older cluster. */
  readonly whileListening?: boolean;
  /** @internal `removeGroup` also records the removal of a group that this host does not have. */
  readonly evenIfAbsent?: boolean;
}

/** The dependencies that a host provides to its groups. */
export interface GroupsDeps {
  readonly options: CheckedHostOptions;
  readonly services: HostServices;
  readonly storage: ReplicaStorage;
  readonly disk: DiskWriter;
  readonly build: BuildVersions;
}

function buildOf({ clusterVersionMin, clusterVersionMax, rests = false }: PeerIdentity): PeerBuild {
  return { min: clusterVersionMin, max: clusterVersionMax, rests };
}

/** See `Identity.precedence`. It is 0 for the default group, whose first voter therefore campaigns first. */
function precedenceOf(group: GroupId): number {
  return (checksumOf(group) - checksumOf(DEFAULT_GROUP)) >>> 0;
}

function checksumOf(group: GroupId): number {
  const bytes = new TextEncoder().encode(group);
  return crc32c(bytes, 0, bytes.length);
}

/**
 * The groups of one host, and their life cycle:
 *
 * ```text
 *   create ---> running <--- start, stop ---> stopped
 *                  \                           /
 *                   `------ remove -----------´
 *                              |
 *                  mark the removal in its notes       after a crash, the next start resumes here
 *                              |
 *                  delete its snapshots
 *                              |
 *                  delete all its stored data except the name
 * ```
 *
 * A group name is never reused on a store. A removed replica has lost its votes and acknowledged entries. If the
 * name came back, absent members, delayed messages and clients with old sessions would mistake the new group
 * for the former one (rule 19). So the same group returns only as a new member: a replica with a higher number.
 */
export class HostGroups {
  /** The running and the failed groups. */
  readonly running = new Map<GroupId, RaftGroup>();
  readonly drivers = new Map<GroupId, GroupDriver>();
  readonly #deps: GroupsDeps;
  readonly #identity: { readonly node: NodeId; readonly store: StoredState['store'] };
  /** Stored groups that are not running. The value is undefined if the group has run, and must be reloaded. */
  readonly #stopped = new Map<GroupId, StoredGroup | undefined>();
  readonly #removing = new Map<GroupId, StoredGroup | undefined>();
  readonly #removed: Set<GroupId>;
  readonly #missing: MissingGroups;
  readonly #peers = new Map<NodeId, ConnectedPeer>();
  /** The tail of each group's queue of life-cycle operations, which run one at a time. */
  readonly #changes = new Map<GroupId, Promise<void>>();
  /** Apps that were still busy when their groups were stopped. */
  readonly #abandoned = new WeakSet<object>();
  readonly #bootstrapWriter: BootstrapWriter;
  /** The initial members of the groups in the host's options, if they bootstrap automatically. */
  readonly #initialMembers: readonly NodeId[] | undefined;
  readonly #version: KnownVersion;
  readonly #removalDates = new RemovalDates(() => dateOf(this.#deps.options.clock));
  #listenUntil = 0;
  #isClosed = false;
  #rejectClosed: (error: ClosedError) => void = () => undefined;
  /** Rejects when the host closes, to end the wait for a slow app. */
  readonly #closed = new Promise<never>((_, reject) => {
    this.#rejectClosed = reject;
  });

  constructor(deps: GroupsDeps, stored: StoredState) {
    const { store, removed = [] } = stored;
    this.#closed.catch(() => undefined);
    this.#deps = deps;
    this.#identity = { node: deps.options.id, store };
    this.#removed = new Set(removed);
    const { initial, members } = deps.options;
    this.#initialMembers =
      initial === 'new' && !isBootstrapRecord(members) ? members.map(({ id }) => nodeId(id)) : undefined;
    this.#version = new KnownVersion(
      { options: deps.options, drivers: this.drivers, floor: floorOf(deps.build) },
      stored,
    );
    this.#bootstrapWriter = new BootstrapWriter({ clock: deps.options.clock, storage: deps.storage }, deps.disk);
    this.#missing = new MissingGroups(deps.services.events, (group) => this.#stateOf(group));
  }

  // ---- host life cycle ----

  /** Bootstraps and loads the groups that start with the host. @throws {RaftError} */
  async load({ groups: known }: StoredState): Promise<void> {
    const { options } = this.#deps;
    const stored = new Map(known.map((group) => [group.group, group]));
    const wanted = new Map(options.groups);
    for (const [id, group] of stored) {
      if (isRemoving(group.notes)) this.#removing.set(id, group);
      else if (!wanted.has(id)) {
        const groupOptions = options.storedGroups(id);
        if (groupOptions === undefined) this.#stopped.set(id, group);
        else wanted.set(id, options.checkGroup(id, groupOptions));
      }
    }
    const created: NewGroup[] = [];
    for (const [id, group] of wanted) {
      this.#refuseRemoved(id);
      if (stored.has(id)) continue;
      // A store that has other groups but not this one has lost it, including its votes. Only a fresh store may join.
      if (options.initial === 'existing' && known.length > 0) throw new GroupNotFoundError(id);
      const configuration =
        options.initial === 'existing'
          ? BLANK_CONFIGURATION
          : bootstrapConfiguration(options.members, group.settings, this.#version.toStore());
      created.push(await prepareNewGroup(this.#ownerOf(id), configuration, group, options, true));
    }
    if (created.length > 0) await this.#deps.storage.write(created.map(({ write }) => write));
    for (const { stored: group } of created) stored.set(group.group, group);
    for (const [id, group] of wanted) {
      const own = stored.get(id);
      if (own === undefined) throw new GroupNotFoundError(id);
      this.#add(await this.#load(id, group, own));
    }
  }

  /** Starts all groups and resumes interrupted removals. Called once the host is listening. */
  begin(): void {
    const { clock, transport } = this.#deps.options;
    this.#listenUntil = clock.now() + (transport.capabilities.redialTime ?? 0);
    for (const driver of this.drivers.values()) this.#start(driver);
    for (const id of this.#removing.keys())
      this.#serialize(id, () => this.#finishRemoval(id, {})).catch((error: unknown) => {
        if (!this.#isClosed) this.#deps.services.events.emit('snapshotFailed', { group: id, what: 'delete', error });
      });
  }

  peerUp(peer: PeerIdentity): void {
    this.#removalDates.peerUp(peer);
    const build = buildOf(peer);
    this.#peers.set(peer.node, { identity: peer, build });
    for (const driver of this.drivers.values()) driver.peerUp(peer, build);
  }

  peerDown(peer: NodeId): void {
    this.#peers.delete(peer);
    this.#missing.forget(peer);
    for (const driver of this.drivers.values()) driver.peerDown(peer);
  }

  /** The host of a member, if it is connected. */
  peerOf(member: NodeId): ConnectedPeer | undefined {
    return this.#peers.get(hostOfReplica(member));
  }

  otherCluster(peer: NodeId): void {
    const now = this.#deps.services.now();
    for (const driver of this.drivers.values())
      if (isPending(driver.consensus.state)) driver.step({ type: 'otherCluster', now, peer });
  }

  /** The time until which a group listens before it elects this node as its only voter; 0 if none does. */
  get soleVoterListensUntil(): number {
    const states = [...this.drivers.values()].map(({ consensus }) => consensus.state);
    return states.some((state) => state.isAlone && isPending(state)) ? this.#listenUntil : 0;
  }

  originalRunning(): void {
    const now = this.#deps.services.now();
    for (const driver of this.drivers.values()) driver.step({ type: 'originalRunning', now });
  }

  /** A message for a group that does not run here. It has no effect. */
  missed(group: GroupId, from: NodeId, message: ReceivedEnvelope['message']): void {
    this.#missing.onMessage(group, from, message);
  }

  /** The next message for this group causes `groupMissing` again. */
  reportAgain(group: GroupId): void {
    this.#missing.found(group);
  }

  list(): HostedGroup[] {
    return [...this.running.keys(), ...this.#stopped.keys(), ...this.#removing.keys()].flatMap(
      (id) => this.find(id) ?? [],
    );
  }

  find(id: GroupId): HostedGroup | undefined {
    const state = this.#listedStateOf(id);
    if (state === undefined) return undefined;
    const replica = this.#deps.storage.numberOf(id);
    return replica === 0 ? { id, state } : { id, state, replica };
  }

  #listedStateOf(id: GroupId): HostedGroup['state'] | undefined {
    const running = this.running.get(id);
    if (running !== undefined) return running.failure === undefined ? 'running' : 'failed';
    if (this.#stopped.has(id)) return 'stopped';
    return this.#removing.has(id) ? 'removing' : undefined;
  }

  removedReplica(id: GroupId): number | undefined {
    return this.#stateOf(id) === 'removed' ? this.#deps.storage.numberOf(id) : undefined;
  }

  /** The stopped groups, except those that are in `#stopped` only while they are created, started or removed. */
  listStopped(): GroupId[] {
    return [...this.#stopped.keys()].filter((id) => !this.#changes.has(id));
  }

  /** Stops all groups and aborts their pending operations. */
  close(): void {
    this.#isClosed = true;
    this.#rejectClosed(new ClosedError('the node'));
    for (const driver of this.drivers.values()) driver.stop(new ClosedError('the node'));
  }

  /** Resolves when all pending operations have ended. Call only after `close`. */
  async ended(): Promise<void> {
    await Promise.all(this.#changes.values());
  }

  // ---- operations on one group ----

  create(name: string, groupOptions: NewGroupOptions, call: GroupCallOptions): Promise<RaftGroup> {
    const id = groupId(name);
    return this.#serialize(id, async () => {
      const { options } = this.#deps;
      const group = options.checkGroup(id, groupOptions);
      const version = this.#version.toStore(groupOptions.clusterVersion);
      const configuration = initialConfigurationOf(id, groupOptions, options, group.settings, version);
      const replica = replicaOf(id, groupOptions, options.id);
      const former = this.#deps.storage.numberOf(id);
      if (replica <= former) this.#refuseRemoved(id);
      if (this.running.has(id) || this.#stopped.has(id))
        throw new GroupExistsError(
          replica > former
            ? `group ${id} is on this host already, as replica ${former}: remove that before replica ${replica} joins`
            : `group ${id} is on this host already: if it does not run, start it`,
        );
      if (this.#removing.has(id)) await this.#finishRemoval(id, call);
      const { write, stored } = await prepareNewGroup(this.#ownerOf(id, replica), configuration, group, options);
      this.#throwIfCancelled(call);
      this.#deps.storage.setNumber(id, replica);
      try {
        await this.#bootstrapWriter.write(write);
      } catch (error) {
        this.#deps.storage.setNumber(id, former);
        throw error;
      }
      this.#version.state(groupOptions.clusterVersion);
      this.#removed.delete(id);
      this.#stopped.set(id, stored);
      return this.#run(id, group, call);
    });
  }

  start(name: string, groupOptions: GroupOptions, call: GroupCallOptions): Promise<RaftGroup> {
    const id = groupId(name);
    return this.#serialize(id, async () => {
      const group = this.#deps.options.checkGroup(id, groupOptions);
      this.#refuseRemoved(id);
      const driver = this.drivers.get(id);
      if (driver !== undefined) {
        if (driver.failure === undefined) throw new GroupExistsError(`group ${id} runs on this host already`);
        await this.#unload(driver);
      }
      return this.#run(id, group, call);
    });
  }

  stop(name: string): Promise<void> {
    const id = groupId(name);
    return this.#serialize(id, async () => {
      const driver = this.drivers.get(id);
      if (driver !== undefined) await this.#stopGracefully(driver);
      else if (!this.#stopped.has(id)) throw new GroupNotFoundError(id);
    });
  }

  /** @throws {GroupNotFoundError} */
  driverOf(name: string): GroupDriver {
    const driver = this.drivers.get(groupId(name));
    if (driver === undefined) throw new GroupNotFoundError(groupId(name));
    return driver;
  }

  remove(name: string, call: GroupCallOptions): Promise<void> {
    const id = groupId(name);
    return this.#serialize(id, async () => {
      if (this.#removed.has(id)) return;
      const driver = this.drivers.get(id);
      if (driver !== undefined) await this.#stopGracefully(driver);
      if (this.#stopped.has(id)) {
        this.#throwIfCancelled(call);
        await this.#deps.disk.exclusively(() => this.#deps.storage.write([{ group: id, notes: REMOVAL_NOTES }]));
        this.#removing.set(id, this.#stopped.get(id));
        this.#stopped.delete(id);
      }
      if (!this.#removing.has(id) && call.evenIfAbsent !== true) throw new GroupNotFoundError(id);
      await this.#finishRemoval(id, call);
    });
  }

  // ---- internals ----

  async #run(id: GroupId, options: GroupOptions, call: GroupCallOptions): Promise<RaftGroup> {
    if (!this.#stopped.has(id)) throw new GroupNotFoundError(id);
    if (this.#abandoned.has(options.app))
      throw new InvalidArgumentError(`the app of group ${id} was still busy when it was stopped: give it a new one`);
    const stored = this.#stopped.get(id) ?? (await this.#readStored(id));
    const driver = await this.#load(id, options, stored, call);
    this.#stopped.delete(id);
    const group = this.#add(driver);
    this.#start(driver);
    for (const { identity, build } of this.#peers.values()) driver.peerUp(identity, build);
    const { failure } = this.#deps.disk;
    if (failure !== undefined) driver.stop(failure);
    this.#missing.found(id);
    this.#deps.services.events.emit('groupChanged', { group: id, change: 'started' });
    return group;
  }

  async #readStored(id: GroupId): Promise<StoredGroup> {
    const { storage, options } = this.#deps;
    if (options.storage.loadGroup === undefined)
      throw new InvalidArgumentError(`this storage has no loadGroup: group ${id} starts again with its host`);
    const stored = await this.#deps.disk.exclusively(() => storage.loadGroup(id));
    if (stored === undefined) throw new GroupNotFoundError(id);
    return stored;
  }

  async #load(
    id: GroupId,
    options: GroupOptions,
    stored: StoredGroup,
    call: GroupCallOptions = {},
  ): Promise<GroupDriver> {
    const { clock, snapshots, consensus: settings } = this.#deps.options;
    if (stored.snapshot.tag === undefined) {
      const installing = options.app.install(undefined);
      if (installing !== undefined) await Promise.race([Promise.resolve(installing), this.#closed]);
    } else if (snapshots === undefined)
      throw new InvalidArgumentError(`group ${id} has a snapshot, and the host has no snapshot store to read it from`);
    // List the fields instead of spreading, which would give each object its own hidden class.
    const { store } = this.#identity;
    const { build, storage } = this.#deps;
    const replica = storage.numberOf(id);
    const node = replicaId(this.#identity.node, replica);
    const initialMembers = replica === 0 && this.#deps.options.groups.has(id) ? this.#initialMembers : undefined;
    const commandAfterRestore = options.app.commandAfterRestore?.bind(options.app);
    const checks = new StoredChecks();
    const consensus = await recoverConsensus(
      storage,
      stored,
      {
        node,
        store,
        realm: snapshots?.realm,
        build,
        precedence: precedenceOf(id),
        initialMembers,
        clusterVersion: this.#version.get,
        appVersion: statedVersionOf(options.app),
        firstAppVersion: this.#deps.options.groups.has(id) ? undefined : this.#version.ofMainApp,
        commandAfterRestore,
        restoreNeedsState: options.app.previewLog !== undefined,
        date: this.#removalDates.of,
        autoRenew: this.#deps.options.autoRenew,
      },
      settings,
      this.#deps.services.limits.maxReadBytes,
      Math.floor(clock.random() * 0x1_0000_0000),
      () => clock.now(),
      () => {
        this.#throwIfCancelled(call);
      },
      (batch) => {
        checks.add(batch);
        options.app.previewLog?.(batch);
      },
    );
    this.#throwIfCancelled(call);
    return new GroupDriver(id, this.#deps.services, options, consensus, checks);
  }

  #add(driver: GroupDriver): RaftGroup {
    const group = new RaftGroup(driver, this.#end);
    this.drivers.set(driver.id, driver);
    this.running.set(driver.id, group);
    return group;
  }

  #start(driver: GroupDriver): void {
    driver.start();
    const now = this.#deps.services.now();
    if (now < this.#listenUntil) driver.step({ type: 'listening', now, until: this.#listenUntil });
    this.#deps.services.turns.add(driver);
  }

  /** Stops a group gracefully. Idempotent, and safe to call after the group has failed or the host has closed. */
  readonly #end = async (driver: GroupDriver): Promise<void> => {
    const { id } = driver;
    if (!this.#isClosed)
      await this.#serialize(id, async () => {
        if (this.drivers.get(id) === driver) await this.#stopGracefully(driver);
      });
  };

  /** Transfers leadership first, so that the other members need not wait for an election timeout. */
  async #stopGracefully(driver: GroupDriver): Promise<void> {
    if (driver.failure === undefined) {
      await driver.handover.run('stop');
      await driver.rest();
    }
    await this.#unload(driver);
  }

  /** Stops the group, and resolves when all its work, including disk I/O, has ended. */
  async #unload(driver: GroupDriver): Promise<void> {
    const { id } = driver;
    driver.stop(new ClosedError(`group ${id}`));
    // The next two calls repeat those of `stop`, which does nothing for a group that has already failed.
    this.#deps.services.dropWrites(id);
    this.#deps.services.contactsChanged(id, []);
    if (driver.applier.busy) this.#abandoned.add(driver.applier.app);
    this.#deps.services.turns.delete(driver);
    this.#version.keep();
    this.drivers.delete(id);
    this.running.delete(id);
    this.#stopped.set(id, undefined);
    this.#deps.services.events.emit('groupChanged', { group: id, change: 'stopped' });
    await driver.ended();
    await this.#deps.disk.exclusively(async () => undefined);
  }

  async #finishRemoval(id: GroupId, call: GroupCallOptions): Promise<void> {
    const { storage } = this.#deps;
    const { snapshots } = this.#deps.options;
    if (snapshots !== undefined) {
      const own = this.#ownerOf(id);
      for (const owner of [own, divergedOwnerOf(own), rollbackOwnerOf(own), partOwnerOf(own)])
        for await (const { tag } of snapshots.list(owner)) {
          this.#throwIfCancelled(call);
          await snapshots.delete(owner, tag);
        }
    } else if (this.#removing.get(id)?.snapshot.tag !== undefined)
      throw new InvalidArgumentError(
        `group ${id} has snapshots that go with it: start the host with its snapshot store, and remove the group again`,
      );
    this.#throwIfCancelled(call);
    await this.#deps.disk.exclusively(() => storage.removeGroup(id));
    this.#removing.delete(id);
    this.#removed.add(id);
    this.#deps.services.events.emit('groupChanged', { group: id, change: 'removed' });
  }

  #ownerOf(group: GroupId, replica = this.#deps.storage.numberOf(group)): SnapshotOwner {
    const { node, store } = this.#identity;
    return { cluster: this.#deps.services.clusterId, group, node: storedMemberName(replicaId(node, replica)), store };
  }

  #stateOf(id: GroupId): 'stopped' | 'removed' | undefined {
    if (this.#removed.has(id) || this.#removing.has(id)) return 'removed';
    return this.#stopped.has(id) ? 'stopped' : undefined;
  }

  #refuseRemoved(id: GroupId): void {
    if (this.#stateOf(id) === 'removed') throw new GroupRemovedError(id, this.#deps.storage.numberOf(id));
  }

  #throwIfCancelled({ signal }: GroupCallOptions): void {
    if (this.#isClosed) throw new ClosedError('the node');
    if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
  }

  #serialize<T>(id: GroupId, change: () => Promise<T>): Promise<T> {
    if (this.#isClosed) return Promise.reject(new ClosedError('the node'));
    const done = (this.#changes.get(id) ?? Promise.resolve()).then(() => {
      this.#throwIfCancelled({});
      return change();
    });
    const cleanUp = (): void => {
      if (this.#changes.get(id) === tail) this.#changes.delete(id);
    };
    const tail: Promise<void> = done.then(cleanUp, cleanUp);
    this.#changes.set(id, tail);
    return done;
  }
}
