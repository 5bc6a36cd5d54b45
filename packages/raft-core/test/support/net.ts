import { EntryBatch } from '../../src/model/entry-batch.js';
import { EntryKind, type Entry } from '../../src/model/entry.js';
import { BLANK_CONFIGURATION, bindStore, type Configuration } from '../../src/model/configuration.js';
import { nodeId, storeId, type NodeId, type StoreId } from '../../src/model/ids.js';
import type { ConsensusMessage } from '../../src/model/messages.js';
import { UnknownEntryError } from '../../src/model/errors.js';
import { decodeNotes, type Notes } from '../../src/model/notes.js';
import type { HardState, SnapshotRecord } from '../../src/model/state.js';
import { BUILD_VERSIONS, CLUSTER_VERSION, type PeerBuild } from '../../src/model/versions.js';
import { Consensus } from '../../src/consensus/consensus.js';
import type { Effect, Input } from '../../src/consensus/effects.js';
import { initialSnapshotRecord } from '../../src/node/bootstrap/bootstrap.js';
import type { LogBase } from '../../src/consensus/log/log.js';
import type { RaftApp } from '../../src/ports/app.js';
import { consensusOptions, type ConsensusOptions } from '../../src/consensus/options.js';

export interface Wire {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: ConsensusMessage;
}

type Write = Extract<Effect, { type: 'write' }>;

export interface NetOptions {
  readonly options?: Partial<ConsensusOptions>;
  /** Option overrides by node name. */
  readonly own?: Readonly<Record<string, Partial<ConsensusOptions>>>;
  readonly configuration?: Configuration;
  /**
   * If given, the other nodes start with a bootstrap record that binds no store for these. Directories of 0.4.0 have
   * such a record if a member was absent. If the list is empty, it is the record of `init`.
   */
  readonly unbound?: readonly string[] | undefined;
  readonly seed?: number;
  /** The build of all initial members. Default: this build. */
  readonly build?: PeerBuild | undefined;
  /** Whether the builds support resting groups. By default they do not. */
  readonly rests?: boolean;
  /** Whether the nodes know their initial members, as the groups in the options of a host do. */
  readonly knowsInitialMembers?: boolean;
  readonly commandAfterRestore?: RaftApp['commandAfterRestore'];
  readonly restoreNeedsState?: boolean | undefined;
  /** Returns the date that is recorded for the removal of a member. */
  readonly date?: (() => number) | undefined;
}

/** A build that, like 0.4.0, leaves a group below the cluster version floor. */
export const RELEASED_BUILD = { min: 1, max: 10, floor: 1 };

const BASE: Partial<ConsensusOptions> = { heartbeatInterval: 100, electionTimeoutMin: 500, electionTimeoutMax: 2000 };

export function command(text: string): {
  kind: typeof EntryKind.Command;
  session: number;
  sequence: number;
  payload: Uint8Array;
} {
  return { kind: EntryKind.Command, session: 0, sequence: 0, payload: new TextEncoder().encode(text) };
}

export function storeOf(id: string, generation = 0): StoreId {
  const hex = Array.from(`${id}-${generation}`)
    .map((c) => c.charCodeAt(0).toString(16).padStart(2, '0'))
    .join('');
  return storeId(hex.padEnd(32, '0').slice(0, 32));
}

export function voters(...ids: string[]): Configuration {
  return {
    voters: ids.map((id) => ({ id: nodeId(id), address: `mem:${id}` })),
    outgoing: [],
    learners: [],
    clusterVersion: CLUSTER_VERSION,
  };
}

function copied(message: ConsensusMessage): ConsensusMessage {
  if (message.type !== 'append' || message.entries === undefined) return { ...message };
  return { ...message, entries: EntryBatch.decode(message.entries.firstIndex, message.entries.bytes.slice()) };
}

/** One node of a `Net`: a core, its durable state, and its pending writes. */
export class NetNode {
  core: Consensus;
  readonly id: NodeId;
  store: StoreId;
  hardState: HardState = { term: 0, votedFor: undefined };
  snapshot: SnapshotRecord;
  /** Synced entries by position. Undefined for compacted entries. */
  disk: (Entry | undefined)[] = [];
  writes: Write[] = [];
  committed = 0;
  /** The highest index that the node's app may apply. */
  applyLimit = Infinity;
  /** The stored commit index and notes. */
  noted = 0;
  notes: Uint8Array | undefined;
  /** The snapshots being fetched and installed. */
  fetch: { from: NodeId; record: SnapshotRecord } | undefined;
  install: SnapshotRecord | undefined;
  up = true;
  /** Every effect, for assertions. */
  effects: Effect[] = [];
  crashed: Error | undefined;
  /** The cluster versions that the node's build knows, from its next start on. */
  build: PeerBuild = BUILD_VERSIONS;

  constructor(id: NodeId, core: Consensus, snapshot: SnapshotRecord) {
    this.id = id;
    this.store = storeOf(id);
    this.core = core;
    this.snapshot = snapshot;
  }

  get state(): Consensus['state'] {
    return this.core.state;
  }

  /** Commands of the synced log as text; a no-op is '-', a configuration 'c', what is compacted '.'. */
  get log(): string {
    return texts(this.disk);
  }

  /** Commands up to the commit index, from the log in memory. */
  get committedLog(): string {
    const entries: (Entry | undefined)[] = [];
    for (let i = 1; i <= this.committed; i++)
      entries.push(i <= this.state.log.baseIndex ? undefined : this.state.log.cached(i, i, 1)?.entry(i));
    return texts(entries);
  }

  of<T extends Effect['type']>(type: T): Extract<Effect, { type: T }>[] {
    return this.effects.filter((e): e is Extract<Effect, { type: T }> => e.type === type);
  }
}

function texts(entries: readonly (Entry | undefined)[]): string {
  return Array.from(entries)
    .map((e) =>
      e === undefined
        ? '.'
        : e.kind === EntryKind.Noop
          ? '-'
          : e.kind === EntryKind.Configuration
            ? 'c'
            : new TextDecoder().decode(e.payload),
    )
    .join('');
}

/** Removes the entries up to `to` from the disk. If `to` is beyond the end, the log restarts after it. */
function forget(node: NetNode, to: number): void {
  for (let i = 0; i < Math.min(to, node.disk.length); i++) node.disk[i] = undefined;
  while (node.disk.length < to) node.disk.push(undefined);
}

/**
 * A cluster of bare cores in lockstep: time, disks and messages move only when the test says so. Messages are copied.
 */
export class Net {
  readonly nodes = new Map<string, NetNode>();
  now = 0;
  queue: Wire[] = [];
  /** Everything that was ever sent. */
  readonly sent: Wire[] = [];
  /** Messages that are neither delivered nor lost while they match. */
  holds: ((wire: Wire) => boolean)[] = [];
  #cuts = new Set<string>();
  readonly #options: ConsensusOptions;
  readonly #own: NonNullable<NetOptions['own']>;
  readonly #initialConfiguration: Configuration;
  readonly #identity: Pick<NetOptions, 'commandAfterRestore' | 'restoreNeedsState'> & { date?: () => number };
  readonly #initialMembers: NodeId[] | undefined;
  #seed: number;
  /** Called for every message as it is sent. */
  onSend: ((wire: Wire, from: NetNode) => void) | undefined;
  /** Sees every effect as it happens. */
  trace: ((node: NetNode, effect: Effect) => void) | undefined;

  constructor(ids: readonly string[], input: NetOptions = {}) {
    this.#options = consensusOptions({ ...BASE, rest: input.rests === true, ...input.options });
    const { commandAfterRestore, restoreNeedsState, date } = input;
    this.#identity = { commandAfterRestore, restoreNeedsState, ...(date && { date }) };
    this.#own = input.own ?? {};
    this.#seed = input.seed ?? 1;
    this.#initialMembers = input.knowsInitialMembers === true ? ids.map(nodeId) : undefined;
    const configuration = input.configuration ?? voters(...ids);
    this.#initialConfiguration = configuration;
    const bound = ids.filter((name) => input.unbound?.includes(name) === false);
    const record = bound.reduce((each, name) => bindStore(each, nodeId(name), storeOf(name)), configuration);
    for (const name of ids) {
      const id = nodeId(name);
      const snapshot = initialSnapshotRecord(bound.includes(name) ? record : configuration);
      const { build = BUILD_VERSIONS } = input;
      const core = this.#make(id, storeOf(name), { term: 0, votedFor: undefined }, snapshot, undefined, build);
      const node = new NetNode(id, core, snapshot);
      node.build = input.rests === true ? { ...build, rests: true } : build;
      this.nodes.set(name, node);
    }
    for (const node of this.nodes.values()) this.perform(node, node.core.start());
    this.connectAll();
  }

  #make(
    id: NodeId,
    store: StoreId,
    hardState: HardState,
    snapshot: SnapshotRecord,
    base?: LogBase,
    build = BUILD_VERSIONS,
    remembered: { commitIndex?: number; notes?: Notes } = {},
  ): Consensus {
    return new Consensus(
      { node: id, store, build, initialMembers: this.#initialMembers, ...this.#identity },
      { hardState, snapshot, base, ...remembered },
      consensusOptions(this.#own[id], this.#options),
      this.#seed++,
      this.now,
    );
  }

  node(id: string): NetNode {
    const node = this.nodes.get(id);
    if (node === undefined) throw new Error(`no node ${id}`);
    return node;
  }

  connectAll(): void {
    for (const a of this.nodes.keys())
      for (const b of this.nodes.keys()) if (a !== b && this.#linked(a, b) && this.#linked(b, a)) this.up(a, b);
  }

  /** Notifies `a` that it is connected to `b`. */
  up(a: string, b: string): void {
    this.step(a, {
      type: 'peerUp',
      now: this.now,
      peer: this.node(b).id,
      store: this.node(b).store,
      build: this.node(b).build,
    });
  }

  /** Notifies `a` that its connection to `b` has closed. */
  down(a: string, b: string): void {
    this.step(a, { type: 'peerDown', now: this.now, peer: this.node(b).id });
  }

  step(id: string, input: Input): Effect[] {
    const node = this.node(id);
    if (!node.up) return [];
    let effects: Effect[];
    try {
      effects = node.core.step(input);
    } catch (error) {
      return this.#tooOld(node, error);
    }
    this.perform(node, effects);
    return effects;
  }

  /** Stops the group on data from a newer build, as the driver does. Rethrows other errors. */
  #tooOld(node: NetNode, error: unknown): Effect[] {
    if (!(error instanceof UnknownEntryError)) throw error;
    node.crashed = error;
    const effects: Effect[] = [{ type: 'stop', error, after: 0 }];
    this.perform(node, effects);
    this.crash(node.id);
    return effects;
  }

  perform(node: NetNode, effects: readonly Effect[]): void {
    for (const effect of effects) {
      node.effects.push(effect);
      this.trace?.(node, effect);
      if (effect.type === 'write') node.writes.push(effect);
      if (effect.type === 'commit') {
        node.committed = effect.index;
        node.noted = Math.min(effect.index, node.state.log.durableIndex);
      }
      if (effect.type === 'send') {
        const wire = { from: node.id, to: effect.to, message: copied(effect.message) };
        this.sent.push(wire);
        this.onSend?.(wire, node);
        this.queue.push(wire);
      }
      if (effect.type === 'readLog') {
        const entries = node.disk.slice(effect.from - 1, effect.to).map((e) => e as Entry);
        const batch = EntryBatch.concat(entries.map((e) => EntryBatch.pack(e.index, e.term, e.time, [e]))).take(
          effect.from,
          effect.to,
          effect.maxBytes,
        );
        this.step(node.id, { type: 'logRead', now: this.now, peer: effect.peer, batch });
      }
      if (effect.type === 'compact') forget(node, effect.to);
      if (effect.type === 'fetchSnapshot') node.fetch = { from: effect.from, record: effect.record };
      if (effect.type === 'cancelFetch') node.fetch = undefined;
      if (effect.type === 'installSnapshot') node.install = effect.record;
    }
  }

  /** Finishes the oldest `count` writes of a node's disk (all by default). */
  sync(id: string, count = Infinity): void {
    const node = this.node(id);
    for (let done = 0; done < count; done++) {
      const write = node.writes.shift();
      if (write === undefined) return;
      if (write.hardState !== undefined) node.hardState = write.hardState;
      if (write.notes !== undefined) node.notes = write.notes;
      if (write.truncateFrom !== undefined) node.disk.length = write.truncateFrom - 1;
      const { entries } = write;
      if (entries !== undefined)
        for (let i = entries.firstIndex; i <= entries.lastIndex; i++)
          node.disk.push({ ...entries.entry(i), payload: entries.payload(i).slice() });
      if (write.snapshot !== undefined) {
        node.snapshot = write.snapshot;
        forget(node, write.snapshot.index);
      }
      this.step(id, { type: 'written', now: this.now, write: write.write });
      node.noted = Math.min(node.state.commitIndex, node.state.log.durableIndex);
      if (node.state.diskFull) this.step(id, { type: 'diskFull', now: this.now, full: false });
    }
  }

  /** Simulates a full disk, which refuses entries but writes the newest hard state ahead of them. */
  refuse(id: string): void {
    const node = this.node(id);
    this.step(id, { type: 'diskFull', now: this.now, full: true });
    const newest = node.writes.filter(({ hardState }) => hardState !== undefined).at(-1);
    if (newest?.hardState === undefined) return;
    node.hardState = newest.hardState;
    // An older hard state that is written later must not replace the newest one.
    node.writes = node.writes.map((write) =>
      write.write <= newest.write ? { ...write, hardState: undefined } : write,
    );
    this.step(id, { type: 'hardStateWritten', now: this.now, write: newest.write });
  }

  /** Records a snapshot of the committed state as the driver would, and retains `trailing` entries before it. */
  record(id: string, trailing = 0): void {
    const node = this.node(id);
    const index = Math.min(node.committed, node.state.log.durableIndex);
    if (index <= node.state.snapshot.index || node.state.unreadable || node.state.installing !== undefined) return;
    this.step(id, { type: 'applied', now: this.now, index });
    const tag = new TextEncoder().encode(`${id}/${String(index)}`);
    const { term, configuration, configurationIndex } = node.core.describe(index);
    const facts = { index, term, time: index, size: 100 * index, checksum: index, version: 1 };
    const record = { ...facts, tag, configuration, configurationIndex };
    node.snapshot = record;
    const keep = { entries: trailing, bytes: Infinity, fetchingBytes: Infinity };
    this.step(id, { type: 'snapshotRecorded', now: this.now, record, trailing: keep });
  }

  /** Completes or fails the running snapshot fetch. */
  endFetch(id: string, how: 'arrives' | 'fails' = 'arrives'): void {
    const node = this.node(id);
    const { fetch } = node;
    node.fetch = undefined;
    if (fetch === undefined) return;
    if (how === 'fails') {
      this.step(id, { type: 'snapshotFailed', now: this.now });
      return;
    }
    const tag = new TextEncoder().encode(`${id}/${String(fetch.record.index)}`);
    this.step(id, { type: 'snapshotFetched', now: this.now, record: { ...fetch.record, tag } });
  }

  /** Completes the running snapshot install. */
  endInstall(id: string): void {
    const node = this.node(id);
    if (node.install === undefined) return;
    node.install = undefined;
    this.step(id, { type: 'snapshotInstalled', now: this.now });
  }

  /** Applies the committed entries. */
  #apply(id: string, node: NetNode): boolean {
    const { appliedIndex, unreadable, installing } = node.state;
    const index = Math.min(node.committed, node.applyLimit);
    if (node.state.stopped || unreadable || installing !== undefined || index <= appliedIndex) return false;
    this.step(id, { type: 'applied', now: this.now, index });
    return true;
  }

  #linked(from: string, to: string): boolean {
    return !this.#cuts.has(`${from}>${to}`);
  }

  /** Partitions the two sides in both directions. */
  cut(a: readonly string[], b: readonly string[]): void {
    for (const x of a) for (const y of b) this.#cuts.add(`${x}>${y}`).add(`${y}>${x}`);
  }

  cutOneWay(from: string, to: string): void {
    this.#cuts.add(`${from}>${to}`);
  }

  /** Connects two nodes that were cut off from each other. */
  uncut(a: string, b: string): void {
    this.#cuts.delete(`${a}>${b}`);
    this.#cuts.delete(`${b}>${a}`);
    this.up(a, b);
    this.up(b, a);
  }

  heal(): void {
    this.#cuts.clear();
    this.holds = [];
    this.connectAll();
  }

  hold(match: (wire: Wire) => boolean): void {
    this.holds.push(match);
  }

  /** Delivers one message, unless its link is cut. */
  deliverOne(wire: Wire): void {
    if (!this.#linked(wire.from, wire.to) || !this.nodes.has(wire.to)) return;
    this.step(wire.to, {
      type: 'message',
      now: this.now,
      from: wire.from,
      store: this.node(wire.from).store,
      message: copied(wire.message),
    });
  }

  /** Delivers what is not held and finishes writes (of all disks but `slow`), until nothing moves. */
  settle(slow: readonly string[] = []): void {
    for (let rounds = 0; ; rounds++) {
      if (rounds > 10_000) throw new Error('the network does not settle');
      const batch = this.queue.filter((wire) => !this.holds.some((match) => match(wire)));
      this.queue = this.queue.filter((wire) => !batch.includes(wire));
      for (const wire of batch) this.deliverOne(wire);
      let wrote = false;
      for (const [id, node] of this.nodes) {
        if (slow.includes(id) || !node.up || node.writes.length === 0) continue;
        wrote = true;
        this.sync(id);
      }
      for (const [id, node] of this.nodes) {
        if (!node.up || slow.includes(id)) continue;
        const { fetch } = node;
        if (fetch !== undefined && this.node(fetch.from).up && this.#linked(fetch.from, id)) {
          this.endFetch(id);
          wrote = true;
        }
        if (node.install !== undefined) {
          this.endInstall(id);
          wrote = true;
        }
        if (this.#apply(id, node)) wrote = true;
      }
      if (batch.length === 0 && !wrote) return;
    }
  }

  /** Like `settle`, but stops before delivering the first matching message. */
  settleUntil(match: (wire: Wire) => boolean): void {
    const mine = (wire: Wire): boolean => match(wire);
    this.holds.push(mine);
    this.settle();
    this.holds = this.holds.filter((hold) => hold !== mine);
    if (!this.queue.some(match)) throw new Error('no such message was sent');
  }

  /** Lets time pass, with every deadline served in order and everything delivered at once. */
  advance(milliseconds: number, slow: readonly string[] = []): void {
    const end = this.now + milliseconds;
    for (;;) {
      let next = end;
      for (const node of this.nodes.values())
        if (node.up) next = Math.min(next, Math.max(this.now, node.core.deadline));
      this.now = next;
      let ticked = false;
      for (const [id, node] of this.nodes) {
        if (!node.up || node.core.deadline > this.now) continue;
        ticked = true;
        this.step(id, { type: 'tick', now: this.now });
      }
      this.settle(slow);
      if (!ticked && this.now >= end) return;
    }
  }

  /** Makes `id` leader by letting its election deadline come first. */
  elect(id: string): NetNode {
    const node = this.node(id);
    this.advance(1); // connections and first deadlines
    for (let tries = 0; tries < 50 && node.state.role !== 'leader'; tries++) {
      // Let all promises to a former leader expire.
      this.now += 5_000;
      this.step(id, { type: 'tick', now: this.now });
      this.settle();
    }
    if (node.state.role !== 'leader') throw new Error(`${id} was not elected`);
    return node;
  }

  /** Adds a node with an empty configuration, which waits to become a member. */
  join(name: string): NetNode {
    const id = nodeId(name);
    const snapshot = initialSnapshotRecord(BLANK_CONFIGURATION);
    const node = new NetNode(id, this.#make(id, storeOf(name), { term: 0, votedFor: undefined }, snapshot), snapshot);
    this.nodes.set(name, node);
    this.perform(node, node.core.start());
    for (const other of this.nodes.keys()) {
      if (other === name || !this.node(other).up) continue;
      this.up(other, name);
      this.up(name, other);
    }
    return node;
  }

  propose(id: string, ...commands: string[]): Effect[] {
    return this.step(id, { type: 'propose', now: this.now, proposals: commands.map(command) });
  }

  /** Simulates the death of a node's process: its unsynced writes are lost, and its connections close. */
  crash(id: string): void {
    const node = this.node(id);
    node.up = false;
    node.writes = [];
    node.fetch = undefined;
    node.install = undefined;
    this.queue = this.queue.filter((wire) => wire.from !== node.id && wire.to !== node.id);
    for (const other of this.nodes.keys()) if (other !== id) this.down(other, id);
  }

  /** Restarts a node from its disk. With `loading`, its app has no state until `snapshotInstalled`. */
  restart(id: string, how?: 'loading'): NetNode {
    const node = this.node(id);
    const entries = node.disk.filter((e) => e !== undefined);
    const [oldest] = entries;
    const base = oldest !== undefined && oldest.index <= node.snapshot.index ? oldest : undefined;
    try {
      const remembered = { commitIndex: node.noted, notes: decodeNotes(node.notes) };
      node.core = this.#make(node.id, node.store, node.hardState, node.snapshot, base, node.build, remembered);
      for (const e of entries) if (e !== base) node.core.recover(EntryBatch.pack(e.index, e.term, e.time, [e]));
    } catch (error) {
      this.#tooOld(node, error);
      return node;
    }
    node.crashed = undefined;
    node.committed = node.snapshot.index;
    node.up = true;
    this.perform(node, node.core.start());
    if (node.snapshot.tag !== undefined && how !== 'loading')
      this.step(id, { type: 'snapshotInstalled', now: this.now });
    for (const other of this.nodes.keys()) {
      if (other === id || !this.node(other).up) continue;
      this.up(other, id);
      this.up(id, other);
    }
    return node;
  }

  /** Gives a node an empty disk under the same id, with which it bootstraps again or joins. */
  wipe(id: string, generation = 1, begins: 'founds' | 'joins' = 'founds'): void {
    const node = this.node(id);
    node.store = storeOf(id, generation);
    node.hardState = { term: 0, votedFor: undefined };
    node.disk = [];
    node.noted = 0;
    node.notes = undefined;
    node.snapshot = initialSnapshotRecord(begins === 'founds' ? this.#initialConfiguration : BLANK_CONFIGURATION);
  }

  leaders(): NetNode[] {
    return [...this.nodes.values()].filter((n) => n.up && n.state.role === 'leader');
  }

  messages<T extends ConsensusMessage['type']>(
    type: T,
    from?: string,
  ): { from: NodeId; to: NodeId; message: Extract<ConsensusMessage, { type: T }> }[] {
    return this.sent.filter(
      (w): w is { from: NodeId; to: NodeId; message: Extract<ConsensusMessage, { type: T }> } =>
        w.message.type === type && (from === undefined || w.from === from),
    );
  }
}
