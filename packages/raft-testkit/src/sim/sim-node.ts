import {
  BUILD_VERSIONS,
  type CompactionOptions,
  type ConsensusOptions,
  type ConsensusState,
  type GroupId,
  type FoundingSettings,
  type HostLimits,
  type HostOptions,
  type MemberOption,
  type NewGroupOptions,
  nodeId,
  type NodeId,
  RaftError,
  type MountedService,
  RaftHost,
  StorageFullError,
  type RaftApp,
  type RaftGroup,
  type VersionRange,
} from '@lolraft/raft-core';
import { numberOfReplica } from '@lolraft/raft-core/internal';
import { GroupWatch, type ImageOf } from './checks/group-watch.js';
import type { Ledger } from './checks/ledger.js';
import { OutvotedWatch } from './checks/repair-watch.js';
import type { SimCalls } from './calls.js';
import type { Kernel } from './kernel.js';
import { SimProcess, type ProcessSettings } from './process.js';
import { SimApp, type AppWatcher } from './sim-app.js';
import { clockOf, type ClockSettings, type SimClock } from './sim-clock.js';
import { ServingTransport } from './serving-transport.js';
import type { SimDisk } from './sim-disk.js';
import type { SimNetwork } from './sim-network.js';
import type { SimSnapshotPlace } from './sim-snapshots.js';
import { SimStorage } from './sim-storage.js';
import { Happening } from './trace.js';

export interface NodeSettings {
  readonly consensus: ConsensusOptions;
  readonly groups: Partial<FoundingSettings>;
  readonly leaseChecks: boolean;
  readonly limits: HostLimits;
  readonly process: ProcessSettings;
  readonly clock: ClockSettings;
  /** The maximum milliseconds that the app takes to apply a batch. 0: synchronous. */
  readonly applyMax: number;
  /** Undefined: no group takes snapshots. */
  readonly compaction: Partial<CompactionOptions> | undefined;
  /** Extra bytes in each snapshot. */
  readonly snapshotPadding: number;
  /** If set, creates the app for each incarnation of a node, instead of the registers. */
  readonly app: ((node: SimNode, group: number) => RaftApp) | undefined;
  /** If set, creates the services that each incarnation of a node offers to clients. */
  readonly services: ((node: SimNode, host: RaftHost) => readonly MountedService[]) | undefined;
}

/** What a node shares with the rest of the cluster. */
export interface NodeSurroundings {
  readonly kernel: Kernel;
  readonly network: SimNetwork;
  readonly calls: SimCalls;
  readonly ledgers: readonly Ledger[];
  /** The initial members. */
  readonly members: readonly MemberOption[];
  /** The number of groups that hosts start with. Later ones are created at run time. */
  readonly initialGroups?: number;
  readonly imageOf: (group: GroupId) => ImageOf;
  readonly onRole: (node: SimNode, group: number, role: string, term: number) => void;
  readonly onConfiguration: (node: SimNode) => void;
}

/** One incarnation of a node, from the start of its process to its end. */
interface Life {
  readonly process: SimProcess;
  readonly clock: SimClock;
  readonly transport: ServingTransport;
  readonly apps: RaftApp[];
  /** The groups that it has begun to create. */
  readonly creating: Set<number>;
  host: RaftHost | undefined;
  /** By group; undefined for a group that this host has not created yet. */
  watches: (GroupWatch | undefined)[];
  /** A fault was injected that may stop a group. */
  excused: boolean;
}

/** Whether the error is the expected stop of a build that does not support the cluster version (rule 20). */
function isTooOld(error: unknown, { max }: VersionRange): boolean {
  return max === BUILD_VERSIONS.max && error instanceof RaftError && error.code === 'UNKNOWN_ENTRY';
}

/** A node of the simulated cluster: a persistent disk and a sequence of processes. */
export class SimNode {
  readonly index: number;
  readonly id: NodeId;
  begins: 'founds' | 'joins';
  /** The disk was lost and the cluster has not accepted the new one yet, so the node's groups may stop. */
  lost = false;
  /** The disk was restored from an old copy. */
  hasOldCopy = false;
  /** @internal Whether it was the only voter of a group at its last start. */
  hasStartedAlone = false;
  readonly disk: SimDisk;
  readonly snapshots: SimSnapshotPlace;
  settings: NodeSettings;
  /** The cluster versions that the node's build supports, from the next start on. */
  build: VersionRange = BUILD_VERSIONS;
  /** Whether that build supports rest. */
  knowsRest = true;
  /** @internal The number of coming starts that fail before the node listens. Each is retried. */
  failingStarts = 0;
  /** @internal While true, an `OutsideHost` has the node's address, and the node does not start. */
  isAddressTaken = false;
  /** @internal If defined, it starts with this bootstrap record in place of the plain list of members. */
  bootstrapRecord: readonly MemberOption[] | undefined;
  readonly #around: NodeSurroundings;
  readonly #outvoted = new OutvotedWatch();
  #life: Life | undefined;
  #lives = 0;

  constructor(
    index: number,
    begins: 'founds' | 'joins',
    disk: SimDisk,
    snapshots: SimSnapshotPlace,
    settings: NodeSettings,
    around: NodeSurroundings,
  ) {
    this.index = index;
    this.id = nodeId(`n${index + 1}`);
    this.begins = begins;
    this.disk = disk;
    this.snapshots = snapshots;
    this.settings = settings;
    this.#around = around;
  }

  /** Whether the host has started and none of its groups has stopped, except by removal. */
  get healthy(): boolean {
    return (
      this.#life?.host !== undefined &&
      this.#life.watches.every((watch) => (watch?.group.failure?.code ?? 'REMOVED') === 'REMOVED')
    );
  }

  /** Undefined until the host has started. */
  group(index: number): RaftGroup | undefined {
    return this.#life?.watches[index]?.group;
  }

  /** @internal Undefined unless this replica of the group runs. */
  stateOf(index: number, replica: number): Readonly<ConsensusState> | undefined {
    const state = this.group(index)?.consensusState;
    return state !== undefined && numberOfReplica(state.identity.node) === replica ? state : undefined;
  }

  /** Undefined if the node is down or runs a custom app. */
  app(index: number): SimApp | undefined {
    const app = this.#life?.apps[index];
    return app instanceof SimApp ? app : undefined;
  }

  get process(): SimProcess | undefined {
    return this.#life?.process;
  }

  get clock(): SimClock | undefined {
    return this.#life?.clock;
  }

  /** The transport that clients connect to. */
  get serving(): ServingTransport | undefined {
    return this.#life?.transport;
  }

  get host(): RaftHost | undefined {
    return this.#life?.host;
  }

  // ---- lifecycle ----

  /** Starts a process on the disk. */
  start(): void {
    if (this.#life !== undefined || this.isAddressTaken) return;
    const { kernel, network, ledgers } = this.#around;
    const { settings, id } = this;
    this.#lives++;
    if (!this.knowsRest) this.#outvoted.forget();
    this.#note(Happening.Start, `starts, life ${this.#lives}`);
    const process = new SimProcess(kernel, settings.process);
    const clock = clockOf(process, settings.clock);
    const address = `sim:${id}`;
    const transport = new ServingTransport(network, process, this.index, address, this.knowsRest);
    transport.isAddressInUse = this.failingStarts > 0;
    const apps = ledgers.map((_, group) => this.#newApp(group, process));
    const life: Life = {
      process,
      clock,
      transport,
      apps,
      creating: new Set(),
      host: undefined,
      watches: [],
      excused: false,
    };
    this.#life = life;
    kernel.stir();
    const { build } = this;
    RaftHost.start(
      {
        ...this.usualOptions(apps),
        transport,
        storage: new SimStorage(kernel, this.disk, process),
        clock,
        services: (host) => settings.services?.(this, host) ?? [],
        ...(settings.compaction === undefined
          ? undefined
          : { snapshots: this.snapshots.open(process), compaction: settings.compaction }),
      },
      build,
    ).then(
      (host) => {
        if (!process.alive) return;
        this.hasStartedAlone = [...host.groups.values()].some(({ consensusState }) => consensusState.isAlone);
        this.#started(life, host, build);
      },
      (error: unknown) => {
        if (!process.alive) return;
        // The process exits with the error. A full disk may be reported only after space has been freed.
        const excused = isTooOld(error, build) || error instanceof StorageFullError || transport.isAddressInUse;
        if (!excused) this.#ended(life, `does not start: ${String(error)}`);
        life.process.kill();
        this.disk.powerLoss();
        this.snapshots.powerLoss();
        this.#life = undefined;
        // The faults may have ended while the process was paused. Nothing else would restart it then.
        if (error instanceof StorageFullError && !this.disk.full) this.start();
        else if (transport.isAddressInUse) {
          this.failingStarts = Math.max(0, this.failingStarts - 1);
          this.start();
        }
      },
    );
  }

  /** @internal The options that every process of this node is started with, except for its adapters. */
  usualOptions(apps: readonly RaftApp[]): Omit<HostOptions, 'transport' | 'storage'> {
    const { ledgers, members, initialGroups = ledgers.length } = this.#around;
    const { consensus, groups: settings, limits } = this.settings;
    const groups = apps.map((app, i) => [(ledgers[i] as Ledger).group, { app }] as const);
    return {
      id: this.id,
      cluster: { name: 'sim', token: '' },
      initial: this.begins === 'founds' ? 'new' : 'existing',
      members: (this.begins === 'founds' ? this.bootstrapRecord : undefined) ?? members,
      groups: Object.fromEntries(groups.slice(0, initialGroups)),
      storedGroups: (id) => groups.find(([group]) => group === id)?.[1],
      // A build without quiescence is older than the comparison too.
      consensus: this.knowsRest ? consensus : { ...consensus, checkInterval: Infinity },
      settings,
      limits,
    };
  }

  /** @internal Creates a group on the running host, unless the host has it or is creating it. */
  createGroup(index: number, options: Pick<NewGroupOptions, 'initial' | 'members' | 'replica'>): void {
    const life = this.#life;
    const ledger = this.#around.ledgers[index];
    if (life?.host === undefined || ledger === undefined) return;
    if (life.watches[index] !== undefined || life.creating.has(index)) return;
    const { host, process, creating } = life;
    const app = this.#newApp(index, process);
    life.apps[index] = app;
    creating.add(index);
    this.#note(Happening.Start, `creates ${ledger.group} as ${options.initial}`);
    process.input(() => {
      host.createGroup(ledger.group, { app, ...options }).then(
        (created) => {
          if (process.alive) life.watches[index] = this.#watch(life, ledger, index, created);
        },
        (error: unknown) => {
          creating.delete(index);
          if (process.alive && !(error instanceof StorageFullError))
            this.#ended(life, `does not create ${ledger.group}: ${String(error)}`);
        },
      );
    });
  }

  /** @internal Removes a group from the running host, unless it does not run there. */
  removeGroup(index: number): void {
    const life = this.#life;
    const watch = life?.watches[index];
    if (life?.host === undefined || watch === undefined) return;
    const { host, process } = life;
    const { id } = watch.group;
    this.#note(Happening.Stopped, `removes ${id}`);
    process.input(() => {
      host.removeGroup(id).then(
        () => {
          if (life.watches[index] !== watch) return;
          life.watches[index] = undefined;
          life.creating.delete(index);
        },
        (error: unknown) => {
          if (process.alive) this.#ended(life, `does not remove ${id}: ${String(error)}`);
        },
      );
    });
  }

  #started(life: Life, host: RaftHost, build: VersionRange): void {
    const { kernel, ledgers } = this.#around;
    life.host = host;
    life.watches = ledgers.map((ledger, index) => {
      const group = host.groups.get(ledger.group as GroupId);
      return group && this.#watch(life, ledger, index, group);
    });
    life.process.inspect = () => {
      for (const watch of life.watches) watch?.look();
      for (const watch of life.watches) watch?.checkRemoved();
    };
    this.#tellSnapshots(host);
    host.events.on('diverged', ({ group, repairing, message }) => {
      this.#note(Happening.Fault, message);
      const ledger = ledgers.find((each) => each.group === group);
      if (ledger === undefined) return;
      ledger.diverges(this.id, repairing, message);
      const state = this.group(ledgers.indexOf(ledger))?.consensusState;
      if (repairing && state !== undefined) this.#outvoted.outvoted(ledger, state);
    });
    host.events.on('stopped', ({ group, error }) => {
      // The group's checker verifies the removal after this step.
      if (error.code === 'REMOVED') this.#note(Happening.Stopped, `was removed from ${group}`);
      else if (isTooOld(error, build)) this.#note(Happening.Stopped, `is too old for ${group}`);
      else this.#ended(life, `stops ${group}: ${error.message}`);
    });
    kernel.touch(life.process);
  }

  #watch(life: Life, ledger: Ledger, index: number, group: RaftGroup): GroupWatch {
    const { kernel, imageOf, onRole, onConfiguration } = this.#around;
    const member = { index: this.index, id: group.consensusState.identity.node };
    const watch = new GroupWatch(kernel, ledger, member, group, imageOf(group.id), this.settings.limits.maxEntryBytes);
    watch.checkRecovered();
    if (this.settings.leaseChecks)
      watch.leaseNow = () =>
        life.process.alive && life.host !== undefined && group.failure === undefined ? life.clock.now() : Infinity;
    watch.onRole = (role, term) => {
      onRole(this, index, role, term);
    };
    watch.onConfiguration = () => {
      onConfiguration(this);
    };
    return watch;
  }

  /** Stops one group, and starts it again from what is on the disk, with an empty app. */
  restartGroup(index: number): void {
    const life = this.#life;
    const ledger = this.#around.ledgers[index];
    if (life?.host === undefined || ledger === undefined || life.watches[index] === undefined) return;
    const { host, process } = life;
    const { group } = ledger;
    const app = this.#newApp(index, process);
    this.#note(Happening.Fault, `stops ${group}, and starts it again`);
    host
      .stopGroup(group)
      .then(() => host.startGroup(group, { app }))
      .then(
        (started) => {
          if (!process.alive) return;
          life.apps[index] = app;
          life.watches[index] = this.#watch(life, ledger, index, started);
          this.#note(Happening.Start, `runs ${group} again`);
        },
        (error: unknown) => {
          // Expected if two restarts overlap, or if the disk has failed, in which case the process is restarted later.
          if (!(error instanceof RaftError) || !['GROUP_EXISTS', 'CLOSED', 'STORAGE_FAILED'].includes(error.code))
            this.#around.kernel.violate('group stopped', `${this.id} does not start ${group} again: ${String(error)}`);
        },
      );
  }

  /** Traces snapshot events. Failures come from injected faults, and the host retries. */
  #tellSnapshots({ events }: RaftHost): void {
    const { kernel } = this.#around;
    const note = (index: number, line: string): void => {
      kernel.trace.add(kernel.now, Happening.Snapshot, this.index, index);
      kernel.trace.tell(kernel.now, this.id, `## ${line}`);
    };
    events.on('snapshotTaken', ({ group, index }) => {
      note(index, `${group} has a snapshot at ${index}`);
    });
    events.on('snapshotInstalled', ({ group, index }) => {
      note(index, `${group} has the state of the snapshot at ${index}`);
    });
    events.on('snapshotFailed', ({ group, what, error }) => {
      note(0, `${group} cannot ${what} a snapshot: ${String(error)}`);
    });
  }

  /** Records a failure, which is a violation unless an injected fault explains it. */
  #ended(life: Life, what: string): void {
    this.#note(Happening.Stopped, what);
    if (!life.excused && !this.lost && !this.disk.poisoned && !this.disk.full)
      this.#around.kernel.violate('group stopped', `${this.id} ${what}`);
  }

  /** Records the group's new commits. Call before any check that depends on a commit of the same step. */
  lookAtCommit(group: number): void {
    this.#life?.watches[group]?.lookAtCommit();
  }

  #newApp(group: number, process: SimProcess): RaftApp {
    return this.settings.app?.(this, group) ?? this.#makeApp(group, process);
  }

  #makeApp(group: number, process: SimProcess): SimApp {
    const { kernel, ledgers, calls } = this.#around;
    const ledger = ledgers[group] as Ledger;
    const { applyMax, snapshotPadding } = this.settings;
    const watcher: AppWatcher = {
      onApply: ({ index }, command, response, digest) => {
        if (command.group !== group)
          ledger.violate('groups apart', `${this.id} applies a command of group ${command.group}`);
        if (applyMax === 0 && this.#isPastOutvotedMark(group, index))
          ledger.violate('diverged replica', `${this.id} applies ${index}`);
        this.lookAtCommit(group);
        ledger.applies(this.id, index, command, response, digest);
        calls.refusedIsApplied(ledger, command.id);
        calls.promisedIsApplied(ledger, index);
        kernel.trace.add(kernel.now, Happening.Apply, this.index, group, index, digest);
      },
      onInstall: (index, state) => {
        ledger.installs(this.id, index, state);
        if (state.isCorrupt) ledger.corrupted.add(this.id);
        kernel.trace.add(kernel.now, Happening.Apply, this.index, group, index, state.digest);
      },
      onQuery: () => {
        if (this.isInRepair(group)) ledger.violate('diverged replica', `${this.id} serves a query`);
        if (app.isCorrupt) this.#outvoted.servesCorruptState(ledger, this.id);
      },
      onBroken: (what) => {
        ledger.violate('app', `${this.id}: ${what}`);
      },
      later:
        applyMax === 0
          ? undefined
          : (run) => {
              kernel.quietly(kernel.random.between(0, applyMax), () => {
                process.input(run);
              });
            },
    };
    const app = new SimApp(watcher, snapshotPadding);
    return app;
  }

  /** Kills the process between two events. The disk keeps its synced state. */
  crash(): void {
    const life = this.#life;
    if (life === undefined) return;
    this.#life = undefined;
    this.#note(Happening.Crash, 'crashes');
    this.#around.kernel.stir();
    life.process.kill();
    life.clock.freeze();
    life.transport.detach();
    this.disk.powerLoss();
    this.snapshots.powerLoss();
    this.#around.calls.abandon(life.process);
  }

  /** Kills the process and replaces its disk with an empty one. */
  loseDisk(): void {
    this.crash();
    this.disk.replace();
    this.#outvoted.forget();
    this.lost = true;
    this.hasOldCopy = false;
    this.failingStarts = 0;
    this.#note(Happening.Fault, 'has lost its disk');
  }

  /** Kills the process and restores the disk to its state before the process started. */
  putBackDisk(): void {
    this.crash();
    this.disk.putBack();
    this.#outvoted.forget();
    this.lost = true;
    this.hasOldCopy = true;
    this.#note(Happening.Fault, 'has an old copy of its disk');
  }

  /** Changes the state of one replica outside of the log. */
  corrupt(group: number): void {
    const app = this.app(group);
    if (app === undefined) return;
    app.corrupt();
    this.#around.ledgers[group]?.corrupted.add(this.id);
    this.#note(Happening.Fault, `has a corrupt state in g${group + 1}`);
  }

  /** Whether a replica knows that it differs from the majority, and waits for a snapshot. */
  isInRepair(group: number): boolean {
    return this.group(group)?.consensusState.divergence !== undefined;
  }

  /** An outvoted replica applies no new entry. After a restart it replays those before the mark of the finding. */
  #isPastOutvotedMark(group: number, index: number): boolean {
    return index > (this.group(group)?.consensusState.divergence?.mark ?? Infinity);
  }

  /** Declares that injected faults may stop groups of this incarnation. */
  excuse(): void {
    if (this.#life !== undefined) this.#life.excused = true;
  }

  #note(what: Happening, line: string): void {
    const { trace, now } = this.#around.kernel;
    trace.add(now, what, this.index, this.#lives);
    trace.tell(now, this.id, `** ${line}`);
  }
}
