import {
  type AddReplicaOptions,
  type CallerOptions,
  type ChangeOptions,
  type CompactionOptions,
  type ConsensusOptions,
  groupId,
  type BootstrapSettings,
  type HostLimits,
  type ConfigurationChange,
  nodeId,
  type NodeId,
  type ReadOptions,
  type SessionOperation,
  type MountedService,
  type RaftApp,
  type RaftGroup,
  type RaftHost,
  type ApplyOptions,
  type WriteOptions,
} from '@lolraft/raft-core';
import { SimCalls, type CallEnd, type SimCall, type SessionWrite } from './workload/calls.js';
import { BootstrapChecker } from './checks/bootstrap-checker.js';
import { checkStored, checkTruncation } from './checks/disk-checks.js';
import { Ledger } from './checks/ledger.js';
import { RestChecker } from './checks/rest-checker.js';
import { RepairChecker } from './checks/repair-checker.js';
import { checkOldCopyIgnored, checkSent } from './checks/wire-checks.js';
import type { SimCommand } from './workload/command.js';
import { groupNameOf } from './group-names.js';
import { Kernel, type Violation } from './kernel/kernel.js';
import { QUIET_NETWORK, type NetworkSettings } from './network/network-settings.js';
import type { ProcessSettings } from './kernel/process.js';
import type { ClockSettings } from './kernel/sim-clock.js';
import { QUICK_DISK, SimDisk, type DiskSettings } from './storage/sim-disk.js';
import { type SimCodec, SimNetwork } from './network/sim-network.js';
import { SimNode } from './sim-node.js';
import { QUICK_SNAPSHOTS, SimSnapshotStorage, type SnapshotSettings } from './storage/sim-snapshots.js';
import { MemorySnapshotBucket } from '@lolraft/memory-kit';
import {
  hostOfReplica,
  numberOfReplica,
  parseEnvelopeGroup,
  parseStoredGroupName,
  replicaId,
  withDefaults,
  forwarded,
  warnOfUnknownOptions,
  consensusOptions,
  hostLimits,
  isTransfer,
} from '@lolraft/raft-core/internal';

export interface ClusterSettings {
  readonly seed: number;
  /** The number of initial voters, from 1 to 7. */
  readonly nodes?: number;
  /** Nodes that wait to be added. With three initial members, the first is `n4`. */
  readonly spares?: number;
  /** The number of groups. They are called `main`, `g2`, `g3` and so on. */
  readonly groups?: number;
  readonly consensus?: Partial<ConsensusOptions>;
  /** The bootstrap settings of the groups. */
  readonly settings?: Partial<BootstrapSettings>;
  /**
   * If false, skips the per-step check that a lease excludes other leaders. Results that clients see are still
   * checked.
   */
  readonly leaseChecks?: boolean;
  readonly limits?: Partial<HostLimits>;
  readonly network?: Partial<NetworkSettings>;
  readonly disk?: Partial<DiskSettings>;
  readonly process?: ProcessSettings;
  readonly clock?: ClockSettings;
  /** The maximum milliseconds that the app takes to apply a batch. 0: synchronous. */
  readonly applyMax?: number;
  /** If set, groups take snapshots. */
  readonly compaction?: Partial<CompactionOptions>;
  readonly snapshots?: Partial<SnapshotSettings>;
  readonly snapshotPadding?: number;
  /**
   * Creates a custom state machine for each incarnation of a node, instead of the registers. Raft's invariants are
   * still checked. Call it through `node.group(i)` inside `node.process.input`, because `write`, `read` and their
   * checks assume registers.
   */
  readonly app?: (node: SimNode, group: number) => RaftApp;
  /** Creates additional services that each incarnation of a node offers to clients (`SimClient`). */
  readonly services?: (node: SimNode, host: RaftHost) => readonly MountedService[];
  /** Gets one line for each event. */
  readonly onLine?: (line: string) => void;
}

export class SimulationError extends Error {
  readonly violation: Violation;
  constructor(violation: Violation) {
    super(`${violation.rule}, at ${violation.at.toFixed(3)} ms: ${violation.what}`);
    this.name = 'SimulationError';
    this.violation = violation;
  }
}

const CALLER_OPTIONS = { signal: true, timeout: true, credential: true };
const READ_OPTIONS = { ...CALLER_OPTIONS, level: true, room: true };
const CHANGE_OPTIONS = { ...CALLER_OPTIONS, expected: true, force: true };
const APPLY_OPTIONS = { ...CALLER_OPTIONS, session: true, sequence: true, window: true, acknowledge: true };
const WRITE_OPTIONS = { ...APPLY_OPTIONS, padding: true };

/** All of `SimCluster` except the codec, so that a bundle for browsers can do without protobuf. */
export class BaseSimCluster {
  readonly kernel: Kernel;
  readonly network: SimNetwork;
  readonly nodes: readonly SimNode[];
  readonly ledgers: readonly Ledger[];
  readonly calls: SimCalls;
  readonly consensus: ConsensusOptions;
  readonly #ledgers: Ledger[] = [];
  readonly #byGroup = new Map<string, { readonly ledger: Ledger; readonly i: number }>();
  /** Whether any fault has been injected. */
  troubled = false;
  /** While true, no new fault is injected. */
  spared = false;
  /** The number of acknowledged membership changes. */
  membershipChanges = 0;
  /** The numbers of acknowledged cluster version raises and group setting changes. */
  raises = 0;
  settingChanges = 0;
  /** Called when a node's role changes, after the step. */
  onRole: (node: SimNode, group: number, role: string, term: number) => void = () => undefined;
  /** Called when a leader has appended another configuration, after the step. */
  onConfiguration: (node: SimNode) => void = () => undefined;

  /** Without `createCodec`, peer messages are copied instead of encoded. */
  constructor(settings: ClusterSettings, createCodec?: (kernel: Kernel) => SimCodec) {
    const kernel = new Kernel(settings.seed, settings.onLine);
    this.kernel = kernel;
    const initialMembers = settings.nodes ?? 3;
    const all = Array.from({ length: initialMembers + (settings.spares ?? 0) }, (_, i) => {
      const id = nodeId(`n${i + 1}`);
      return { id, address: `sim:${id}` };
    });
    const ids = all.map(({ id }) => id);
    this.network = new SimNetwork(kernel, ids, withDefaults(QUIET_NETWORK, settings.network), createCodec?.(kernel));
    this.ledgers = this.#ledgers;
    for (let i = 0; i < (settings.groups ?? 1); i++) this.addLedger();
    this.calls = new SimCalls(kernel);
    this.consensus = consensusOptions(settings.consensus);
    const limits = hostLimits(settings.limits);
    const disks = ids.map((_, i) => new SimDisk(kernel, i, withDefaults(QUICK_DISK, settings.disk)));
    const diskOf = new Map(ids.map((id, i) => [id, disks[i]]));
    const imageOf = (group: string) => {
      const name = groupId(group);
      return (node: NodeId) => diskOf.get(hostOfReplica(node))?.replica(name, numberOfReplica(node));
    };
    const snapshots = withDefaults(QUICK_SNAPSHOTS, settings.snapshots);
    const shared = new MemorySnapshotBucket();
    const snapshotBacking = (): MemorySnapshotBucket => (snapshots.shared ? shared : new MemorySnapshotBucket());
    this.nodes = disks.map(
      (disk, index) =>
        new SimNode(
          index,
          index < initialMembers ? 'founds' : 'joins',
          disk,
          new SimSnapshotStorage(kernel, snapshotBacking(), snapshots),
          {
            consensus: this.consensus,
            groups: settings.settings ?? {},
            leaseChecks: settings.leaseChecks ?? true,
            limits,
            process: settings.process ?? { turnMin: 0, turnMax: 0 },
            clock: settings.clock ?? { rate: 1, origin: 1_000 * (index + 1), slack: 0 },
            applyMax: settings.applyMax ?? 0,
            compaction: settings.compaction,
            snapshotPadding: settings.snapshotPadding ?? 0,
            app: settings.app,
            services: settings.services,
          },
          {
            kernel,
            network: this.network,
            calls: this.calls,
            ledgers: this.ledgers,
            members: all.slice(0, initialMembers),
            initialGroups: this.ledgers.length,
            imageOf,
            onRole: (...change) => {
              this.onRole(...change);
            },
            onConfiguration: (node) => {
              this.onConfiguration(node);
            },
          },
        ),
    );
    new RestChecker(this);
    this.#watchWire();
    this.#watchDisks();
  }

  /** @internal Begins to check one more group, before any host creates it. Returns its index. */
  addLedger(): number {
    const i = this.#ledgers.length;
    const ledger = new Ledger(groupNameOf(i), this.kernel);
    this.#ledgers.push(ledger);
    this.#byGroup.set(ledger.group, { ledger, i });
    return i;
  }

  #watchWire(): void {
    const byId = new Map(this.nodes.map((node) => [node.id, node]));
    const repairs = new RepairChecker();
    const bootstraps = new BootstrapChecker();
    this.network.onSend = (station, to, { group: name, message }) => {
      // These messages carry no term or log position.
      if (message.type === 'hostBeat' || message.type === 'peerRequest' || message.type === 'peerResponse') return;
      const route = parseEnvelopeGroup(name);
      const { group } = route;
      const found = this.#byGroup.get(group);
      const node = this.nodes[station.index];
      const isInside = node?.process === station.process;
      if (found !== undefined && message.type === 'preVoteReply' && message.granted)
        bootstraps.granted(found.ledger, station.identity.node, to, isInside ? node.disk.group(group) : undefined);
      // An `OutsideHost` has checks of its own.
      if (!isInside) return;
      if (found === undefined) {
        this.kernel.violate('groups apart', `a message of group ${group} from ${station.identity.node}`);
        return;
      }
      node.lookAtCommit(found.i);
      repairs.sent(found.ledger, node.group(found.i)?.consensusState, message, this.now);
      // Peers that remember a later start ignore all messages of an old copy.
      if (node.hasOldCopy) return;
      const sender = {
        id: replicaId(node.id, route.from),
        options: this.consensus,
        image: node.disk.replica(group, route.from),
        state: node.stateOf(found.i, route.from),
      };
      if (message.type === 'voteRequest' && sender.state !== undefined)
        bootstraps.campaigns(found.ledger, sender.state);
      const target = byId.get(to);
      if (target?.hasOldCopy === true)
        checkOldCopyIgnored(found.ledger, node.id, to, message, target.disk.group(group));
      const state = target?.stateOf(found.i, route.to);
      const process = target?.process;
      const leading = state === undefined || process === undefined ? undefined : { process, state };
      // Snapshot transfer messages carry no consensus state.
      if (!isTransfer(message))
        checkSent(found.ledger, sender, replicaId(to, route.to), message, {
          leading,
          image: target?.disk.replica(group, route.to),
          store: target?.disk.store,
        });
    };
  }

  #watchDisks(): void {
    for (const { disk, id } of this.nodes) {
      disk.onApply = (image, write) => {
        const ledger = this.#byGroup.get(parseStoredGroupName(image.group).group)?.ledger;
        if (ledger !== undefined) checkTruncation(ledger, id, image, write);
      };
      disk.onApplied = (image, write) => {
        const ledger = this.#byGroup.get(parseStoredGroupName(image.group).group)?.ledger;
        if (ledger !== undefined) checkStored(ledger, id, image, write);
      };
    }
  }

  // ---- running ----

  get now(): number {
    return this.kernel.now;
  }

  startAll(): void {
    for (const node of this.nodes) node.start();
  }

  /** @throws {SimulationError} if a rule was violated. */
  check(): void {
    if (this.kernel.violation !== undefined) throw new SimulationError(this.kernel.violation);
  }

  /** Lets `milliseconds` pass. @throws {SimulationError} */
  async pass(milliseconds: number): Promise<void> {
    await this.kernel.run(() => false, this.now + milliseconds);
    this.check();
  }

  /**
   * Runs until `done` is true after a step.
   * @throws {SimulationError | Error} if a rule is violated, or after `within` milliseconds.
   */
  async until(what: string, done: () => boolean, within = 20_000): Promise<void> {
    const from = this.now;
    const reached = await this.kernel.run(done, from + within);
    this.check();
    if (!reached) throw new Error(`not within ${within} simulated ms: ${what}`);
  }

  // ---- inspection ----

  /** @internal While true, no further replica may be taken away: a node needs a peer's snapshot for its files. */
  get hasDamagedFiles(): boolean {
    return this.nodes.some(({ files }) => files?.isDamaged === true);
  }

  /** @throws {RangeError} */
  node(index: number): SimNode {
    const node = this.nodes[index];
    if (node === undefined) throw new RangeError(`no node ${index}`);
    return node;
  }

  ledger(group: number): Ledger {
    const ledger = this.ledgers[group];
    if (ledger === undefined) throw new RangeError(`no group ${group}`);
    return ledger;
  }

  /** The running leader with the highest term. */
  leader(group = 0): SimNode | undefined {
    let newest: SimNode | undefined;
    let term = -1;
    for (const node of this.nodes) {
      const state = this.#running(node, group)?.consensusState;
      if (state === undefined || state.role !== 'leader' || state.term <= term) continue;
      newest = node;
      term = state.term;
    }
    return newest;
  }

  #running(node: SimNode, group: number): RaftGroup | undefined {
    const found = node.group(group);
    return found?.failure === undefined ? found : undefined;
  }

  // ---- calls ----

  /** Sends a write to a node. Returns undefined if the node is down or has not started. */
  write(
    node: SimNode,
    command: SimCommand,
    options: WriteOptions & { readonly padding?: number } = {},
    done: (end: CallEnd) => void = () => undefined,
  ): SimCall | undefined {
    warnOfUnknownOptions('SimCluster.write', options, WRITE_OPTIONS);
    const callee = this.#callee(node, command.group);
    return callee === undefined
      ? undefined
      : this.calls.write(callee, command, options.padding ?? 0, forwarded(options), done);
  }

  /** Begins a command in a session; see `SimCalls`. */
  beginInSession(command: SimCommand, padding: number, done: (end: CallEnd) => void): SessionWrite {
    return this.calls.beginInSession({ index: -1, ledger: this.ledger(command.group) }, command, padding, done);
  }

  /** Sends one attempt of a session write to a node. Returns false if the node is down or has not started. */
  tryInSession(node: SimNode, write: SessionWrite, options: ApplyOptions, done: (end: CallEnd) => void): boolean {
    warnOfUnknownOptions('SimCluster.tryInSession', options, APPLY_OPTIONS);
    const callee = this.#callee(node, write.call.command?.group ?? 0);
    if (callee === undefined) return false;
    this.calls.tryInSession(callee, write, options, done);
    return true;
  }

  /** Opens, keeps alive or closes a session at a node. */
  session(
    node: SimNode,
    group: number,
    operation: SessionOperation,
    session: number,
    acknowledged: number,
    done: (end: CallEnd) => void,
  ): SimCall | undefined {
    const callee = this.#callee(node, group);
    return callee === undefined ? undefined : this.calls.session(callee, operation, session, acknowledged, done);
  }

  read(
    node: SimNode,
    group: number,
    key: number,
    options: ReadOptions = {},
    done: (end: CallEnd) => void = () => undefined,
  ): SimCall | undefined {
    warnOfUnknownOptions('SimCluster.read', options, READ_OPTIONS);
    const callee = this.#callee(node, group);
    return callee === undefined ? undefined : this.calls.read(callee, key, options, done);
  }

  /** Requests a snapshot at a node. */
  snapshot(node: SimNode, group: number, done: (end: CallEnd) => void = () => undefined): SimCall | undefined {
    const callee = this.#callee(node, group);
    return callee === undefined ? undefined : this.calls.snapshot(callee, done);
  }

  /** Requests a change of the membership or of other replicated configuration. */
  change(
    node: SimNode,
    group: number,
    changes: readonly ConfigurationChange[],
    options: ChangeOptions = {},
    done: (end: CallEnd) => void = () => undefined,
  ): SimCall | undefined {
    const { requested } = this.ledger(group).membership;
    for (const each of changes)
      if (each.type === 'add' || each.type === 'replace') requested.add(each.type === 'add' ? each.id : each.by.id);
    warnOfUnknownOptions('SimCluster.change', options, CHANGE_OPTIONS);
    const callee = this.#callee(node, group);
    return callee === undefined ? undefined : this.calls.change(callee, changes, options, done);
  }

  /** @internal Requests a replica on `host`. See `SimCalls.addReplica`. */
  addReplica(
    node: SimNode,
    group: number,
    host: NodeId,
    options: AddReplicaOptions,
    done: (end: CallEnd) => void,
  ): SimCall | undefined {
    const callee = this.#callee(node, group);
    return callee === undefined ? undefined : this.calls.addReplica(callee, host, options, done);
  }

  /** Requests a leadership transfer. */
  transfer(
    node: SimNode,
    group: number,
    target?: NodeId,
    options: CallerOptions = {},
    done: (end: CallEnd) => void = () => undefined,
  ): SimCall | undefined {
    warnOfUnknownOptions('SimCluster.transfer', options, CALLER_OPTIONS);
    const callee = this.#callee(node, group);
    return callee === undefined ? undefined : this.calls.transfer(callee, target, options, done);
  }

  #callee(node: SimNode, index: number) {
    const { process } = node;
    const group = node.group(index);
    if (process === undefined || group === undefined) return undefined;
    return { index: node.index, process, group, ledger: this.ledger(index) };
  }

  /** Creates a put command with a new id. */
  put(key: number, value: number, group = 0): SimCommand {
    return { id: this.calls.nextCommand(), group, op: 'put', key, value, expected: 0 };
  }

  cas(key: number, expected: number, value: number, group = 0): SimCommand {
    return { id: this.calls.nextCommand(), group, op: 'cas', key, value, expected };
  }
}
