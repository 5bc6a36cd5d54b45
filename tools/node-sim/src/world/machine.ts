import { cpSync, rmSync } from 'node:fs';
import path from 'node:path';
import { MemorySnapshotBucket, QUICK_DISK, QUICK_SNAPSHOTS, SimDisk, type SimNetwork } from '@lolraft/raft-testkit';
import { SimSnapshotStorage } from '@lolraft/raft-testkit/internal';
import { EXACT_TIMING } from '../runtime/process.js';
import { type World, WorldProcess } from './world.js';

/** What outlasts the processes of one node. */
export class Machine {
  readonly world: World;
  readonly network: SimNetwork;
  /** The owner that the archive records for this machine's objects. */
  readonly owner: string;
  /** The machine's position in the network. */
  readonly index: number;
  readonly id: string;
  readonly address: string;
  readonly folder: string;
  /** The addresses that the machine cannot reach. */
  readonly cuts = new Set<string>();
  /** `bucket` has the contents of `snapshots`. */
  stores: { readonly disk: SimDisk; readonly snapshots: SimSnapshotStorage; readonly bucket: MemorySnapshotBucket };
  /** Milliseconds by which the machine's date is ahead. */
  skew = 0;
  /** The timing of the machine's next processes. */
  timing = EXACT_TIMING;
  process: NodeProcess | undefined;

  constructor(world: World, network: SimNetwork, index: number, { owner, domain }: Record<'owner' | 'domain', string>) {
    this.world = world;
    this.network = network;
    this.owner = owner;
    this.index = index;
    this.id = `n${index + 1}`;
    this.address = `ws://${this.id}.${domain}.invalid:7001`;
    this.folder = path.join(world.folder, owner, this.id);
    this.stores = this.#emptyStores();
  }

  /** Kills the process, and loses all data. */
  wipe(): void {
    this.process?.kill();
    this.stores = this.#emptyStores();
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** Makes this new machine a clone of what another has synced. */
  copyFrom({ stores, folder }: Machine): void {
    this.stores.disk.copyFrom(stores.disk);
    for (const [tag, bytes] of stores.bucket.whole) this.stores.bucket.whole.set(tag, bytes);
    cpSync(folder, this.folder, { recursive: true });
  }

  #emptyStores(): Machine['stores'] {
    const { kernel } = this.world;
    const bucket = new MemorySnapshotBucket();
    return {
      bucket,
      disk: new SimDisk(kernel, this.index, QUICK_DISK),
      snapshots: new SimSnapshotStorage(kernel, bucket, QUICK_SNAPSHOTS),
    };
  }
}

/** One run of a node. Its end is a power loss, which may lose the writes in flight. */
export class NodeProcess extends WorldProcess {
  readonly machine: Machine;
  /** The lines that the process has logged. */
  readonly lines: string[] = [];
  /** The kernel's time at which the last blocking call returns. */
  busyUntil = 0;

  constructor(machine: Machine) {
    super(machine.world, machine);
    this.machine = machine;
    machine.process = this;
    this.cleanups.add(() => {
      machine.process = undefined;
      machine.stores.disk.powerLoss();
      machine.stores.snapshots.powerLoss();
    });
  }

  /**
   * A call blocks the process for that long from now. The code after it still runs in this step, so the adapters hold
   * back its messages until then.
   */
  occupy(milliseconds: number): void {
    this.busyUntil = this.kernel.now + milliseconds;
    this.block(milliseconds);
  }

  override date(): number {
    return super.date() + this.machine.skew;
  }
}
