import {
  type GroupId,
  type GroupWrite,
  type HardState,
  type SnapshotRecord,
  StorageFailedError,
  StorageFullError,
  type StoredGroup,
  type StoredState,
  type StoreId,
  type StoreIdentity,
} from '@lolraft/raft-core';
import { storedGroupName, copyBytes, drawStoreId } from '@lolraft/raft-core/internal';
import { copyPlain } from '../network/copy-plain.js';
import { GroupImage } from './disk-image.js';
import type { SimSpace } from './sim-space.js';
import type { Kernel } from '../kernel/kernel.js';
import type { SimProcess } from '../kernel/process.js';
import type { SimRandom } from '../kernel/random.js';
import { TraceEvent } from '../kernel/trace.js';

/** How long a disk takes, in simulated milliseconds. */
export interface DiskSettings {
  readonly writeMin: number;
  readonly writeMax: number;
  /** The probability of an additional delay of up to `tailMax`. */
  readonly tailChance: number;
  readonly tailMax: number;
  readonly readMin: number;
  readonly readMax: number;
}

export const QUICK_DISK: DiskSettings = {
  writeMin: 0.1,
  writeMax: 1,
  tailChance: 0,
  tailMax: 0,
  readMin: 0.05,
  readMax: 0.5,
};

/**
 * - `before`: none of the write is stored.
 * - `hardState`: only its hard states are stored, as the storage contract allows.
 * - `after`: the write is stored, but not acknowledged.
 */
export type CrashPoint = 'before' | 'hardState' | 'after';

/** A validated write, with the group's state before and after it. */
interface Plan {
  readonly write: GroupWrite;
  readonly before: StoredGroup | undefined;
  readonly next: StoredGroup;
}

interface Write {
  readonly process: SimProcess;
  readonly plans: readonly Plan[];
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

/**
 * A disk that outlives the processes that write to it. Its images hold the synced state. In a crash, a write in flight
 * may be lost, entirely or except for its hard states.
 */
export class SimDisk {
  settings: DiskSettings;
  #store: StoreId;
  readonly #kernel: Kernel;
  readonly #index: number;
  readonly #random: SimRandom;
  readonly #groups = new Map<GroupId, GroupImage>();
  readonly #removed = new Set<GroupId>();
  readonly #removedImages = new Map<GroupId, GroupImage>();
  identity: StoreIdentity | undefined;
  /** @internal */
  notes: Uint8Array | undefined;
  #opened = 0;
  /** A backup from just before the disk was last opened. */
  #copies: readonly GroupImage[] = [];
  #copiedNotes: Uint8Array | undefined;
  /** While true, writes that need space are refused. */
  full = false;
  /** @internal The disk's free space. Undefined: the disk has no reserve. Set it before a process starts. */
  space: SimSpace | undefined;
  #hanging = false;
  #stuck: (() => void)[] = [];
  #failAt: { write: number; point: 'before' | 'after' } | undefined;
  #crashAt: { write: number; point: CrashPoint; then: () => void } | undefined;
  #poisoned: StorageFailedError | undefined;
  /** The write that is not synced yet. */
  #inFlight: Write | undefined;
  /** True from the start of a write until the process sees its completion. */
  #busy = false;
  #writes = 0;
  /** Called for each group's part of a write, before and after it takes effect. */
  onApply: (group: GroupImage, write: GroupWrite) => void = () => undefined;
  onApplied: (group: GroupImage, write: GroupWrite) => void = () => undefined;

  constructor(kernel: Kernel, index: number, settings: DiskSettings) {
    this.#kernel = kernel;
    this.#index = index;
    this.#random = kernel.random.fork();
    this.settings = settings;
    this.#store = drawStoreId(() => this.#random.unit());
  }

  get store(): StoreId {
    return this.#store;
  }

  group(id: GroupId): GroupImage | undefined {
    return this.#groups.get(id);
  }

  /** @internal A replica of a group, also a removed one, because what it has acknowledged may still be counted. */
  replica(id: GroupId, replica: number): GroupImage | undefined {
    const name = storedGroupName(id, replica);
    return this.#groups.get(name) ?? this.#removedImages.get(name);
  }

  hardState(id: GroupId): HardState | undefined {
    return this.#groups.get(id)?.state?.hardState;
  }

  /** Writes begun so far. */
  get writes(): number {
    return this.#writes;
  }

  get writing(): boolean {
    return this.#busy;
  }

  /** Whether a write has failed since the process started. */
  get poisoned(): boolean {
    return this.#poisoned !== undefined;
  }

  /** @internal Whether this many bytes are free above the reserve. */
  hasSpace(bytes = 0): boolean {
    return !this.full && this.space?.fits(bytes) !== false;
  }

  // ---- faults ----

  /** No pending or new operation completes until `resume`. */
  hang(): void {
    this.#hanging = true;
  }

  resume(): void {
    this.#hanging = false;
    for (const run of this.#stuck.splice(0)) run();
  }

  get hanging(): boolean {
    return this.#hanging;
  }

  /** The `k`-th write from now on (1 is the next) fails, having taken effect or not. */
  failWrite(k: number, point: 'before' | 'after' = 'before'): void {
    this.#failAt = { write: this.#writes + k, point };
  }

  /** At the `k`-th write from now on, `crash` is called, which has to kill the process. */
  crashAtWrite(k: number, point: CrashPoint, crash: () => void): void {
    this.#crashAt = { write: this.#writes + k, point, then: crash };
  }

  /** Cancels planned faults, frees space and ends a hang. */
  heal(): void {
    this.#failAt = undefined;
    this.#crashAt = undefined;
    this.full = false;
    this.resume();
  }

  /** Replaces the disk with an empty one. It must not be open. */
  replace(): void {
    for (const [id, image] of [...this.#groups, ...this.#removedImages])
      this.#groups.set(id, new GroupImage(id, image));
    this.#removedImages.clear();
    this.#removed.clear();
    this.identity = undefined;
    this.notes = undefined;
    this.#opened = 0;
    this.#store = drawStoreId(() => this.#random.unit());
  }

  /** How often the disk was opened. */
  get opened(): number {
    return this.#opened;
  }

  /** Whether there is a copy of every group from before the last start. */
  get hasCopy(): boolean {
    return this.#copies.length === this.#groups.size && this.#copies.every(({ state }) => state !== undefined);
  }

  /** Restores the disk from the copy made before the last start. The disk must not be open. */
  putBack(): void {
    for (const copy of this.#copies) this.#groups.set(copy.group, copy.copy(this.#groups.get(copy.group)));
    this.notes = this.#copiedNotes;
    this.#opened--;
  }

  /** @internal Makes this new disk a copy of what is synced on `original`. */
  copyFrom(original: SimDisk): void {
    for (const [id, image] of original.#groups) this.#groups.set(id, image.copy());
    this.identity = original.identity;
    this.notes = original.notes;
    this.#opened = original.#opened;
    this.#store = original.#store;
  }

  /** The process has died. A write in flight is stored completely, not at all, or with its hard states only. */
  powerLoss(): void {
    const write = this.#inFlight;
    this.#inFlight = undefined;
    this.#busy = false;
    this.#poisoned = undefined;
    this.#stuck = [];
    for (const image of this.#groups.values()) image.refusedInTerm = undefined;
    if (write === undefined) return;
    const chance = this.#random.unit();
    if (chance < 0.15) this.#applyHardStates(write.plans);
    else if (chance < 0.3) this.#apply(write.plans);
  }

  // ---- storage calls of the process that has the disk open ----

  /** Milliseconds for a write, or for a read. */
  #latency(read: boolean): number {
    const { writeMin, writeMax, readMin, readMax, tailChance, tailMax } = this.settings;
    const time = read ? this.#random.between(readMin, readMax) : this.#random.between(writeMin, writeMax);
    return this.#random.chance(tailChance) ? time + this.#random.between(0, tailMax) : time;
  }

  /** Calls `run` after the disk's latency and any hang, unless the process has died. */
  later(process: SimProcess, read: boolean, run: () => void): void {
    this.#kernel.quietly(this.#latency(read), () => {
      const go = (): void => {
        if (process.alive) run();
      };
      if (this.#hanging) this.#stuck.push(go);
      else go();
    });
  }

  noteCommit(id: GroupId, commitIndex: number): void {
    const image = this.#groups.get(id);
    if (image?.state !== undefined) image.state = { ...image.state, commitIndex };
  }

  remove(id: GroupId): void {
    const image = this.#groups.get(id);
    if (image !== undefined) this.#removedImages.set(id, image);
    if (this.#groups.delete(id)) this.#removed.add(id);
  }

  load(): StoredState {
    const groups = [...this.#groups.values()].flatMap((group) => (group.state === undefined ? [] : [group.state]));
    this.#copies = [...this.#groups.values()].map((image) => image.copy());
    this.#copiedNotes = this.notes;
    return copyPlain({
      ...(this.notes && { notes: this.notes }),
      store: this.store,
      identity: this.identity,
      groups,
      removed: [...this.#removed],
      opened: ++this.#opened,
    });
  }

  failure(): StorageFailedError | undefined {
    return this.#poisoned;
  }

  write(process: SimProcess, writes: readonly GroupWrite[]): Promise<void> {
    this.#writes++;
    if (this.#busy) this.#kernel.violate('port', 'a second write while one is under way');
    if (writes.some((write) => this.#needsSpace(write)) && (this.full || this.space?.tryTake(writes) === false)) {
      for (const { group, truncateFrom } of writes) {
        const image = this.#groups.get(group);
        if (image === undefined || truncateFrom === undefined) continue;
        image.refusedInTerm ??= image.state?.hardState.term;
      }
      return new Promise((_, reject) => {
        this.later(process, false, () => {
          process.input(() => {
            reject(new StorageFullError('the simulated disk is full'));
          });
        });
      });
    }
    let plans: readonly Plan[];
    // An invalid write is rejected before any part of it takes effect.
    try {
      plans = writes.map((write) => this.#plan(copyWrite(write)));
    } catch (error) {
      return Promise.reject(error instanceof Error ? error : new Error(String(error)));
    }
    this.#kernel.trace.add(this.#kernel.now, TraceEvent.DiskBegin, this.#index, this.#writes, plans.length);
    const number = this.#writes;
    return new Promise((resolve, reject) => {
      const write: Write = { process, plans, resolve, reject };
      this.#inFlight = write;
      this.#busy = true;
      this.later(process, false, () => {
        this.#finish(write, number);
      });
    });
  }

  /** By the storage contract, hard states, snapshot records and compaction still work on a full disk. */
  #needsSpace({ group, entries }: GroupWrite): boolean {
    return (entries?.length ?? 0) > 0 || this.#groups.get(group)?.state === undefined;
  }

  #finish(write: Write, number: number): void {
    const { process, plans, resolve, reject } = write;
    this.#inFlight = undefined;
    if (this.#crashAt !== undefined && number >= this.#crashAt.write) {
      const { point, then } = this.#crashAt;
      this.#crashAt = undefined;
      if (point === 'after') this.#apply(plans);
      else if (point === 'hardState') this.#applyHardStates(plans);
      then();
      return;
    }
    const failure = this.#failAt !== undefined && number >= this.#failAt.write ? this.#failAt : undefined;
    if (failure !== undefined) {
      this.#failAt = undefined;
      if (failure.point === 'after') this.#apply(plans);
      this.#poisoned = new StorageFailedError('the simulated disk failed');
    } else {
      this.#apply(plans);
    }
    // The write is finished. A blocked process sees that only when it resumes.
    process.input(() => {
      this.#busy = false;
      this.#kernel.trace.add(this.#kernel.now, TraceEvent.DiskDone, this.#index, number);
      if (this.#poisoned === undefined) resolve();
      else reject(this.#poisoned);
    });
  }

  #image(id: GroupId): GroupImage {
    let image = this.#groups.get(id);
    if (image === undefined) {
      image = new GroupImage(id);
      this.#groups.set(id, image);
    }
    return image;
  }

  /** @throws {InvalidArgumentError} if the write contradicts the stored state. */
  #plan(write: GroupWrite): Plan {
    const image = this.#image(write.group);
    return { write, before: image.state, next: image.plan(write) };
  }

  #apply(plans: readonly Plan[]): void {
    for (const plan of plans) {
      const { write } = plan;
      const image = this.#image(write.group);
      const next = image.state === plan.before ? plan.next : image.plan(write);
      this.onApply(image, write);
      image.apply(write, next);
      const { trace, now } = this.#kernel;
      trace.add(now, TraceEvent.DiskApplied, this.#index, next.hardState.term, next.lastIndex, write.truncateFrom ?? 0);
      if (trace.told) trace.tell(now, `n${this.#index + 1}`, `synced ${describeWrite(write)}`);
      this.onApplied(image, write);
    }
  }

  #applyHardStates(plans: readonly Plan[]): void {
    this.#apply(
      plans.flatMap(({ write: { group, hardState } }) =>
        hardState === undefined || this.#groups.get(group)?.state === undefined
          ? []
          : [this.#plan({ group, hardState })],
      ),
    );
  }
}

function copyWrite(write: GroupWrite): GroupWrite {
  const copy: { -readonly [Part in keyof GroupWrite]: GroupWrite[Part] } = { ...write };
  const { hardState, entries, snapshot } = write;
  if (hardState !== undefined) copy.hardState = { term: hardState.term, votedFor: hardState.votedFor };
  if (entries !== undefined) copy.entries = entries.map((batch) => batch.copy());
  if (snapshot !== undefined) copy.snapshot = copyRecord(snapshot);
  if (write.notes !== undefined) copy.notes = copyBytes(write.notes);
  return copy;
}

function copyRecord(record: SnapshotRecord): SnapshotRecord {
  return copyPlain(record);
}

function describeWrite({ group, hardState, truncateFrom, entries, snapshot }: GroupWrite): string {
  const parts: string[] = [group];
  if (snapshot !== undefined) parts.push(`record at ${snapshot.index}`);
  if (hardState !== undefined) parts.push(`t${hardState.term} vote=${hardState.votedFor ?? '-'}`);
  if (truncateFrom !== undefined) parts.push(`truncate from ${truncateFrom}`);
  const [first] = entries ?? [];
  const last = entries?.at(-1);
  if (first !== undefined && last !== undefined) parts.push(`entries ${first.firstIndex}..${last.lastIndex}`);
  return parts.join(' ');
}
