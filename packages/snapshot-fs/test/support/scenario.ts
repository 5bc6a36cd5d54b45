import { snapshotTag, type SnapshotStore } from '@lolraft/raft-core';
import {
  getSnapshot,
  listSnapshots,
  MIB,
  pattern,
  putSnapshot,
  SNAPSHOT_OWNER,
  SNAPSHOT_PEER,
  snapshotName,
} from '@lolraft/raft-testkit';
import { expect } from 'chai';
import type { FileSystem } from '../../src/file-system.js';
import { FsSnapshots } from '../../src/index.js';

const SMALL = pattern(300_000, 3);
/** Smaller than the default, because the scenario runs hundreds of times. */
const CHECKPOINT_BYTES = MIB;
/** Larger than a checkpoint interval. */
const LARGE = pattern(2 * MIB, 4);

/** A store for the scenario. */
export function storeOf(folder: string, fs: FileSystem): FsSnapshots {
  return new FsSnapshots(folder, { reserveBytes: 0 }, fs, CHECKPOINT_BYTES);
}

/**
 * Progress reported to the caller: a committed snapshot of SNAPSHOT_OWNER (`a`, `b`) or SNAPSHOT_PEER (`c`), or the
 * start of a deletion.
 */
export type Milestone = 'a' | 'b' | 'c' | 'deleting a';

/** Makes every kind of call on a store. */
export async function runScenario(store: SnapshotStore, report: (reached: Milestone) => void): Promise<void> {
  const { tag } = await putSnapshot(store, SMALL, snapshotName(1));
  report('a');
  const first = await store.create(SNAPSHOT_OWNER, snapshotName(2));
  await first.write(LARGE.subarray(0, CHECKPOINT_BYTES + 1000));
  await first.suspend();
  await putSnapshot(store, LARGE, snapshotName(2));
  report('b');
  await store.adopt(SNAPSHOT_PEER, snapshotName(3), tag);
  report('c');
  report('deleting a');
  await store.delete(SNAPSHOT_OWNER, tag);
  const aborted = await store.create(SNAPSHOT_OWNER, snapshotName(4));
  await aborted.write(SMALL);
  await aborted.abort();
}

/**
 * Checks a folder after an interrupted scenario: acknowledged snapshots exist, no incomplete one appears as committed,
 * and all work can resume.
 */
export async function expectConsistent(folder: string, reached: ReadonlySet<Milestone>): Promise<void> {
  const store = new FsSnapshots(folder, { reserveBytes: 0 });
  const resources = [
    { said: 'a', owner: SNAPSHOT_OWNER, name: snapshotName(1), bytes: SMALL },
    { said: 'b', owner: SNAPSHOT_OWNER, name: snapshotName(2), bytes: LARGE },
    { said: 'c', owner: SNAPSHOT_PEER, name: snapshotName(3), bytes: SMALL },
    { said: undefined, owner: SNAPSHOT_OWNER, name: snapshotName(4), bytes: SMALL },
  ] as const;
  try {
    for (const { said: expected, owner, name, bytes } of resources) {
      const tag = snapshotTag(owner, name);
      const listed = (await listSnapshots(store, owner)).find((each) => Buffer.from(each.tag).equals(tag));
      const mayBeGone = expected === 'a' && reached.has('deleting a');
      if (expected !== undefined && reached.has(expected) && !mayBeGone) {
        expect(listed, `${expected} was confirmed`).to.deep.include({ partial: false });
      }
      if (listed === undefined) continue;
      if (listed.partial) {
        await putSnapshot(store, bytes, name, owner);
      }
      expect((await getSnapshot(store, tag)).equals(bytes), `content of ${String(expected)}`).to.equal(true);
      await store.delete(owner, tag);
    }
    expect(
      [...(await listSnapshots(store, SNAPSHOT_OWNER)), ...(await listSnapshots(store, SNAPSHOT_PEER))],
      'what is left',
    ).to.deep.equal([]);
  } finally {
    await store.close();
  }
}
