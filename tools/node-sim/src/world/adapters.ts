// The bundle replaces the product's adapters with these of the same names. Each belongs to the process that creates
// it.
import { mkdirSync } from 'node:fs';
import {
  AbortedError,
  type ClientConnection,
  type ClientTransport,
  type LocalIdentity,
  type RaftStorage,
  type SnapshotStore,
  type TransportHandlers,
  UnavailableError,
} from '@lolraft/raft-core';
import { type ThreadCaller, waitFor } from '@lolraft/raft-core/internal';
import { ServingTransport, SimClientConnection, SimStorage } from '@lolraft/raft-testkit/internal';
import { current, processAs } from '../runtime/current.js';
import type { Process } from '../runtime/process.js';
import { BucketArchive } from './bucket.js';
import { NodeProcess } from './machine.js';
import type { ThreadTarget } from './watchdog-thread.js';
import { WorldProcess } from './world.js';

/** Milliseconds after which a dial or a connection fails on a link that is cut. */
const SILENCE = 1_000;

type ConnectOptions = { readonly signal?: AbortSignal };

export async function openStorage(): Promise<RaftStorage> {
  const process = processAs(NodeProcess);
  mkdirSync(process.machine.folder, { recursive: true });
  return new SimStorage(process.kernel, process.machine.stores.disk, process);
}

/** Replaces the class of this name, so the product calls it with `new`. */
export function FsSnapshots(): SnapshotStore {
  const process = processAs(NodeProcess);
  return process.machine.stores.snapshots.open(process);
}

export class S3Archive extends BucketArchive {
  constructor() {
    const process = processAs(WorldProcess);
    super(process.world.bucket, process, process.owner);
  }
}

class Connection extends SimClientConnection {
  readonly duplex: NonNullable<ClientConnection['duplex']> = this.openDuplex.bind(this);
}

const sideOf = (process: Process) => ({ process, clock: process.clock, input: process.input.bind(process) });

/** The milliseconds until the blocking call of the running process returns. */
function timeInCall(): number {
  const { process } = current;
  return process instanceof NodeProcess ? Math.max(0, process.busyUntil - process.kernel.now) : 0;
}

export class WsClientTransport implements ClientTransport {
  async connect(address: string, { signal }: ConnectOptions = {}): Promise<ClientConnection> {
    const process = processAs(WorldProcess);
    const { world, kernel, cuts, cleanups } = process;
    const delay = (): number => timeInCall() + world.random.between(0.1, world.latency);
    await waitFor(process.clock, cuts.has(address) ? SILENCE : 2 * delay(), signal);
    if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
    const listener = world.listeners.get(address);
    if (listener?.serving.handlers === undefined || cuts.has(address))
      throw new UnavailableError(`no response at ${address}`, 'not_applied');
    const node = { ...sideOf(listener.process), serving: listener.serving };
    const isCut = (): boolean => cuts.has(address);
    const drop = (): void => connection.drop();
    const connection = new Connection(
      { kernel, address, client: sideOf(process), node, isCut, delay, silence: SILENCE, onMessage: () => undefined },
      () => cleanups.delete(drop),
    );
    cleanups.add(drop);
    return connection;
  }
}

export class WsTransport extends ServingTransport {
  /** Gives the watchdog's thread only the target of a call, because the simulated thread has its own sender. */
  readonly threadCaller: ThreadCaller = (address, method) => ({
    address,
    source: '',
    data: { address, method } satisfies ThreadTarget,
  });

  constructor() {
    const process = processAs(NodeProcess);
    const { network, index, address } = process.machine;
    super(network, process, index, address);
    process.cleanups.add(() => this.detach());
  }

  override start(identity: LocalIdentity, handlers: TransportHandlers): Promise<void> {
    const process = processAs(NodeProcess);
    const { listeners } = process.world;
    this.isAddressInUse = listeners.get(this.address)?.serving.handlers !== undefined;
    listeners.set(this.address, { process, serving: this });
    return super.start(identity, handlers);
  }

  override send(...parameters: Parameters<ServingTransport['send']>): boolean {
    if (timeInCall() === 0) return super.send(...parameters);
    const process = processAs(NodeProcess);
    process.kernel.queue.add(process.busyUntil, () => {
      if (process.alive) super.send(...parameters);
    });
    return true;
  }

  connectLocally(options?: ConnectOptions): Promise<ClientConnection> {
    return new WsClientTransport().connect(this.address, options);
  }
}
