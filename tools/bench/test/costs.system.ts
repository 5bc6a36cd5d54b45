import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { promiseHooks } from 'node:v8';
import { KvsApp } from '@lolraft/kvs';
import { KvsClient } from '@lolraft/kvs-client';
import { DEFAULT_GROUP, EntryBatch, EntryKind, RaftHost } from '@lolraft/raft-core';
import { WalStorage } from '@lolraft/storage-wal';
import { freePorts, makeDataFolder, until } from '@lolraft/tool-process-kit';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';

const IO = '/proc/self/io';
const VALUE = new Uint8Array(256).fill(1);
/** The largest typed array that V8 stores inline. Larger ones get a separate backing store. */
const INLINE_BYTES = 64;

/** The costs of one call, in three nodes and their client together. */
interface Costs {
  /** System calls that write: to sockets, to files, and to wake another thread. */
  writes: number;
  syncs: number;
  promises: number;
  /** New byte arrays with a separate backing store. */
  arrays: number;
  /** Bytes copied into a new array or by `set`, in multiples of the value size. */
  copies: number;
  /** Like `copies`, but for the two fixed buffers in which checksums are computed. `copies` leaves those out. */
  summed: number;
}

/** The arrays into which the verification of a batch copies its entries. */
function checksumBuffers(): Set<Uint8Array> {
  const proposal = { kind: EntryKind.Command, session: 0, sequence: 0, payload: VALUE };
  const batch = EntryBatch.pack(1, 1, 1, new Array<typeof proposal>(8).fill(proposal));
  const buffers = new Set<Uint8Array>();
  const set = Reflect.get(Uint8Array.prototype, 'set');
  Uint8Array.prototype.set = function (source, offset) {
    buffers.add(this);
    set.call(this, source, offset);
  };
  batch.verify();
  Reflect.deleteProperty(Uint8Array.prototype, 'set');
  expect(buffers.size).to.equal(2);
  return buffers;
}

const writeCalls = (): number => Number(/^syscw: (\d+)/m.exec(readFileSync(IO, 'utf8'))?.[1]);

/** Counts until the returned function is called. */
function countMemory(costs: Costs): () => void {
  const Plain = Uint8Array;
  const summed = checksumBuffers();
  const set = Reflect.get(Plain.prototype, 'set');
  Plain.prototype.set = function (source, offset) {
    costs[summed.has(this) ? 'summed' : 'copies'] += source.length / VALUE.length;
    set.call(this, source, offset);
  };
  globalThis.Uint8Array = new Proxy(Plain, {
    construct(target, args) {
      const made = Reflect.construct(target, args) as Uint8Array;
      if (!(args[0] instanceof ArrayBuffer) && made.length > INLINE_BYTES) costs.arrays++;
      if (args[0] instanceof Plain) costs.copies += made.length / VALUE.length;
      return made;
    },
  });
  return () => {
    globalThis.Uint8Array = Plain;
    Reflect.deleteProperty(Plain.prototype, 'set');
  };
}

/**
 * Suspends the directory lock checks until the returned function is called. They are time-based, so on a slow disk
 * each call would pay for one.
 */
async function suspendLockChecks(): Promise<() => void> {
  const file = new URL('files/directory-lock.js', import.meta.resolve('@lolraft/storage-wal'));
  const { DirectoryLock } = (await import(file.href)) as { DirectoryLock: { prototype: { verify: () => unknown } } };
  const { verify } = DirectoryLock.prototype;
  DirectoryLock.prototype.verify = () => undefined;
  return () => {
    DirectoryLock.prototype.verify = verify;
  };
}

/** Checks counts, not times. A slow machine splits work into more batches, and the bounds allow for that. */
describe('what a call of kvs costs, over sockets and on a disk', function () {
  this.timeout(120_000);
  let folder: ReturnType<typeof makeDataFolder> | undefined;
  const hosts: RaftHost[] = [];
  let client: KvsClient | undefined;

  before(async function () {
    if (!existsSync(IO)) {
      console.log('      skipped: this system does not count the system calls of a process');
      this.skip();
    }
    folder = makeDataFolder(undefined, 'costs');
    const members = (await freePorts(3)).map((port, i) => ({ id: `n${i}`, address: `ws://127.0.0.1:${port}` }));
    for (const { id, address } of members)
      hosts.push(
        await RaftHost.start({
          ...{ id, members, cluster: { name: 'costs', token: 'costs' }, initial: 'new' },
          groups: { [DEFAULT_GROUP]: { app: new KvsApp() } },
          // Keep timer-driven work negligible.
          consensus: {
            heartbeatInterval: 1_000,
            electionTimeoutMin: 10_000,
            electionTimeoutMax: 10_000,
            commitNoticeDelay: 1_000,
            checkInterval: 600_000,
          },
          transport: new WsTransport({ listen: new URL(address).host }),
          storage: await WalStorage.open(path.join(folder.path, id), { markIntervalMs: 60_000 }),
        }),
      );
    await until(() => hosts.some((host) => host.group(DEFAULT_GROUP).status().role === 'leader'), 'a leader');
    client = new KvsClient({ transport: new WsClientTransport(), endpoints: members.map(({ address }) => address) });
    await Promise.all(Array.from({ length: 256 }, (_, i) => put(i)));
  });
  after(async () => {
    await client?.close();
    await Promise.all(hosts.map((host) => host.close()));
    folder?.remove();
  });

  const put = (i: number) => (client as KvsClient).put(`key/${i}`, VALUE);
  const get = (i: number) => (client as KvsClient).get(`key/${i}`);

  async function expectCosts(call: (i: number) => Promise<unknown>, together: number, bounds: Costs): Promise<void> {
    const rounds = together === 1 ? 100 : 10;
    const resumeLockChecks = await suspendLockChecks();
    const costs: Costs = { writes: -writeCalls(), syncs: 0, promises: 0, arrays: 0, copies: 0, summed: 0 };
    const ends = [
      resumeLockChecks,
      countMemory(costs),
      promiseHooks.onInit(() => costs.promises++) as () => void,
      ...hosts.map(({ events }) => events.on('diskWritten', () => costs.syncs++)),
    ];
    try {
      for (let round = 0; round < rounds; round++)
        await Promise.all(Array.from({ length: together }, (_, i) => call(i)));
    } finally {
      for (const end of ends) end();
    }
    costs.writes += writeCalls();
    for (const name of Object.keys(bounds) as (keyof Costs)[])
      expect(costs[name] / (rounds * together), name).to.be.at.most(bounds[name]);
  }

  it('a put among many', () =>
    expectCosts(put, 256, { writes: 0.8, syncs: 0.2, promises: 3.3, arrays: 0.1, copies: 28, summed: 14 }));
  it('a put alone', () =>
    expectCosts(put, 1, { writes: 13, syncs: 3.1, promises: 95, arrays: 3, copies: 50, summed: 14 }));
  it('a read among many', () =>
    expectCosts(get, 256, { writes: 0.5, syncs: 0.01, promises: 2.9, arrays: 1.1, copies: 5.8, summed: 0 }));
});
