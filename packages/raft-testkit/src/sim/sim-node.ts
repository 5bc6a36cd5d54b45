import {
  type CompactionOptions,
  type ConsensusOptions,
  type ConsensusState,
  type GroupId,
  GroupRemovedError,
  type BootstrapSettings,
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
  type BuildVersions,
} from '@lolraft/raft-core';
import { numberOfReplica, BUILD_VERSIONS } from '@lolraft/raft-core/internal';
import { describeThrown } from './app/describe-thrown.js';
import { GroupChecker, type ImageOf } from './checks/group-checker.js';
import type { Ledger } from './checks/ledger.js';
import { OutvotedChecker } from './checks/repair-checker.js';
import type { SimCalls } from './workload/calls.js';
import type { Kernel } from './kernel/kernel.js';
import { SimProcess, type ProcessSettings, whileAlive } from './kernel/process.js';
import { SimApp, type AppWatcher } from './workload/sim-app.js';
import { clockOf, type ClockSettings, type SimClock } from './kernel/sim-clock.js';
import { ServingTransport } from './network/serving-transport.js';
import type { SimDisk } from './storage/sim-disk.js';
import type { SimNetwork } from './network/sim-network.js';
import type { SimSnapshotStorage } from './storage/sim-snapshots.js';
import { SimStorage } from './storage/sim-storage.js';
import { TraceEvent } from './kernel/trace.js';

export interface NodeSettings {
  readonly consensus: ConsensusOptions;
  readonly groups: Partial<BootstrapSettings>;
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

/** The dependencies that a node shares with the rest of the cluster. */
export interface SimNodeDeps {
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

/** @internal The files in which the apps of a node keep their state. */
export interface AppFiles {
  readonly isDamaged: boolean;
  createApp(group: number, watcher: AppWatcher, process: SimProcess): SimApp;
  hostStarted(host: RaftHost): void;
  /** Called after each step of the node. */
  inspect(): void;
  processEnded(): void;
}

/** One incarnation of a node, from the start of its process to its end. */
interface Incarnation {
  readonly process: SimProcess;
  readonly clock: SimClock;
  readonly transport: ServingTransport;
  readonly apps: RaftApp[];
  /** The groups that this incarnation has begun to create. */
  readonly creating: Set<number>;
  host: RaftHost | undefined;
  /** The checker of each group; undefined for a group that this host has not created yet. */
  checkers: (GroupChecker | undefined)[];
  /** A fault was injected that may stop a group. */
  excused: boolean;
}

/** Whether the error is the expected stop of a build that does not support the cluster version (rule 20). */
function isTooOld(error: unknown, { max }: BuildVersions): boolean {
  return max < BUILD_VERSIONS.max && error instanceof RaftError && error.code === 'UNKNOWN_ENTRY';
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
  /** @internal Whether the node was the only voter of a group at its last start. */
  hasStartedAlone = false;
  readonly disk: SimDisk;
  readonly snapshots: SimSnapshotStorage;
  settings: NodeSettings;
  /** The cluster versions that the node's build supports, from the next start on. */
  build: BuildVersions = BUILD_VERSIONS;
  /** Whether the node's build supports rest. */
  knowsRest = true;
  /** @internal The `notBefore` of the node's certificate, from the next start on. Undefined: it has none. */
  certificateDate: number | undefined;
  /** @internal See `HostOptions.autoRenew`. */
  autoRenew: boolean | undefined;
  /** @internal The number of coming starts that fail before the node listens. Each is retried. */
  failingStarts = 0;
  /** @internal While true, an `OutsideHost` has the node's address, and the node does not start. */
  isAddressTaken = false;
  /** @internal If defined, the node starts with this bootstrap record in place of the plain list of members. */
  bootstrapRecord: readonly MemberOption[] | undefined;
  /** @internal The apps' files, which a lost or restored disk leaves as they are. Undefined: state is in memory. */
  files: AppFiles | undefined;
  readonly #deps: SimNodeDeps;
  readonly #outvoted = new OutvotedChecker();
  /** @internal Extra milliseconds that each batch takes to apply, if `applyMax` is above 0. */
  applyDelay = 0;
  #incarnation: Incarnation | undefined;
  #starts = 0;

  constructor(
    index: number,
    begins: 'founds' | 'joins',
    disk: SimDisk,
    snapshots: SimSnapshotStorage,
    settings: NodeSettings,
    deps: SimNodeDeps,
  ) {
    this.index = index;
    this.id = nodeId(`n${index + 1}`);
    this.begins = begins;
    this.disk = disk;
    this.snapshots = snapshots;
    this.settings = settings;
    this.#deps = deps;
  }

  /** Whether the host has started and none of its groups has stopped, except by removal. */
  get healthy(): boolean {
    return (
      this.#incarnation?.host !== undefined &&
      this.#incarnation.checkers.every((checker) => (checker?.group.failure?.code ?? 'REMOVED') === 'REMOVED')
    );
  }

  /** The node's replica of a group. Undefined until the host has started. */
  group(index: number): RaftGroup | undefined {
    return this.#incarnation?.checkers[index]?.group;
  }

  /** @internal The consensus state of a replica of the group. Undefined unless that replica runs. */
  stateOf(index: number, replica: number): Readonly<ConsensusState> | undefined {
    const state = this.group(index)?.consensusState;
    return state !== undefined && numberOfReplica(state.identity.node) === replica ? state : undefined;
  }

  /** The `SimApp` of a group. Undefined if the node is down or runs a custom app. */
  app(index: number): SimApp | undefined {
    const app = this.#incarnation?.apps[index];
    return app instanceof SimApp ? app : undefined;
  }

  get process(): SimProcess | undefined {
    return this.#incarnation?.process;
  }

  get clock(): SimClock | undefined {
    return this.#incarnation?.clock;
  }

  /** The transport that clients connect to. */
  get serving(): ServingTransport | undefined {
    return this.#incarnation?.transport;
  }

  get host(): RaftHost | undefined {
    return this.#incarnation?.host;
  }

  // ---- lifecycle ----

  /** Starts a process on the disk. */
  start(): void {
    if (this.#incarnation !== undefined || this.isAddressTaken) return;
    const { kernel, network, ledgers } = this.#deps;
    const { settings, id } = this;
    this.#starts++;
    if (this.autoRenew === true && !this.lost)
      for (const { membership } of ledgers) membership.intact.add(this.disk.store);
    if (!this.knowsRest) this.#outvoted.forget();
    this.#trace(TraceEvent.Start, `starts, life ${this.#starts}`);
    const process = new SimProcess(kernel, settings.process);
    const clock = clockOf(process, settings.clock);
    const address = `sim:${id}`;
    const transport = new ServingTransport(network, process, this.index, address, this.knowsRest);
    transport.certificateDate = this.certificateDate;
    transport.isAddressInUse = this.failingStarts > 0;
    const apps = ledgers.map((_, group) => this.#newApp(group, process));
    const incarnation: Incarnation = {
      process,
      clock,
      transport,
      apps,
      creating: new Set(),
      host: undefined,
      checkers: [],
      excused: false,
    };
    this.#incarnation = incarnation;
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
        this.#started(incarnation, host, build);
      },
      (error: unknown) => {
        if (!process.alive) return;
        // The process exits with the error. A full disk may be reported only after space has been freed.
        const excused = isTooOld(error, build) || error instanceof StorageFullError || transport.isAddressInUse;
        // The start rejects with the very error that the first `install` throws.
        if (!excused && settings.app !== undefined && !(error instanceof RaftError))
          kernel.violate('app failed', `${id}: ${describeThrown(error)}`);
        else if (!excused) this.#recordFailure(incarnation, `does not start: ${String(error)}`);
        incarnation.process.kill();
        this.disk.powerLoss();
        this.snapshots.powerLoss();
        this.files?.processEnded();
        this.#incarnation = undefined;
        // The faults may have ended while the process was paused. Nothing else would restart it then.
        if (error instanceof StorageFullError && this.disk.hasSpace()) this.start();
        else if (transport.isAddressInUse) {
          this.failingStarts = Math.max(0, this.failingStarts - 1);
          this.start();
        }
      },
    );
  }

  /** @internal The options that every process of this node is started with, except for its adapters. */
  usualOptions(apps: readonly RaftApp[], begins = this.begins): Omit<HostOptions, 'transport' | 'storage'> {
    const { ledgers, members, initialGroups = ledgers.length } = this.#deps;
    const { consensus, groups: settings, limits } = this.settings;
    const groups = apps.map((app, i) => [(ledgers[i] as Ledger).group, { app }] as const);
    return {
      id: this.id,
      cluster: { name: 'sim', token: '', initialVersion: this.build.floor },
      initial: begins === 'founds' ? 'new' : 'existing',
      members: (begins === 'founds' ? this.bootstrapRecord : undefined) ?? members,
      groups: Object.fromEntries(groups.slice(0, initialGroups)),
      storedGroups: (id) => groups.find(([group]) => group === id)?.[1],
      // A build without quiescence is older than the comparison too.
      consensus: this.knowsRest ? consensus : { ...consensus, checkInterval: Infinity },
      settings,
      limits,
      autoRenew: this.autoRenew,
    };
  }

  /**
   * @internal Creates a group on the running host, unless the host has it or is creating it.
   * @param onRemoved If given, the host may refuse a group that it has removed.
   */
  createGroup(
    index: number,
    options: Pick<NewGroupOptions, 'initial' | 'members' | 'replica'>,
    onRemoved?: (error: GroupRemovedError) => void,
  ): void {
    const incarnation = this.#incarnation;
    const ledger = this.#deps.ledgers[index];
    if (incarnation?.host === undefined || ledger === undefined) return;
    if (incarnation.checkers[index] !== undefined || incarnation.creating.has(index)) return;
    const { host, process, creating } = incarnation;
    const app = this.#newApp(index, process);
    incarnation.apps[index] = app;
    creating.add(index);
    this.#trace(TraceEvent.Start, `creates ${ledger.group} as ${options.initial}`);
    process.input(() => {
      host.createGroup(ledger.group, { app, ...options }).then(
        (created) => {
          if (process.alive) incarnation.checkers[index] = this.#createChecker(incarnation, ledger, index, created);
        },
        (error: unknown) => {
          creating.delete(index);
          if (error instanceof GroupRemovedError && onRemoved !== undefined) onRemoved(error);
          else if (process.alive && !(error instanceof StorageFullError))
            this.#recordFailure(incarnation, `does not create ${ledger.group}: ${String(error)}`);
        },
      );
    });
  }

  /** @internal Removes a group from the running host, unless it does not run there. */
  removeGroup(index: number): void {
    const incarnation = this.#incarnation;
    const checker = incarnation?.checkers[index];
    if (incarnation?.host === undefined || checker === undefined) return;
    const { host, process } = incarnation;
    const { id } = checker.group;
    this.#trace(TraceEvent.Stopped, `removes ${id}`);
    process.input(() => {
      host.removeGroup(id).then(
        () => {
          if (incarnation.checkers[index] !== checker) return;
          incarnation.checkers[index] = undefined;
          incarnation.creating.delete(index);
        },
        (error: unknown) => {
          if (process.alive) this.#recordFailure(incarnation, `does not remove ${id}: ${String(error)}`);
        },
      );
    });
  }

  #started(incarnation: Incarnation, host: RaftHost, build: BuildVersions): void {
    const { kernel, ledgers } = this.#deps;
    incarnation.host = host;
    incarnation.checkers = ledgers.map((ledger, index) => {
      const group = host.groups.get(ledger.group as GroupId);
      return group && this.#createChecker(incarnation, ledger, index, group);
    });
    incarnation.process.inspect = whileAlive(incarnation.process, () => {
      for (const checker of incarnation.checkers) checker?.check();
      for (const watch of incarnation.checkers) watch?.checkRemoved();
      this.files?.inspect();
    });
    this.files?.hostStarted(host);
    this.#traceSnapshots(host);
    host.events.on('diverged', ({ group, repairing, message }) => {
      this.#trace(TraceEvent.Fault, message);
      const ledger = ledgers.find((each) => each.group === group);
      if (ledger === undefined) return;
      ledger.diverges(this.id, repairing, message);
      const state = this.group(ledgers.indexOf(ledger))?.consensusState;
      if (repairing && state !== undefined) this.#outvoted.outvoted(ledger, state);
    });
    host.events.on('stopped', ({ group, error }) => {
      // The group's checker verifies the removal after this step.
      if (error.code === 'REMOVED') this.#trace(TraceEvent.Stopped, `was removed from ${group}`);
      else if (isTooOld(error, build)) this.#trace(TraceEvent.Stopped, `is too old for ${group}`);
      else this.#recordFailure(incarnation, `stops ${group}: ${error.message}`);
    });
    kernel.touch(incarnation.process);
  }

  #createChecker(incarnation: Incarnation, ledger: Ledger, index: number, group: RaftGroup): GroupChecker {
    const { kernel, imageOf, onRole, onConfiguration } = this.#deps;
    const member = { index: this.index, id: group.consensusState.identity.node };
    const checker = new GroupChecker(
      kernel,
      ledger,
      member,
      group,
      imageOf(group.id),
      this.settings.limits.maxEntryBytes,
    );
    checker.checkRecovered();
    if (this.settings.leaseChecks)
      checker.leaseNow = () =>
        incarnation.process.alive && incarnation.host !== undefined && group.failure === undefined
          ? incarnation.clock.now()
          : Infinity;
    checker.onRole = (role, term) => {
      onRole(this, index, role, term);
    };
    checker.onConfiguration = () => {
      onConfiguration(this);
    };
    return checker;
  }

  /** Stops one group, and starts it again from what is on the disk, with an empty app. */
  restartGroup(index: number): void {
    const incarnation = this.#incarnation;
    const ledger = this.#deps.ledgers[index];
    if (incarnation?.host === undefined || ledger === undefined || incarnation.checkers[index] === undefined) return;
    const { host, process } = incarnation;
    const { group } = ledger;
    const app = this.#newApp(index, process);
    this.#trace(TraceEvent.Fault, `stops ${group}, and starts it again`);
    host
      .stopGroup(group)
      .then(() => host.startGroup(group, { app }))
      .then(
        (started) => {
          if (!process.alive) return;
          incarnation.apps[index] = app;
          incarnation.checkers[index] = this.#createChecker(incarnation, ledger, index, started);
          this.#trace(TraceEvent.Start, `runs ${group} again`);
        },
        whileAlive(process, (error: unknown) => {
          // These errors are expected if two restarts overlap, or if the disk has failed (the process restarts later).
          if (!(error instanceof RaftError) || !['GROUP_EXISTS', 'CLOSED', 'STORAGE_FAILED'].includes(error.code))
            this.#deps.kernel.violate('group stopped', `${this.id} does not start ${group} again: ${String(error)}`);
        }),
      );
  }

  /** Traces snapshot events. Failures come from injected faults, and the host retries. */
  #traceSnapshots({ events }: RaftHost): void {
    const { kernel } = this.#deps;
    const note = (index: number, line: string): void => {
      kernel.trace.add(kernel.now, TraceEvent.Snapshot, this.index, index);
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
  #recordFailure(incarnation: Incarnation, what: string): void {
    this.#trace(TraceEvent.Stopped, what);
    if (!incarnation.excused && !this.lost && !this.disk.poisoned && !this.disk.full)
      this.#deps.kernel.violate('group stopped', `${this.id} ${what}`);
  }

  /** Records the group's new commits. Call before any check that depends on a commit of the same step. */
  lookAtCommit(group: number): void {
    this.#incarnation?.checkers[group]?.checkCommit();
  }

  #newApp(group: number, process: SimProcess): RaftApp {
    return this.settings.app?.(this, group) ?? this.#makeApp(group, process);
  }

  #makeApp(group: number, process: SimProcess): SimApp {
    const { kernel, ledgers, calls } = this.#deps;
    const ledger = ledgers[group] as Ledger;
    const { applyMax, snapshotPadding } = this.settings;
    const watcher: AppWatcher = {
      onApply: whileAlive(process, ({ index }, command, response, digest) => {
        if (command.group !== group)
          ledger.violate('groups apart', `${this.id} applies a command of group ${command.group}`);
        if (applyMax === 0 && this.isInRepair(group)) ledger.violate('diverged replica', `${this.id} applies ${index}`);
        this.lookAtCommit(group);
        ledger.applies(this.id, index, command, response, digest);
        calls.refusedIsApplied(ledger, command.id);
        calls.promisedIsApplied(ledger, index);
        kernel.trace.add(kernel.now, TraceEvent.Apply, this.index, group, index, digest);
      }),
      onInstall: whileAlive(process, (index, state) => {
        ledger.installs(this.id, index, state);
        if (state.isCorrupt) ledger.corrupted.add(this.id);
        kernel.trace.add(kernel.now, TraceEvent.Apply, this.index, group, index, state.digest);
      }),
      onQuery: whileAlive(process, () => {
        if (this.isInRepair(group)) ledger.violate('diverged replica', `${this.id} serves a query`);
        if (app.isCorrupt) this.#outvoted.servesCorruptState(ledger, this.id);
      }),
      onBroken: whileAlive(process, (what) => {
        ledger.violate('app', `${this.id}: ${what}`);
      }),
      later:
        applyMax === 0
          ? undefined
          : (run) => {
              kernel.quietly(this.applyDelay + kernel.random.between(0, applyMax), () => {
                process.input(run);
              });
            },
    };
    const app = this.files?.createApp(group, watcher, process) ?? new SimApp(watcher, snapshotPadding);
    return app;
  }

  /** Kills the process. The disk keeps its synced state, and what the process still does has no effect. */
  crash(): void {
    const incarnation = this.#incarnation;
    if (incarnation === undefined) return;
    this.#incarnation = undefined;
    this.#trace(TraceEvent.Crash, 'crashes');
    this.#deps.kernel.stir();
    incarnation.process.kill();
    // The pending microtasks of the host may still emit events, which would reach the checkers and the trace.
    incarnation.host?.events.clear();
    incarnation.clock.freeze();
    incarnation.transport.detach();
    this.disk.powerLoss();
    this.snapshots.powerLoss();
    this.files?.processEnded();
    this.#deps.calls.abandon(incarnation.process);
  }

  /** Kills the process and replaces its disk with an empty one. */
  loseDisk(): void {
    this.#loseState();
    this.disk.replace();
    this.hasOldCopy = false;
    this.failingStarts = 0;
    this.#trace(TraceEvent.Fault, 'has lost its disk');
  }

  /** Kills the process and restores the disk to its state before the process started. */
  putBackDisk(): void {
    this.#loseState();
    this.disk.putBack();
    this.hasOldCopy = true;
    this.#trace(TraceEvent.Fault, 'has an old copy of its disk');
  }

  #loseState(): void {
    this.crash();
    for (const { membership } of this.#deps.ledgers) membership.intact.delete(this.disk.store);
    this.#outvoted.forget();
    this.lost = true;
  }

  /** Changes the state of one replica outside of the log. */
  corrupt(group: number): void {
    const app = this.app(group);
    if (app === undefined) return;
    app.corrupt();
    const ledger = this.#deps.ledgers[group] as Ledger;
    ledger.corrupted.add(this.id);
    this.#trace(TraceEvent.Fault, `has a corrupt state in ${ledger.group}`);
  }

  /** Whether a replica knows that it differs from the majority, and waits for a snapshot. */
  isInRepair(group: number): boolean {
    return this.group(group)?.consensusState.divergence !== undefined;
  }

  /** Declares that injected faults may stop groups of this incarnation. */
  excuse(): void {
    if (this.#incarnation !== undefined) this.#incarnation.excused = true;
  }

  #trace(what: TraceEvent, line: string): void {
    const { trace, now } = this.#deps.kernel;
    trace.add(now, what, this.index, this.#starts);
    trace.tell(now, this.id, `** ${line}`);
  }
}
