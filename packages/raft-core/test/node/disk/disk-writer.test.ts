import { expect } from 'chai';
import { describe, it } from 'mocha';
import { EntryBatch } from '../../../src/model/entry-batch.js';
import { InvalidArgumentError, StorageFailedError, StorageFullError } from '../../../src/model/errors.js';
import { groupId } from '../../../src/model/ids.js';
import { DiskWriter } from '../../../src/node/disk/disk-writer.js';
import { initialSnapshotRecord } from '../../../src/node/bootstrap/bootstrap.js';
import type { GroupWrite, RaftStorage } from '../../../src/ports/storage.js';
import { ManualClock } from '../../support/manual-clock.js';
import { command, voters } from '../../support/net.js';

const GROUP = groupId('g');

/** A disk whose writes the test settles. */
class Disk {
  readonly writes: (readonly GroupWrite[])[] = [];
  #settle: { resolve: () => void; reject: (error: Error) => void }[] = [];
  throwNow: Error | undefined;

  readonly storage = {
    write: (writes: readonly GroupWrite[]): Promise<void> => {
      this.writes.push(writes);
      const { throwNow } = this;
      this.throwNow = undefined;
      if (throwNow !== undefined) throw throwNow;
      return new Promise((resolve, reject) => this.#settle.push({ resolve, reject }));
    },
  } as unknown as RaftStorage;

  async end(error?: Error): Promise<void> {
    const settle = this.#settle.shift();
    if (error === undefined) settle?.resolve();
    else settle?.reject(error);
    await turn();
  }
}

async function turn(): Promise<void> {
  for (let i = 0; i < 10; i++) await Promise.resolve();
}

function setUp(): { disk: Disk; clock: ManualClock; writer: DiskWriter; seen: string[]; done: string[] } {
  const disk = new Disk();
  const clock = new ManualClock();
  const seen: string[] = [];
  const done: string[] = [];
  const writer = new DiskWriter(disk.storage, clock, 250, {
    onWritten: (group, write) => seen.push(`${group} ${String(write)}`),
    onHardState: (group, write) => seen.push(`hard state ${group} ${String(write)}`),
    onFailed: (error) => seen.push(error.code),
    onNoSpace: () => undefined,
    onFull: (full) => seen.push(full ? 'full' : 'room'),
    onSlow: () => seen.push('slow'),
    onDone: (batch, milliseconds) => {
      const sizes = batch.map(({ size }) => `${String(size.entries)}/${String(size.bytes > 0)}`);
      done.push(`${sizes.join(' ')} in ${String(milliseconds)}`);
    },
    onFree: () => undefined,
  });
  return { disk, clock, writer, seen, done };
}

function add(writer: DiskWriter, write: number): void {
  writer.add(GROUP, {
    type: 'write',
    write,
    hardState: { term: write, votedFor: undefined },
    truncateFrom: undefined,
    entries: undefined,
    snapshot: undefined,
  });
}

const NOTHING = { hardState: undefined, truncateFrom: undefined, entries: undefined, snapshot: undefined };

function append(writer: DiskWriter, write: number, from: number, count = 1, group = GROUP): void {
  const texts = Array.from({ length: count }, () => command('x'));
  writer.add(group, { ...NOTHING, type: 'write', write, entries: EntryBatch.pack(from, 1, 0, texts) });
}

describe('the disk writer', () => {
  it('has one write in flight and one forming, and reports what is durable', async () => {
    const { disk, writer, seen } = setUp();
    add(writer, 1);
    writer.kick();
    add(writer, 2);
    writer.kick();
    add(writer, 3);
    writer.kick();
    expect(disk.writes).to.have.length(1);
    await turn();
    expect(seen, 'nothing before the disk has responded').to.deep.equal([]);
    await disk.end();
    expect(seen).to.deep.equal(['g 1']);
    writer.kick();
    expect(disk.writes, 'two and three are one write').to.have.length(2);
    await disk.end();
    expect(seen).to.deep.equal(['g 1', 'g 3']);
  });

  it('reports the duration and size of each successful write', async () => {
    const { disk, clock, writer, seen, done } = setUp();
    add(writer, 1);
    writer.kick();
    await clock.advance(7);
    await disk.end();
    expect(done).to.deep.equal(['0/false in 7']);
    const entries = EntryBatch.pack(1, 1, 0, [command('a'), command('b')]);
    writer.add(GROUP, {
      type: 'write',
      write: 2,
      hardState: undefined,
      truncateFrom: undefined,
      entries,
      snapshot: undefined,
    });
    writer.kick();
    await clock.advance(250);
    await disk.end();
    expect(done).to.deep.equal(['0/false in 7', '2/true in 250']);
    expect(seen).to.deep.equal(['g 1', 'slow', 'g 2']);
    add(writer, 3);
    writer.kick();
    await disk.end(new Error('EIO'));
    expect(done, 'a failure is none').to.have.length(2);
  });

  it('rule 17: writes and reports nothing more after a failure', async () => {
    const { disk, writer, seen } = setUp();
    add(writer, 1);
    writer.kick();
    add(writer, 2);
    await disk.end(new Error('EIO'));
    writer.kick();
    await turn();
    expect(seen).to.deep.equal(['STORAGE_FAILED']);
    expect(disk.writes).to.have.length(1);
  });

  for (const how of ['rejects', 'throws']) {
    it(`tries the same write again while a full disk ${how}, and nothing overtakes it`, async () => {
      const { disk, clock, writer, seen } = setUp();
      append(writer, 1, 1);
      if (how === 'throws') disk.throwNow = new StorageFullError('full');
      writer.kick();
      if (how === 'rejects') await disk.end(new StorageFullError('full'));
      await turn();
      expect(seen).to.deep.equal(['full']);
      expect(writer.full).to.equal(true);
      append(writer, 2, 2);
      writer.kick();
      expect(disk.writes, 'waits').to.have.length(1);
      await clock.advance(300);
      await turn();
      expect(disk.writes[1]).to.deep.equal(disk.writes[0]);
      await disk.end();
      expect(seen).to.deep.equal(['full', 'room', 'g 1']);
      expect(writer.full).to.equal(false);
    });
  }

  it('waits, when it closes, for the write that is in flight', async () => {
    const { disk, writer, seen } = setUp();
    add(writer, 1);
    writer.kick();
    let closed = false;
    const closing = writer.close().then(() => {
      closed = true;
    });
    await turn();
    expect(closed).to.equal(false);
    await disk.end(new StorageFailedError('late'));
    await closing;
    expect(seen, 'a closed node is not notified').to.deep.equal([]);
  });

  it('lets housekeeping overtake entries on a full disk, and writes the entries once there is space', async () => {
    const { disk, clock, writer, seen } = setUp();
    const end = async (error?: Error): Promise<void> => {
      await disk.end(error);
      await turn();
    };
    append(writer, 1, 1);
    writer.kick();
    await end(new StorageFullError('full'));
    const snapshot = { ...initialSnapshotRecord(voters('a')), index: 0 };
    writer.addHousekeeping(GROUP, { record: { snapshot, done: () => seen.push('recorded') } });
    writer.addHousekeeping(GROUP, { compactTo: 0 });
    append(writer, 2, 2);
    await clock.advance(300);
    expect(disk.writes[1], 'housekeeping alone').to.deep.equal([{ group: GROUP, snapshot, compactTo: 0 }]);
    await end();
    expect(seen).to.deep.equal(['full', 'recorded']);
    expect(disk.writes[2], 'then the same write again').to.deep.equal(disk.writes[0]);
    await end(new StorageFullError('full'));
    await clock.advance(300);
    await end();
    expect(seen).to.deep.equal(['full', 'recorded', 'room', 'g 1']);
    writer.kick();
    await end();
    expect(seen).to.deep.equal(['full', 'recorded', 'room', 'g 1', 'g 2']);
    expect(disk.writes).to.have.length(5);
  });

  describe('rule 17: hard states on a full disk', () => {
    const HARD2 = { group: GROUP, hardState: { term: 2, votedFor: undefined } };
    const full = async (disk: Disk): Promise<void> => {
      await disk.end(new StorageFullError('full'));
      await turn();
    };

    it('overtake the entries, whether they came with them or later, and the newest wins', async () => {
      const { disk, clock, writer, seen } = setUp();
      add(writer, 1);
      append(writer, 2, 1);
      writer.kick();
      await full(disk);
      expect(disk.writes[1]).to.deep.equal([{ group: GROUP, hardState: { term: 1, votedFor: undefined } }]);
      await disk.end();
      append(writer, 3, 2);
      add(writer, 4);
      writer.kick();
      expect(disk.writes[2]).to.deep.equal([{ group: GROUP, hardState: { term: 4, votedFor: undefined } }]);
      await disk.end();
      expect(seen, 'the entries are open still').to.deep.equal(['full', 'hard state g 1', 'hard state g 4']);
      writer.kick();
      expect(disk.writes, 'no other write until there is space').to.have.length(3);
      await clock.advance(300);
      await disk.end();
      writer.kick();
      await disk.end();
      for (const parts of disk.writes.slice(3))
        for (const { hardState } of parts) expect(hardState, 'no older one replaces it').to.equal(undefined);
      expect(seen.slice(3)).to.deep.equal(['room', 'g 2', 'g 4']);
    });

    it('are written with the other data of their group while another group waits for space', async () => {
      const { disk, writer, seen } = setUp();
      append(writer, 1, 1, 1, groupId('big'));
      add(writer, 2);
      writer.kick();
      await full(disk);
      expect(disk.writes[1]).to.deep.equal([HARD2]);
      await disk.end();
      expect(seen).to.deep.equal(['full', 'g 2']);
    });

    it('keep one write in flight: later writes and the retry wait for it', async () => {
      const { disk, clock, writer, seen } = setUp();
      append(writer, 1, 1);
      writer.kick();
      add(writer, 2);
      await full(disk);
      expect(disk.writes[1]).to.deep.equal([HARD2]);
      await clock.advance(1000);
      writer.kick();
      expect(disk.writes).to.have.length(2);
      await disk.end();
      writer.kick();
      expect(disk.writes[2]?.[0]?.entries, 'the attempt that was due').to.have.length(1);
      await disk.end();
      writer.kick();
      await turn();
      expect(seen).to.deep.equal(['full', 'hard state g 2', 'room', 'g 1', 'g 2']);
      expect(disk.writes, 'of the last number nothing was left to write').to.have.length(3);
    });

    it('stop the storage if their write fails', async () => {
      const { disk, clock, writer, seen } = setUp();
      append(writer, 1, 1);
      writer.kick();
      add(writer, 2);
      await full(disk);
      await disk.end(new Error('EIO'));
      await clock.advance(1000);
      writer.kick();
      expect(seen).to.deep.equal(['full', 'STORAGE_FAILED']);
      expect([disk.writes.length, clock.timers]).to.deep.equal([2, 0]);
    });

    it('are not retried in a busy loop if the storage refuses them too', async () => {
      const { disk, clock, writer, seen } = setUp();
      add(writer, 1);
      writer.kick();
      await full(disk);
      await full(disk);
      for (let i = 0; i < 5; i++) writer.kick();
      expect(disk.writes).to.have.length(2);
      await clock.advance(300);
      expect(disk.writes).to.have.length(3);
      await disk.end();
      expect(seen).to.deep.equal(['full', 'room', 'g 1']);
    });
  });

  it('rule 17: also stops if housekeeping fails on a full disk', async () => {
    const { disk, clock, writer, seen } = setUp();
    append(writer, 1, 1);
    writer.kick();
    await disk.end(new StorageFullError('full'));
    writer.addHousekeeping(GROUP, { compactTo: 0 });
    await clock.advance(300);
    await disk.end(new Error('EIO'));
    await clock.advance(1000);
    expect(seen).to.deep.equal(['full', 'STORAGE_FAILED']);
    expect(disk.writes).to.have.length(2);
    expect(clock.timers).to.equal(0);
  });

  it('closes during housekeeping, and leaves no timer', async () => {
    const { disk, clock, writer, seen } = setUp();
    append(writer, 1, 1);
    writer.kick();
    await disk.end(new StorageFullError('full'));
    writer.addHousekeeping(GROUP, { compactTo: 0 });
    await clock.advance(300);
    const closing = writer.close();
    await disk.end();
    await closing;
    expect(seen).to.deep.equal(['full']);
    expect([disk.writes.length, clock.timers]).to.deep.equal([2, 0]);
  });

  it('writes nothing of a group that has stopped, its housekeeping included', async () => {
    const { disk, writer, seen } = setUp();
    writer.addHousekeeping(GROUP, { compactTo: 0 });
    add(writer, 1);
    writer.drop(GROUP);
    writer.kick();
    await turn();
    expect([disk.writes.length, seen.length]).to.deep.equal([0, 0]);
  });

  it('rule 14: does not merge later writes into a snapshot install', async () => {
    const { disk, writer, seen } = setUp();
    const snapshot = { ...initialSnapshotRecord(voters('a')), index: 9 };
    add(writer, 1);
    writer.add(GROUP, {
      type: 'write',
      write: 2,
      hardState: undefined,
      truncateFrom: undefined,
      entries: undefined,
      snapshot,
    });
    add(writer, 3);
    add(writer, 4);
    for (const expected of ['g 2', 'g 4']) {
      writer.kick();
      await disk.end();
      expect(seen.splice(0)).to.deep.equal([expected]);
    }
    expect(disk.writes[0]?.[0]).to.deep.include({
      snapshot,
      compactTo: 9,
      hardState: { term: 1, votedFor: undefined },
    });
    expect(disk.writes[1]?.[0]).to.deep.equal({ group: GROUP, hardState: { term: 4, votedFor: undefined } });
  });

  describe('rule 17: a snapshot that replaces pending entries', () => {
    const replace = (writer: DiskWriter, write: number, index: number): void => {
      writer.add(GROUP, {
        ...NOTHING,
        type: 'write',
        write,
        snapshot: { ...initialSnapshotRecord(voters('a')), index },
      });
    };
    const shape = (writes: readonly GroupWrite[] | undefined): unknown =>
      writes?.map(({ entries, snapshot }) => [entries?.map((batch) => batch.lastIndex), snapshot?.index]);

    it('drops them if they are queued together', async () => {
      const { disk, writer, seen } = setUp();
      append(writer, 1, 1, 3);
      append(writer, 2, 4, 3);
      replace(writer, 3, 6);
      writer.kick();
      expect(shape(disk.writes[0])).to.deep.equal([[undefined, 6]]);
      await disk.end();
      expect(seen).to.deep.equal(['g 3']);
    });

    it('is written with the entries that extend beyond it', () => {
      const { disk, writer } = setUp();
      append(writer, 1, 1, 3);
      append(writer, 2, 4, 4);
      replace(writer, 3, 6);
      writer.kick();
      expect(shape(disk.writes[0])).to.deep.equal([[[3, 7], 6]]);
    });

    it('drops them if a full disk has already refused them', async () => {
      const { disk, clock, writer, seen } = setUp();
      append(writer, 1, 1, 3);
      writer.kick();
      append(writer, 2, 4, 3);
      replace(writer, 3, 6);
      await disk.end(new StorageFullError('no space'));
      await clock.advance(300);
      expect(shape(disk.writes[1])).to.deep.equal([[undefined, 6]]);
      await disk.end();
      expect(seen).to.deep.equal(['full', 'room', 'g 3']);
      append(writer, 4, 7, 1);
      writer.kick();
      await disk.end();
      expect(seen).to.include('g 4');
    });
  });

  it('limits the share of a busy group in each write, so that other groups are not delayed', async () => {
    const { disk, writer, seen } = setUp();
    const load = (write: number): void => {
      const entries = EntryBatch.pack(write, 1, 0, [command('x'.repeat(1_500_000))]);
      writer.add(GROUP, { ...NOTHING, type: 'write', write, entries });
    };
    for (let write = 1; write <= 10; write++) load(write);
    append(writer, 1, 1, 1, groupId('quiet'));
    const sizes: number[] = [];
    for (let i = 0; disk.writes.length === i; i++) {
      writer.kick();
      const [busy] = disk.writes[i] ?? [];
      if (busy === undefined) break;
      sizes.push(busy.entries?.length ?? 0);
      await disk.end();
    }
    expect(sizes, 'at most one over 4 MiB').to.deep.equal([3, 3, 3, 1]);
    expect(seen).to.deep.equal(['g 3', 'quiet 1', 'g 6', 'g 9', 'g 10']);
  });

  it('frees space with a snapshot that is queued several writes behind the refused one', async () => {
    const { disk, clock, writer, seen } = setUp();
    for (let write = 1; write <= 8; write++) {
      const entries = EntryBatch.pack(write, 1, 0, [command('x'.repeat(1_500_000))]);
      writer.add(GROUP, { ...NOTHING, type: 'write', write, entries });
    }
    const snapshot = { ...initialSnapshotRecord(voters('a')), index: 20, term: 1 };
    writer.add(GROUP, { ...NOTHING, type: 'write', write: 9, snapshot });
    writer.kick();
    await disk.end(new StorageFullError('no space'));
    const retry = clock.advance(250);
    await turn();
    await disk.end();
    await retry;
    expect(disk.writes.at(-1)?.[0], 'nothing that needs space').to.deep.equal({
      group: GROUP,
      snapshot,
      compactTo: 20,
    });
    expect(seen.at(-1)).to.equal('g 9');
  });

  it('gives a task exclusive access to the storage, alternating with writes', async () => {
    const { disk, writer } = setUp();
    const order: string[] = [];
    const task = (name: string): Promise<void> =>
      writer.exclusively(async () => {
        order.push(`${name} after ${disk.writes.length} writes`);
        await turn();
        order.push(`${name} ends`);
      });
    append(writer, 1, 1);
    writer.kick();
    const tasks = [task('first'), task('second')];
    append(writer, 2, 2);
    await turn();
    expect(order, 'not beside a write').to.deep.equal([]);
    await disk.end();
    writer.kick();
    await tasks[0];
    await turn();
    writer.kick();
    expect(disk.writes, 'the groups have their turn between two tasks').to.have.length(2);
    await disk.end();
    writer.kick();
    await tasks[1];
    expect(order).to.deep.equal(['first after 1 writes', 'first ends', 'second after 2 writes', 'second ends']);
  });

  it('continues after a refused task, and stops after a failed one', async () => {
    const { writer, seen } = setUp();
    const codeOf = (task: () => Promise<void>): Promise<string> =>
      writer.exclusively(task).then(
        () => 'done',
        (error: unknown) => (error as { code: string }).code,
      );
    const failing = (error: Error) => (): Promise<void> => Promise.reject(error);
    expect(await codeOf(failing(new StorageFullError('no space')))).to.equal('STORAGE_FULL');
    expect(await codeOf(failing(new InvalidArgumentError('not so')))).to.equal('INVALID_ARGUMENT');
    expect(await codeOf(async () => undefined)).to.equal('done');
    const waiting = codeOf(failing(new StorageFailedError('EIO')));
    const behind = codeOf(async () => undefined);
    expect(await waiting).to.equal('STORAGE_FAILED');
    expect(await behind, 'what waited').to.equal('STORAGE_FAILED');
    expect(await codeOf(async () => undefined), 'what comes later').to.equal('STORAGE_FAILED');
    expect(seen).to.deep.equal(['STORAGE_FAILED']);
  });

  it('continues with other groups when all groups that waited for space have stopped', async () => {
    const { disk, clock, writer, seen } = setUp();
    append(writer, 1, 1);
    writer.kick();
    await disk.end(new StorageFullError('full'));
    writer.drop(GROUP);
    await clock.advance(250);
    append(writer, 1, 1, 1, groupId('other'));
    writer.kick();
    await disk.end();
    expect(seen).to.deep.equal(['full', 'room', 'other 1']);
  });

  it('does not retry the write of a stopped group, whether in flight or waiting for space', async () => {
    for (const isWaiting of [false, true]) {
      const { disk, clock, writer, seen } = setUp();
      append(writer, 1, 1);
      append(writer, 1, 1, 1, groupId('other'));
      writer.kick();
      if (!isWaiting) writer.drop(GROUP);
      await disk.end(new StorageFullError('no space'));
      if (isWaiting) writer.drop(GROUP);
      const retry = clock.advance(250);
      await turn();
      await disk.end();
      await retry;
      expect(disk.writes.at(-1)?.map(({ group }) => group)).to.deep.equal(['other']);
      expect(seen).to.deep.equal(['full', 'room', 'other 1']);
    }
  });
});
