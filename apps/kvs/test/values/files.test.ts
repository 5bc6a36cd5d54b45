import { rejects } from 'node:assert/strict';
import { appendFileSync, cpSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { complete } from '@lolraft/app/parts';
import type { Command } from '@lolraft/kvs-client';
import { encodeCommand, encodeQuery } from '@lolraft/kvs-client/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { EtcdRange } from '../../src/api/etcd/methods/range.js';
import { LongRange } from '../../src/api/etcd/paging/long-range.js';
import { proto } from '../../src/api/etcd/wire.js';
import { Views } from '../../src/api/views.js';
import { MAX_OPEN_SEGMENTS } from '../../src/machine/values/descriptors.js';
import { WatchHub } from '../../src/service/watch/watch-hub.js';
import { decodeKeys, encodeKeys } from '../../src/shards/moved-keys.js';
import { bytes as toBytes, compact, del, put, range, txn, when } from '../support/requests.js';
import { stateBytes, storeAfter, storedAs } from '../support/states.js';
import { bytesOf, Replica } from './support.js';

const SIZE = 2000;
const ALL = { from: '', to: undefined };
const CORRUPTION = { name: 'CorruptionError' };
const puts = (count: number): Command[] =>
  Array.from({ length: count }, (_, i) => put(`${i % 4}/${i}`, `${i}`.padEnd(SIZE, '.')));

async function filled(count: number): Promise<Replica> {
  const replica = await Replica.start();
  replica.apply(...puts(count));
  return replica;
}

function deleteAndCompact(replica: Replica, from = '0'): void {
  replica.apply(del(from, '\0'));
  replica.apply(compact(replica.app.store.revision));
}

function expectState({ app }: Replica, commands: readonly Command[]): void {
  expect(stateBytes(app.store).equals(stateBytes(storeAfter(commands)))).to.equal(true);
}

function countReads({ app }: Replica): { count: number } {
  const reads = { count: 0 };
  for (const segment of app.store.history.values?.segments ?? []) {
    const read = segment.read.bind(segment);
    segment.read = (...args) => {
      reads.count++;
      read(...args);
    };
  }
  return reads;
}

describe('the files of values', function () {
  this.timeout(120_000);

  it('are synced by a checkpoint, which has no large or replaced value', async () => {
    using replica = await filled(100);
    for (let i = 0; i < 100; i++) replica.apply(put('small', 'x'.repeat(500)));
    expect((await replica.checkpoint()).length).to.be.below(10_000);
    expect(replica.app.store.history.values?.segments.every(({ isSynced }) => isSynced)).to.equal(true);
  });

  it('open as the first release of the format wrote them', async () => {
    const fixture = fileURLToPath(new URL('../../../test/values/fixtures/v1/', import.meta.url));
    using replica = new Replica();
    cpSync(`${fixture}state`, replica.folder, { recursive: true });
    const checkpoint = readFileSync(`${fixture}checkpoint.bin`);
    await replica.restart(checkpoint);
    expect(stateBytes(replica.app.store)).to.deep.equal(readFileSync(`${fixture}snapshot.bin`));
    await rejects(replica.restart(checkpoint.fill(2, 0, 1)), { code: 'UNKNOWN_ENTRY' });
  });

  it('shrink after a compaction, once the requested checkpoint is recorded', async () => {
    using replica = await filled(400);
    const first = await replica.checkpoint();
    expect(replica.app.wantsSnapshot()).to.equal(false);
    deleteAndCompact(replica, '1');
    await until(() => replica.app.wantsSnapshot(), 'the rewrite has ended');
    await replica.restart(first);
    expectState(replica, puts(400));
    deleteAndCompact(replica, '1');
    await until(() => replica.app.wantsSnapshot(), 'the rewrite has ended');
    await replica.checkpoint();
    await until(() => replica.diskBytes < 110 * SIZE, 'the sparse files are deleted');
    expect(replica.app.wantsSnapshot()).to.equal(false);
  });

  it('stay for the sync of an aborted checkpoint, also if a compaction came before the sync', async () => {
    using replica = await filled(100);
    const checkpoint = replica.durable.checkpoint();
    deleteAndCompact(replica);
    const syncing = checkpoint.sync();
    checkpoint.release?.();
    await Promise.all([syncing, replica.app.install(storedAs(stateBytes(storeAfter([]))))]);
    await until(() => replica.files.length === 0, 'the files are deleted');
  });

  it('stay for a query in steps', async () => {
    using replica = await filled(400);
    const request = encodeQuery(range('0', '\0'));
    const expected = replica.app.query(request);
    const query = replica.app.queryInSteps(request);
    expect(query.next().done).to.equal(false);
    deleteAndCompact(replica);
    expect(Buffer.compare(complete(query), expected)).to.equal(0);
    await until(() => replica.files.length === 0, 'the files are deleted');
  });

  it('stay for the view of a long range', async () => {
    using replica = await filled(10);
    const view = await new Views(() => replica.app.store).pin({ gone: new AbortController().signal });
    deleteAndCompact(replica);
    expect([...view.store.records()]).to.have.length(10);
    view.close();
    await until(() => replica.files.length === 0, 'the files are deleted');
  });

  it('do not pile up during a slow backup, which can read values that were rewritten', async () => {
    using replica = await filled(12);
    const backup = replica.app.snapshot();
    replica.apply(del('1', '2'));
    replica.apply(compact(replica.app.store.revision));
    // This view shares the references that the rewrite changes.
    const [later, expected] = [replica.app.snapshot(), stateBytes(replica.app.store)];
    await replica.durable.defragment();
    for (let round = 0; round < 10; round++) {
      replica.apply(...puts(12));
      deleteAndCompact(replica);
    }
    await until(() => replica.diskBytes <= 30 * SIZE, 'the later files are deleted');
    expect((await bytesOf(backup)).equals(stateBytes(storeAfter(puts(12))))).to.equal(true);
    expect((await bytesOf(later)).equals(expected)).to.equal(true);
    await until(() => replica.files.length === 0, 'the files are deleted');
  });

  it('do not pile up by repeated rewrites during a slow backup', async () => {
    using replica = await filled(1);
    const backup = replica.app.snapshot();
    for (let round = 0; round < 20; round++) {
      replica.apply(put('a', 'a'.repeat(SIZE)));
      await replica.checkpoint();
      deleteAndCompact(replica, 'a');
      await replica.durable.defragment();
    }
    await until(() => replica.diskBytes <= 6 * SIZE, 'only the first file and one copy are left');
    expect((await bytesOf(backup)).equals(stateBytes(storeAfter(puts(1))))).to.equal(true);
    await replica.durable.defragment();
    await replica.checkpoint();
    await until(() => replica.diskBytes === SIZE, 'the copy is rewritten');
  });

  it('do not pile up while a checkpoint with values from memory fails to open', async () => {
    using replica = await filled(1);
    replica.apply(put('full', 'x'.repeat(9000)));
    replica.options.minFreeBytes = Infinity;
    replica.apply(...puts(10));
    const checkpoint = await replica.checkpoint();
    const { files } = replica;
    replica.options.minFreeBytes = 0;
    await rejects(replica.restart(checkpoint.subarray(0, -1)), CORRUPTION);
    await until(() => replica.files.length === files.length, 'the new files are deleted');
    expect(replica.files).to.deep.equal(files);
  });

  it('open after a kill, a checkpoint and a power loss', async () => {
    using replica = await filled(1);
    const first = await replica.checkpoint();
    const [file = ''] = replica.files;
    appendFileSync(file, 'written before the kill, and never synced');
    await replica.restart(first);
    const isSkipped = replica.app.store.history.values?.segments.every(({ isSynced }) => isSynced);
    const second = await replica.checkpoint();
    if (isSkipped === true) truncateSync(file, SIZE);
    await replica.restart(second);
    expectState(replica, puts(1));
  });

  it('can leave with their shard while a watch encodes a large revision', async () => {
    using replica = await Replica.start();
    const large = ['a', 'b', 'c', 'd'].map((key) => put(key, key.repeat(2 ** 20)));
    replica.apply(txn([], large));
    const hub = new WatchHub(() => replica.app.store);
    const lengths: unknown[] = [];
    const watch = hub.begin(
      { bounds: ALL, from: 2 },
      {
        encoder: ({ kv }) => lengths.push(kv?.value.length),
        take: () => 0,
        compacted: () => undefined,
        failed: () => expect.fail(),
      },
    );
    await setImmediate();
    expect(lengths).to.have.length(2);
    hub.end(watch);
    replica.durable.close();
    rmSync(replica.folder, { recursive: true });
    await setImmediate();
    expect(lengths).to.have.length(2);
  });

  it('are read by comparisons in steps, and only if the length does not decide', async () => {
    using replica = await Replica.start();
    replica.apply(put('large', 'x'.repeat(100_000)));
    const reads = countReads(replica);
    const comparing = (relation: '!=' | '>'): Command =>
      txn(
        Array.from({ length: 100 }, () => when('large', relation, { field: 'value', value: toBytes('a') })),
        [],
      );
    replica.apply(comparing('!='));
    expect(reads.count).to.equal(0);
    replica.app.applyInSteps([{ index: 3, term: 1, time: 0, payload: encodeCommand(comparing('>')) }]).next();
    expect(reads.count).to.equal(1);
  });

  it('are read in steps by a delete that returns them', async () => {
    using replica = await filled(200);
    const reads = countReads(replica);
    const steps = replica.app.applyInSteps([
      { index: 2, term: 1, time: 0, payload: encodeCommand(del('0', '9', true)) },
    ]);
    for (let isDone = false; !isDone; reads.count = 0) {
      isDone = steps.next().done === true;
      expect(reads.count * SIZE).to.be.below(70_000);
    }
  });

  it('are not read again for each small value that a sort compares with a large one', async () => {
    using replica = await Replica.start();
    replica.apply(put('a', 'a'.repeat(100_000)), ...Array.from({ length: 500 }, (_, i) => put(`b${i}`)));
    const reads = countReads(replica);
    const view = await new Views(() => replica.app.store).pin({ gone: new AbortController().signal });
    const sort_target = proto.RangeRequest.SortTarget.VALUE;
    const wanted = new EtcdRange(new proto.RangeRequest({ key: toBytes('a'), limit: 1, sort_target }));
    await new LongRange(view, wanted, [{ bounds: ALL, revision: view.store.revision }]).evaluate(501, true);
    expect(reads.count).to.equal(2);
  });

  it('stay for a watch that is behind a compaction', async () => {
    using replica = await filled(10);
    const hub = new WatchHub(() => replica.app.store, 60_000);
    const lengths: unknown[] = [];
    hub.begin(
      { bounds: ALL, from: 2 },
      {
        take({ changes }) {
          lengths.push(...changes.map(({ kv }) => kv?.value.length));
          return changes.length;
        },
        compacted: () => undefined,
        failed: () => expect.fail(),
      },
    );
    hub.compacting();
    deleteAndCompact(replica);
    await until(() => lengths.length === 10 && replica.files.length === 0, 'the watch has passed the view');
    expect(new Set(lengths)).to.deep.equal(new Set([SIZE]));
  });

  it('release the values of a failed transaction, and of keys that move', async () => {
    using source = await filled(10);
    using target = await Replica.start();
    source.apply(txn([], [put('new', 'x'.repeat(SIZE)), { ...put('leased'), lease: 9 }]), compact(11));
    const { bytes } = encodeKeys(source.app.store, ALL, Infinity);
    expect(bytes).to.deep.equal(encodeKeys(storeAfter(puts(10)), ALL, Infinity).bytes);
    target.app.store.replace(ALL, decodeKeys(bytes).records, 11);
    source.app.store.replace(ALL, [], 11);
    expect([source, target].map(({ app }) => app.store.history.values?.usedBytes)).to.deep.equal([0, 10 * SIZE]);
  });

  it('work with long keys, and with more files than may be open', async () => {
    const replicas = await Promise.all(Array.from({ length: MAX_OPEN_SEGMENTS }, () => filled(6)));
    const long = ['a', 'b'].map((value) => put('k'.repeat(3000), value.repeat(9000)));
    for (const each of replicas) {
      using replica = each;
      replica.apply(...long);
      expectState(replica, [...puts(6), ...long]);
    }
  });

  it('leave values in memory while the disk is full', async () => {
    using replica = await Replica.start();
    replica.options.minFreeBytes = Infinity;
    replica.apply(...puts(10));
    const checkpoint = await replica.checkpoint();
    expect([replica.files.length, replica.warnings.length]).to.deep.equal([0, 1]);
    replica.options.minFreeBytes = 0;
    await replica.restart(checkpoint);
    expect(replica.app.store.history.values?.usedBytes).to.equal(10 * SIZE);
    expectState(replica, puts(10));
  });

  it('do not open if one is cut short or missing', async () => {
    using replica = await filled(10);
    const checkpoint = await replica.checkpoint();
    const [file = ''] = replica.files;
    truncateSync(file, 1);
    await rejects(replica.restart(checkpoint), CORRUPTION);
    rmSync(file);
    await rejects(replica.restart(checkpoint), CORRUPTION);
  });

  it('serve no damaged value, and then do not open until they are replaced', async () => {
    using replica = await filled(1);
    const checkpoint = await replica.checkpoint();
    const snapshot = await bytesOf(replica.app.snapshot());
    const [file = ''] = replica.files;
    writeFileSync(file, readFileSync(file).fill(0, 100, 101));
    await replica.restart(checkpoint);
    await bytesOf(replica.app.comparison.state?.());
    expect(replica.damage).to.have.length(0);
    expect(() => replica.app.query(encodeQuery(range('0/0')))).to.throw('fails its checksum');
    expect(() => replica.apply(put('0/0', 'v', true))).to.throw('fails its checksum');
    await rejects(replica.restart(checkpoint), CORRUPTION);
    expect(replica.damage).to.have.length(2);
    await replica.app.install(storedAs(snapshot));
    await replica.restart(await replica.checkpoint());
    expectState(replica, puts(1));
    expect(replica.files).to.not.include(file);
  });
});
